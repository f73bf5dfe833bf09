package dev.binnacle.spec.refinement;

import static dev.binnacle.spec.smt.Exprs.ZERO;
import static dev.binnacle.spec.smt.Exprs.and;
import static dev.binnacle.spec.smt.Exprs.atMost;
import static dev.binnacle.spec.smt.Exprs.less;
import static dev.binnacle.spec.smt.Exprs.not;

import dev.binnacle.spec.bytecode.Conditions;
import dev.binnacle.spec.bytecode.State;
import dev.binnacle.spec.bytecode.Table;
import dev.binnacle.spec.logic.SExpression;
import dev.binnacle.spec.smt.Expr;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiConsumer;

/** Executes the statements of {@code core.proof}, and assumes and proves its invariant. */
final class Statements {
    private final Specification specification;
    private final Evaluator evaluator;
    private final Conditions conditions;
    private final ModelSteps modelSteps;
    private final Part.Pass pass;

    Statements(Specification specification, Evaluator evaluator, Conditions conditions, Part.Pass pass) {
        this.pass = pass;
        this.specification = specification;
        this.evaluator = evaluator;
        this.conditions = conditions;
        this.modelSteps = new ModelSteps(specification, evaluator, conditions);
    }

    Optional<TakenAction> actionOf(Conditions.Condition goal) {
        return modelSteps.actionOf(goal);
    }

    void run(List<SExpression> statements, Scope scope) {
        for (SExpression statement : statements) {
            if (!scope.state().isImpossible()) {
                run(statement, scope);
            }
        }
    }

    private void run(SExpression statement, Scope scope) {
        List<SExpression> rest = statement.rest();
        State state = scope.state();
        switch (statement.head()) {
            case "assume", "name" -> assume(rest, scope);
            case "prove" -> prove(rest, scope);
            case "use" -> modelSteps.use(statement, scope);
            case "set" -> assign(statement, "ghost", scope, state);
            case "take" -> {
                Scope before = scope.in(state.copy());
                modelSteps.take(statement, scope, assignment -> assign(assignment, "state", before, state));
                assumeFactsOfModel(state);
            }
            case "let" ->
                run(
                        Specification.from(statement, 3),
                        scope.with(rest.get(0).word(), evaluator.value(rest.get(1), scope)));
            case "when" -> {
                Expr condition = evaluator.formula(rest.get(0), scope.signed(0));
                State branch = state.where(condition);
                run(Specification.from(statement, 2), scope.in(branch));
                if (!branch.isImpossible()) {
                    state.takeMemoryOf(condition.isTrue() ? branch : branch.merge(state.where(not(condition))));
                }
            }
            default -> throw statement.error("unknown statement " + statement.head());
        }
    }

    /** {@code (set variable value)} or {@code (set (function index...) value)}. */
    private void assign(SExpression statement, String kind, Scope scope, State target) {
        SExpression assigned = statement.rest().get(0);
        String name = Specification.nameOf(assigned);
        if (!specification.has(kind, name) && !(kind.equals("ghost") && specification.has("surroundings", name))) {
            throw statement.error("only actions change the state of the model, and they change nothing else: " + name);
        }
        Scope fixed = scope.in(scope.state().copy());
        SExpression value = statement.rest().get(1);
        target.set(Evaluator.variableNamed(name), new Table(key -> {
            Scope inner = fixed;
            for (int i = 0; i < key.size(); i++) {
                inner = inner.with(assigned.rest().get(i).word(), key.get(i));
            }
            return evaluator.integer(value, inner);
        }));
    }

    /** What holds in every state of the model. */
    void assumeFactsOfModel(State state) {
        run(specification.partsOf("always"), Scope.of(Map.of(), state, null));
    }

    /** A text in quotation marks says what the formulas after it mean. */
    void assume(List<SExpression> formulas, Scope scope) {
        for (SExpression formula : formulas) {
            if (!formula.isQuoted()) {
                conditions.assume(scope.state(), evaluator.formula(formula, scope));
            }
        }
    }

    void prove(List<SExpression> formulas, Scope scope) {
        if (pass == Part.Pass.LEMMAS) {
            return;
        }
        forEachNamed(
                formulas,
                (name, formula) ->
                        conditions.prove(scope.state(), evaluator.formula(formula, scope), name, scope.frame()));
    }

    void proveLemmas(List<SExpression> formulas, Scope scope) {
        forEachNamed(
                formulas,
                (name, formula) ->
                        conditions.proveLemma(scope.state(), evaluator.formula(formula, scope), name, scope.frame()));
    }

    void proveDecrease(SExpression value, Scope before, Scope after) {
        Expr first = evaluator.integer(value, before);
        conditions.prove(
                after.state(),
                and(atMost(ZERO, first), less(evaluator.integer(value, after), first)),
                "The loop ends. " + value,
                after.frame());
    }

    private static void forEachNamed(List<SExpression> formulas, BiConsumer<String, SExpression> action) {
        String meaning = "";
        for (SExpression formula : formulas) {
            if (formula.isQuoted()) {
                meaning = formula.word() + " ";
            } else {
                action.accept(meaning + formula, formula);
            }
        }
    }

    /** The formulas of some parts of the invariant. */
    List<SExpression> invariant(List<SExpression> parts) {
        List<SExpression> formulas = new ArrayList<>();
        for (SExpression part : parts) {
            if (!specification.has("invariant", part.word())) {
                throw part.error("the invariant has no part " + part);
            }
            for (SExpression declaration : specification.all("invariant", part.word())) {
                formulas.addAll(invariant(Specification.clause(declaration, "includes")));
                Specification.from(declaration, 2).stream()
                        .filter(each -> !each.startsWith("includes"))
                        .forEach(formulas::add);
            }
        }
        return formulas;
    }

    /** The formulas of the clause {@code keeps}, and those of another clause, must hold. */
    void proveClauses(SExpression declaration, String clause, Scope scope) {
        prove(invariant(Specification.clause(declaration, "keeps")), scope.withNames(Map.of()));
        prove(Specification.clause(declaration, clause), scope);
    }

    void assumeClauses(SExpression declaration, String clause, Scope scope) {
        assumeFactsOfModel(scope.state());
        Scope ofFields = scope.withNames(Map.of());
        forEachNamed(
                invariant(Specification.clause(declaration, "keeps")),
                (name, formula) -> conditions.renew(scope.state(), evaluator.formula(formula, ofFields), name));
        assume(Specification.clause(declaration, clause), scope);
    }
}
