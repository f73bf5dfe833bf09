package dev.binnacle.simulation.scenario;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/**
 * Generates the actions of a run before it starts, each kind with its own mean interval. It does not react to what
 * happens in the run.
 */
public final class ScenarioGenerator {
    /** A small number of keys, so that requests conflict. */
    public static final int KEY_COUNT = 5;

    /** The argument with which {@link ActionType#MAINTAIN} lists the members. */
    private static final int LIST_MEMBERS = 4;

    private final SimulationRandom random;
    private final int voterCount;
    private final int endMs;
    private final List<ScenarioAction> actions = new ArrayList<>();
    private int memberCount;

    private ScenarioGenerator(SimulationRandom random, int voterCount, int endMs) {
        this.random = random;
        this.voterCount = voterCount;
        this.memberCount = voterCount;
        this.endMs = endMs;
    }

    /** Returns the actions in the order of time, up to {@code endMs}. */
    static List<ScenarioAction> generate(
            SimulationRandom random, int voterCount, SwarmSampler.ActionIntervals intervals, int endMs) {
        ScenarioGenerator generator = new ScenarioGenerator(random, voterCount, endMs);
        generator.drawOperators(intervals.operators());
        generator.drawFaults(intervals.faults());
        generator.drawSingleFaults(intervals.singleFaultMs());
        generator.drawClients(intervals.clients());
        generator.drawConnectionReports();
        generator.drawFailedForces(intervals.faults());
        generator.drawBackup();
        generator.drawMishaps(intervals.faults());
        generator.actions.sort(Comparator.comparingLong(ScenarioAction::atMs));
        return List.copyOf(generator.actions);
    }

    private interface TimedDraw {
        void at(int atMs);
    }

    private void every(int meanMs, TimedDraw draw) {
        for (int atMs = 0; meanMs > 0 && atMs <= endMs; ) {
            atMs += random.between(1, 2 * meanMs);
            draw.at(atMs);
        }
    }

    private void add(int atMs, ActionType type, long... arguments) {
        if (atMs <= endMs) {
            actions.add(ScenarioAction.of(atMs, type, arguments));
        }
    }

    /** Half of the actions concern the leader, which has the most effect. */
    private long leaderOrAnyMember() {
        return random.nextBoolean(0.5) ? ScenarioAction.LEADER : anyMember();
    }

    private long anyMember() {
        return random.between(1, memberCount);
    }

    // ---- faults ----

    private void drawFaults(SwarmSampler.FaultIntervals intervals) {
        // Frequent faults are short, so that enough members stay up.
        every(intervals.crashMs(), at -> crash(at, random.between(0, Math.min(2_000, 2 * intervals.crashMs()))));
        every(
                intervals.partitionMs(),
                at -> partition(at, random.between(200, Math.min(4_000, 200 + 2 * intervals.partitionMs()))));
        every(intervals.pauseMs(), at -> add(at, ActionType.PAUSE, leaderOrAnyMember(), random.between(100, 3_000)));
        every(
                intervals.disk().fillMs(),
                at -> add(at, ActionType.FILL_DISK, leaderOrAnyMember(), random.between(100, 2_000)));
        every(
                intervals.disk().hangMs(),
                at -> add(at, ActionType.HANG_DISK, leaderOrAnyMember(), random.between(500, 6_000)));
        every(intervals.disk().dataLossMs(), this::loseData);
        every(
                intervals.clockMs(),
                at -> add(at, ActionType.JUMP_CLOCK, leaderOrAnyMember(), random.between(100, 5_000)));
    }

    /**
     * Connections break when a member crashes or a link is cut, after a random delay or never, and sometimes for no
     * reason.
     */
    private void drawConnectionReports() {
        for (ScenarioAction action : List.copyOf(actions)) {
            boolean isCrash = action.type() == ActionType.CRASH && action.argument(0) != ScenarioAction.LEADER;
            if (isCrash || action.type() == ActionType.CUT_LINK) {
                maybeReportUnreachable(action.atMs(), action.argument(0));
            }
        }
        every(random.nextBoolean(0.3) ? random.between(100, 1_000) : 0, at -> maybeReportUnreachable(at, anyMember()));
    }

    /** Volumes come late in some of the runs that lose data. Failing calls hit one machine, or all at once. */
    private void drawMishaps(SwarmSampler.FaultIntervals intervals) {
        int lossMs = intervals.disk().dataLossMs();
        every(
                lossMs > 0 && random.nextBoolean(0.6) ? lossMs : 0,
                at -> add(
                        at,
                        ActionType.UNMOUNT,
                        leaderOrAnyMember(),
                        random.pick(List.of(0, 1, 1, 1, 2)),
                        random.between(200, 6_000)));
        every(intervals.crashMs() > 0 && random.nextBoolean(0.2) ? 4_000 : 0, at -> {
            int durationMs = random.between(200, 3_000);
            int count = random.nextBoolean(0.5) ? voterCount : 1;
            for (int member = 1; member <= count; member++) {
                add(at, ActionType.FAIL_CALLS, count == 1 ? leaderOrAnyMember() : member, durationMs);
            }
        });
    }

