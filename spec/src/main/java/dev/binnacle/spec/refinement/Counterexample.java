package dev.binnacle.spec.refinement;

import static dev.binnacle.spec.smt.Exprs.ZERO;
import static dev.binnacle.spec.smt.Exprs.equal;
import static dev.binnacle.spec.smt.Exprs.not;
import static dev.binnacle.spec.smt.Exprs.number;
import static dev.binnacle.spec.smt.Exprs.within;

import dev.binnacle.spec.bytecode.Executor;
import dev.binnacle.spec.bytecode.Field;
import dev.binnacle.spec.bytecode.State;
import dev.binnacle.spec.bytecode.Value;
import dev.binnacle.spec.smt.Expr;
import dev.binnacle.spec.smt.Question;
import dev.binnacle.spec.smt.Solver;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.objectweb.asm.Type;

/** Small values with which a goal fails: those of the action, of Java's variables, of the input and of the member. */
final class Counterexample {
    /** Each value is wished to be below the first of these that is possible. */
    private static final List<Integer> BOUNDS = List.of(6, 100);

    private record Shown(String heading, String label, Expr value) {}

    private final Specification specification;
    private final Executor executor;
    private final State state;
    private final List<Shown> shown = new ArrayList<>();
    private final List<Expr> wishes = new ArrayList<>();

    Counterexample(Specification specification, Executor executor, State state) {
        this.specification = specification;
        this.executor = executor;
        this.state = state;
    }

    void showMember(String heading, Evaluator evaluator) {
        Scope scope = Scope.of(Map.of(), state, null);
        specification
                .partsOf("show")
                .forEach(each -> shown.add(new Shown(heading, each.toString(), evaluator.integer(each, scope))));
        specification.partsOf("prefer").forEach(each -> wishes.add(evaluator.formula(each, scope)));
    }

    /** Shows numbers, the sizes of lists, and the fields of records. */
    void show(String heading, String name, Value value) {
        if (!(value instanceof Value.Scalar scalar)) {
            return;
        }
        String type = scalar.type().getInternalName();
        if (scalar.type().getSort() < Type.ARRAY) {
            shown.add(new Shown(
                    heading,
                    name,
                    scalar.type().equals(Type.BOOLEAN_TYPE) ? not(equal(value.expr(), ZERO)) : value.expr()));
        } else if (type.equals("java/util/List")) {
            shown.add(new Shown(heading, name + ".size", executor.library().sizeOf(value.expr())));
        } else if (specification.program().isRecord(type)) {
            for (Field field : specification.program().fieldsOf(type)) {
                show(heading, name + "." + field.name(), executor.heap().read(state, field, value.expr()));
            }
        }
    }

    /** Each line of the result begins with a line break. */
    String describe(Solver solver, Question question, Optional<TakenAction> action) {
        List<Expr> asked = Stream.concat(
                        action.stream().flatMap(each -> each.arguments().values().stream()),
                        shown.stream().map(Shown::value))
                .distinct()
                .toList();
        List<Expr> all = new ArrayList<>(wishes);
        BOUNDS.forEach(bound -> asked.stream()
                .filter(each -> !each.isFormula())
                .forEach(each -> all.add(within(ZERO, each, number(bound)))));
        List<String> answers = solver.exampleOf(question, all, asked);
        Map<Expr, String> values = new HashMap<>();
        for (int i = 0; i < answers.size(); i++) {
            values.put(asked.get(i), answers.get(i));
        }
        StringBuilder text =
                new StringBuilder(action.map(each -> describe(each, values)).orElse(""));
        String heading = "";
        for (Shown each : shown) {
            text.append(each.heading().equals(heading) ? "" : "\n" + each.heading());
            text.append("\n  " + each.label() + " = " + values.getOrDefault(each.value(), "?"));
            heading = each.heading();
        }
        return text.toString();
    }

    private static String describe(TakenAction taken, Map<Expr, String> values) {
        Map<String, String> names = new LinkedHashMap<>();
        taken.arguments().forEach((parameter, value) -> {
            String prefix = switch (parameter.sort()) {
                case "server" -> "m";
                case "entry" -> "an entry of term ";
                default -> "";
            };
            names.put(parameter.name(), prefix + values.getOrDefault(value, "?"));
        });
        String arguments = names.entrySet().stream()
                .map(each -> "\n  " + each.getKey() + " = " + each.getValue())
                .collect(Collectors.joining());
        taken.action()
                .parameters()
                .forEach(each -> names.putIfAbsent(
                        each.name(), each.sort().equals("quorum") ? "the counted voters" : each.name()));
        return "\nThe action: " + taken.action().describe(names) + "." + arguments;
    }
}
