package dev.binnacle.faults.bench;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import dev.binnacle.faults.host.Checkout;
import dev.binnacle.reports.run.BenchCase;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

class CallExperimentsTest {
    private static final List<String> NAMES = CallExperiments.all(new GoClient(Path.of("go-client"))).stream()
            .flatMap(experiment -> experiment.cases().stream())
            .map(BenchCase::name)
            .toList();

    @Test
    void the_cases_are_exactly_the_calls_that_the_program_in_go_has() throws IOException {
        String source = Files.readString(Checkout.root().resolve("fault-injection/go-client/calls.go"));
        List<String> inGo = Pattern.compile("(?m)^\t\"([a-z0-9-]+)\":")
                .matcher(source)
                .results()
                .map(match -> match.group(1))
                .toList();

        assertThat(NAMES.stream()
                        .map(name -> name.replaceAll("^call-[a-z]+-|-x[0-9]+$", ""))
                        .distinct())
                .containsExactlyInAnyOrderElementsOf(inGo);
    }

    @Test
    void each_setting_has_cases_with_names_of_their_own() {
        assertThat(NAMES)
                .doesNotHaveDuplicates()
                .contains(
                        "call-small-list-all-x1",
                        "call-large-list-all-x1",
                        "call-shuffled-list-all-x1",
                        "call-follower-put-x64",
                        "call-login-put-x64",
                        "call-tls-put-x64");
    }

    @Test
    void the_rate_counts_the_time_until_the_last_call_has_ended() throws IOException {
        List<String> lines = List.of("calls 900 true", "calls 1000 true", "calls 100 false", "elapsed 2000 true");

        assertThat(CallExperiments.resultOf(lines).perSecond()).isEqualTo(1_000);
    }

    @Test
    void a_program_that_has_timed_nothing_gives_no_result() {
        assertThatIOException().isThrownBy(() -> CallExperiments.resultOf(List.of()));
    }
}
