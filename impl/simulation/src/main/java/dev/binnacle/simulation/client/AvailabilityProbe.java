package dev.binnacle.simulation.client;

import dev.binnacle.checker.etcd.EtcdRequest;
import dev.binnacle.raft.RoleName;
import dev.binnacle.simulation.machine.Caller;
import dev.binnacle.simulation.machine.EventQueue;
import dev.binnacle.simulation.machine.Machine;
import dev.binnacle.spec.invariant.InvariantChecker;
import io.grpc.Status;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/**
 * Liveness during faults. While a majority of the voters is healthy and connected, and nothing has changed for
 * {@value #ELECTION_TIMEOUTS_TO_RECOVER} election timeouts, each of them answers a write and a read within one more
 * (Available). If the disk of the leader then hangs, it stops leading within {@value #ELECTION_TIMEOUTS_TO_HAND_OVER}
 * election timeouts of the next write (LeaderHandsOver).
 */
final class AvailabilityProbe {
    static final int ELECTION_TIMEOUTS_TO_RECOVER = 5;

    private static final int ELECTION_TIMEOUTS_TO_HAND_OVER = 2;
    private static final int INTERVAL_MS = 250;

    private final EventQueue events;
    private final InvariantChecker invariants;
    private final KeyValueClient keys;
    private final HeldLease lease;
    private final ProgressCheck progress;
    private final Majorities majorities;
    private final long electionMs;
    private List<Machine> healthy = List.of();
    private long changedMs;
    private boolean isStopped;
    private int roundCount;

    AvailabilityProbe(
            EventQueue events,
            InvariantChecker invariants,
            KeyValueClient keys,
            LeaseClient leases,
            Majorities majorities,
            long electionMs) {
        this.events = events;
        this.invariants = invariants;
        this.keys = keys;
        this.lease = new HeldLease(invariants, leases, majorities);
        this.progress = new ProgressCheck(events, invariants, majorities, electionMs);
        this.majorities = majorities;
        this.electionMs = electionMs;
    }

    /** A fault begins or ends, or an operator changes the cluster. */
    void onDisturbance() {
        changedMs = events.nowMs();
        lease.onDisturbance();
    }

    ProgressCheck progress() {
        return progress;
    }

    void stop() {
        isStopped = true;
        onDisturbance();
    }

    void run() {
        if (isStopped) {
            return;
        }
        List<Machine> now = majorities.healthy();
        if (now.isEmpty() || !healthy.containsAll(now)) {
            onDisturbance();
        }
        healthy = now;
        lease.renew();
        progress.check();
        if (healthy.isEmpty()) {
            progress.writers().forEach(machine -> write(machine, status -> {}));
        } else {
            Machine machine = healthy.get(roundCount++ % healthy.size());

            probe(machine, "a write", onEnd -> write(machine, onEnd));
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

    private void write(Machine machine, Consumer<Status> onEnd) {
        keys.put(machine, Caller.ROOT, "probe", 0, onEnd.andThen(status -> {
            if (status.isOk()) {
                progress.onWritten();
            }
        }));
    }

    /** Runs before {@link #onDisturbance}. */
    void beforeDiskHangs(Machine machine) {
        if (!isSettled() || !isLeader(machine)) {
            return;
        }
        long hangsFromMs = events.nowMs();
        long limitMs = INTERVAL_MS + ELECTION_TIMEOUTS_TO_HAND_OVER * electionMs;
        events.schedule(limitMs, () -> {
            if (changedMs == hangsFromMs && machine.isDiskHanging() && isLeader(machine)) {
                invariants.reportViolation(
                        "LeaderHandsOver",
                        "m" + machine.number() + " still leads " + limitMs + " ms after its disk began to hang");
            }
        });
    }

    private static boolean isLeader(Machine machine) {
        return machine.raftStatus()
                .filter(status -> status.role() == RoleName.LEADER)
                .isPresent();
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
                    && majorities.healthy().contains(machine)) {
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
        return !healthy.isEmpty()
                && !majorities.running().isEmpty()
                && events.nowMs() - changedMs >= ELECTION_TIMEOUTS_TO_RECOVER * electionMs;
    }
}
