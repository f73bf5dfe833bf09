package dev.binnacle.simulation.client;

import dev.binnacle.raft.RoleName;
import dev.binnacle.simulation.client.MemberProbe.Service;
import dev.binnacle.simulation.machine.EventQueue;
import dev.binnacle.simulation.machine.Machine;
import dev.binnacle.simulation.machine.SimulationContext;
import dev.binnacle.simulation.scenario.ActionType;
import dev.binnacle.simulation.scenario.PhysicalConditions;
import dev.binnacle.statemachine.members.ClusterMember;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * Judges a physical run by the promise of progress, with the limits of {@link PhysicalConditions}. It looks only at the
 * faults and at what the clients get. Becoming slow is no fault, and gives the cluster no time to recover.
 *
 * <ul>
 *   <li>MajorityCommits: while clients reach a sound majority, some write succeeds in the time of each recovery.
 *   <li>Once the time of a recovery has passed, the cluster is <em>settled</em>. Each sound member with a sound link to
 *       the leader then delivers every {@link Service} in time. The leader stays (LeaderStays), and a lease that is
 *       renewed does not end (LeaseRenewed).
 *   <li>While a burst of writes is under way, only reads at the leader and renewals must come in time.
 *   <li>NoWaste: entries and snapshots are not sent much more than once.
 * </ul>
 */
final class PromiseCheck {
    private static final int INTERVAL_MS = 500;
    private static final int ASK_INTERVAL_MS = 2 * INTERVAL_MS;

    /** What began under worse conditions may still be under way for this long. */
    private static final int AFTERMATH_MS = 10_000;

    private static final long FIRST_LEASE = 2_000_000;
    private static final int TTL_SECONDS = 10;

    private final SimulationContext context;
    private final EventQueue events;
    private final Majorities cluster;
    private final KeyValueClient keys;
    private final LeaseClient leases;
    private final Map<Machine, MemberProbe> probes = new LinkedHashMap<>();
    private final Set<Machine> behindFaultyLinks = new HashSet<>(); // since the waste was last judged
    private final Set<String> judged = new TreeSet<>();
    private final Allowance untilCommit = new Allowance(1);
    private final Allowance untilSettled = new Allowance(1);
    private final Allowance untilBurstEnds = new Allowance(0);
    private List<Machine> soundMachines = List.of();
    private PhysicalConditions conditions = PhysicalConditions.FAST;
    private long conditionsUntilMs;
    private boolean haveOthersStopped = true; // during all of the current recovery
    private boolean hasHung; // at some time of the current recovery
    private long burstBytes;
    private long changedMs;
    private long unsettledMs;
    private long writtenMs;
    private @Nullable Machine leader;
    private long term;
    private long leaderSyncMs; // at the last check; a sync of that time goes on after the disk has become faster
    private long slowSinceMs; // since when this leader has had a link that is too slow

    private long mayGiveWayUntilMs;
    private long lease = FIRST_LEASE;
    private boolean hasLease;

    private boolean isPending = true;
    private boolean isStopped;

    PromiseCheck(SimulationContext context, Majorities cluster, KeyValueClient keys, LeaseClient leases) {
        this.context = context;
        this.events = context.events();
        this.cluster = cluster;
        this.keys = keys;
        this.leases = leases;
    }

    void beforeAction(ActionType type) {

        if ((type.disturbsClients() || type == ActionType.STOP) && !type.changesSpeed()) {
            onChange();
        }
    }

    /**
     * A fault begins or ends. Any member may now lack all the data, and one that has lost it needs a second recovery.
     */
    void onChange() {
        long storeBytes = burstBytes
                + MemberProbe.VALUE_BYTES * (long) context.state().records().size();
        untilCommit.restartRecovery(1);
        untilCommit.allowAtLeast(storeBytes);
        untilSettled.restartRecovery(cluster.current().anyMatch(Machine::hasLostData) ? 2 : 1);
        untilSettled.allowAtLeast(storeBytes);
        context.network().traffic().restart();
        changedMs = events.nowMs();
        isPending = true;
    }

    /** Writes that a follower forwards cross two links. */
    void onBurst(Machine machine, long sizeBytes) {
        long movedBytes = machine == leader ? sizeBytes : 2 * sizeBytes;
        burstBytes += movedBytes;
        untilCommit.addBytes(movedBytes);
        untilBurstEnds.addBytes(movedBytes);
        if (!untilSettled.isUsedUp()) {
            untilSettled.addBytes(movedBytes);
        }
        isPending = true;
    }

