package dev.binnacle.spec.proof;

import com.microsoft.z3.BoolExpr;
import com.microsoft.z3.Context;
import com.microsoft.z3.Expr;
import com.microsoft.z3.Params;
import com.microsoft.z3.Solver;
import com.microsoft.z3.Status;
import dev.binnacle.spec.logic.Action;
import dev.binnacle.spec.logic.Conjunct;
import dev.binnacle.spec.logic.Effect;
import dev.binnacle.spec.logic.Formula;
import dev.binnacle.spec.logic.ProofModel;
import dev.binnacle.spec.logic.Term.Variable;
import dev.binnacle.spec.smt.Export;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Proves with Z3 that one step keeps the invariant: that axioms, invariant, guards and effect contradict the negation
 * of each conjunct after the step.
 */
final class StepProver implements AutoCloseable {
    static final String INITIAL_STATE = "init";
    static final String SAFETY = "safety";

    /**
     * The limits are in units of the solver's work, so that results do not depend on the machine. A second has about
     * two million. With few premises the solver finds a proof at once, or not at all.
     */
    private static final int WORK_MAX = 100_000_000;

    private static final int WORK_WITH_KNOWN_PREMISES_MAX = 5_000_000;

    private static final String NEGATION = "negation";

    private final Context context = new Context();
    private final ProofModel model;
    private final SmtWriter writer;
    private final String step;
    private final KnownPremises known;
    private final CounterexampleFinder finder;
    private final List<ProofCheck> checks = new ArrayList<>();
    private final Map<String, BoolExpr> premises = new LinkedHashMap<>();
    private final Set<Variable> constants = new LinkedHashSet<>();
    private final Map<String, String> premiseTexts = new LinkedHashMap<>();
    private final StringBuilder script = new StringBuilder();
    private int trivialCount;

    /**
     * Prepares the proof of a step.
     *
     * @param step an action, {@link #INITIAL_STATE}, or {@link #SAFETY}: that the invariant implies safety
     */
    StepProver(ProofModel model, String step, KnownPremises known, CounterexampleFinder finder) {
        this.model = model;
        this.writer = new SmtWriter(model.vocabulary());
        this.step = step;
        this.known = known;
        this.finder = finder;
    }

    List<ProofCheck> checks() {
        return checks;
    }

    int trivialCount() {
        return trivialCount;
    }

    /** The question of each check as SMT-LIB: with the premises that sufficed, or with all if it failed. */
    String script() {
        return script.toString();
    }

    void prove() {
        Action action = model.actions().get(step);
        writer.orders().forEach(this::addPremise);
        model.axioms().forEach(axiom -> addPremise(axiom.name(), writer.forAll(axiom.formula(), Set.of())));
        if (step.equals(INITIAL_STATE)) {
            addEffect(Effect.ofInitialState(model.initialState(), model.vocabulary()));
            Set<String> all = model.vocabulary().relations().keySet();
            model.invariant().forEach(conjunct -> check(conjunct, List.of(), all));
            return;
        }
        model.invariant().forEach(conjunct -> addPremise(conjunct.name(), writer.forAll(conjunct.formula(), Set.of())));
        if (action == null) {
            model.safety().forEach(property -> check(property, List.of(), Set.of()));
            model.corollaries().forEach(corollary -> check(corollary, List.of(), Set.of()));
        } else {
            prove(action);
        }
    }

    private void prove(Action action) {
        constants.addAll(action.parameters());
        for (int i = 0; i < action.guards().size(); i++) {
            addPremise("guard-" + (i + 1), writer.forAll(action.guards().get(i), constants));
        }
        addEffect(Effect.of(action, model.vocabulary()));
        for (Conjunct lemma : action.lemmas()) {
            check(lemma, action.parameters(), Set.of());
            // A lemma that failed is used as well, so that one mistake is reported once.
            addPremise(lemma.name(), writer.forAll(lemma.formula(), action.parameters()));
        }
        Set<String> changed = action.changedRelations();
        for (Conjunct conjunct : model.invariant()) {
            if (conjunct.formula().relations().stream().noneMatch(changed::contains)) {
                trivialCount++;
            } else {
                check(conjunct, List.of(), changed);
            }
        }
    }

    private void addEffect(Map<String, Formula> effect) {
        effect.forEach((relation, formula) -> addPremise("effect-on-" + relation, writer.forAll(formula, constants)));
    }

    private void addPremise(String name, String formula) {
        premises.put(name, parse(formula));
        premiseTexts.put(name, formula);
    }

