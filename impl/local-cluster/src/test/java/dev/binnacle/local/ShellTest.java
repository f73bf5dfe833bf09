package dev.binnacle.local;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@EnabledOnOs(OS.LINUX)
class ShellTest {
    private static final String MORE_THAN_A_PIPE_HOLDS = "x".repeat(1 << 20);

    @ParameterizedTest
    @ValueSource(strings = {"exec sleep 100", "cat; sleep 100; true", "exec sleep 100 <&- >&- 2>&-"})
    void a_hanging_command_is_ended_whatever_it_does_with_its_pipes(String script) {
        assertThatIOException()
                .isThrownBy(
                        () -> Shell.run(List.of("sh", "-c", script), MORE_THAN_A_PIPE_HOLDS, Duration.ofMillis(100)))
                .withMessageContaining(script + " did not end within");

        assertThat(ProcessHandle.current().children())
                .allSatisfy(child -> assertThat(child.onExit()).succeedsWithin(Duration.ofSeconds(60)));
    }

    @Test
    void a_command_may_write_before_it_has_read_all_input() throws IOException {
        assertThat(Shell.run(List.of("cat"), MORE_THAN_A_PIPE_HOLDS)).isEqualTo(MORE_THAN_A_PIPE_HOLDS);
    }

    @Test
    void a_failure_names_the_exit_code_and_the_output() {
        assertThatIOException()
                .isThrownBy(() -> Shell.script("echo no disk >&2; exit 3"))
                .withMessageEndingWith("ended with 3: no disk");
    }
}
