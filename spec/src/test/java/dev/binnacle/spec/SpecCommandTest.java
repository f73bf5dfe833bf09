package dev.binnacle.spec;

import static org.assertj.core.api.Assertions.assertThat;

import dev.binnacle.cli.Main;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("full")
class SpecCommandTest {
    private final ByteArrayOutputStream out = new ByteArrayOutputStream();
    private final ByteArrayOutputStream err = new ByteArrayOutputStream();

    @Test
    void help_names_every_option() {
        assertThat(run("--help")).isZero();

        assertThat(text(out)).contains("--mutants", "--all", "--only", "--list", "Exits with 0");
    }

    @Test
    void an_unknown_option_is_reported() {
        assertThat(run("--everything")).isEqualTo(2);

        assertThat(text(err)).contains("Unknown option: '--everything'");
    }

    @Test
    void an_unknown_model_is_reported() {
        assertThat(run("--only", "nonesuch")).isEqualTo(2);

        assertThat(text(err)).contains("unknown model or mutant nonesuch");
    }

    @Test
    void a_mutant_is_checked_by_name() {
        assertThat(run("--only", "vote-not-persisted")).isZero();

        assertThat(text(out)).contains("Invariant ElectionSafety is violated", "found: violates ElectionSafety");
    }

    @Test
    void an_unknown_mutant_of_the_proof_is_reported() {
        assertThat(run("--prove", "nonesuch")).isEqualTo(2);

        assertThat(text(err)).contains("unknown mutant of the proof nonesuch", "--list");
    }

    @Test
    void a_mutant_of_the_proof_is_explained() {
        assertThat(run("--prove", "two-votes-a-term")).isZero();

        assertThat(text(out))
                .contains(
                        "The proof fails at GrantVote/disk-vote-kept",
                        "S3 votes for S2 in term 1",
                        "which violates ElectionSafety");
    }

    private int run(String... arguments) {
        String[] words = Stream.concat(Stream.of("spec"), Stream.of(arguments)).toArray(String[]::new);
        return Main.run(words, print(out), print(err));
    }

    private static PrintStream print(ByteArrayOutputStream stream) {
        return new PrintStream(stream, true, StandardCharsets.UTF_8);
    }

    private static String text(ByteArrayOutputStream stream) {
        return stream.toString(StandardCharsets.UTF_8);
    }
}
