package dev.binnacle.faults.nemesis;

import dev.binnacle.faults.injection.FaultKinds;
import dev.binnacle.faults.injection.FaultParser;
import dev.binnacle.harness.host.Capability;
import dev.binnacle.harness.nemesis.ScheduledFault;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * Generates scenarios from seeds. Each scenario contains only a random half of the available faults, since permanent
 * faults of every kind would prevent the states that some bugs need (Groce et al., "Swarm Testing", 2012).
 */
public final class SwarmScenarioGenerator {
    private static final long SECOND_NS = 1_000_000_000L;
    private static final long INITIAL_QUIET_NS = 2 * SECOND_NS; // at the start, so that there is data to lose
    private static final long FINAL_QUIET_NS = 3 * SECOND_NS; // at the end

    /**
     * The variants of each fault. Faults that destroy data affect only one member, since a cluster survives the loss of
     * a minority.
     */
    private static final List<List<String>> FAULT_GROUPS = List.of(
            List.of("kill leader", "kill follower", "kill minority", "kill majority", "kill all"),
            List.of("pause leader", "pause follower", "pause majority"),
            List.of("partition isolate leader", "partition isolate one", "partition halves"),
            List.of("partition bridge", "partition ring"),
            List.of(
                    "partition block-inbound leader",
                    "partition block-outbound leader",
                    "partition block-inbound one",
                    "partition block-outbound one"),
            List.of(
                    "drop-large 300B leader",
                    "drop-large 1000B leader",
                    "drop-large 300B one",
                    "hang-connections leader",
                    "hang-connections one"),
            List.of("loss 30% one", "loss 70% leader"),
            List.of("reset one", "reset leader"),
            List.of("delay 80ms+-60ms one", "delay 300ms+-100ms leader"),
            List.of("bandwidth 20KB one"),
            List.of("duplicate 20% one", "reorder 30% one", "corrupt 3% one"),
            List.of("disconnect one", "disconnect leader"),
            List.of("starve leader", "starve one", "starve all"),
            List.of("transfer"),
            List.of("compact", "defragment one", "defragment all"),
            List.of("rolling-restart"),
            List.of("grow", "shrink one", "replace one"),
            List.of("power-cut leader", "power-cut one", "power-cut majority", "power-cut all"),
            onLeaderOrFollower("freeze-disk", "slow-disk"),
            onLeaderOrFollower("wipe data-dir", "wipe log", "wipe database"),
            onLeaderOrFollower("flip-bit log", "flip-bit database", "flip-bit metadata"),
            onLeaderOrFollower("truncate log", "truncate database", "truncate metadata"),
            List.of("unmount log leader", "unmount log follower", "unmount log majority", "unmount log all"),
            onLeaderOrFollower("unmount data-dir", "unmount database"),
            List.of("unreadable log majority", "unreadable database majority", "unreadable metadata majority"),
            List.of("limit-files majority", "limit-files all"),
            List.of("fill-disk one"),
            List.of("fail-disk one"),
            List.of("small-disk all", "small-disk leader"),
            List.of("small-heap one", "small-heap all"),
            List.of("suspend-clients leader", "suspend-clients follower"),
            List.of("other-flags one"),
            List.of("kill-during-grants leader", "kill-during-grants all"),
            List.of("clock +60s one", "clock -1h leader", "clock x2 leader", "clock +250ms one"));

    private static final List<String> RESTORED = List.of("one", "majority", "all");
    private static final int RUNS_PER_RESTORE = 4;
    private static final long SERVING_NS_MIN = 3 * SECOND_NS;

    private static final Set<String> INSTANTANEOUS = Set.of(
            "transfer",
            "compact",
            "defragment",
            "rolling-restart",
            "replace",
            "small-disk",
            "small-heap",
            "other-flags",
            "kill-during-grants");

    /** Faults that begin with writes of their own. They start when all others are healed, and take some seconds. */
    private static final Set<String> WRITING =
            Set.of("small-disk", "small-heap", "suspend-clients", "other-flags", "kill-during-grants");

