package dev.binnacle.faults;

import dev.binnacle.faults.injection.FaultParser;
import dev.binnacle.faults.nemesis.CampaignScenario;
import dev.binnacle.faults.nemesis.ScenarioParser;
import dev.binnacle.harness.host.Capability;
import dev.binnacle.harness.nemesis.ScheduledFault;
import java.util.List;
import java.util.Set;

/**
 * The scenario that covers all of a store's API in one run of about two minutes, with the faults that any store can
 * have.
 */
final class DefaultCampaign {
    static final List<String> WORKLOADS = List.of(
            "register",
            "cas",
            "txn",
            "kubernetes",
            "serializable",
            "watch",
            "watch-progress",
            "watch-long",
            "lease",
            "lock",
            "compaction");
    static final List<String> KUBERNETES_WORKLOADS = List.of("kubernetes", "watch", "watch-progress", "watch-long");

    /** The power cuts come last: a store that loses writes can be judged only up to that moment. */
    private static final String SCENARIO = """
            run 80s
            await-recovery
            at 8s pause leader for 1s..3s
            at 16s partition isolate leader for 3s..4s
            at 25s kill leader for 500ms..2s
            at 34s partition isolate follower for 3s..4s
            at 43s kill all for 500ms..1s
            at 52s kill one for 500ms..2s
            at 61s power-cut all for 500ms
            at 70s power-cut all for 500ms
            """;

    private DefaultCampaign() {}

    /** The seed decides how long the faults last, their targets, and the requests. */
    static PlannedRun run(CampaignScenario defaults, Set<Capability> available) {
        CampaignScenario scenario = ScenarioParser.parse(SCENARIO, defaults);
        List<ScheduledFault> possible = scenario.faults().stream()
                .filter(fault -> available.containsAll(FaultParser.requiredCapabilities(fault.words())))
                .toList();
        return new PlannedRun("default campaign, seed " + defaults.seed(), scenario.withFaults(possible));
    }
}
