package dev.binnacle.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import dev.binnacle.simulation.scenario.ScenarioFormat;
import java.util.Locale;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Tag("full")
class SimulationTest {
    @Test
    void the_same_seed_gives_the_same_run() {
        SimulationResult first = Simulation.run(4);
        SimulationResult second = Simulation.run(4);

        assertThat(second.hash()).isEqualTo(first.hash());
        assertThat(second.statistics()).isEqualTo(first.statistics());
    }

    @Test
    void another_seed_gives_another_run() {
        assertThat(Simulation.run(4).hash()).isNotEqualTo(Simulation.run(5).hash());
    }

    @Test
    void runs_elect_commit_and_read() {
        SimulationResult.Statistics statistics = Simulation.run(4).statistics();

        assertThat(statistics.electionCount()).isPositive();
        assertThat(statistics.chosenCount()).isGreaterThan(20);
        assertThat(statistics.servedReadCount()).isGreaterThan(20);
    }

    /** The follower hears the new leader, but its own connection to it is not there yet, as just after a start. */
    @Test
    void a_write_waits_for_the_connection_to_the_new_leader() {
        String transfer = """
                binnacle-scenario 1
                run seed=1 faults-ms=6000
                members voters=3 heartbeat-ticks=1 election-ticks=10 spread-ticks=3 append-bytes=1000 inflight=256 \
                chunk-bytes=10000 uncommitted-bytes=1048576 pre-vote=yes check-quorum=yes
                network loss=0.0 doubling=0.0 slowness=0.0 delay-ms=5 ordered=yes
                disk latency-ms=5 stall=0.0
                at 2000 transfer member=leader which=0
                at 3000 hang-up member=3 other=1
                at 3000 transfer member=leader which=1
                """;
        String write = "at 3020 put member=3 key=0 lease=0";

        assertThat(chosenCountOf(transfer + write)).isEqualTo(chosenCountOf(transfer) + 1);
    }

    /** The learner has applied the writes, but it acknowledges them only when its disk has synced them. */
    @ParameterizedTest
    @CsvSource({"300, true", "900, true", "1500, false"})
    void a_promotion_waits_up_to_a_second_for_the_learner(int syncMs, boolean isPromoted) {
        String slowLearner = String.format(Locale.ROOT, """
                binnacle-scenario 1
                run seed=1 faults-ms=6000
                members voters=1 heartbeat-ticks=1 election-ticks=10 spread-ticks=3 append-bytes=1000 inflight=256 \
                chunk-bytes=10000 uncommitted-bytes=1048576 pre-vote=yes check-quorum=yes
                network loss=0.0 doubling=0.0 slowness=0.0 delay-ms=5 ordered=yes
                disk latency-ms=5 stall=0.0
                at 1500 add-learner member=leader
                at 4000 hang member=2 ms=%d
                at 4010 put member=leader key=0 lease=0
                at 4020 put member=leader key=1 lease=0
                at 4030 put member=leader key=2 lease=0
                """, syncMs);
        String promotion = "at 4100 promote member=leader which=0";

        long addedCount = chosenCountOf(slowLearner + promotion) - chosenCountOf(slowLearner);

        assertThat(addedCount)
                .as("the promotion, and the write that each voter serves at the end of a run")
                .isEqualTo(isPromoted ? 2 : 0);
    }

    private static long chosenCountOf(String scenario) {
        SimulationResult result = Simulation.run(ScenarioFormat.parse(scenario));
        assertThat(result.isOk()).as(result::summary).isTrue();
        return result.statistics().chosenCount();
    }

    /** With this seed, a founder has not yet published its client URLs when the faults have ended. */
    @Test
    void the_check_of_the_member_list_waits_for_client_urls() {
        assertThat(Simulation.run(77104533).violation()).isNull();
    }

    /** With this seed, a removal that has waited for a leader is committed after all members have served again. */
    @Test
    void no_backup_is_restored_on_a_member_that_one_of_the_last_calls_removes() {
        assertThat(Simulation.run(9101451).violation()).isNull();
    }

    @Test
    void a_write_may_be_refused_when_ten_changes_of_users_and_roles_have_overtaken_it() {
        SimulationResult result = Simulation.run(1799071000002536L);

        assertThat(result.isOk()).as(result::summary).isTrue();
    }

    @Test
    void a_stale_read_may_show_the_empty_store_of_an_aged_cluster() {
        SimulationResult result = Simulation.run(1799484000008748L);

        assertThat(result.isOk()).as(result::summary).isTrue();
    }
}
