package dev.binnacle.spec.logic;

import java.util.Collection;
import java.util.List;
import java.util.Map;

/** A value in a formula. */
public sealed interface Term {
    String sort();

    record Variable(String name, String sort) implements Term {
        @Override
        public String toString() {
            return name;
        }
    }

    record Constant(String name, String sort) implements Term {
        @Override
        public String toString() {
            return name;
        }
    }

    /** The value of a function, such as the term of an entry. */
    record Application(String function, Term argument, String sort) implements Term {
        @Override
        public String toString() {
            return "(" + function + " " + argument + ")";
        }
    }

    /** Adds the variable in this term, if there is one. */
    default void addVariables(Collection<? super Variable> variables) {
        switch (this) {
            case Variable variable -> variables.add(variable);
            case Application application -> application.argument().addVariables(variables);
            case Constant _ -> {}
        }
    }

    /** This term with some variables replaced. */
    default Term replace(Map<Variable, Variable> replacements) {
        return switch (this) {
            case Variable variable -> replacements.getOrDefault(variable, variable);
            case Application(var function, var argument, var sort) ->
                new Application(function, argument.replace(replacements), sort);
            case Constant _ -> this;
        };
    }

    static List<Term> replaceAll(List<Term> terms, Map<Variable, Variable> replacements) {
        return terms.stream().map(term -> term.replace(replacements)).toList();
    }
}
