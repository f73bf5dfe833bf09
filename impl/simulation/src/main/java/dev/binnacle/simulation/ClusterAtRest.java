package dev.binnacle.simulation;

import dev.binnacle.simulation.cluster.SimulatedCluster;
import dev.binnacle.simulation.machine.Machine;
import dev.binnacle.simulation.machine.MachineAccess;
import dev.binnacle.simulation.machine.MemberReports;
import dev.binnacle.simulation.machine.SimulatedBackup;
import dev.binnacle.simulation.machine.SimulationContext;
import dev.binnacle.spec.invariant.InvariantViolation;
import java.util.List;
import java.util.Optional;

/** The last phase of a run, without faults and clients. What the members do by themselves has a deadline, too. */
record ClusterAtRest(SimulatedCluster cluster, SimulationContext context, Deadlines deadlines) {
    private static final String BACKUP_KEEPS_UP = "BackupKeepsUp";
    private static final String STATE_IS_REPORTED = "StateIsReported";
    private static final int IDLE_MS = 3_000;

    /** An idle member has timers, heartbeats and the comparison of hashes. The busiest ones have half of this. */
    private static final int IDLE_EVENTS_PER_SECOND_MAX = 1_200;

    /** A leader closes its copy for a follower that is gone after up to twenty seconds of its own clock. */
    private static final int REPORTED_MS_MAX = 30_000;

    /** An interval of the backup and a round of its thread, on the slowest clock. */
    private static final int SHIPPED_MS_MAX = 3_000;

    /** A follower waits up to four seconds for the leader, and then reads the target before it writes. */
    private static final int TAKEN_OVER_MS_MAX = 8_000;

    /** No client renews a lease after the faults. A short queue lets only a few revocations pass in each attempt. */
    void awaitEndOfLeases() {
        while (context.state().leaseCount() > 0) {
            int leaseCount = context.state().leaseCount();
            deadlines.await(
                    "a lease that is not renewed does not end",
                    () -> context.state().leaseCount() < leaseCount);
        }
    }

    void check() {
        deadlines.await(
                "a call has no end",
                () -> cluster.current().allMatch(machine -> new MachineAccess(machine).openCallCount() == 0));
        awaitTrueReports();
        // A member may find a flipped bit at any later time, and its healing then changes the term.
        boolean isIntact = cluster.current().noneMatch(Machine::hasLostData);
        if (isIntact) {
            checkIdleness();
        }
        SimulatedBackup backup = context.backup();
        if (backup.isUsed()) {
            awaitUpkeep();
            if (isIntact) {
                checkShipping();
            }
            backup.loseBases();
            long index = context.state().appliedIndex();
            deadlines.await("the backup gets no new base after it has lost its bases", () -> backup.canRestore(index));
        }
    }

    private void awaitTrueReports() {
        if (cluster.current().anyMatch(Machine::hasLostData)) {
            // A healing may begin during the wait. It changes the term, and the deadline then begins again.
            List<Long> terms = terms();
            deadlines.await(
                    STATE_IS_REPORTED, REPORTED_MS_MAX, () -> firstMistake().filter(any -> terms().equals(terms)));
        }
        deadlines.await(STATE_IS_REPORTED, REPORTED_MS_MAX, this::firstMistake);
    }

    private Optional<String> firstMistake() {
        return cluster.current()
                .map(machine -> new MemberReports(machine).firstMistake())
                .flatMap(Optional::stream)
                .findFirst();
    }

    /** IdleIsQuiet: without requests and faults there is no election, and no member is busy. */
    private void checkIdleness() {
        deadlines.await("the leader has left the cluster, and no member takes over", this::isLedByMember);
        List<Long> terms = terms();
        long eventCount = context.events().scheduledCount();
        deadlines.pass(IDLE_MS);
        if (!terms().equals(terms)) {
            throw new InvariantViolation("IdleIsQuiet", "the terms change from " + terms + " to " + terms());
        }
        long perSecond = (context.events().scheduledCount() - eventCount) * 1_000 / IDLE_MS / terms.size();
        if (perSecond > IDLE_EVENTS_PER_SECOND_MAX) {
            throw new InvariantViolation("IdleIsQuiet", "an idle member has " + perSecond + " events a second");
        }
    }

    private boolean isLedByMember() {
        return cluster.leader()
                .filter(leader -> cluster.current().anyMatch(leader::equals))
                .isPresent();
    }

    private List<Long> terms() {
        return cluster.current()
                .map(machine -> machine.raftStatus()
                        .map(status -> status.hardState().term())
                        .orElse(0L))
                .toList();
    }

    private void awaitUpkeep() {
        deadlines.await(
                "Progress",
                Simulation.PROGRESS_MS_MAX,
                () -> context.backup().pendingWork().map(work -> "the backup " + work));
    }

    /** BackupKeepsUp: a change is soon in the backup, also if the leader cannot write it, and problems are reported. */
    private void checkShipping() {
        SimulatedBackup backup = context.backup();
        Machine leader = cluster.leader().orElseThrow();
        backup.setMounted(false);
        deadlines.await(
                BACKUP_KEEPS_UP,
                Simulation.PROGRESS_MS_MAX,
                "not every member reports that the target has lost the timeline",
                () -> cluster.current().allMatch(machine -> new MemberReports(machine).hasLostTimeline()));
        backup.setMounted(true);
        awaitTrueReports();
        writeAndAwaitBackup(leader, SHIPPED_MS_MAX, "the backup does not get a change");
        if (cluster.current().count() > 1) {
            awaitTrueReports(); // a follower that finds a file it did not know of waits for the leader once more
            long failureCount = new MemberReports(leader).backupFailureCount();
            backup.failFor(leader.number(), Simulation.PROGRESS_MS_MAX);
            writeAndAwaitBackup(leader, TAKEN_OVER_MS_MAX, "no follower ships in place of the leader");
            if (new MemberReports(leader).backupFailureCount() == failureCount) {
                throw new InvariantViolation(BACKUP_KEEPS_UP, "the leader does not report that its target fails");
            }
            backup.heal();
            awaitTrueReports();
        }
        backup.checkNewest();
    }

    private void writeAndAwaitBackup(Machine leader, long durationMsMax, String failure) {
        long revision = context.state().revision();
        cluster.clients().probe(leader, false, () -> {});
        deadlines.await("the leader does not write", () -> context.state().revision() > revision);
        long index = context.state().appliedIndex();
        deadlines.await(
                BACKUP_KEEPS_UP, durationMsMax, failure, () -> context.backup().canRestore(index));
    }
}