    private static final long WRITING_NS = 8 * SECOND_NS;

    /** Without this time for each, several rolling restarts would make a run much longer than planned. */
    private static final long ROLLING_RESTART_NS = 10 * SECOND_NS;

    /** A hanging or slow disk lasts at least this long, which is more than the others may wait and a lease lives. */
    private static final long DISK_DELAY_NS = 4 * SECOND_NS;

    /** In long runs, half of the partial cuts outlast the time in which the cluster must commit again. */
    private static final long PARTIAL_CUT_NS = 21 * SECOND_NS;

    /** Faults that a member meets during its start. They last as long as a hanging disk, so that it gets that far. */
    private static final Set<String> STARTING = Set.of("unmount", "unreadable");

    /** With fewer members, the others are no majority without a damaged one. */
    private static final int MEMBERS_FOR_DAMAGE_MIN = 3;

    private SwarmScenarioGenerator() {}

    private static List<String> onLeaderOrFollower(String... faults) {
        return Stream.of(faults)
                .flatMap(fault -> Stream.of(fault + " leader", fault + " follower"))
                .toList();
    }

    /**
     * @param available the scenario contains only faults that these capabilities allow
     * @param defaults everything but the faults; if it has no workloads, they are drawn, too
     */
    public static CampaignScenario generate(
            CampaignScenario defaults, Set<Capability> available, List<String> workloads) {
        Random random = new Random(defaults.seed());
        List<List<String>> faultGroups = new ArrayList<>();
        FAULT_GROUPS.stream()
                .filter(faultGroup -> available.containsAll(requiredCapabilities(faultGroup)))
                .filter(faultGroup ->
                        defaults.memberCount() >= MEMBERS_FOR_DAMAGE_MIN || !FaultKinds.damagesFiles(faultGroup.get(0)))
                .forEach(faultGroups::add);
        Collections.shuffle(faultGroups, random);
        List<List<String>> enabled =
                faultGroups.subList(0, faultGroups.isEmpty() ? 0 : 1 + random.nextInt((faultGroups.size() + 1) / 2));
        CampaignScenario scenario =
                defaults.workloads().isEmpty() ? drawWorkloads(defaults, workloads, random) : defaults;
        CampaignScenario faulty = scenario.withFaults(drawFaults(enabled, scenario.durationNs(), random));
        if (defaults.memberCount() < MEMBERS_FOR_DAMAGE_MIN) {
            faulty = withTimeToServe(faulty);
        }
        return available.contains(Capability.MISHAPS) && random.nextInt(RUNS_PER_RESTORE) == 0
                ? faulty.withRestored(RESTORED.get(random.nextInt(RESTORED.size())))
                : faulty;
    }

    /**
     * With one or two members, every fault stops the cluster. So each fault is put off until the cluster has served for
     * as long as the previous one lasted, and those that no longer fit into the run are left out.
     */
    private static CampaignScenario withTimeToServe(CampaignScenario scenario) {
        List<ScheduledFault> faults = new ArrayList<>();
        long earliestNs = 0;
        for (ScheduledFault fault : scenario.faults()) {
            long atNs = Math.max(earliestNs, fault.atNs());
            if (faults.isEmpty() || atNs + fault.durationNs() <= scenario.durationNs() - FINAL_QUIET_NS) {
                faults.add(new ScheduledFault(atNs, fault.words(), fault.durationNs()));
                earliestNs = atNs + fault.durationNs() + Math.max(SERVING_NS_MIN, fault.durationNs());
            }
        }
        return scenario.withFaults(faults).awaitingRecovery();
    }

    /** Always includes the register workload, which finds most bugs, and about half of the others. */
    private static CampaignScenario drawWorkloads(CampaignScenario defaults, List<String> workloads, Random random) {
        List<String> selected = new ArrayList<>();
        for (String workload : workloads) {
            if (workload.equals("register") || random.nextBoolean()) {
                selected.add(workload);
            }
        }
        return new CampaignScenario(
                defaults.seed(),
                defaults.memberCount(),
                defaults.durationNs(),
                defaults.stepsPerSecond(),
                selected,
                List.of());
    }

