package dev.binnacle.spec.smt;

import dev.binnacle.spec.smt.Expr.Kind;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Writes formulas as SMT-LIB without quantifiers. Each method returns the next part of the text. */
final class Script {
    /** The first command of a script. */
    static final String LOGIC = "(set-logic QF_UFLIA)\n";

    private final Map<Expr, String> names = new HashMap<>();
    private final Set<Symbol> declared = new HashSet<>();
    private final Set<Expr> inPremises = new HashSet<>();
    private final StringBuilder text = new StringBuilder();

    /** Names these expressions. That must happen before they are used, and outside a question. */
    String define(List<Expr> expressions) {
        expressions.forEach(this::nameOf);
        return takeText();
    }

    /** A premise of all later questions. */
    String assume(Expr formula) {
        writeRanges(formula, inPremises);
        writeAssertion(formula);
        return takeText();
    }

    /** Asks whether all formulas can be true. The caller ends the question with {@code pop}. */
    String ask(List<Expr> formulas) {
        text.append("(push 1)\n");
        Set<Expr> visited = new HashSet<>();
        for (Expr formula : formulas) {
            writeRanges(formula, visited);
            writeAssertion(formula);
        }
        text.append("(check-sat)\n");
        return takeText();
    }

    /** Asks for the value of an expression in the example that the solver has found. */
    String valueOf(Expr expr) {
        return "(get-value (" + nameOf(expr) + "))\n";
    }

    private String takeText() {
        String taken = text.toString();
        text.setLength(0);
        return taken;
    }

    private void writeAssertion(Expr formula) {
        if (!formula.isTrue()) {
            String name = nameOf(formula);
            text.append("(assert ").append(name).append(")\n");
        }
    }

    /** Each expression is defined once, so that the text has the size of the expressions in memory. */
    private String nameOf(Expr expr) {
        if (expr.isNumber()) {
            return literal(expr.value());
        }
        String name = names.get(expr);
        if (name != null) {
            return name;
        }
        String definition = expr.kind() == Kind.FOR_ALL ? "" : definitionOf(expr);
        name = "e" + names.size();
        names.put(expr, name);
        String sort = expr.isFormula() ? " () Bool" : " () Int";
        if (definition.isEmpty()) {
            text.append("(declare-fun " + name + sort + ")\n");
        } else {
            text.append("(define-fun " + name + sort + " " + definition + ")\n");
        }
        return name;
    }

    private void writeRanges(Expr expr, Set<Expr> visited) {
        if (expr.kind() != Kind.FOR_ALL && !inPremises.contains(expr) && visited.add(expr)) {
            expr.parts().forEach(part -> writeRanges(part, visited));
            if (expr.kind() == Kind.APPLY) {
                writeRange(nameOf(expr), expr.symbol());
            }
        }
    }

    private void writeRange(String name, Symbol symbol) {
        if (symbol.min() != Long.MIN_VALUE) {
            text.append("(assert (<= " + literal(symbol.min()) + " " + name + "))\n");
        }
        if (symbol.max() != Long.MAX_VALUE) {
            text.append("(assert (<= " + name + " " + literal(symbol.max()) + "))\n");
        }
    }

    private String definitionOf(Expr expr) {
        List<String> parts = new ArrayList<>();
        for (Expr part : expr.parts()) {
            parts.add(nameOf(part));
        }
        return switch (expr.kind()) {
            case SUM -> {
                for (int i = 0; i < parts.size(); i++) {
                    long factor = expr.number(i + 1);
                    parts.set(i, factor == 1 ? parts.get(i) : call("*", List.of(literal(factor), parts.get(i))));
                }
                parts.add(literal(expr.number(0)));
                yield call("+", parts);
            }
            case QUOTIENT -> call("div", List.of(parts.get(0), literal(expr.number(0))));
            case APPLY -> call(declare(expr.symbol(), parts.size()), parts);
            case IF -> call("ite", parts);
            case EQUAL -> call("=", parts);
            case AT_MOST -> call("<=", parts);
            case NOT -> call("not", parts);
            case AND -> parts.isEmpty() ? "true" : call("and", parts);
            case NUMBER, VARIABLE, FOR_ALL -> throw new IllegalArgumentException("cannot define a " + expr.kind());
        };
    }

    private String declare(Symbol symbol, int argumentCount) {
        String name = "|_" + symbol.name() + "|";
        if (declared.add(symbol)) {
            text.append("(declare-fun " + name + " ("
                            + "Int ".repeat(argumentCount).strip() + ") ")
                    .append(symbol.isFormula() ? "Bool)\n" : "Int)\n");
        }
        return name;
    }

    private static String call(String function, List<String> arguments) {
        return arguments.isEmpty() ? function : "(" + function + " " + String.join(" ", arguments) + ")";
    }

    private static String literal(long value) {
        return value < 0 ? "(- " + Long.toString(value).substring(1) + ")" : Long.toString(value);
    }
}
