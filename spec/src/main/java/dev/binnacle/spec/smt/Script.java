package dev.binnacle.spec.smt;

import dev.binnacle.spec.smt.Expr.Kind;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Writes premises and questions as SMT-LIB without quantifiers. Each method returns the next part of the text. */
public final class Script {
    /** The first command of a script. */
    public static final String LOGIC = "(set-logic QF_UFLIA)\n";

    /** Ends a question. */
    public static final String END_OF_QUESTION = "(pop 1)\n";

    private final Instances premises = new Instances();
    private final Map<Expr, String> names = new HashMap<>();
    private final Set<Symbol> declared = new HashSet<>();
    private final StringBuilder text = new StringBuilder();

    // What the solver forgets at the end of the current question.
    private final List<Expr> namedInQuestion = new ArrayList<>();
    private final List<Symbol> declaredInQuestion = new ArrayList<>();

    /** A premise of all later questions. */
    public String assume(Expr formula) {
        forgetQuestion();
        premises.add(formula).forEach(this::writeAssertion);
        namedInQuestion.clear();
        declaredInQuestion.clear();
        return takeText();
    }

    /** Asks whether the formula can be true. {@link #END_OF_QUESTION} must follow before anything else is asserted. */
    public String ask(Expr formula) {
        forgetQuestion();
        text.append("(push 1)\n");
        premises.copy().add(formula).forEach(this::writeAssertion);
        text.append("(check-sat)\n");
        return takeText();
    }

    /** Makes the solver choose values for these expressions in the current question. */
    public String askAgainFor(List<Expr> shown) {
        shown.forEach(this::nameOf);
        text.append("(check-sat)\n");
        return takeText();
    }

    /** Asks for the value of an expression that {@link #askAgainFor} had. */
    public String valueOf(Expr expr) {
        return "(get-value (" + nameOf(expr) + "))\n";
    }

    private void forgetQuestion() {
        namedInQuestion.forEach(names::remove);
        declaredInQuestion.forEach(declared::remove);
        namedInQuestion.clear();
        declaredInQuestion.clear();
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
        namedInQuestion.add(expr);
        String sort = expr.isFormula() ? " () Bool" : " () Int";
        if (definition.isEmpty()) {
            text.append("(declare-fun " + name + sort + ")\n");
        } else {
            text.append("(define-fun " + name + sort + " " + definition + ")\n");
        }
        if (expr.kind() == Kind.APPLY) {
            writeRange(name, expr.symbol());
        }
        return name;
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
            declaredInQuestion.add(symbol);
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
