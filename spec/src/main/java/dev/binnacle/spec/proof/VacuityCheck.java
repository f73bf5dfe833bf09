package dev.binnacle.spec.proof;

import dev.binnacle.spec.logic.Conjunct;
import dev.binnacle.spec.logic.ProofModel;
import dev.binnacle.spec.logic.ProofRun;
import dev.binnacle.spec.logic.QuorumSize;
import dev.binnacle.spec.replay.RunPlayer;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * Shows that a proof is about something. With axioms that contradict each other, or guards that never hold, every
 * property is provable. So the runs of the model must be possible with values that satisfy the axioms, and together
 * they must take every action and reach the premise of every safety property. The declared sizes of quorums must
 * satisfy the axioms too.
 */
final class VacuityCheck {
    private VacuityCheck() {}

    /** Returns what is missing; nothing if the proof is not vacuous. */
    static List<String> problemsOf(ProofModel model) {
        List<String> problems = new ArrayList<>();
        if (!model.vocabulary().quorumSizes().isEmpty()) {
            for (int count = 1; count <= QuorumSize.VOTER_COUNT_MAX; count++) {
                String cause = "the quorums of " + count + " voters contradict axiom ";
                RunPlayer.falseAxiom(model, count).ifPresent(axiom -> problems.add(cause + axiom));
            }
        }
        Set<String> taken = new HashSet<>();
        Set<String> applying = new HashSet<>();
        for (ProofRun run : model.runs()) {
            RunPlayer.RunResult result = RunPlayer.play(model, run);
            if (!result.isAsExpected()) {
                problems.add("run " + run.name() + ": " + result.problem());
            }
            run.steps().stream()
                    .filter(step -> !step.isRefused())
                    .forEach(step -> taken.add(step.action().name()));
            applying.addAll(result.applying());
        }
        if (problems.isEmpty()) {
            model.actions().keySet().stream()
                    .filter(action -> !taken.contains(action))
                    .forEach(action -> problems.add("no run takes the action " + action));
            model.safety().stream()
                    .map(Conjunct::name)
                    .filter(property -> !applying.contains(property))
                    .forEach(property -> problems.add("no run ends in a state that " + property + " applies to"));
        }
        return problems;
    }
}
