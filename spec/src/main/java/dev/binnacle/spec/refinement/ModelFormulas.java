package dev.binnacle.spec.refinement;

import static dev.binnacle.spec.smt.Exprs.and;
import static dev.binnacle.spec.smt.Exprs.atMost;
import static dev.binnacle.spec.smt.Exprs.equal;
import static dev.binnacle.spec.smt.Exprs.forAll;
import static dev.binnacle.spec.smt.Exprs.implies;
import static dev.binnacle.spec.smt.Exprs.less;
import static dev.binnacle.spec.smt.Exprs.not;
import static dev.binnacle.spec.smt.Exprs.or;

import dev.binnacle.spec.bytecode.Value;
import dev.binnacle.spec.logic.Formula;
import dev.binnacle.spec.logic.QuorumSize;
import dev.binnacle.spec.logic.SExpression;
import dev.binnacle.spec.logic.Term;
import dev.binnacle.spec.logic.Vocabulary;
import dev.binnacle.spec.smt.Expr;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.UnaryOperator;

/** The formulas of a model, with each relation replaced by what the proof of the code maps it to. */
final class ModelFormulas {
    private final Specification specification;
    private final Evaluator evaluator;
    private final Vocabulary vocabulary;

    /** What stands for the quorum of an action: a condition on the id of a voter. */
    private final UnaryOperator<Expr> isInQuorum;

    ModelFormulas(Specification specification, Evaluator evaluator, UnaryOperator<Expr> isInQuorum) {
        this.specification = specification;
        this.evaluator = evaluator;
        this.vocabulary = specification.model().vocabulary();
        this.isInQuorum = isInQuorum;
    }

    /** The formula for all values of the variables that the scope lacks. Ghost columns are left out. */
    Expr forAllValues(Formula formula, Scope scope) {
        List<Term.Variable> free = formula.freeVariables().stream()
                .filter(variable -> !scope.names().containsKey(variable.name()))
                .toList();
        return quantify(free, scope, inner -> of(formula, inner));
    }

    static Expr quantify(List<Term.Variable> variables, Scope scope, Function<Scope, Expr> body) {
        if (variables.isEmpty()) {
            return body.apply(scope);
        }
        Expr rest = quantify(
                variables.subList(1, variables.size()),
                scope.binding(variables.get(0).name()),
                body);
        return forAll(scope.nextVariable(), rest, List.of());
    }

    Expr of(Formula formula, Scope scope) {
        List<Formula> parts = formula.parts();
        return switch (formula) {
            case Formula.Fact fact -> fact(fact, scope);
            case Formula.And _ ->
                and(parts.stream().map(part -> of(part, scope)).toList());
            case Formula.Or _ -> or(parts.stream().map(part -> of(part, scope)).toList());
            case Formula.Not _ -> not(of(parts.get(0), scope.signed(-1)));
            case Formula.Implies _ -> implies(of(parts.get(0), scope.signed(-1)), of(parts.get(1), scope));
            case Formula.Iff _ -> equal(of(parts.get(0), scope.signed(0)), of(parts.get(1), scope.signed(0)));
            case Formula.ForAll _ -> quantify(formula.boundVariables(), scope, inner -> of(parts.get(0), inner));
            case Formula.Exists _ ->
                not(quantify(formula.boundVariables(), scope, inner -> not(of(parts.get(0), inner))));
            case Formula.Equal(var left, var right) -> equal(of(left, scope), of(right, scope));
            case Formula.Less(var left, var right) -> less(of(left, scope), of(right, scope));
            case Formula.AtMost(var left, var right) -> atMost(of(left, scope), of(right, scope));
        };
    }

    Expr of(Term term, Scope scope) {
        return switch (term) {
            case Term.Application application -> {
                List<Value> argument = List.of(Evaluator.plain(of(application.argument(), scope)));
                yield evaluator.call(application.function(), argument, scope).expr();
            }
            case Term.Constant constant ->
                evaluator.call(constant.name(), List.of(), scope).expr();
            case Term.Variable _ -> {
                Value value = scope.names().get(term.toString());
                if (value == null) {
                    throw new IllegalArgumentException("the variable " + term + " of the model has no value");
                }
                yield value.expr();
            }
        };
    }

    private Expr fact(Formula.Fact fact, Scope scope) {
        QuorumSize quorum = vocabulary.quorumSizes().get(fact.relation());
        if (quorum != null) {
            List<Value> config = List.of(Evaluator.plain(of(fact.arguments().get(1), scope)));
            return evaluator.isQuorum(
                    quorum, evaluator.call("votersOf", config, scope).expr(), isInQuorum, scope);
        } else if (fact.relation().equals("member")) {
            return isInQuorum.apply(of(fact.arguments().get(0), scope));
        }
        List<Expr> columns = columnsOf(fact.relation(), fact.arguments()).stream()
                .map(term -> of(term, scope))
                .toList();
        return holds(fact.relation(), columns, scope);
    }

    /** Without the ghost columns, and for the state of a server without the server, which must be this one. */
    List<Term> columnsOf(String name, List<Term> all) {
        Vocabulary.Relation relation = vocabulary.relation(name);
        boolean isOfServer = relation.sorts().get(0).equals("server");
        if (isOfServer && !all.get(0).toString().equals("s")) {
            throw new IllegalArgumentException(name + " is about another server");
        }
        return all.subList(isOfServer ? 1 : 0, relation.isGhost() ? all.size() : relation.visibleCount());
    }

    Expr holds(String relation, List<Expr> columns, Scope scope) {
        List<Value> arguments = columns.stream().map(Evaluator::plain).toList();
        for (String kind : List.of("map", "map-part", "map-given")) {
            Optional<SExpression> mapping = specification.find(kind, relation);
            if (mapping.isPresent()) {
                if (kind.equals("map-part") && scope.sign() != 1) {
                    throw mapping.get().error("only a part of " + relation + " is mapped, so no guard may deny it");
                }
                return evaluator.expand(mapping.get(), arguments, scope).expr();
            }
        }
        return evaluator.call(relation, arguments, scope).expr();
    }
}