    private void loseData(int atMs) {
        int choice = random.between(0, 9);
        if (choice < 3) {
            add(atMs, ActionType.FLIP_BIT, leaderOrAnyMember(), random.between(0, 1 << 20));
        } else if (choice < 4) {
            add(atMs, ActionType.DAMAGE_DATABASE, leaderOrAnyMember());
        } else {
            add(
                    atMs,
                    ActionType.WIPE,
                    leaderOrAnyMember(),
                    random.pick(List.of(0, 0, 0, 1, 1, 2, 3, 4)),
                    random.between(0, 1_000));
        }
    }

    /** Each fault ends before the next one begins. The first one meets a cluster that has settled. */
    private void drawSingleFaults(int intervalMs) {
        List<ActionType> types = List.of(
                ActionType.CRASH,
                ActionType.STOP,
                ActionType.PAUSE,
                ActionType.ISOLATE,
                ActionType.HANG_DISK,
                ActionType.HANG_DISK,
                ActionType.WIPE,
                ActionType.WIPE);
        for (int atMs = random.between(intervalMs * 3 / 4, intervalMs);
                intervalMs > 0 && atMs < endMs;
                atMs += intervalMs) {
            ActionType type = random.pick(types);
            if (type == ActionType.WIPE) {
                loseData(atMs);
            } else if (type == ActionType.HANG_DISK
                    && random.nextBoolean(0.3)) { // as on storage that the machines share
                for (int member = 1; member <= voterCount; member++) {
                    add(atMs, type, member, intervalMs * 5 / 4);
                }
                atMs += intervalMs;
            } else {
                add(atMs, type, leaderOrAnyMember(), random.between(intervalMs / 2, intervalMs * 9 / 10));
            }
        }
    }

    /** Disks that can be full can also fail to force a file. */
    private void drawFailedForces(SwarmSampler.FaultIntervals intervals) {
        every(
                intervals.disk().fillMs(),
                at -> add(at, ActionType.FAIL_FORCE, leaderOrAnyMember(), random.between(1, 4)));
    }

    private void maybeReportUnreachable(long atMs, long lost) {
        for (int member = 1; member <= memberCount; member++) {
            if (member != lost && random.nextBoolean(0.5)) {
                add((int) atMs + random.between(0, 300), ActionType.REPORT_UNREACHABLE, member, lost);
            }
        }
    }

    /** One member crashes, between steps or during a step or a write, or all crash at once as in a power failure. */
    private void crash(int atMs, int downMs) {
        if (random.nextBoolean(0.1)) {
            add(atMs, ActionType.POWER_CUT, downMs);
        } else if (random.nextBoolean(0.3)) {
            add(atMs, ActionType.CRASH_DURING_WRITE, anyMember(), random.between(1, 6), downMs);
        } else if (random.nextBoolean(0.5)) {
            add(atMs, ActionType.CRASH_DURING_STEP, leaderOrAnyMember(), random.between(1, 6), downMs);
        } else {
            add(atMs, random.nextBoolean(0.25) ? ActionType.STOP : ActionType.CRASH, leaderOrAnyMember(), downMs);
        }
    }

    /**
     * Cuts the links between two random groups of members, or a single link, in one direction or both. All links are
     * restored later.
     */
    private void partition(int atMs, int durationMs) {
        boolean isOneWay = random.nextBoolean(0.3);
        if (random.nextBoolean(0.3)) {
            cut(atMs, anyMember(), anyMember(), isOneWay);
        } else {
            long side = random.between(1, (1 << memberCount) - 1);
            for (int one = 1; one <= memberCount; one++) {
                for (int other = 1; other <= memberCount; other++) {
                    if (isIn(side, one) && !isIn(side, other)) {
                        cut(atMs, one, other, isOneWay);
                    }
                }
            }
        }
        add(atMs + durationMs, ActionType.RECONNECT);
    }

    /** {@code side} has a bit for each member. */
    private static boolean isIn(long side, int member) {
        return ((side >> (member - 1)) & 1) == 1;
    }

    private void cut(int atMs, long one, long other, boolean isOneWay) {
        add(atMs, ActionType.CUT_LINK, one, other);
        if (!isOneWay) {
            add(atMs, ActionType.CUT_LINK, other, one);
        }
    }

    // ---- operators ----

