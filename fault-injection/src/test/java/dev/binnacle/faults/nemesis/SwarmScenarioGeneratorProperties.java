package dev.binnacle.faults.nemesis;

import static org.assertj.core.api.Assertions.assertThat;

import dev.binnacle.faults.injection.FaultKinds;
import dev.binnacle.faults.injection.FaultParser;
import dev.binnacle.faults.workload.Workloads;
import dev.binnacle.harness.host.Capability;
import dev.binnacle.harness.nemesis.ScheduledFault;
import dev.binnacle.seeds.Seeds;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import net.jqwik.api.Example;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;

class SwarmScenarioGeneratorProperties {
    private static final Set<Capability> ALL = EnumSet.allOf(Capability.class);

    private static CampaignScenario draw(long seed, Set<Capability> available) {
        CampaignScenario defaults = new CampaignScenario(seed, 3, 30_000_000_000L, 200, List.of(), List.of());
        return SwarmScenarioGenerator.generate(defaults, available, Workloads.STANDARD);
    }

    @Property
    void the_same_seed_generates_the_same_scenario(@ForAll long seed) {
        assertThat(draw(seed, ALL)).isEqualTo(draw(seed, ALL));
    }

    @Property
    void a_printed_scenario_parses_to_itself(@ForAll long seed) {
        CampaignScenario scenario = draw(seed, ALL);

        assertThat(ScenarioParser.parse(scenario.toString(), draw(1, ALL))).isEqualTo(scenario);
    }

    @Property
    void only_faults_with_available_capabilities_are_drawn(@ForAll long seed, @ForAll Set<Capability> available) {
        assertThat(draw(seed, available).faults())
                .allSatisfy(scheduled ->
                        assertThat(available).containsAll(FaultParser.requiredCapabilities(scheduled.words())));
    }

    @Property
    void all_faults_are_healed_before_the_end(@ForAll long seed) {
        assertThat(draw(seed, ALL).faults())
                .allSatisfy(scheduled ->
                        assertThat(scheduled.atNs() + scheduled.durationNs()).isLessThanOrEqualTo(27_500_000_000L));
    }

    @Property
    void no_other_fault_overlaps_a_damage_to_files(@ForAll long seed) {
        List<ScheduledFault> faults = draw(seed, ALL).faults();
        for (int i = 0; i < faults.size(); i++) {
            for (ScheduledFault earlier : faults.subList(0, i)) {
                if (FaultKinds.damagesFiles(earlier.words().get(0))
                        || FaultKinds.damagesFiles(faults.get(i).words().get(0))) {
                    assertThat(faults.get(i).atNs()).isGreaterThanOrEqualTo(earlier.atNs() + earlier.durationNs());
                }
            }
        }
    }

    @Example
    void every_workload_and_every_fault_is_drawn_by_some_seed() {
        TreeSet<String> faults = new TreeSet<>();
        TreeSet<String> workloads = new TreeSet<>();
        for (long seed : Seeds.from(0, 300)) {
            CampaignScenario scenario = draw(seed, ALL);
            workloads.addAll(scenario.workloads());
            faults.add("restore " + scenario.restored());
            scenario.faults().forEach(scheduled -> faults.add(scheduled.words().get(0)));
        }

        assertThat(workloads).containsExactlyInAnyOrderElementsOf(Workloads.STANDARD);
        assertThat(faults)
                .contains(
                        "kill", "pause", "partition", "loss", "reset", "delay", "bandwidth", "duplicate", "disconnect")
                .contains("starve", "transfer", "compact", "rolling-restart", "grow", "shrink", "replace", "power-cut")
                .contains("freeze-disk", "slow-disk", "fill-disk", "fail-disk", "clock", "reorder", "corrupt")
                .contains(
                        "wipe",
                        "flip-bit",
                        "truncate",
                        "unmount",
                        "unreadable",
                        "limit-files",
                        "restore one",
                        "restore majority",
                        "restore all")
                .contains("small-disk", "small-heap", "suspend-clients", "other-flags", "kill-during-grants");
    }

    @Example
    void unavailable_faults_are_listed_with_the_reason() {
        assertThat(SwarmScenarioGenerator.skippedFaults(Map.of(Capability.CLOCKS, "libfaketime is missing")))
                .containsExactly(Map.entry("clock +60s one", "libfaketime is missing"));
    }
}
