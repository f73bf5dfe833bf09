package dev.binnacle.spec.refinement;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.binnacle.spec.bytecode.Program;
import dev.binnacle.spec.logic.ProofModel;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The proof of the code fails for code that it does not cover, and for planted bugs. */
class CodeProofTest {
    private static final CodeProof.Bounds SMALL = new CodeProof.Bounds(3, 1);
    private static final Path SOURCES = Path.of("../impl/raft/src/main/java/dev/binnacle/raft");

    @Test
    void every_input_output_and_instruction_is_covered_and_votes_are_proved() {
        CodeProof proof = CodeProof.ofClassPath(SMALL);

        proof.checkCoverage();
        CodeProof.Report report = proof.prove(List.of("VoteRequest"), (name, script) -> {});

        assertThat(report.failures()).isEmpty();
        assertThat(report.reached()).contains("UpdateTerm", "GrantVote");
    }

    @Test
    void a_kind_of_input_without_a_proof_is_an_error() {
        String text = ProofModel.read("core.proof").replace("(input Tick)", "");

        assertThatThrownBy(new CodeProof(text, Program::fromClassPath, SMALL)::checkCoverage)
                .hasMessage("the input Tick has no proof in core.proof");
    }

    @Test
    void assumptions_that_contradict_each_other_fail_the_proof() {
        String text = ProofModel.read("core.proof").replace("(requires (!= restoring 0))", "(requires (= self 0))");

        CodeProof.Report report = new CodeProof(text, Program::fromClassPath, SMALL)
                .prove(List.of("restore-before-crash"), (name, script) -> {});

        assertThat(report.failures()).containsExactly("VACUOUS: no path of restore-before-crash reaches its end");
    }

    /** The exercise of the manual. */
    @Test
    void a_vote_for_a_shorter_log_fails_with_the_guard_the_line_and_values(@TempDir Path directory) throws IOException {
        String failure = failureOf(
                "VoteRequest",
                "log/RaftLog",
                "otherLastIndex >= lastIndex()",
                "otherLastIndex >= lastIndex() - 1",
                directory);

        assertThat(failure)
                .startsWith("VIOLATED in VoteRequest: GrantVote requires (or (< (termOf y) (termOf x))")
                .contains("at VoteHandler.onVoteRequest(VoteHandler.java:");
        assertThat(valueIn(failure, "message.lastTerm")).isEqualTo(valueIn(failure, "(termAt last)"));
        assertThat(valueIn(failure, "message.lastIndex")).isEqualTo(valueIn(failure, "last") - 1);
    }

    private static long valueIn(String failure, String name) {
        String prefix = "  " + name + " = ";
        return failure.lines()
                .filter(line -> line.startsWith(prefix))
                .mapToLong(line -> Long.parseLong(line.substring(prefix.length())))
                .findFirst()
                .orElseThrow();
    }

    private static String failureOf(String part, String file, String text, String replacement, Path directory)
            throws IOException {
        String source = Files.readString(SOURCES.resolve(file + ".java"));
        Path changed = directory.resolve(Path.of(file + ".java").getFileName());
        Files.writeString(changed, source.replace(text, replacement));
        String[] arguments = {"-g", "-proc:none", "-d", directory.toString(), changed.toString()};
        assertThat(ToolProvider.getSystemJavaCompiler().run(null, null, null, arguments))
                .isZero();

        CodeProof.Report report =
                new CodeProof(name -> classFile(directory, name), SMALL).prove(List.of(part), (name, script) -> {});

        assertThat(report.failures()).hasSize(1);
        return report.failures().get(0);
    }

    private static byte[] classFile(Path directory, String name) {
        Path file = directory.resolve(name + ".class");
        try {
            return Files.exists(file) ? Files.readAllBytes(file) : Program.fromClassPath(name);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