    private BoolExpr parse(String formula) {
        String text = writer.declarations(constants) + "(assert " + formula + ")";
        return context.parseSMTLIB2String(text, null, null, null, null)[0];
    }

    /**
     * Checks that a formula holds after the step.
     *
     * @param fixed variables that the formula is about, as a lemma is about the parameters; it must hold for all values
     *     of the others
     * @param changed the relations that the step changes
     */
    private void check(Conjunct conjunct, Collection<Variable> fixed, Set<String> changed) {
        Map<Variable, Variable> violating = new LinkedHashMap<>();
        for (Variable variable : conjunct.formula().freeVariables()) {
            if (!fixed.contains(variable)) {
                violating.put(variable, new Variable(variable.name() + "*", variable.sort()));
            }
        }
        constants.addAll(violating.values());
        Formula after = Effect.after(conjunct.formula(), changed).replace(violating);
        String negationText = writer.write(new Formula.Not(after));
        BoolExpr negation = parse(negationText);
        Set<String> knownPremises = known.of(step + "/" + conjunct.name());
        boolean isKnown = !knownPremises.isEmpty()
                && premises.keySet().containsAll(knownPremises)
                && solver(knownPremises, negation, WORK_WITH_KNOWN_PREMISES_MAX).check() == Status.UNSATISFIABLE;
        ProofCheck check =
                isKnown ? ProofCheck.proved(step, conjunct.name(), knownPremises, true) : search(conjunct, negation);
        checks.add(check);
        boolean isProved = check.outcome() == ProofCheck.Outcome.PROVED;
        addToScript(conjunct, isProved ? check.premises() : premisesFor(conjunct), negationText);
    }

    private void addToScript(Conjunct conjunct, Set<String> used, String negation) {
        script.append("(set-logic UF)\n").append(Export.titleOf(step + "/" + conjunct.name()));
        script.append(writer.declarations(constants)).append('\n');
        premiseTexts.forEach((name, formula) -> {
            if (used.contains(name)) {
                script.append("(assert ")
                        .append(formula)
                        .append(") ; ")
                        .append(name)
                        .append('\n');
            }
        });
        script.append("(assert ").append(negation).append(")\n(check-sat)\n(reset)\n");
    }

    private ProofCheck search(Conjunct conjunct, BoolExpr negation) {
        Solver solver = solver(premisesFor(conjunct), negation, WORK_MAX);
        Status status = solver.check();
        if (status == Status.UNSATISFIABLE) {
            Set<String> used = new LinkedHashSet<>();
            for (Expr<?> premise : solver.getUnsatCore()) {
                used.add(premise.toString().replace("|", ""));
            }
            used.remove(NEGATION);
            return ProofCheck.proved(step, conjunct.name(), used, false);
        }
        Action action = model.actions().get(step);
        String example = step.equals(INITIAL_STATE)
                ? "  false in the initial state: " + conjunct.meaning()
                : action == null ? finder.describe(conjunct) : finder.describe(action, conjunct);
        boolean isViolated = status == Status.SATISFIABLE || !example.isEmpty();
        String reason = isViolated ? "  no counterexample in a small cluster" : "  " + solver.getReasonUnknown();
        return new ProofCheck(
                step,
                conjunct.name(),
                isViolated ? ProofCheck.Outcome.VIOLATED : ProofCheck.Outcome.UNKNOWN,
                Set.of(),
                false,
                example.isEmpty() ? reason : example);
    }

    /** All premises but the hidden ones that this proof does not name. */
    private Set<String> premisesFor(Conjunct conjunct) {
        Set<String> invariant = model.invariant().stream().map(Conjunct::name).collect(Collectors.toSet());
        Set<String> names = new LinkedHashSet<>();
        for (String name : premises.keySet()) {
            boolean isNeeded = name.equals(conjunct.name()) || conjunct.using().contains(name);
            boolean isOffered = !model.isHidden(name) && !(conjunct.isProvedAlone() && invariant.contains(name));
            if (isNeeded || isOffered) {
                names.add(name);
            }
        }
        return names;
    }

    private Solver solver(Set<String> names, BoolExpr negation, int workMax) {
        Solver solver = context.mkSolver();
        Params parameters = context.mkParams();
        parameters.add("rlimit", workMax);
        parameters.add("random_seed", 0);
        solver.setParameters(parameters);
        names.forEach(name -> solver.assertAndTrack(premises.get(name), context.mkBoolConst(name)));
        solver.assertAndTrack(negation, context.mkBoolConst(NEGATION));
        return solver;
    }

    @Override
    public void close() {
        context.close();
    }
}