    private static List<ScheduledFault> drawFaults(List<List<String>> enabled, long runNs, Random random) {
        List<ScheduledFault> faults = new ArrayList<>();
        long gapNsMax = (1 + random.nextInt(4)) * SECOND_NS;
        long durationNsMax = (1 + random.nextInt(5)) * SECOND_NS;
        long endNs = runNs - FINAL_QUIET_NS;
        long atNs = INITIAL_QUIET_NS;
        while (atNs < endNs && !enabled.isEmpty()) {
            List<String> faultGroup = enabled.get(random.nextInt(enabled.size()));
            String fault = faultGroup.get(random.nextInt(faultGroup.size()));
            List<String> words = List.of(fault.split(" ", -1));
            if (endangersMajority(fault, faults)) {
                atNs += SECOND_NS / 2;
                continue;
            }
            boolean isDamage = FaultKinds.damagesFiles(fault) || fault.startsWith("unreadable");
            long writingNs = WRITING.contains(words.get(0)) ? WRITING_NS : 0;
            atNs = writingNs > 0 || isDamage ? Math.max(atNs, healedNs(faults)) : atNs;
            if (atNs >= endNs) {
                break;
            }
            long leastNs = FaultKinds.delaysWrites(fault) || STARTING.contains(words.get(0))
                    ? DISK_DELAY_NS
                    : SECOND_NS / 5 + writingNs;
            if (FaultKinds.cutsPartly(fault) && runNs >= 2 * PARTIAL_CUT_NS && random.nextBoolean()) {
                leastNs = PARTIAL_CUT_NS;
            }
            long durationNs =
                    truncateToMs(Math.min(endNs - atNs, leastNs + (long) (random.nextDouble() * durationNsMax)));
            faults.add(new ScheduledFault(
                    atNs, words, INSTANTANEOUS.contains(words.get(0)) ? 0 : Math.max(100_000_000L, durationNs)));
            boolean isOverlapped = random.nextInt(4) == 0 && !isDamage;
            atNs += truncateToMs(
                    SECOND_NS / 2 + (long) (random.nextDouble() * gapNsMax) + (isOverlapped ? writingNs : durationNs));
            atNs += words.contains("rolling-restart") ? ROLLING_RESTART_NS : 0;
        }
        return faults;
    }

    /** While one member may have damage that it has not noticed, no other may lose its data or leave. */
    private static boolean endangersMajority(String fault, List<ScheduledFault> earlier) {
        return (FaultKinds.damagesFiles(fault) || FaultKinds.changesMembership(fault))
                && earlier.stream().anyMatch(each -> FaultKinds.mayStayUnnoticed(String.join(" ", each.words())));
    }

    private static long healedNs(List<ScheduledFault> faults) {
        return faults.stream()
                .mapToLong(fault -> fault.atNs() + fault.durationNs())
                .max()
                .orElse(0);
    }

    private static long truncateToMs(long ns) {
        return ns / 1_000_000 * 1_000_000;
    }

    private static Set<Capability> requiredCapabilities(List<String> faultGroup) {
        return FaultParser.requiredCapabilities(List.of(faultGroup.get(0).split(" ", -1)));
    }

    /** The first variant of each fault that this machine does not support, with the reason. */
    public static Map<String, String> skippedFaults(Map<Capability, String> missing) {
        Map<String, String> skippedFaults = new TreeMap<>();
        for (List<String> faultGroup : FAULT_GROUPS) {
            for (Capability capability : requiredCapabilities(faultGroup)) {
                if (missing.containsKey(capability)) {
                    skippedFaults.putIfAbsent(faultGroup.get(0), missing.get(capability));
                }
            }
        }
        return skippedFaults;
    }
}
