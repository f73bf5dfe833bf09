package dev.binnacle.simulation.diagnosis;

import static dev.binnacle.simulation.diagnosis.OperatedCluster.FOREVER_MS;

import dev.binnacle.diagnosis.FindingKind;
import dev.binnacle.simulation.scenario.ActionType;
import dev.binnacle.simulation.scenario.SimulationRandom;
import java.util.List;

/** The situations in which a diagnosis is judged. Each has at most one fault, which does not end. */
enum LastingFault {
    NONE,
    /** Disks and links are slower than the best, but well within the limits. */
    MODEST_HARDWARE,
    HIDDEN_FROM_THE_OPERATOR,
    CRASH,
    FREEZE,
    /** Neither the members nor the operator reach the machine. */
    UNPLUGGED,
    LOST_MAJORITY,
    ISOLATION,
    CUT,
    LARGE_PACKETS_LOST,
    LONG_ROUND_TRIP,
    FULL_LINK,
    SLOW_DISK,
    ALL_DISKS_SLOW,
    HANGING_DISK,
    PAUSES,
    LITTLE_CPU,
    STALLED_STORE,
    /** The member has lost its data, and needs long to get it back over its thin links. */
    LONG_HEALING;

    private static final int GIGABIT_KBITS = 1_000_000;

    InjectedFault inject(OperatedCluster cluster) {
        SimulationRandom random = cluster.random;
        int member = random.nextBoolean(0.4) ? cluster.leader() : random.pick(cluster.numbers());
        return switch (this) {
            case NONE, MODEST_HARDWARE, HIDDEN_FROM_THE_OPERATOR -> injectNothingWrong(cluster, member);
            case CRASH, FREEZE, UNPLUGGED, LOST_MAJORITY -> injectLoss(cluster, member);
            case ISOLATION, CUT, LARGE_PACKETS_LOST, LONG_ROUND_TRIP, FULL_LINK -> injectIntoLinks(cluster, member);
            default -> injectIntoMachine(cluster, member);
        };
    }

    private InjectedFault injectNothingWrong(OperatedCluster cluster, int member) {
        if (this == MODEST_HARDWARE) {
            cluster.perform(ActionType.SLOW_DISK, -1, cluster.random.between(5, 50));
            // A message behind a large value takes two round trips, and both must be within the limit of 200 ms.
            cluster.perform(ActionType.SLOW_LINK, -1, -1, 100_000, cluster.random.between(5, 80), 20);
            cluster.write(200, 20_000);
        } else if (this == HIDDEN_FROM_THE_OPERATOR) {
            cluster.hidden.add(member);
        }
        return InjectedFault.NONE;
    }

    private InjectedFault injectLoss(OperatedCluster cluster, int member) {
        if (this == LOST_MAJORITY) {
            List<Integer> lost =
                    cluster.othersThan(member).subList(0, cluster.numbers().size() / 2 + 1);
            lost.forEach(each -> cluster.perform(ActionType.CRASH, each, FOREVER_MS));
            return InjectedFault.ofMembers(FindingKind.NO_MAJORITY, lost);
        }
        cluster.perform(
                this == CRASH ? ActionType.CRASH : this == FREEZE ? ActionType.PAUSE : ActionType.ISOLATE,
                member,
                FOREVER_MS);
        if (this == UNPLUGGED) {
            cluster.hidden.add(member);
        }
        return InjectedFault.ofMembers(FindingKind.MEMBER_DOWN, List.of(member));
    }

