package dev.binnacle.simulation.client;

import dev.binnacle.simulation.machine.Machine;
import dev.binnacle.spec.invariant.InvariantChecker;
import java.util.List;

/**
 * LeaseRenewed: a lease that a client keeps renewing does not end while a majority runs, even if all disks hang.
 */
final class HeldLease {
    private static final long ID = 999_999;
    private static final long TTL_SECONDS = 2;

    private final InvariantChecker invariants;
    private final LeaseClient leases;
    private final Majorities majorities;
    private boolean isRequested;
    private boolean isGranted;
    private boolean isGivenUp;
    private int roundCount;

    HeldLease(InvariantChecker invariants, LeaseClient leases, Majorities majorities) {
        this.invariants = invariants;
        this.leases = leases;
        this.majorities = majorities;
    }

    /** A grant that is answered late has too little of its time left. */
    void onDisturbance() {
        isGivenUp |= isRequested && !isGranted;
    }

    void renew() {
        List<Machine> healthy = majorities.healthy();
        List<Machine> running = majorities.running();
        isGivenUp |= isRequested && running.isEmpty();
        if (isGranted && !isGivenUp && leases.hasEnded(ID)) {
            invariants.reportViolation("LeaseRenewed", "a lease has ended although it was renewed through a majority");
        }
        if (!isRequested && !healthy.isEmpty()) {
            isRequested = true;
            leases.grant(healthy.get(0), ID, TTL_SECONDS, status -> isGranted = status.isOk());
        } else if (!healthy.isEmpty()) {
            leases.keepAlive(healthy.get(roundCount++ % healthy.size()), ID);
        } else if (isRequested) {
            running.forEach(machine -> leases.keepAlive(machine, ID));
        }
    }
}
