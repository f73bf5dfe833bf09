package dev.binnacle.simulation.judge;

import dev.binnacle.simulation.machine.Machine;
import dev.binnacle.simulation.machine.SimulatedNetwork;
import dev.binnacle.simulation.promise.Excuse;
import dev.binnacle.simulation.promise.PhysicalConditions;
import dev.binnacle.simulation.promise.TimeLimit;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * The health of a run whose disks, links and processors have speeds. Becoming slow is no fault, and gives the cluster
 * no time to recover. Once the time of a recovery has passed, the cluster is <em>settled</em>.
 */
public final class PhysicalHealth implements Health {
    private final Verdicts verdicts;
    private final Majorities cluster;
    private final SimulatedNetwork network;
    private final Wait untilSettled = new Wait(0, 1);
    private final Wait untilBurstEnds = new Wait(0, 0);
    private @Nullable SoundMembers sound;
    private List<Machine> withoutData = List.of();
    private PhysicalConditions conditions = PhysicalConditions.FAST;
    private long conditionsUntilMs;
    private boolean haveOthersStopped = true; // during all of the current recovery
    private boolean hasHung; // at some time of the current recovery
    private long burstBytes;
    private long changedMs;
    private long owesCommitSinceMs;
    private long unsettledMs;

    private @Nullable Machine leader;
    private long leaderSyncMs; // at the last check; a sync of that time goes on after the disk has become faster
    private long slowSinceMs; // since when this leader has had a link that is too slow
    private long mayGiveWayUntilMs;

    public PhysicalHealth(Verdicts verdicts, Majorities cluster, SimulatedNetwork network) {
        this.verdicts = verdicts;
        this.cluster = cluster;
        this.network = network;
    }

    private SoundMembers sound() {
        return Objects.requireNonNull(sound, "the faults have been observed");
    }

    /** A fault begins or ends. Returns how much data any member may now lack. */
    public long onChange(long writtenBytes) {
        verdicts.excuse(Excuse.NEW_FAULT);
        changedMs = verdicts.nowMs();
        owesCommitSinceMs = changedMs;
        boolean heals = verdicts.excuses(Excuse.HEALING, cluster.current().anyMatch(Machine::hasLostData));
        untilSettled.restart(changedMs, heals ? 2 : 1);
        untilSettled.allowAtLeast((double) (burstBytes + writtenBytes));
        return burstBytes + writtenBytes;
    }

    public long changedMs() {
        return changedMs;
    }

    /** Returns how much data must move: writes that a follower forwards cross two links. */
    public long onBurst(Machine machine, long sizeBytes) {
        long movedBytes = isLeader(machine) ? sizeBytes : 2 * sizeBytes;
        burstBytes += movedBytes;
        untilBurstEnds.addBytes((double) movedBytes);
        if (!untilSettled.isOver()) {
            untilSettled.addBytes((double) movedBytes);
        }
        return movedBytes;
    }

    /**
     * Returns whether the healthy members have changed or are no majority, or whether a member has lost its data. The
     * caller then reports a change. A member can lose its data and run again between two checks.
     */
    public boolean observeFaults() {
        List<Machine> before = sound == null ? List.of() : sound.machines();
        List<Machine> withoutDataBefore = withoutData;
        sound = new SoundMembers(cluster, network);
        withoutData = cluster.current().filter(Machine::hasLostData).toList();
        return verdicts.excuses(Excuse.NO_MAJORITY, sound().majorities().isEmpty())
                || !withoutDataBefore.containsAll(withoutData)
                || !sound().machines().equals(before);
    }

    /** Runs after a change has been reported, and before the judges look at the former leader. */
    public void observeConditions() {
        long nowMs = verdicts.nowMs();
        haveOthersStopped = sound().haveOthersStopped() && (haveOthersStopped || untilSettled.isOver());
        hasHung =
                verdicts.excuses(Excuse.HANGING_CONNECTION, !behindFaultyLinks().isEmpty())
                        || (hasHung && !untilSettled.isOver());
        PhysicalConditions now = sound().conditions();
        if (!verdicts.excuses(
                Excuse.WORSE_CONDITIONS, !now.and(conditions).equals(now) && nowMs <= conditionsUntilMs)) {
            conditions = now;
            conditionsUntilMs = nowMs + TimeLimit.AFTERMATH.quickMs();
        }
        conditions = conditions.and(now);
        if (leader != null && hasReasonToGiveWay(leader)) {
            mayGiveWayUntilMs = nowMs + TimeLimit.AFTERMATH.quickMs();
        }
    }

