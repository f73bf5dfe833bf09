package dev.binnacle.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import dev.binnacle.simulation.cluster.SimulatedCluster;
import dev.binnacle.simulation.machine.EventQueue;
import dev.binnacle.simulation.machine.Timeline;
import dev.binnacle.simulation.scenario.ScenarioFormat;
import dev.binnacle.simulation.scenario.SimulationScenario;
import java.util.Locale;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Tag("full")
class PhysicalRunTest {
    private static final String HEAD = """
            binnacle-scenario 1
            run seed=5 faults-ms=%d
            physical voters=3
            """;

    /** The lower limit is what physics demands, and the upper one shows that the model adds little to it. */
    @ParameterizedTest
    @CsvSource({
        "mend, 1000000, 0, 100",
        "link from=all to=all kbits=2000 rtt-ms=1 queue-ms=100, 1000000, 4000, 4500",
        "link from=all to=all kbits=1000000 rtt-ms=500 queue-ms=0, 100, 500, 550",
        "link from=all to=all kbits=1000000 rtt-ms=500 queue-ms=0, 1000000, 3000, 4100",
        "slow-disk member=all sync-ms=2000, 100, 1000, 2050",
        "limit-cpu member=all percent=10, 1000000, 300, 1500"
    })
    void a_write_takes_the_time_that_its_conditions_demand(String action, int sizeBytes, long msMin, long msMax) {
        SimulationScenario scenario = ScenarioFormat.parse(String.format(Locale.ROOT, HEAD, 0) + "at 0 " + action
                + "\nat 0 burst member=leader count=1 bytes=" + sizeBytes);
        SimulatedCluster cluster = Simulation.start(scenario, new Timeline(false));
        EventQueue events = cluster.context().events();
        new Deadlines(events, () -> "").pass(10_000);
        long revision = cluster.context().state().revision();

        scenario.actions().forEach(cluster::perform);
        while (cluster.context().state().revision() == revision && events.runNext(30_000)) {
            // The write is under way.
        }

        assertThat(events.nowMs() - 10_000).isBetween(msMin, msMax);
    }

    /** The leader has just begun two syncs in a row, so the others commit without its disk. */
    @Test
    void a_leader_may_hand_over_when_the_other_disks_become_fast_before_its_own() {
        SimulationResult result = Simulation.run("""
                binnacle-scenario 1
                run seed=1798972400000909 faults-ms=36000 ending=rest varied-flags=yes
                physical voters=3
                at 8000 slow-disk member=all sync-ms=1000
                at 8000 limit-cpu member=all percent=100
                at 8000 link from=all to=all kbits=1000000 rtt-ms=1 queue-ms=0
                at 32161 slow-disk member=all sync-ms=0
                """);

        assertThat(result.isOk()).as(result::summary).isTrue();
        assertThat(result.statistics().judgedProperties()).contains("LeaderStays");
    }

    @ParameterizedTest
    @CsvSource({
        "2000, 1000000, 1, 100",
        "0, 1000000, 500, 100",
        "0, 2000, 1, 100",
        "0, 1000000, 1, 10",
        "500, 8000, 200, 30"
    })
    void at_each_limit_of_the_promise_a_cluster_serves_through_a_burst_and_the_loss_of_its_leader(
            int syncMs, int kbits, int roundTripMs, int cpuPercent) {
        SimulationResult result = Simulation.run(String.format(Locale.ROOT, HEAD, 40_000)
                + String.format(Locale.ROOT, """
                at 8000 slow-disk member=all sync-ms=%d
                at 8000 link from=all to=all kbits=%d rtt-ms=%d queue-ms=0
                at 8000 limit-cpu member=all percent=%d
                at 15000 burst member=leader count=2 bytes=1000000
                at 40000 wipe member=leader what=data-dir down-ms=1000
                """, syncMs, kbits, roundTripMs, cpuPercent));

        assertThat(result.isOk()).as(result::summary).isTrue();
        assertThat(result.statistics().judgedProperties())
                .containsExactlyInAnyOrder(
                        "MajorityCommits",
                        "WritesServed",
                        "ReadsServed",
                        "RenewalsServed",
                        "EventsServed",
                        "MemberCatchesUp",
                        "LeaseRenewed",
                        "LeaderStays",
                        "NoWaste");
    }

    /** The member runs again before the judges next look at the faults, and needs more than one recovery to heal. */
    @Test
    void a_member_that_loses_its_data_has_two_recoveries_however_briefly_it_was_down() {
        SimulationResult result = Simulation.run("""
                binnacle-scenario 1
                run seed=1799076000000325 faults-ms=40000
                physical voters=3
                at 8000 burst member=leader count=2 bytes=1000000
                at 20078 slow-disk member=all sync-ms=2000
                at 20078 link from=all to=all kbits=1000000 rtt-ms=1 queue-ms=0
                at 21420 wipe member=3 what=data-dir down-ms=5
                """);

        assertThat(result.isOk()).as(result::summary).isTrue();
        assertThat(result.statistics().judgedProperties()).contains("WritesServed");
    }

    /** The link of m5 hangs for a minute in the middle of its snapshot, while the other members are settled. */
    @Test
    @Tag("exhaustive")
    void a_snapshot_may_start_again_when_its_hanging_link_recovers() {
        SimulationResult result = Simulation.run("""
                binnacle-scenario 1
                run seed=1798843000000061 faults-ms=195053 ending=rest varied-flags=yes
                physical voters=5
                at 8000 slow-disk member=all sync-ms=0
                at 8000 limit-cpu member=all percent=100
                at 8000 link from=all to=all kbits=1000000 rtt-ms=500 queue-ms=0
                at 8133 burst member=leader count=2 bytes=1560000
                at 44011 slow-disk member=all sync-ms=500
                at 44011 limit-cpu member=all percent=30
                at 44011 link from=all to=all kbits=8000 rtt-ms=167 queue-ms=83
                at 46307 hang-on-large from=leader to=all bytes=300
                at 46307 crash member=5 down-ms=86516
                at 46307 crash member=1 down-ms=86516
                at 195053 mend
                """);

        assertThat(result.isOk()).as(result::summary).isTrue();
        assertThat(result.statistics().judgedProperties()).contains("NoWaste");
    }

    @Test
    void the_shipped_transport_repeats_a_run_exactly() {
        String scenario = String.format(Locale.ROOT, HEAD, 12_000) + """
                at 3000 link from=all to=all kbits=8000 rtt-ms=50 queue-ms=50
                at 4000 burst member=2 count=5 bytes=100000
                at 4300 crash member=leader down-ms=1000
                at 8000 stop member=leader down-ms=1000
                """;

        SimulationResult first = Simulation.run(scenario);

        assertThat(first.isOk()).as(first::summary).isTrue();
        assertThat(Simulation.run(scenario).summary()).isEqualTo(first.summary());
    }

    @Test
    void an_aged_cluster_passes_the_limits_of_32_bits() {
        String scenario = String.format(Locale.ROOT, HEAD, 10_000) + """
                age index=4294967290 term=2147483646 revision=4294967290
                at 6000 crash member=leader down-ms=1000
                """;

        SimulationResult result = Simulation.run(scenario);

        assertThat(result.isOk()).as(result::summary).isTrue();
        assertThat(result.statistics().electionCount()).isGreaterThan(1);
        assertThat(result.statistics().chosenCount()).isGreaterThan(20);
    }
}