    private void drawBackup() {
        if (!random.nextBoolean(0.2)) {
            return;
        }
        add(0, ActionType.BACK_UP, random.pick(List.of(0, 0, 1, 1, 2)));
        every(random.nextBoolean(0.5) ? random.between(1_000, 5_000) : 0, at -> {
            int durationMs = random.between(200, 6_000);
            boolean isForAll = random.nextBoolean(0.5);
            for (int member = 1; member <= (isForAll ? memberCount : 1); member++) {
                add(at, ActionType.FAIL_BACKUP, isForAll ? member : leaderOrAnyMember(), durationMs);
            }
        });
    }

    private void drawOperators(SwarmSampler.OperatorIntervals intervals) {
        every(intervals.changeMs(), at -> change(at, random.between(intervals.shrinks() ? 4 : 0, 9)));
        every(intervals.transferMs(), at -> add(at, ActionType.TRANSFER, ScenarioAction.LEADER, random.between(0, 6)));
        every(
                intervals.maintenanceMs(),
                at -> add(
                        at,
                        random.nextBoolean(0.1) ? ActionType.SNAPSHOT : ActionType.MAINTAIN,
                        leaderOrAnyMember(),
                        random.between(0, 15)));
    }

    private void change(int atMs, int choice) {
        if (choice < 4) {
            add(atMs, ActionType.PROMOTE, leaderOrAnyMember(), random.between(0, 2));
        } else if (choice < 7 && memberCount < voterCount + SimulationConfig.JOINER_COUNT_MAX) {
            memberCount++;
            add(atMs, random.nextBoolean(0.7) ? ActionType.ADD_LEARNER : ActionType.ADD_VOTER, leaderOrAnyMember());
            for (int member = 1; member <= voterCount; member++) {
                add(atMs + 50 * member, ActionType.MAINTAIN, member, LIST_MEMBERS);
            }
        } else {
            add(
                    atMs,
                    random.nextBoolean(0.3) ? ActionType.REMOVE_LEARNER : ActionType.REMOVE_VOTER,
                    leaderOrAnyMember(),
                    random.between(0, 6));
        }
    }

    // ---- clients ----

    private void drawClients(SwarmSampler.ClientWorkload clients) {
        every(clients.requestMs(), this::request);
        every(
                clients.usesLocks() ? 300 : 0,
                at -> add(
                        at,
                        random.nextBoolean(0.5) ? ActionType.LOCK : ActionType.CAMPAIGN,
                        anyMember(),
                        random.between(0, 500)));
        every(
                clients.usesAuth() ? 200 : 0,
                at -> add(at, ActionType.ADMINISTER_USERS, anyMember(), random.between(0, 9_999)));
        every(
                clients.usesAuth() ? 50 : 0,
                at -> add(at, ActionType.ACCESS_AS_USER, anyMember(), random.between(0, 9_999)));
        every(clients.usesLeases() ? 8 * clients.requestMs() : 0, this::leaseRequest);
        every(
                clients.usesWatches() ? 600 : 0,
                at -> add(at, ActionType.WATCH, anyMember(), key(), random.between(0, 20)));
        every(
                clients.usesCompaction() ? 500 : 0,
                at -> add(at, ActionType.COMPACT, leaderOrAnyMember(), random.between(0, 30)));
    }

    private void request(int atMs) {
        int choice = random.between(0, 99);
        if (choice < 45) {
            add(atMs, ActionType.PUT, leaderOrAnyMember(), key(), lease());
        } else if (choice < 70) {
            add(atMs, ActionType.RANGE, leaderOrAnyMember(), key(), random.nextBoolean(0.4) ? random.between(1, 3) : 0);
        } else if (choice < 80) {
            add(atMs, ActionType.ANY_TXN, anyMember(), random.between(0, 9_999));
        } else if (choice < 85) {
            add(
                    atMs,
                    ActionType.SERIALIZABLE_READ,
                    anyMember(),
                    key(),
                    random.nextBoolean(0.5) ? 0 : random.between(1, 20));
        } else if (choice < 92) {
            add(atMs, ActionType.DELETE, leaderOrAnyMember(), key(), random.nextBoolean(0.2) ? 1 : 0);
        } else {
            add(atMs, ActionType.CONDITIONAL_TXN, leaderOrAnyMember(), key(), key(), lease());
        }
    }

    private void leaseRequest(int atMs) {
        int choice = random.between(0, 9);
        if (choice < 4) {
            add(atMs, ActionType.GRANT_LEASE, leaderOrAnyMember(), random.between(1, 4));
        } else if (choice < 5) {
            add(atMs, ActionType.REVOKE_LEASE, leaderOrAnyMember(), random.between(1, 3));
        } else {
            add(
                    atMs,
                    choice < 6 ? ActionType.TIME_TO_LIVE : ActionType.KEEP_ALIVE,
                    leaderOrAnyMember(),
                    random.between(1, 3));
        }
    }

    private long lease() {
        return random.nextBoolean(0.2) ? random.between(1, 3) : 0;
    }

    private long key() {
        return random.between(0, KEY_COUNT - 1);
    }
}