    private boolean hasReasonToGiveWay(Machine machine) {
        long syncMs = Math.max(leaderSyncMs, machine.speed().syncMs());
        return verdicts.excuses(Excuse.FASTER_DISK, sound().hasFasterVoter(machine, syncMs))
                || verdicts.excuses(Excuse.BAD_LINK_TO_LEADER, !sound().isLinkedToAll(machine, sound().machines()));
    }

    /**
     * Lets the time since the last check pass. A healthy majority without a leader gets no further time.
     *
     * @param isLeaderLost whether the leader of the last check has lost its leadership
     */
    public void observeLeader(boolean isLeaderLost) {
        long nowMs = verdicts.nowMs();
        leader = cluster.leader().orElse(null);
        leaderSyncMs = leader == null ? 0 : leader.speed().syncMs();
        boolean isUnhealthy =
                verdicts.excuses(Excuse.UNHEALTHY_LEADER, leader != null && !sound().isInMajority(leader));
        if (isUnhealthy || (isLeaderLost && nowMs < mayGiveWayUntilMs)) {
            untilSettled.restart(nowMs, 1);
            untilSettled.allowAtLeast((double) burstBytes);
        }
        excuseSlowLeader(isUnhealthy && leader != null && sound().hasTooSlowLink(leader));
        if (verdicts.excuses(Excuse.NO_CLIENTS, !owesCommit())) {
            owesCommitSinceMs = nowMs;
        }
        untilSettled.passUntil(nowMs, pace());
        untilBurstEnds.passUntil(nowMs, pace());
        unsettledMs = isSettled() ? unsettledMs : nowMs;
    }

    /** The time for a commit begins only when a leader that is too slow has used up its time for one message. */
    private void excuseSlowLeader(boolean isTooSlow) {
        long nowMs = verdicts.nowMs();
        slowSinceMs = isTooSlow ? slowSinceMs : nowMs;
        long waitedMs = nowMs - Math.max(slowSinceMs, network.traffic().movedMs());
        if (verdicts.excuses(Excuse.SLOW_LEADER, isTooSlow && waitedMs <= TimeLimit.SLOW_MESSAGE.quickMs())) {
            owesCommitSinceMs = nowMs;
        }
    }

    public boolean isSettled() {
        return untilSettled.isOver();
    }

    public long settledForMs() {
        return verdicts.nowMs() - unsettledMs;
    }

    public boolean isBurstMoving() {
        return !untilBurstEnds.isOver();
    }

    /** Whether clients reach all members of a healthy majority. */
    public boolean owesCommit() {
        return sound().majorities().stream()
                .anyMatch(majority -> majority.stream().allMatch(cluster::hasClients));
    }

    /** Whether the cluster owes more than commits, once it is settled. */
    public boolean owesService() {
        return leader == null ? owesCommit() : sound().isInMajority(leader);
    }

    /** The healthy members that have a healthy link to the leader. */
    public List<Machine> besideLeader() {
        Machine current = leader;
        return sound().machines().stream()
                .filter(machine -> current != null
                        && !verdicts.excuses(
                                Excuse.BAD_LINK_TO_LEADER, !sound().isLinkedToAll(machine, List.of(current))))
                .toList();
    }

    boolean isLeader(Machine machine) {
        return machine == leader;
    }

    List<Machine> behindFaultyLinks() {
        return sound().behindFaultyLinks();
    }

    PhysicalConditions conditions() {
        return conditions;
    }

    /** The healthy members count as one majority, because every change among them starts the recovery again. */
    @Override
    public List<Majority> majorities() {
        return owesCommit() ? List.of(new Majority(sound().machines(), owesCommitSinceMs)) : List.of();
    }

    @Override
    public Pace pace() {
        TimeLimit recovery = haveOthersStopped ? TimeLimit.RECOVERY_AFTER_STOP : TimeLimit.RECOVERY;
        return new Pace(recovery.msUnder(conditions), hasHung, conditions.transferMs(1));
    }

    @Override
    public boolean mustKeep(Machine former) {
        return isSettled() && verdicts.nowMs() >= mayGiveWayUntilMs;
    }

    @Override
    public String describe() {
        return "the last fault began or ended at " + changedMs + " ms, and the members "
                + sound().machines().stream().map(Machine::number).toList() + " run under " + conditions;
    }
}
