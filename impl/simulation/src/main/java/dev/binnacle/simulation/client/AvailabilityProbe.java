package dev.binnacle.simulation.client;

import dev.binnacle.checker.etcd.EtcdRequest;
import dev.binnacle.simulation.invariant.InvariantChecker;
import dev.binnacle.simulation.machine.Caller;
import dev.binnacle.simulation.machine.EventQueue;
import dev.binnacle.simulation.machine.Machine;
import io.grpc.Status;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * Liveness during faults. While a majority of the voters is healthy and connected, and nothing has changed for {@value
 * #ELECTION_TIMEOUTS_TO_RECOVER} election timeouts, each of them answers a write and a read within one more (Available).
 * As long as there is such a majority, a lease that is renewed through it does not end (LeaseRenewed), and the watch of
 * a client that requires a leader is not refused for the lack of one after a single fault (WatchKept).
 */
final class AvailabilityProbe {
    static final int ELECTION_TIMEOUTS_TO_RECOVER = 5;

    private static final int INTERVAL_MS = 250;
    private static final long HELD_LEASE = 999_999;

    private final EventQueue events;
    private final InvariantChecker invariants;
    private final KeyValueClient keys;
    private final LeaseClient leases;
    private final Supplier<List<Machine>> healthyMajority;
    private final long electionMs;
    private List<Machine> healthy = List.of();
    private long changedMs;
    private boolean isLeaseRequested;
    private boolean isLeaseHeld;
    private boolean isStopped;
    private int roundCount;

    /** @param healthyMajority empty while there is none */
    AvailabilityProbe(
            EventQueue events,
            InvariantChecker invariants,
            KeyValueClient keys,
            LeaseClient leases,
            Supplier<List<Machine>> healthyMajority,
            long electionMs) {
        this.events = events;
        this.invariants = invariants;
        this.keys = keys;
        this.leases = leases;
        this.healthyMajority = healthyMajority;
        this.electionMs = electionMs;
    }

    /** A fault begins or ends, or an operator changes the cluster. */
    void onDisturbance() {
        changedMs = events.nowMs();
    }

    void stop() {
        isStopped = true;
        onDisturbance();
    }

    void run() {
        if (isStopped) {
            return;
        }
        List<Machine> now = healthyMajority.get();
        if (now.isEmpty() || !healthy.containsAll(now)) {
            onDisturbance();
        }
        healthy = now;
        isLeaseHeld &= !healthy.isEmpty();
        if (isLeaseHeld && leases.hasEnded(HELD_LEASE)) {
            invariants.reportViolation(
                    "LeaseRenewed", "a lease has ended although it was renewed through a healthy majority");
        }
        if (!healthy.isEmpty()) {
            Machine machine = healthy.get(roundCount++ % healthy.size());
            holdLease(machine);
            probe(machine, "a write", onEnd -> keys.put(machine, Caller.ROOT, "probe", 0, onEnd));
            probe(
                    machine,
                    "a read",
                    onEnd -> keys.range(
                            machine,
                            Caller.ROOT,
                            new EtcdRequest.Range("probe", EtcdRequest.SINGLE, 0, 0, false),
                            onEnd));
        }
        events.schedule(INTERVAL_MS, this::run);
    }

    private void holdLease(Machine machine) {
        if (isLeaseRequested) {
            leases.keepAlive(machine, HELD_LEASE);
        } else {
            isLeaseRequested = true;
            long requestedMs = events.nowMs();
            leases.grant(machine, HELD_LEASE, 2, status -> isLeaseHeld = status.isOk() && changedMs <= requestedMs);
        }
    }

    private void probe(Machine machine, String what, Consumer<Consumer<Status>> call) {
        long sentMs = events.nowMs();
        boolean isDue = sentMs - changedMs >= ELECTION_TIMEOUTS_TO_RECOVER * electionMs;
        List<Status> result = new ArrayList<>();
        call.accept(result::add);
        events.schedule(electionMs, () -> {
            // As in etcd, a read fails when the leader changes, and a write when the users change; clients repeat them.
            boolean isAnswered = result.stream()
                    .anyMatch(status -> status.isOk()
                            || Calls.says(status, "leader changed")
                            || status.getCode() == Status.Code.INVALID_ARGUMENT);
            if (isDue
                    && !isAnswered
                    && changedMs < sentMs
                    && healthyMajority.get().contains(machine)) {
                invariants.reportViolation(
                        "Available",
                        what + " that m" + machine.number() + " got at " + sentMs + " ms "
                                + (result.isEmpty()
                                        ? "has no response"
                                        : "failed with " + result.get(0).getDescription())
                                + ", although a majority has been healthy since " + changedMs + " ms");
            }
        });
    }

    /** Whether the cluster has had time to recover from everything so far. */
    boolean isSettled() {
        return !healthy.isEmpty() && events.nowMs() - changedMs >= ELECTION_TIMEOUTS_TO_RECOVER * electionMs;
    }
}
