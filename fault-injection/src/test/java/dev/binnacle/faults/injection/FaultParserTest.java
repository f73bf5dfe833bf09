package dev.binnacle.faults.injection;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.binnacle.faults.cluster.CampaignCluster;
import dev.binnacle.harness.host.Capability;
import dev.binnacle.harness.injection.InjectableFault;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

class FaultParserTest {
    private static final String FIRST_EXPLANATION = "TARGET is";

    static Stream<String> faultsOfTheHelpText() {
        return FaultParser.HELP_TEXT
                .lines()
                .takeWhile(line -> !line.startsWith(FIRST_EXPLANATION))
                .flatMap(line -> Arrays.stream(line.strip().split(" {2,}", -1)))
                .filter(fault -> !fault.startsWith("("))
                .map(fault -> fault.replace("+60s|-1h|x2", "-1h").replaceAll("\\[?TARGET]?", "minority"))
                .map(fault -> fault.replaceAll("\\[?FILES]?|data-dir\\|log\\|database", "database"));
    }

    @ParameterizedTest
    @MethodSource("faultsOfTheHelpText")
    void every_fault_of_the_help_text_parses_and_requires_a_capability(String fault) {
        InjectableFault<CampaignCluster> parsed = FaultParser.parse(List.of(fault.split(" ", -1)));

        assertThat(fault).startsWith(parsed.name().split(" ", -1)[0]);
        assertThat(parsed.requiredCapabilities()).isNotEmpty();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
                    kick leader          | unknown fault 'kick'
                    kill                 | expected a target
                    kill nobody          | unknown target 'nobody'
                    kill leader twice    | 'twice' is unexpected
                    partition thirds     | unknown partition 'thirds'
                    loss some one        | 'some' is malformed
                    loss 130% one        | '130%' is malformed
                    delay 5 one          | '5' is malformed
                    clock later one      | 'later' is malformed
                    """)
    void an_invalid_fault_is_named(String text, String message) {
        assertThatThrownBy(() -> FaultParser.parse(List.of(text.split(" ", -1))))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContaining(message);
    }

    @ParameterizedTest
    @CsvSource({
        "kill one, PROCESSES",
        "partition bridge, LINKS",
        "delay 80ms one, DELAYS",
        "corrupt 5% one, PACKETS",
        "power-cut one, POWER_CUT",
        "clock x2 one, CLOCKS",
        "grow, MEMBERSHIP"
    })
    void a_fault_names_the_capabilities_it_requires(String text, Capability needed) {
        assertThat(FaultParser.parse(List.of(text.split(" ", -1))).requiredCapabilities())
                .contains(needed);
    }
}
