package dev.binnacle.spec.proof;

import static org.assertj.core.api.Assertions.assertThat;

import dev.binnacle.spec.logic.ProofModel;
import dev.binnacle.spec.smt.Export;
import dev.binnacle.spec.smt.ExportedGoal;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

/** The proofs hold, and their models allow what they should. */
class ProofTest {
    private static final Path RESOURCES = Path.of("src", "main", "resources", "dev", "binnacle", "spec", "proof");

    /** {@code -Drewrite} updates the known premises. */
    @ParameterizedTest
    @MethodSource("dev.binnacle.spec.proof.Proof#all")
    void every_check_is_proved(Proof proof) throws IOException {
        ProofReport report = proof.prove(Export.NONE);

        System.out.println(proof.name() + ": " + report.summary());
        assertThat(report.failures()).isEmpty();
        if (Boolean.getBoolean("rewrite")) {
            Files.writeString(
                    RESOURCES.resolve(proof.name() + ".premises"),
                    KnownPremises.of(report.checks()).toString());
        } else {
            assertThat(report.newPremisesCount())
                    .as("checks that took long, because %s.premises is out of date; -Drewrite updates it", proof.name())
                    .isLessThan(report.checks().size() / 20);
        }
    }

    @Test
    void the_export_of_a_wrong_model_has_every_goal_and_a_solver_refuses_the_broken_one(@TempDir Path directory)
            throws IOException {
        Proof proof = Proof.all().get(1);
        String wrong = ProofModel.read("keyspace.proof").replace("(applied s i) (<= n i)", "(applied s i)");

        ProofReport report = proof.prove(wrong, new Export(directory));

        List<ExportedGoal> goals = ExportedGoal.solveAll(directory).stream()
                .filter(goal -> goal.name().matches("\\w+/[\\w-]+"))
                .toList();
        assertThat(goals).hasSameSizeAs(report.checks());
        assertThat(goals)
                .filteredOn(goal -> !goal.holds())
                .extracting(ExportedGoal::name)
                .containsExactly("AnswerRead/read-answered-after-committed");
    }

    /** The solver proves each of these models, since they exclude what could go wrong. */
    @Tag("full")
    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "(init | (axiom impossible (< firstIndex firstIndex)) (init | contradict axiom impossible",
                "(require (snapshot i x)) | (require (snapshot i x) (< i i)) | (RestoreSnapshot s 1 i 1) is not possible",
                "(init | (action Unused (s) (require (applied s firstIndex))) (init | no run takes the action Unused",
                "(add (before a o) (exists (j x) (answered a j x))) | '' | no run ends in a state that RealTimeOrder"
            })
    void a_vacuous_proof_fails(String replaced, String replacement, String problem) {
        Proof proof = Proof.all().get(1);

        ProofReport report = proof.prove(ProofModel.read("keyspace.proof").replace(replaced, replacement), Export.NONE);

        assertThat(report.checks()).allMatch(ProofCheck::isProved);
        assertThat(report.summary()).startsWith("FAILED");
        assertThat(report.failures()).singleElement().asString().contains(problem);
    }

    @Test
    void a_model_in_which_nobody_can_be_elected_is_vacuous() {
        String model = ProofModel.read("raft.proof")
                .replace("(require (candidate s t) (applied", "(require (candidate s zero) (candidate s t) (applied");

        assertThat(VacuityCheck.problemsOf(ProofModel.parse(model + ProofModel.read("raft-runs.proof"))))
                .contains("run two-leaders: (BecomeLeader s 0) is not possible");
    }

    @Test
    void quorums_that_are_too_small_for_the_axioms_fail_the_proof() {
        String model = ProofModel.read("raft.proof")
                .replace("(< voters (* 2 members))", "(or (< voters (* 2 members)) (<= 3 members))");

        assertThat(VacuityCheck.problemsOf(ProofModel.parse(model + ProofModel.read("raft-runs.proof"))))
                .contains("the quorums of 6 voters contradict axiom quorums-intersect");
    }

    /** Each mistake matters: with it, a run from the initial state violates a safety property. */
    @Tag("full")
    @TestFactory
    Stream<DynamicTest> every_mutant_is_unsafe() {
        return Proof.all().stream()
                .flatMap(proof -> proof.mutants().stream())
                .map(mutant -> DynamicTest.dynamicTest(
                        mutant.name(), () -> assertThat(mutant.play().problem()).startsWith("violates ")));
    }

    /** The proof cannot succeed with the mistake: a step leads from a state that satisfies the invariant to another. */
    @Tag("full")
    @TestFactory
    Stream<DynamicTest> every_mutant_has_a_counterexample() {
        return Proof.all().stream().flatMap(proof -> {
            CounterexampleFinder finder = new CounterexampleFinder(proof.model());
            return proof.mutants().stream()
                    .map(mutant -> DynamicTest.dynamicTest(
                            mutant.name(),
                            () -> assertThat(mutant.counterexample(finder)).contains("step: ", "false after it: ")))
                    .onClose(finder::close);
        });
    }

    @Tag("full")
    @Test
    void a_failed_check_shows_the_smallest_counterexample() {
        String model =
                ProofModel.read("raft.proof").replace("(require (term s t) (not (vote s r))", "(require (term s t)");

        ProofReport report = Prover.prove(ProofModel.parse(model), List.of("GrantVote"), KnownPremises.none());

        assertThat(report.isProved()).isFalse();
        assertThat(report.failures()).first().asString().isEqualTo("""
                VIOLATED GrantVote/disk-vote-kept
                  step: S3 votes for S2 in term 1
                  false after it: The vote on disk is the one in memory, as long as the term is the same. (s = S3, t = 1, c = S3)
                     | term | vote     | log | last index | term on disk | vote on disk
                  S1 | 1    | -        | -   | 0          | 1            | -
                  S2 | 1    | -        | -   | 0          | 1            | -
                  S3 | 1    | S3 -> S2 | -   | 0          | 1            | S3
                  voteRequest | 1 S2 0:0 | (term, candidate, last index, last entry (only its term is read))
                """);
    }
}
