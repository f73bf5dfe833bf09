package dev.binnacle.spec.replay;

import dev.binnacle.spec.logic.Conjunct;
import dev.binnacle.spec.logic.ProofModel;
import dev.binnacle.spec.logic.ProofRun;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;

/** Plays the runs of a proof file. */
public final class RunPlayer {
    /**
     * How a run ended.
     *
     * @param steps what happened, in words
     * @param applying the safety properties whose premise holds at the end, so that they say something about the run
     * @param problem why the run stopped; empty if all steps were as expected
     */
    public record RunResult(String name, List<String> steps, List<String> applying, String problem) {
        public boolean isAsExpected() {
            return problem.isEmpty();
        }
    }

    private RunPlayer() {}

    /** Plays a run until a step is not as expected, or a property does not hold after it. */
    public static RunResult play(ProofModel model, ProofRun run, List<Conjunct> properties) {
        Interpretation interpretation = Interpretation.parse(model.vocabulary(), run.world());
        Optional<String> axiom = falseAxiom(model, interpretation);
        if (axiom.isPresent()) {
            return new RunResult(run.name(), List.of(), List.of(), "its values contradict axiom " + axiom.get());
        }
        ModelInterpreter interpreter = new ModelInterpreter(model, interpretation);
        ValueNames names = new ValueNames(interpretation);
        List<String> steps = new ArrayList<>();
        for (ProofRun.Step step : run.steps()) {
            if (interpreter.take(step.action().name(), step.arguments()) == step.isRefused()) {
                String problem = step.isRefused() ? " is possible" : " is not possible";
                return new RunResult(run.name(), steps, List.of(), step.text() + problem);
            }
            if (step.isRefused()) {
                continue;
            }
            steps.add(names.describe(step.action(), interpreter.parametersOfLastStep()));
            List<String> violated = interpreter.violated(properties);
            if (!violated.isEmpty()) {
                return new RunResult(run.name(), steps, List.of(), "violates " + String.join(", ", violated));
            }
        }
        return new RunResult(run.name(), steps, interpreter.applying(model.safety()), "");
    }

    /** Plays a run with the whole invariant and all safety properties. */
    public static RunResult play(ProofModel model, ProofRun run) {
        List<Conjunct> all = new ArrayList<>(model.safety());
        all.addAll(model.invariant());
        return play(model, run, all);
    }

    /** The first axiom that is false in a cluster that has this many voters for ever. */
    public static Optional<String> falseAxiom(ProofModel model, int voterCount) {
        var interpretation = new Interpretation(model.vocabulary());
        new Configurations(interpretation).add(IntStream.range(0, voterCount).toArray());
        model.vocabulary().functions().values().forEach(interpretation::complete);
        return falseAxiom(model, interpretation);
    }

    private static Optional<String> falseAxiom(ProofModel model, Interpretation interpretation) {
        return model.axioms().stream()
                .filter(axiom ->
                        Query.violations(model.vocabulary(), axiom.formula()).find(interpretation, found -> true))
                .map(Conjunct::name)
                .findFirst();
    }
}