    /** Whether the cluster owes its clients something for which its time has not passed yet. */
    boolean isPending() {
        return isPending;
    }

    /** The properties that had something to judge. */
    Set<String> judged() {
        return judged;
    }

    void stop() {
        isStopped = true;
        probes.values().forEach(MemberProbe::stop);
    }

    void run() {
        if (isStopped) {
            return;
        }
        SoundMembers sound = new SoundMembers(cluster, context.network());
        observeFaults(sound);
        observeLeader(sound);
        passTime();
        cluster.current().forEach(machine -> probeOf(machine).observe());
        boolean expectsCommit = checkCommits(sound);
        unsettledMs = untilSettled.isUsedUp() ? unsettledMs : events.nowMs();
        boolean isSettled = untilSettled.isUsedUp();
        if (isSettled) {
            checkSettled(sound);
        }
        boolean expectsService = leader == null ? expectsCommit : sound.isInMajority(leader);
        isPending = expectsService ? !isSettled || !untilBurstEnds.isUsedUp() : expectsCommit && writtenMs <= changedMs;
        if (events.nowMs() % ASK_INTERVAL_MS == 0) {
            ask();
        }
        events.schedule(INTERVAL_MS, this::run);
    }

    private MemberProbe probeOf(Machine machine) {
        return probes.computeIfAbsent(machine, key -> new MemberProbe(key, events, context.state(), keys, leases));
    }

    private void observeFaults(SoundMembers sound) {
        if (!sound.machines().equals(soundMachines) || sound.majorities().isEmpty()) {
            onChange();
        }
        soundMachines = sound.machines();
        haveOthersStopped = sound.haveOthersStopped() && (haveOthersStopped || untilSettled.isUsedUp());
        List<Machine> hanging = sound.behindFaultyLinks();
        hasHung = !hanging.isEmpty() || (hasHung && !untilSettled.isUsedUp());
        behindFaultyLinks.addAll(hanging);
        PhysicalConditions now = sound.conditions();
        if (now.and(conditions).equals(now) || events.nowMs() > conditionsUntilMs) {
            conditions = now;
            conditionsUntilMs = events.nowMs() + AFTERMATH_MS;
        }
        conditions = conditions.and(now);
    }

    /** A sound majority without a leader gets no further time. Behind an unsound leader, it can only commit. */
    private void observeLeader(SoundMembers sound) {
        if (leader != null
                && sound.hasReasonToGiveWay(
                        leader, Math.max(leaderSyncMs, leader.speed().syncMs()))) {
            mayGiveWayUntilMs = events.nowMs() + AFTERMATH_MS;
        }
        if (leader != null && !isStillLeader(leader)) {
            if (events.nowMs() < mayGiveWayUntilMs) {
                restartSettling();
            }
            require("LeaderStays", !untilSettled.isUsedUp(), "m" + leader.number() + " no longer leads term " + term);
            context.network().traffic().restart();
        }
        leader = cluster.leader().orElse(null);
        term = leader == null ? 0 : termOf(leader);
        leaderSyncMs = leader == null ? 0 : leader.speed().syncMs();
        if (leader != null && !sound.isInMajority(leader)) {
            restartSettling();
        }
        excuseSlowLeader(leader != null && !sound.isInMajority(leader) && sound.hasTooSlowLink(leader));
    }

    /** The time for a commit begins only when a leader that is too slow has used up its time for one message. */
    private void excuseSlowLeader(boolean isTooSlow) {
        slowSinceMs = isTooSlow ? slowSinceMs : events.nowMs();
        long waitedMs = events.nowMs()
                - Math.max(slowSinceMs, context.network().traffic().movedMs());
        if (isTooSlow && waitedMs <= PhysicalConditions.SLOW_MESSAGE_MS_MAX) {
            untilCommit.restartRecovery(1);
        }
    }

    private void restartSettling() {
        untilSettled.restartRecovery(1);
        untilSettled.allowAtLeast(burstBytes);
    }

    private boolean isStillLeader(Machine machine) {
        return termOf(machine) == term && machine.raftStatus().orElseThrow().role() == RoleName.LEADER;
    }