    /** A fault that only entries meet is on a link of the leader, because two followers exchange none. */
    private InjectedFault injectIntoLinks(OperatedCluster cluster, int member) {
        SimulationRandom random = cluster.random;
        boolean needsEntries = this == LARGE_PACKETS_LOST || this == FULL_LINK;
        boolean isOfAllLinks = this == ISOLATION || (this != CUT && random.nextBoolean(0.5));
        int end = needsEntries && !isOfAllLinks ? cluster.leader() : member;
        List<Integer> peers = isOfAllLinks ? cluster.othersThan(end) : List.of(random.pick(cluster.othersThan(end)));
        // A message cannot come back over a link that is cut in one direction, so one direction is enough.
        int directions = this == LONG_ROUND_TRIP || this == FULL_LINK ? 3 : random.between(1, 3);
        int size = random.between(0, 1_000);
        for (int peer : peers) {
            if (directions != 2) {
                impair(cluster, end, peer, size);
            }
            if (directions != 1) {
                impair(cluster, peer, end, size);
            }
        }
        if (needsEntries) {
            cluster.write(this == FULL_LINK ? 400 : 150, this == FULL_LINK ? 100_000 : 3_000);
        }
        FindingKind kind = switch (this) {
            case ISOLATION, CUT -> FindingKind.LINK_CUT;
            case LARGE_PACKETS_LOST -> FindingKind.LINK_PASSES_ONLY_SMALL;
            default -> FindingKind.LINK_SLOW;
        };
        return InjectedFault.ofLinks(kind, end, peers);
    }

    /** @param size from 0 to 1,000 */
    private void impair(OperatedCluster cluster, int from, int to, int size) {
        switch (this) {
            case ISOLATION, CUT -> cluster.perform(ActionType.CUT_LINK, from, to);
            case LARGE_PACKETS_LOST -> cluster.perform(ActionType.HANG_ON_LARGE, from, to, 1_400 - size / 2);
            case LONG_ROUND_TRIP -> cluster.perform(ActionType.SLOW_LINK, from, to, GIGABIT_KBITS, 250 + size / 2, 0);
            default -> cluster.perform(ActionType.SLOW_LINK, from, to, 500 + size, 2, 100);
        }
    }

    private InjectedFault injectIntoMachine(OperatedCluster cluster, int member) {
        SimulationRandom random = cluster.random;
        FindingKind kind = switch (this) {
            case SLOW_DISK, ALL_DISKS_SLOW -> {
                cluster.perform(ActionType.SLOW_DISK, this == SLOW_DISK ? member : -1, random.between(150, 2_000));
                yield FindingKind.DISK_SLOW;
            }
            case HANGING_DISK -> {
                cluster.perform(ActionType.HANG_DISK, member, FOREVER_MS);
                yield FindingKind.DISK_HANGS;
            }
            case PAUSES -> {
                int pauseMs = random.between(300, 2_800);
                int runningMs = random.between(200, pauseMs < 1_300 ? pauseMs : 6_000);
                cluster.every(pauseMs + runningMs, () -> cluster.perform(ActionType.PAUSE, member, pauseMs));
                yield FindingKind.MEMBER_PAUSES;
            }
            case LITTLE_CPU -> {
                // A limit is a fault only if the member needs more, and simulated members need little.
                cluster.perform(ActionType.LIMIT_CPU, member, 1);
                cluster.every(100, () -> cluster.put(member, 10));
                yield FindingKind.MEMBER_PAUSES;
            }
            case STALLED_STORE -> {
                cluster.perform(ActionType.STALL_STORE, member, FOREVER_MS);
                yield FindingKind.MEMBER_LAGS;
            }
            default -> FindingKind.MEMBER_HEALS;
        };
        return this == LONG_HEALING
                ? wipe(cluster, member)
                : InjectedFault.ofMembers(kind, this == ALL_DISKS_SLOW ? cluster.numbers() : List.of(member));
    }

    private static InjectedFault wipe(OperatedCluster cluster, int member) {
        cluster.numbers().forEach(each -> cluster.put(each, 200_000));
        cluster.pass(1_000);
        cluster.othersThan(member).forEach(peer -> cluster.perform(ActionType.SLOW_LINK, peer, member, 100, 2, 50));
        cluster.perform(ActionType.WIPE, member, 0, 500);
        return InjectedFault.ofLinks(FindingKind.MEMBER_HEALS, member, cluster.othersThan(member));
    }
}
