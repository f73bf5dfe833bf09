package dev.binnacle.spec.proof;

import dev.binnacle.spec.logic.Action;
import dev.binnacle.spec.logic.Conjunct;
import dev.binnacle.spec.logic.ProofModel;
import dev.binnacle.spec.logic.ProofRun;
import dev.binnacle.spec.logic.SExpression;
import dev.binnacle.spec.replay.RunPlayer;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * A mistake in a model that the proof must find.
 *
 * <pre>
 * (mutant NAME "the mistake"
 *   (drop ACTION guard) (replace ACTION part other...)
 *   (breaks ACTION CONJUNCT)
 *   (alone PROPERTY CONJUNCT...)
 *   (run NAME (world ...) ...))
 * </pre>
 *
 * {@link ModelEdit} explains the edits. The proof fails at the action, because it does not keep the conjunct. The run
 * leads from the initial state to the violation of a safety property. The optional {@code alone} claims that the
 * mistake breaks no other property: without these conjuncts, the invariant still proves all others.
 */
public final class ProofMutant {
    /** The model with the mistake, and what the mutant names in it. */
    private record Planted(
            List<SExpression> declarations, ProofModel model, Action action, Conjunct conjunct, ProofRun run) {}

    private final List<SExpression> parts;
    private final List<SExpression> original;

    private ProofMutant(SExpression declaration, List<SExpression> original) {
        this.parts = declaration.rest();
        this.original = original;
    }

    /** Reads the mutants of a model. Each is planted only when it is used, so one that is outdated stops no other. */
    static List<ProofMutant> parseAll(String text, String model) {
        List<SExpression> original = SExpression.readAll(model);
        return SExpression.readAll(text).stream()
                .map(declaration -> new ProofMutant(declaration, original))
                .toList();
    }

    /** @throws IllegalArgumentException if the mutant does not fit the model */
    private Planted plant() {
        try {
            List<SExpression> declarations = original;
            for (SExpression part : parts) {
                declarations = ModelEdit.isEdit(part) ? ModelEdit.parse(part).applyTo(declarations) : declarations;
            }
            ProofModel model = ProofModel.parseWithout(declarations, Set.of());
            List<SExpression> broken = clause("breaks");
            Action action = Optional.ofNullable(
                            model.actions().get(broken.get(0).word()))
                    .orElseThrow(() -> broken.get(0).error("unknown action " + broken.get(0)));
            Conjunct conjunct = Stream.concat(model.invariant().stream(), action.lemmas().stream())
                    .filter(each -> each.name().equals(broken.get(1).word()))
                    .findFirst()
                    .orElseThrow(() -> broken.get(1).error("unknown conjunct " + broken.get(1)));
            return new Planted(declarations, model, action, conjunct, ProofRun.parse(parts.getLast(), model));
        } catch (IllegalArgumentException e) {
            throw new IllegalArgumentException(
                    "the mutant " + name() + " does not fit the model; change it in the file of the mutants, "
                            + e.getMessage(),
                    e);
        }
    }

    private List<SExpression> clause(String head) {
        return parts.stream()
                .filter(part -> part.startsWith(head))
                .flatMap(part -> part.rest().stream())
                .toList();
    }

    private List<String> lostFormulas() {
        return clause("alone").stream().map(SExpression::word).toList();
    }

    public String name() {
        return parts.get(0).word();
    }

    public String mistake() {
        return parts.get(1).word();
    }

    /**
     * Describes a step of the changed action after which the conjunct is false; empty if none is found.
     *
     * @param finder of the original model, which has the same invariant
     */
    String counterexample(CounterexampleFinder finder) {
        Planted planted = plant();
        String description = finder.describe(planted.action(), planted.conjunct());
        if (description.isEmpty()) { // the mistake may be in the axioms
            try (SmallCluster cluster =
                    new SmallCluster(planted.model(), planted.run().world())) {
                return cluster.describe(planted.action(), planted.conjunct());
            }
        }
        return description;
    }

    /** Whether the mutant claims to break this safety property, and no other. */
    boolean claimsToBreakOnly(String property) {
        return lostFormulas().indexOf(property) == 0;
    }

    /** The changed model, with the formulas that it claims to keep. */
    ProofModel remainder() {
        return ProofModel.parseWithout(plant().declarations(), Set.copyOf(lostFormulas()));
    }

    /** Plays the mutant's run, until a safety property is violated. */
    public RunPlayer.RunResult play() {
        Planted planted = plant();
        return RunPlayer.play(planted.model(), planted.run(), planted.model().safety());
    }

    /**
     * The counterexample to the proof, and the run, for readers.
     *
     * @throws IllegalArgumentException if the mutant does not fit the model, or its run does no harm there
     */
    public String explain() {
        Planted planted = plant();
        RunPlayer.RunResult result = play();
        if (!result.problem().startsWith("violates ")) {
            throw new IllegalArgumentException("the run of the mutant " + name() + " does not fit the model: "
                    + (result.isAsExpected() ? "it violates no property" : result.problem())
                    + "; change it in the file of the mutants, line "
                    + parts.getLast().line());
        }
        StringBuilder text = new StringBuilder(name() + ": " + mistake() + "\n\n");
        try (CounterexampleFinder finder = new CounterexampleFinder(planted.model())) {
            text.append("The proof fails at ")
                    .append(planted.action().name() + "/" + planted.conjunct().name())
                    .append(":\n")
                    .append(counterexample(finder));
        }
        text.append("\nA run from the initial state, which ")
                .append(result.problem())
                .append(":\n");
        for (int i = 0; i < result.steps().size(); i++) {
            text.append(String.format(
                    Locale.ROOT, "%4d  %s%n", i + 1, result.steps().get(i)));
        }
        return text.toString();
    }
}
