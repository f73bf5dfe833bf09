package dev.binnacle.spec.proof;

import dev.binnacle.spec.logic.Effect;
import dev.binnacle.spec.logic.Formula;
import dev.binnacle.spec.logic.Term;
import dev.binnacle.spec.logic.Term.Variable;
import dev.binnacle.spec.logic.Vocabulary;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/** Writes a model's formulas in SMT-LIB, the language of solvers. */
final class SmtWriter {
    /** Starts the name of the order of a sort. */
    private static final String ORDER = "le.";

    private final Vocabulary vocabulary;

    SmtWriter(Vocabulary vocabulary) {
        this.vocabulary = vocabulary;
    }

    /** Declares all names, and the given variables as constants. */
    String declarations(Collection<Variable> constants) {
        StringBuilder text = new StringBuilder();
        vocabulary
                .sorts()
                .forEach(sort -> text.append("(declare-sort ").append(sort).append(" 0)\n"));
        vocabulary.orderedSorts().forEach(sort -> declare(text, ORDER + sort, List.of(sort, sort), "Bool"));
        vocabulary.constants().values().forEach(each -> declare(text, each.name(), List.of(), each.sort()));
        vocabulary
                .functions()
                .values()
                .forEach(each -> declare(text, each.name(), List.of(each.argumentSort()), each.sort()));
        vocabulary.fixed().values().forEach(each -> declare(text, each.name(), each.sorts(), "Bool"));
        vocabulary.relations().values().forEach(each -> {
            declare(text, each.name(), each.sorts(), "Bool");
            declare(text, Effect.after(each.name()), each.sorts(), "Bool");
        });
        constants.forEach(each -> declare(text, each.name(), List.of(), each.sort()));
        return text.toString();
    }

    private static void declare(StringBuilder text, String name, List<String> sorts, String result) {
        text.append("(declare-fun ").append(quoted(name)).append(" (").append(String.join(" ", sorts));
        text.append(") ").append(result).append(")\n");
    }

    /** Names with a mark at the end are no plain symbols of SMT-LIB. */
    private static String quoted(String name) {
        return name.endsWith("'") ? "|" + name + "|" : name;
    }

    /** The laws of the total orders, by name. */
    Map<String, String> orders() {
        Map<String, String> all = new LinkedHashMap<>();
        for (String sort : vocabulary.orderedSorts()) {
            String order = ORDER + sort;
            all.put(sort + "-total", "(forall ((a %1$s) (b %1$s)) (or (%2$s a b) (%2$s b a)))".formatted(sort, order));
            all.put(
                    sort + "-antisymmetric",
                    "(forall ((a %1$s) (b %1$s)) (=> (and (%2$s a b) (%2$s b a)) (= a b)))".formatted(sort, order));
            all.put(
                    sort + "-transitive",
                    "(forall ((a %1$s) (b %1$s) (c %1$s)) (=> (and (%2$s a b) (%2$s b c)) (%2$s a c)))"
                            .formatted(sort, order));
        }
        return all;
    }

    /** A formula for all values of its free variables except the constants. */
    String forAll(Formula formula, Collection<Variable> constants) {
        Set<Variable> free = formula.freeVariables();
        free.removeAll(constants);
        return quantified("forall", free, write(formula));
    }

    private static String quantified(String quantifier, Collection<Variable> variables, String body) {
        if (variables.isEmpty()) {
            return body;
        }
        String names = variables.stream()
                .map(variable -> "(" + variable.name() + " " + variable.sort() + ")")
                .collect(Collectors.joining(" "));
        return "(" + quantifier + " (" + names + ") " + body + ")";
    }

    String write(Formula formula) {
        return switch (formula) {
            case Formula.Exists exists -> quantified("exists", exists.variables(), write(exists.body()));
            case Formula.ForAll forAll -> quantified("forall", forAll.variables(), write(forAll.body()));
            case Formula.Less(var left, var right) -> "(not (" + ORDER + left.sort() + " " + right + " " + left + "))";
            case Formula.AtMost(var left, var right) -> "(" + ORDER + left.sort() + " " + left + " " + right + ")";
            case Formula.Equal(var left, var right) -> "(= " + left + " " + right + ")";
            case Formula.Fact fact ->
                fact.arguments().stream()
                        .map(Term::toString)
                        .collect(Collectors.joining(" ", "(" + quoted(fact.relation()) + " ", ")"));
            case Formula.And(var parts) -> parts.isEmpty() ? "true" : connected("and", formula);
            case Formula.Or(var parts) -> parts.isEmpty() ? "false" : connected("or", formula);
            case Formula.Not _ -> connected("not", formula);
            case Formula.Implies _ -> connected("=>", formula);
            case Formula.Iff _ -> connected("=", formula);
        };
    }

    private String connected(String connective, Formula formula) {
        return formula.parts().stream().map(this::write).collect(Collectors.joining(" ", "(" + connective + " ", ")"));
    }
}
