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
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvFileSource;

/** The proof of the code fails for code that it does not cover, and for planted bugs. */
class CodeProofTest {
    private static final Path SOURCES = Path.of("../impl/raft/src/main/java/dev/binnacle/raft");

    @Test
    void every_input_output_and_instruction_is_covered_and_votes_are_proved() {
        CodeProof proof = CodeProof.ofClassPath(CodeProof.Bounds.DEFAULT);

        proof.checkCoverage();
        CodeProof.Report report = proof.prove(List.of("VoteRequest"), (name, script) -> {});

        assertThat(report.failures()).isEmpty();
        assertThat(report.reached()).contains("UpdateTerm", "GrantVote");
    }

    @Test
    void a_kind_of_input_without_a_proof_is_an_error() {
        String text = ProofModel.read("core.proof").replace("(input Tick)", "");

        assertThatThrownBy(new CodeProof(text, Program::fromClassPath, CodeProof.Bounds.DEFAULT)::checkCoverage)
                .hasMessage("the input Tick has no proof in core.proof");
    }

    @Test
    void assumptions_that_contradict_each_other_fail_the_proof() {
        String text = ProofModel.read("core.proof").replace("(requires (!= restoring 0))", "(requires (= self 0))");

        CodeProof.Report report = new CodeProof(text, Program::fromClassPath, CodeProof.Bounds.DEFAULT)
                .prove(List.of("restore-before-crash"), (name, script) -> {});

        assertThat(report.failures()).containsExactly("VACUOUS: no path of restore-before-crash reaches its end");
    }

    @Tag("exhaustive")
    @ParameterizedTest(name = "{0}: {3}")
    @CsvFileSource(resources = "/planted-bugs.txt", delimiterString = " ## ")
    void a_planted_bug_fails_the_proof(
            String part, String file, String text, String replacement, String failure, @TempDir Path directory)
            throws IOException {
        String source = Files.readString(SOURCES.resolve(file + ".java"));
        assertThat(source).containsOnlyOnce(text);
        Path changed = directory.resolve(Path.of(file + ".java").getFileName());
        Files.writeString(changed, source.replace(text, replacement));
        String[] arguments = {"-g", "-proc:none", "-d", directory.toString(), changed.toString()};
        assertThat(ToolProvider.getSystemJavaCompiler().run(null, null, null, arguments))
                .isZero();

        CodeProof.Report report = new CodeProof(name -> classFile(directory, name), CodeProof.Bounds.DEFAULT)
                .prove(List.of(part), (name, script) -> {});

        assertThat(report.failures())
                .singleElement()
                .asString()
                .startsWith("VIOLATED")
                .contains(failure, ".java:", "node.term = ");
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
