package dev.binnacle.faults.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SystemUnderTestTest {
    @ParameterizedTest
    @CsvSource(textBlock = """
                    --experimental-limit 1000,              --experimental-limit=1
                    --experimental-limit 1000 --limit 1000, --limit=1
                    --experimental-limit-bytes 1000,        --limit=1
                    --limit 1000,                           --limit=1
                    """)
    void a_flag_gets_the_prefix_experimental_only_if_the_help_has_no_other_name_for_it(String help, String expected) {
        assertThat(SystemUnderTest.spelledAsIn(help, "--limit=1")).isEqualTo(expected);
    }
}
