package dev.binnacle.spec.refinement;

import static dev.binnacle.spec.smt.Exprs.TRUE;
import static dev.binnacle.spec.smt.Exprs.and;
import static dev.binnacle.spec.smt.Exprs.implies;

import dev.binnacle.spec.bytecode.Conditions;
import dev.binnacle.spec.logic.SExpression;
import dev.binnacle.spec.smt.Expr;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/** The lemmas of {@code progress.proof}: what a step or a method must do. */
final class Lemmas {
    private final Specification specification;
    private final Evaluator evaluator;
    private final Conditions conditions;

    Lemmas(Specification specification, Evaluator evaluator, Conditions conditions) {
        this.specification = specification;
        this.evaluator = evaluator;
        this.conditions = conditions;
    }

    /** A lemma lists its parts with {@code in}, or holds for all steps but those that it lists with {@code except}. */
    private List<SExpression> of(String part) {
        boolean isStep = specification.has("input", part) || specification.has("message", part);
        return specification.all("lemma").stream()
                .filter(lemma -> Specification.clause(lemma, "in").isEmpty()
                        ? isStep && !Specification.lists(lemma, "except", part)
                        : Specification.lists(lemma, "in", part))
                .toList();
    }

    /** At the end of a part. Some execution must satisfy the premises of each lemma. */
    void prove(String part, Scope scope) {
        Set<Expr> premises = new HashSet<>(Set.of(TRUE));
        for (SExpression lemma : of(part)) {
            String name = lemma.rest().get(0).word();
            Expr premise = premiseOf(lemma, scope);
            for (SExpression formula : Specification.clause(lemma, "then")) {
                String text = name + ": " + lemma.rest().get(1).word() + " " + formula;
                conditions.proveLemma(
                        scope.state().copy(), implies(premise, evaluator.formula(formula, scope)), text, scope.frame());
            }
            if (premises.add(premise)) {
                conditions.reachPremise(scope.state().where(premise), name);
            }
        }
    }

    /** After a call that is replaced by its contract. */
    void assume(String method, Scope scope) {
        for (SExpression lemma : of(method)) {
            Expr premise = premiseOf(lemma, scope);
            Specification.clause(lemma, "then")
                    .forEach(formula ->
                            conditions.assume(scope.state(), implies(premise, evaluator.formula(formula, scope))));
        }
    }

    private Expr premiseOf(SExpression lemma, Scope scope) {
        Scope before = scope.in(scope.old()).signed(-1);
        return and(Specification.clause(lemma, "given").stream()
                .map(each -> evaluator.formula(each, before))
                .toList());
    }
}
