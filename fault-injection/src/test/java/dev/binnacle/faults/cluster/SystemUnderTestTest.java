package dev.binnacle.faults.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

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

    @ParameterizedTest
    @ValueSource(strings = {"java -Xmx512m -cp jars Main", "java -cp jars Main"})
    void a_small_heap_applies_whether_or_not_the_command_has_a_limit(String command) {
        var system =
                new SystemUnderTest("binnacle", "1", List.of(command.split(" ", -1)), List.of(), List.of(), Map.of());

        assertThat(system.withHeap(128).command()).containsExactly("java", "-Xmx128m", "-cp", "jars", "Main");
    }

    @Test
    @EnabledOnOs(OS.LINUX)
    void the_options_of_the_launcher_tune_the_optimizing_compiler_and_do_not_stop_it() throws IOException {
        var build = new BinnacleBuild(Path.of(".."), Path.of("member.jar"), "1");

        assertThat(build.launcherOptions())
                .contains("-XX:MaxInlineLevel=7")
                .allMatch(option -> option.startsWith("-") && !option.contains("TieredStopAtLevel"));
    }
}
