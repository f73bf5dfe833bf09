package dev.binnacle.faults.nemesis;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.binnacle.harness.nemesis.ScheduledFault;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ScenarioParserTest {
    private static final long SECOND_NS = 1_000_000_000L;
    private static final CampaignScenario DEFAULTS =
            new CampaignScenario(1, 3, 30 * SECOND_NS, 200, List.of("register"), List.of());

    @Test
    void every_kind_of_line_is_parsed() {
        CampaignScenario scenario = ScenarioParser.parse("""
                # a remark
                seed 7141
                nodes 5
                run 1m
                rate 300          # per second
                workloads cas watch

                at 9s pause leader for 1500ms
                at 500ms transfer
                """, DEFAULTS);

        ScheduledFault transfer = new ScheduledFault(SECOND_NS / 2, List.of("transfer"), 0);
        ScheduledFault pause = new ScheduledFault(9 * SECOND_NS, List.of("pause", "leader"), 3 * SECOND_NS / 2);
        assertThat(scenario)
                .isEqualTo(new CampaignScenario(
                        7141, 5, 60 * SECOND_NS, 300, List.of("cas", "watch"), List.of(transfer, pause)));
    }

    @Test
    void flags_of_members_are_kept_when_a_scenario_is_printed_and_parsed_again() {
        CampaignScenario scenario =
                ScenarioParser.parse("flags --snapshot-count=50\nflags --unsafe-no-fsync", DEFAULTS);

        assertThat(scenario.memberFlags()).containsExactly("--snapshot-count=50", "--unsafe-no-fsync");
        assertThat(ScenarioParser.parse(scenario.toString(), DEFAULTS)).isEqualTo(scenario);
    }

    @Test
    void a_flag_and_its_value_are_one_word() {
        assertThatThrownBy(() -> ScenarioParser.parse("flags --snapshot-count 50", DEFAULTS))
                .hasMessageEndingWith("'50' is not a flag; expected --NAME or --NAME=VALUE");
    }

    @Test
    void missing_lines_take_the_defaults() {
        assertThat(ScenarioParser.parse("seed " + DEFAULTS.seed(), DEFAULTS)).isEqualTo(DEFAULTS);
    }

    @Test
    void repeated_faults_are_drawn_from_the_seed_until_the_run_ends() {
        String text = "run 60s\nevery 2s..4s one of kill minority for 0s..3s | transfer";

        CampaignScenario scenario = ScenarioParser.parse("seed 5\n" + text, DEFAULTS);

        assertThat(scenario).isEqualTo(ScenarioParser.parse("seed 5\n" + text, DEFAULTS));
        assertThat(scenario).isNotEqualTo(ScenarioParser.parse("seed 6\n" + text, DEFAULTS));
        assertThat(scenario.faults()).hasSizeBetween(14, 30).allSatisfy(scheduled -> {
            assertThat(scheduled.atNs()).isLessThan(scenario.durationNs());
            assertThat(scheduled.durationNs()).isBetween(0L, 3 * SECOND_NS);
        });
        assertThat(scenario.faults())
                .extracting(scheduled -> scheduled.words().get(0))
                .contains("kill", "transfer");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
                    when 5s kill one                   | unknown keyword 'when'
                    at soon kill one                   | 'soon' is not a duration
                    at 5s kill one for a while         | expected one duration after 'for'
                    at 5s kill one for 5s..2s          | '5s..2s' has a minimum above its maximum
                    every 5s kill one                  | expected 'every 3s..8s one of
                    every 5s one of jump                | unknown fault 'jump'
                    nodes many                         | 'many' is not a number
                    nodes 9                            | 1 to 7 nodes
                    workloads queue                    | unknown workload 'queue'
                    """)
    void an_invalid_line_is_named_with_its_number(String line, String message) {
        assertThatThrownBy(() -> ScenarioParser.parse("# first\n" + line, DEFAULTS))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContaining("line 2")
                .hasMessageContaining(message);
    }

    @Test
    void an_empty_scenario_is_refused() {
        CampaignScenario defaults = new CampaignScenario(1, 3, 1, 1, List.of(), List.of());

        assertThatThrownBy(() -> ScenarioParser.parse("# nothing\n\n", defaults))
                .hasMessageContaining("is empty");
        assertThatThrownBy(() -> ScenarioParser.parse("workloads", defaults))
                .hasMessageContaining("names of workloads");
    }

    @Test
    void a_non_breaking_space_separates_words() {
        assertThat(ScenarioParser.parse("\u00a0nodes\u00a05", DEFAULTS).memberCount())
                .isEqualTo(5);
    }

    @Test
    void huge_numbers_are_refused_with_the_limit() {
        assertThatThrownBy(() -> ScenarioParser.parse("nodes 4294967299", DEFAULTS))
                .hasMessageContaining("1 to 7 nodes");
        assertThatThrownBy(() -> ScenarioParser.parse("run 600m\nevery 1ms one of transfer", DEFAULTS))
                .hasMessageContaining("the limit of 1000000 faults");
    }

    @Test
    void only_faults_with_a_line_of_their_own_are_fixed() {
        String text = "every 1s one of kill one for 1s\nat 2500ms kill one for 1s..5s";
        CampaignScenario defaults = new CampaignScenario(1, 3, 10 * SECOND_NS, 1, List.of(), List.of());

        List<ScheduledFault> fixed = ScenarioParser.fixedFaults(text, defaults);

        assertThat(fixed).extracting(ScheduledFault::atNs).containsExactly(5 * SECOND_NS / 2);
        assertThat(ScenarioParser.parse(text, defaults).faults()).hasSize(10).containsAll(fixed);
    }
}
