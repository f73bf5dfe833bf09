package dev.binnacle.spec.refinement;

import static org.assertj.core.api.Assertions.assertThat;

import dev.binnacle.spec.bytecode.Program;
import dev.binnacle.spec.logic.ProofModel;
import dev.binnacle.spec.smt.Export;
import dev.binnacle.spec.smt.ExportedGoal;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The gates are proved, and the export of their proof fails whenever the proof does. */
class GateProofTest {
    private static CodeProof proofWith(String text, String replacement) {
        UnaryOperator<String> texts = file -> ProofModel.read(file).replace(text, replacement);
        return new CodeProof(ProvedCode.gates(), texts, Program::fromClassPath, CodeProof.Bounds.DEFAULT);
    }

    @Test
    void the_shipped_gates_are_proved_and_every_exported_goal_holds(@TempDir Path directory) throws IOException {
        CodeProof.Report report = CodeProof.ofClassPath(ProvedCode.gates(), CodeProof.Bounds.DEFAULT)
                .proveAll(new Export(directory));

        assertThat(report.failures()).isEmpty();
        assertThat(report.reached()).contains("keyspace/AnswerRead", "keyspace/AnswerWrite", "lease/Answer");
        assertThat(ExportedGoal.solveAll(directory)).hasSize(report.goalCount()).allMatch(ExportedGoal::holds);
    }

    @Test
    void the_export_of_a_failed_part_has_the_failed_goal_and_those_after_it(@TempDir Path directory)
            throws IOException {
        CodeProof.Report report = proofWith("has admitted.\" isAdmitted)", "has admitted.\" true)")
                .prove(List.of("LeaseTimer.renew"), new Export(directory));

        List<ExportedGoal> goals = ExportedGoal.solveAll(directory);
        assertThat(report.failures()).singleElement().asString().startsWith("VIOLATED");
        assertThat(goals).hasSize(report.goalCount());
        assertThat(goals.getLast().holds()).isTrue();
        assertThat(goals)
                .filteredOn(goal -> !goal.holds())
                .extracting(ExportedGoal::name)
                .singleElement()
                .asString()
                .startsWith("LeaseTimer.renew: Answer requires (<= u t)");
    }

    @Test
    void a_method_that_changes_a_gate_needs_a_proof_and_its_lack_fails_the_export(@TempDir Path directory)
            throws IOException {
        var export = new Export(directory);
        CodeProof.Report report =
                proofWith("(call LeaseGate.onRole", "(claim unproved").proveAll(export);
        export.writeOtherFailures("code", report.failuresWithoutGoal());

        assertThat(report.isProved()).isFalse();
        assertThat(ExportedGoal.solveAll(directory)).singleElement().satisfies(goal -> {
            assertThat(goal.name()).startsWith("UNKNOWN CODE").contains("LeaseGate.onRole");
            assertThat(goal.holds()).isFalse();
        });
    }

    @Test
    void a_gate_that_never_takes_one_of_its_actions_is_not_proved() {
        CodeProof.Report report = proofWith("(actions AnswerWrite)", "(actions AnswerWrite Apply)")
                .proveAll(Export.NONE);

        assertThat(report.failures()).containsExactly("VACUOUS: no step takes the action keyspace/Apply");
    }
}