    private static long termOf(Machine machine) {
        return machine.raftStatus().map(status -> status.hardState().term()).orElse(-1L);
    }

    private void passTime() {
        for (Allowance allowance : List.of(untilCommit, untilSettled, untilBurstEnds)) {
            allowance.pass(INTERVAL_MS, conditions.recoveryMs(haveOthersStopped, hasHung), conditions.transferMs(1));
        }
    }

    /** Returns whether a commit is expected. */
    private boolean checkCommits(SoundMembers sound) {
        boolean isExpected = sound.majorities().stream()
                .anyMatch(majority -> majority.stream().allMatch(cluster::hasClients));
        if (!isExpected) {
            untilCommit.restartRecovery(1);
        } else if (writtenMs > 0 || untilCommit.isUsedUp()) {
            require("MajorityCommits", !untilCommit.isUsedUp(), "no write has succeeded since " + writtenMs + " ms");
        }
        return isExpected;
    }

    private void checkSettled(SoundMembers sound) {
        Machine current = leader;
        require("LeaderStays", current != null, "there is no leader");
        boolean isQuiet = untilBurstEnds.isUsedUp();
        boolean isRenewed = false;
        for (Machine machine : sound.machines()) {
            if (current != null && sound.isLinkedToAll(machine, List.of(current))) {
                checkMember(machine, isQuiet);
                isRenewed |= isServing(machine);
            }
        }
        if (isRenewed && hasLease && events.nowMs() - unsettledMs > 2_000L * TTL_SECONDS) {
            require("LeaseRenewed", !leases.hasEnded(lease), "a lease has ended while it was renewed every second");
        }
        if (isQuiet) {
            // The promise leaves out the chunks that were repeated into a hanging connection.
            behindFaultyLinks.forEach(context.network().traffic()::forgetSnapshotsFor);
            if (context.network().traffic().largestBytes() > 0) {
                String waste = context.network()
                        .traffic()
                        .firstWaste(PhysicalConditions.TRANSFER_FACTOR_MAX)
                        .orElse("");
                require("NoWaste", waste.isEmpty(), waste);
            }
            behindFaultyLinks.retainAll(sound.behindFaultyLinks()); // these links have still to recover
            context.network().traffic().restart();
        }
    }

    /** A learner serves no client, unless it is a voter that heals, which must have ended by now. */
    private boolean isServing(Machine machine) {
        ClusterMember member = cluster.members().get(machine);
        return cluster.hasClients(machine) && member != null && (!member.isLearner() || member.isHealing());
    }

    private void checkMember(Machine machine, boolean isQuiet) {
        boolean isServing = isServing(machine);
        for (Service service : Service.values()) {
            boolean passesBurst = service == Service.RENEWAL || (service == Service.READ && machine == leader);
            if ((isQuiet || passesBurst) && (isServing || service == Service.CATCH_UP)) {
                long servedMs = probeOf(machine).servedMs(service);
                require(
                        service.property,
                        events.nowMs() - servedMs <= ASK_INTERVAL_MS + conditions.responseMs(),
                        "m" + machine.number() + " " + service.failure + " after " + servedMs + " ms");
            }
        }
    }

    private void require(String property, boolean holds, String failure) {
        judged.add(property);
        if (!holds) {
            context.state()
                    .invariants()
                    .reportViolation(
                            property,
                            "at " + events.nowMs() + " ms, " + failure + "; the last fault began or ended at "
                                    + changedMs
                                    + " ms, and the members "
                                    + soundMachines.stream()
                                            .map(Machine::number)
                                            .toList() + " run under " + conditions);
        }
    }

    private void ask() {
        if (hasLease && leases.hasEnded(lease)) {
            hasLease = false;
            lease++;
        }
        for (Machine machine : cluster.current().filter(cluster::hasClients).toList()) {
            probeOf(machine).ask(lease, this::onWritten);
            if (!hasLease && machine.acceptsCalls()) {
                long asked = lease;
                leases.grant(
                        machine,
                        asked,
                        TTL_SECONDS,
                        status ->
                                hasLease |= asked == lease && (status.isOk() || Calls.says(status, "already exists")));
            }
        }
    }

    private void onWritten() {
        writtenMs = events.nowMs();
        untilCommit.restartRecovery(1);
    }
}
