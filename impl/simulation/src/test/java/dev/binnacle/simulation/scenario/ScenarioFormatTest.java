package dev.binnacle.simulation.scenario;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import org.junit.jupiter.api.Test;

class ScenarioFormatTest {
    private static final String CONFIG = """
        run seed=4 faults-ms=1000
        members voters=3 heartbeat-ticks=1 election-ticks=10 spread-ticks=10 append-bytes=200 inflight=4 \
        chunk-bytes=1500 uncommitted-bytes=8000 pre-vote=yes check-quorum=no
        network loss=0.25 doubling=0.0 slowness=0.0 delay-ms=10 ordered=no
        disk latency-ms=5 stall=0.0
        """;

    @Property(tries = 50, seed = "20261125")
    void a_formatted_scenario_can_be_parsed(@ForAll long seed) {
        SimulationScenario scenario = SimulationScenario.generate(seed);

        assertThat(ScenarioFormat.parse(ScenarioFormat.format(scenario))).isEqualTo(scenario);
    }

    @Test
    void a_scenario_can_be_written_by_hand() {
        SimulationScenario scenario =
                parse("# three members\n" + CONFIG + "\nat 700 crash member=leader down-ms=300\n");

        assertThat(scenario.config().network().loss()).isEqualTo(0.25);
        assertThat(scenario.actions())
                .containsExactly(ScenarioAction.of(700, ActionType.CRASH, ScenarioAction.LEADER, 300));
    }

    @Test
    void steps_and_endings_are_words_and_their_older_forms_are_still_read() {
        SimulationScenario older = parse(CONFIG.replace("seed=4", "seed=9") + "at 0 conform step=12 shape=1");

        assertThat(ScenarioFormat.format(older)).contains("ending=recovery", "step=auto-compaction");
        assertThat(parse(CONFIG.replace("seed=4", "seed=9 ending=rest")).ending())
                .isEqualTo(RunEnding.REST);
        assertThatThrownBy(() -> parse(CONFIG.replace("seed=4", "seed=4 ending=1")))
                .hasMessage(
                        "ending is one of [rest, recovery, export, restore, rebuild, rebuild-empty, founding, disks-go-back], not 1");
    }

    @Test
    void an_invalid_action_is_reported_with_its_line() {
        assertThatThrownBy(() -> parse(CONFIG + "at 700 crush member=1")).hasMessage("line 6: unknown action crush");
        assertThatThrownBy(() -> parse(CONFIG + "at 700 crash member=1")).hasMessage("line 6: down-ms is missing");
        assertThatThrownBy(() -> parse(CONFIG + "at 700 crash member=1 down-ms=soon"))
                .hasMessage("line 6: down-ms is a number, not soon");
        assertThatThrownBy(() -> parse(CONFIG + "at 700 mend member=1")).hasMessage("line 6: unknown field member");
        assertThatThrownBy(() -> parse(CONFIG + "at 700 mend now")).hasMessage("line 6: expected name=value, not now");
    }

    @Test
    void an_invalid_setting_is_reported() {
        assertThatThrownBy(() -> parse(CONFIG.replace("ordered=no", "ordered=maybe")))
                .hasMessage("ordered is yes or no, not maybe");
        assertThatThrownBy(() -> parse(CONFIG.replace("disk", "disc"))).hasMessage("the line 'disk ...' is missing");
        assertThatThrownBy(() -> parse(CONFIG + "clock fast=yes")).hasMessage("unknown line clock");
        assertThatThrownBy(() -> ScenarioFormat.parse("at 700 mend"))
                .hasMessage("a scenario must start with the line: binnacle-scenario 1");
    }

    @Test
    void a_huge_number_of_voters_is_refused_with_the_limit() {
        assertThatThrownBy(() -> parse(CONFIG.replaceFirst("voters=\\d+", "voters=1000000")))
                .hasMessage("voters=1000000 exceeds the limit of 1000 voters");
        assertThatThrownBy(() -> parse(CONFIG.replaceFirst("voters=\\d+", "voters=5000000000")))
                .hasMessage("voters=5000000000 exceeds the limit of 2147483647");
    }

    @Test
    void actions_out_of_order_are_rejected() {
        assertThatThrownBy(() -> parse(CONFIG + "at 700 mend\nat 600 mend"))
                .hasMessage("actions must be in the order of time: at 600 mend");
    }

    private static SimulationScenario parse(String text) {
        return ScenarioFormat.parse("binnacle-scenario 1\n" + text);
    }
}
