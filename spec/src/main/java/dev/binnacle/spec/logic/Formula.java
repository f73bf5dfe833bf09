package dev.binnacle.spec.logic;

import dev.binnacle.spec.logic.Term.Variable;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** A formula of first-order logic. {@code toString} gives the syntax of proof files. */
public sealed interface Formula {
    record And(List<Formula> parts) implements Formula {
        @Override
        public String toString() {
            return show("and", parts);
        }
    }

    record Or(List<Formula> parts) implements Formula {
        @Override
        public String toString() {
            return show("or", parts);
        }
    }

    record Not(Formula part) implements Formula {
        @Override
        public String toString() {
            return show("not", List.of(part));
        }
    }

    record Implies(Formula premise, Formula conclusion) implements Formula {
        @Override
        public String toString() {
            return show("=>", List.of(premise, conclusion));
        }
    }

    /** Both are true, or both are false. */
    record Iff(Formula left, Formula right) implements Formula {
        @Override
        public String toString() {
            return show("iff", List.of(left, right));
        }
    }

    record Equal(Term left, Term right) implements Formula {
        @Override
        public String toString() {
            return show("=", List.of(left, right));
        }
    }

    record Less(Term left, Term right) implements Formula {
        @Override
        public String toString() {
            return show("<", List.of(left, right));
        }
    }

    record AtMost(Term left, Term right) implements Formula {
        @Override
        public String toString() {
            return show("<=", List.of(left, right));
        }
    }

    /** The relation holds for these values. */
    record Fact(String relation, List<Term> arguments) implements Formula {
        @Override
        public String toString() {
            return show(relation, arguments);
        }
    }

    record Exists(List<Variable> variables, Formula body) implements Formula {
        @Override
        public String toString() {
            return "(exists (" + names(variables) + ") " + body + ")";
        }
    }

    record ForAll(List<Variable> variables, Formula body) implements Formula {
        @Override
        public String toString() {
            return "(forall (" + names(variables) + ") " + body + ")";
        }
    }

    private static String show(String head, List<?> arguments) {
        return "(" + head + " " + names(arguments) + ")";
    }

    private static String names(List<?> parts) {
        return parts.stream().map(Object::toString).collect(Collectors.joining(" "));
    }

    /** The formulas of which this one consists directly. */
    default List<Formula> parts() {
        return switch (this) {
            case And and -> and.parts();
            case Or or -> or.parts();
            case Not(var part) -> List.of(part);
            case Implies(var premise, var conclusion) -> List.of(premise, conclusion);
            case Iff(var left, var right) -> List.of(left, right);
            case Exists exists -> List.of(exists.body());
            case ForAll forAll -> List.of(forAll.body());
            case Equal _, Less _, AtMost _, Fact _ -> List.of();
        };
    }

    /** The terms that are compared or related directly. */
    default List<Term> terms() {
        return switch (this) {
            case Equal(var left, var right) -> List.of(left, right);
            case Less(var left, var right) -> List.of(left, right);
            case AtMost(var left, var right) -> List.of(left, right);
            case Fact fact -> fact.arguments();
            case And _, Or _, Not _, Implies _, Iff _, Exists _, ForAll _ -> List.of();
        };
    }

    /** The variables that this formula's quantifiers bind, not those of its parts. */
    default List<Variable> boundVariables() {
        if (this instanceof Exists exists) {
            return exists.variables();
        }
        return this instanceof ForAll forAll ? forAll.variables() : List.of();
    }

    /** The variables that no quantifier binds, in order. */
    default Set<Variable> freeVariables() {
        Set<Variable> free = new LinkedHashSet<>();
        terms().forEach(term -> term.addVariables(free));
        parts().forEach(part -> free.addAll(part.freeVariables()));
        boundVariables().forEach(free::remove);
        return free;
    }

    /** This formula and all formulas in it. */
    default Stream<Formula> all() {
        return Stream.concat(Stream.of(this), parts().stream().flatMap(Formula::all));
    }

    /** The relations that this formula names. */
    default Set<String> relations() {
        return all().filter(Fact.class::isInstance)
                .map(fact -> ((Fact) fact).relation())
                .collect(Collectors.toCollection(LinkedHashSet::new));
    }

    /** This formula with some free variables replaced by variables that it does not have. */
    default Formula replace(Map<Variable, Variable> by) {
        return switch (this) {
            case Equal(var left, var right) -> new Equal(left.replace(by), right.replace(by));
            case Less(var left, var right) -> new Less(left.replace(by), right.replace(by));
            case AtMost(var left, var right) -> new AtMost(left.replace(by), right.replace(by));
            case Fact fact -> new Fact(fact.relation(), Term.replaceAll(fact.arguments(), by));
            case And _, Or _, Not _, Implies _, Iff _, Exists _, ForAll _ -> {
                Map<Variable, Variable> ofParts = new HashMap<>(by);
                ofParts.keySet().removeAll(boundVariables());
                yield withParts(part -> part.replace(ofParts));
            }
        };
    }

    /** This formula with other names of relations. */
    default Formula renameRelations(UnaryOperator<String> names) {
        return this instanceof Fact fact
                ? new Fact(names.apply(fact.relation()), fact.arguments())
                : withParts(part -> part.renameRelations(names));
    }

    private Formula withParts(UnaryOperator<Formula> change) {
        List<Formula> parts = parts().stream().map(change).toList();
        return switch (this) {
            case And _ -> new And(parts);
            case Or _ -> new Or(parts);
            case Not _ -> new Not(parts.get(0));
            case Implies _ -> new Implies(parts.get(0), parts.get(1));
            case Iff _ -> new Iff(parts.get(0), parts.get(1));
            case Exists _ -> new Exists(boundVariables(), parts.get(0));
            case ForAll _ -> new ForAll(boundVariables(), parts.get(0));
            case Equal _, Less _, AtMost _, Fact _ -> this;
        };
    }

    /**
     * An equivalent of this formula, or of its negation, made of "and", "or", quantifiers, facts and comparisons. "Not"
     * stands only before facts and equations.
     */
    default Formula normalized(boolean isNegated) {
        return switch (this) {
            case Not not -> not.part().normalized(!isNegated);
            case And _, Or _ -> {
                List<Formula> parts =
                        parts().stream().map(part -> part.normalized(isNegated)).toList();
                yield this instanceof And == isNegated ? new Or(parts) : new And(parts);
            }
            case Implies implies -> {
                List<Formula> parts = List.of(
                        implies.premise().normalized(!isNegated),
                        implies.conclusion().normalized(isNegated));
                yield isNegated ? new And(parts) : new Or(parts);
            }
            case Iff iff -> {
                List<Formula> cases = new ArrayList<>();
                for (boolean isLeftFalse : new boolean[] {false, true}) {
                    cases.add(new And(List.of(
                            iff.left().normalized(isLeftFalse), iff.right().normalized(isLeftFalse != isNegated))));
                }
                yield new Or(cases);
            }
            case Exists _, ForAll _ -> {
                Formula body = parts().get(0).normalized(isNegated);
                yield this instanceof Exists == isNegated
                        ? new ForAll(boundVariables(), body)
                        : new Exists(boundVariables(), body);
            }
            case Less(var low, var high) -> isNegated ? new AtMost(high, low) : this;
            case AtMost(var low, var high) -> isNegated ? new Less(high, low) : this;
            case Equal _, Fact _ -> isNegated ? new Not(this) : this;
        };
    }
}
