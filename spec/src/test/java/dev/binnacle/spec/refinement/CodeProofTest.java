package dev.binnacle.spec.refinement;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.binnacle.spec.bytecode.Program;
import dev.binnacle.spec.logic.ProofModel;
import dev.binnacle.spec.smt.Export;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.aggregator.ArgumentsAccessor;
import org.junit.jupiter.params.provider.CsvFileSource;

/** The proof of the code fails for code that it does not cover, and for planted bugs. */
@Tag("full")
class CodeProofTest {
    private static final CodeProof.Bounds SMALL = new CodeProof.Bounds(3, 1);
    private static final Path SOURCES = Path.of("../impl/raft/src/main/java/dev/binnacle/raft");

    @Test
    void every_input_output_and_instruction_is_covered_and_votes_are_proved() {
        CodeProof proof = CodeProof.ofClassPath(SMALL);

        proof.checkCoverage();
        CodeProof.Report report = proof.prove(List.of("VoteRequest"), Export.NONE);

        assertThat(report.failures()).isEmpty();
        assertThat(report.reached()).contains("UpdateTerm", "GrantVote");
    }

    @Test
    void a_kind_of_input_without_a_proof_is_an_error() {
        UnaryOperator<String> text = file -> ProofModel.read(file).replace("(input Tick)", "");

        CodeProof.Report report =
                new CodeProof(text, Program::fromClassPath, SMALL).prove(List.of("Tick"), Export.NONE);

        assertThat(report.failures())
                .containsExactly("UNKNOWN CODE in Tick: the input Tick has no proof in core.proof");
    }

    @Test
    void a_hook_that_does_not_fit_its_action_is_named_with_its_line() {
        UnaryOperator<String> text =
                file -> ProofModel.read(file).replace("(take GrantVote (t modelTerm)", "(take GrantVote");

        CodeProof.Report report =
                new CodeProof(text, Program::fromClassPath, SMALL).prove(List.of("VoteRequest"), Export.NONE);

        assertThat(report.failures())
                .singleElement()
                .asString()
                .containsPattern("line \\d+: GrantVote needs a value for t$");
    }

    @Test
    void assumptions_that_contradict_each_other_fail_the_proof() {
        UnaryOperator<String> text =
                file -> ProofModel.read(file).replace("(requires (!= restoring 0))", "(requires (= self 0))");

        CodeProof.Report report =
                new CodeProof(text, Program::fromClassPath, SMALL).prove(List.of("restore-before-crash"), Export.NONE);

        assertThat(report.failures()).containsExactly("VACUOUS: no path of restore-before-crash reaches its end");
    }

    @Test
    void a_vote_for_a_shorter_log_fails_with_the_guard_the_line_and_values(@TempDir Path directory) throws IOException {
        String failure =
                verdictOn("VoteRequest", "log/RaftLog", "otherLastIndex >=", "otherLastIndex + 1 >=", directory);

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

    @Test
    void a_call_of_a_method_cannot_change_what_the_proof_knows_of_the_surroundings() {
        UnaryOperator<String> text = file -> ProofModel.read(file)
                .replace("(delivered SnapshotRestoreFailed", "(before IncomingSnapshot.onRestoreFailed");

        assertThatThrownBy(() -> new CodeProof(text, Program::fromClassPath, SMALL))
                .hasMessageEndingWith("only inputs and outputs change restoring");
    }

    @Test
    void the_timed_model_cites_only_lemmas_that_exist() throws IOException {
        Stream<String> cited = Pattern.compile("\\[(\\w+(?:-\\w+)+)]")
                .matcher(Files.readString(Path.of("src/main/tla/Progress.tla")))
                .results()
                .map(each -> each.group(1));

        assertThat(cited).isNotEmpty().isSubsetOf(CodeProof.ofClassPath(SMALL).lemmaNames());
    }

    @ParameterizedTest(name = "{0}")
    @CsvFileSource(resources = "/changed-cores.txt", delimiterString = " ## ")
    void changed_code_gets_the_right_verdict(ArgumentsAccessor row, @TempDir Path directory) throws IOException {
        String verdict = verdictOn(row.getString(1), row.getString(2), row.getString(3), row.getString(4), directory);

        assertThat(verdict).as(row.getString(0)).matches("(?s)" + row.getString(5) + ".*");
    }

    /** Proves a part after each match of a regular expression in a file is replaced. */
    private static String verdictOn(String part, String file, String pattern, String replacement, Path directory)
            throws IOException {
        String source = Files.readString(SOURCES.resolve(file + ".java"));
        assertThat(source).containsPattern(pattern);
        Path changed = directory.resolve(Path.of(file + ".java").getFileName());
        Files.writeString(changed, source.replaceAll(pattern, replacement));
        String[] arguments = {"-g", "-proc:none", "-d", directory.toString(), changed.toString()};
        assertThat(ToolProvider.getSystemJavaCompiler().run(null, null, null, arguments))
                .isZero();

        CodeProof.Report report =
                new CodeProof(name -> classFile(directory, name), SMALL).prove(List.of(part), Export.NONE);
        return report.failures().stream().findFirst().orElse(report.summary());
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
