package dev.binnacle.spec.refinement;

import static dev.binnacle.spec.smt.Exprs.FALSE;
import static dev.binnacle.spec.smt.Exprs.TRUE;
import static dev.binnacle.spec.smt.Exprs.ZERO;
import static dev.binnacle.spec.smt.Exprs.and;
import static dev.binnacle.spec.smt.Exprs.atMost;
import static dev.binnacle.spec.smt.Exprs.choose;
import static dev.binnacle.spec.smt.Exprs.count;
import static dev.binnacle.spec.smt.Exprs.equal;
import static dev.binnacle.spec.smt.Exprs.forAll;
import static dev.binnacle.spec.smt.Exprs.implies;
import static dev.binnacle.spec.smt.Exprs.less;
import static dev.binnacle.spec.smt.Exprs.max;
import static dev.binnacle.spec.smt.Exprs.min;
import static dev.binnacle.spec.smt.Exprs.not;
import static dev.binnacle.spec.smt.Exprs.number;
import static dev.binnacle.spec.smt.Exprs.or;
import static dev.binnacle.spec.smt.Exprs.times;

import dev.binnacle.spec.bytecode.Executor;
import dev.binnacle.spec.bytecode.Field;
import dev.binnacle.spec.bytecode.Heap;
import dev.binnacle.spec.bytecode.Library;
import dev.binnacle.spec.bytecode.Location;
import dev.binnacle.spec.bytecode.Program;
import dev.binnacle.spec.bytecode.State;
import dev.binnacle.spec.bytecode.UnknownCodeException;
import dev.binnacle.spec.bytecode.Value;
import dev.binnacle.spec.logic.ProofModel;
import dev.binnacle.spec.logic.QuorumSize;
import dev.binnacle.spec.logic.SExpression;
import dev.binnacle.spec.smt.Expr;
import dev.binnacle.spec.smt.Exprs;
import dev.binnacle.spec.smt.Symbol;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.objectweb.asm.Type;

/** Turns the expressions of {@code core.proof} into formulas about a state of the executor. */
final class Evaluator {
    private final Specification specification;
    private final Executor executor;
    private final int voterCountMax;
    private final int learnerCountMax;

    Evaluator(Specification specification, Executor executor, CodeProof.Bounds bounds) {
        this.specification = specification;
        this.executor = executor;
        this.voterCountMax = bounds.voterCountMax();
        this.learnerCountMax = bounds.learnerCountMax();
    }

    static Location variableNamed(String name) {
        return new Location(name, Type.LONG_TYPE);
    }

    /** A boolean of Java counts as a formula. */
    Expr formula(SExpression expression, Scope scope) {
        Expr value = value(expression, scope).expr();
        return value.isFormula() ? value : not(equal(value, ZERO));
    }

    Expr integer(SExpression expression, Scope scope) {
        return value(expression, scope.signed(0)).expr();
    }

    Value value(SExpression expression, Scope scope) {
        if (expression instanceof SExpression.Word word) {
            return path(word, scope);
        }
        List<SExpression> rest = expression.rest();
        QuorumSize quorum = specification.model().vocabulary().quorumSizes().get(expression.head());
        if (quorum != null) { // (quorumOf (variable voters) body)
            return plain(isQuorum(quorum, rest, scope));
        }
        return switch (expression.head()) {
            case "must-intersect" -> plain(mustIntersect(rest, scope));
            case "and", "or", "not", "=>", "iff", "if", "forall", "forall-below", "count-reaches" ->
                plain(logic(expression, scope));
            case "=", "!=", "<", "<=", "+", "-", "*", "min", "max" -> plain(arithmetic(expression, scope));
            case "count" -> plain(count(forEachBelow(rest.get(0), rest.get(1), scope.signed(0))));
            case "old" -> value(rest.get(0), scope.in(scope.old()));
            case "as" ->
                new Value.Scalar(
                        integer(rest.get(1), scope), typeNamed(rest.get(0).word()));
            case "is" ->
                plain(executor.heap()
                        .hasClass(
                                integer(rest.get(1), scope),
                                specification
                                        .program()
                                        .classesOf(specification.classNamed(
                                                rest.get(0).word()))));
            case "at" -> {
                Value.Array array = (Value.Array) value(rest.get(0), scope);
                Expr element = Heap.elementsOf(scope.state(), array).apply(integer(rest.get(1), scope));
                yield new Value.Scalar(element, array.content().type());
            }
            case "get" -> plain(executor.library().elementOf(integer(rest.get(0), scope), integer(rest.get(1), scope)));
            case "unbox" -> plain(executor.library().unbox(integer(rest.get(0), scope)));
            default ->
                call(
                        expression.head(),
                        rest.stream().map(each -> value(each, scope.signed(0))).toList(),
                        scope);
        };
    }

    private Type typeNamed(String name) {
        return Type.getObjectType(specification.classNamed(name));
    }

    static Value plain(Expr expr) {
        return new Value.Scalar(expr, Type.LONG_TYPE);
    }

    /** A definition, a variable of the proof, a function, or a message of the model. */
    Value call(String name, List<Value> arguments, Scope scope) {
        Optional<SExpression> definition = specification.find("define", name);
        if (definition.isPresent()) {
            return expand(definition.get(), arguments, scope);
        }
        List<Expr> key = arguments.stream().map(Value::expr).toList();
        if (specification.isVariable(name)) {
            return plain(scope.state().table(variableNamed(name)).at(key));
        } else if (specification.has("fixed", name)) {
            return plain(Symbol.integer(name).of(key));
        } else if (specification.has("function", name)) {
            Type type = specification.methodNamed(name).resultType();
            return new Value.Scalar(executor.heap().function(name + "()", type).of(key), type);
        } else if (!specification.has("grows", name) && !specification.has("emitted", name)) {
            throw new UnknownCodeException("the proof names " + name + ", which does not exist at its place");
        } else if (scope.sign() != 1) {
            throw new IllegalArgumentException(name + " is only known to grow, so no formula may deny it");
        }
        return plain(Symbol.predicate(name).of(key));
    }

    /** The value of {@code (KIND (name parameter...) body)} or {@code (KIND name body)}. */
    Value expand(SExpression declaration, List<Value> arguments, Scope scope) {
        SExpression head = declaration.rest().get(0);
        List<SExpression> parameters = head instanceof SExpression.Items ? head.rest() : List.of();
        if (parameters.size() != arguments.size()) {
            throw declaration.error(head + " gets " + arguments.size() + " arguments");
        }
        Map<String, Value> names = new HashMap<>();
        for (int i = 0; i < parameters.size(); i++) {
            names.put(parameters.get(i).word(), arguments.get(i));
        }
        return value(declaration.rest().get(1), scope.withNames(names));
    }

    private Value path(SExpression.Word word, Scope scope) {
        if (!Character.isLetter(word.text().charAt(0))) {
            return plain(number(Long.parseLong(word.text())));
        }
        List<String> steps = List.of(word.text().split("\\.", -1));
        String first = steps.get(0);
        if (steps.size() == 2 && Character.isUpperCase(first.charAt(0))) {
            List<String> constants = specification.program().constantsOf(specification.classNamed(first));
            if (!constants.contains(steps.get(1))) {
                throw outdated(word, "the code has no constant " + word);
            }
            return plain(number(constants.indexOf(steps.get(1)) + 1L));
        }
        Value value = scope.names().get(first);
        if (value == null) {
            value = switch (first) {
                case "true", "false" -> plain(first.equals("true") ? TRUE : FALSE);
                case "votersMax" -> plain(number(voterCountMax));
                case "learnersMax" -> plain(number(learnerCountMax));
                default -> {
                    if (!specification.declares(first)) {
                        throw outdated(word, "the code has no variable " + first + " here");
                    }
                    yield call(first, List.of(), scope);
                }
            };
        }
        for (String name : steps.subList(1, steps.size())) {
            value = field(value, name, scope.state(), word);
        }
        return value instanceof Value.Cursor cursor
                ? plain(scope.state().table(cursor.position()).at(List.of()))
                : value;
    }

    private UnknownCodeException outdated(SExpression word, String reason) {
        return new UnknownCodeException(specification.outdated(word, reason));
    }

    private Value field(Value object, String name, State state, SExpression word) {
        if (name.equals("length")) {
            return plain(executor.heap().lengthOf(state, object));
        } else if (name.equals("size")) {
            return plain(executor.library().sizeOf(object.expr()));
        }
        String type = ((Value.Scalar) object).type().getInternalName();
        Field field = specification
                .program()
                .field(type, name)
                .orElseThrow(() -> outdated(word, Program.simpleName(type) + " has no field " + name));
        return executor.heap().read(state, field, object.expr());
    }

    private Expr arithmetic(SExpression expression, Scope scope) {
        List<Expr> values =
                expression.rest().stream().map(each -> integer(each, scope)).toList();
        return switch (expression.head()) {
            case "+" -> values.stream().reduce(ZERO, Exprs::plus);
            case "-" -> values.stream().skip(1).reduce(values.get(0), Exprs::minus);
            case "*" -> times(values.get(1), values.get(0).value());
            case "min" -> min(values.get(0), values.get(1));
            case "max" -> max(values.get(0), values.get(1));
            default ->
                and(IntStream.range(1, values.size())
                        .mapToObj(i -> compare(expression.head(), values.get(i - 1), values.get(i)))
                        .toList());
        };
    }

    private static Expr compare(String operator, Expr left, Expr right) {
        return switch (operator) {
            case "=" -> equal(left, right);
            case "!=" -> not(equal(left, right));
            case "<" -> less(left, right);
            default -> atMost(left, right);
        };
    }

    private Expr logic(SExpression expression, Scope scope) {
        List<SExpression> rest = expression.rest();
        SExpression last = rest.getLast();
        return switch (expression.head()) {
            case "and" -> and(formulas(rest, scope));
            case "or" -> or(formulas(rest, scope));
            case "not" -> not(formula(last, scope.signed(-1)));
            case "=>" ->
                implies(and(formulas(rest.subList(0, rest.size() - 1), scope.signed(-1))), formula(last, scope));
            case "iff" -> equal(formula(rest.get(0), scope.signed(0)), formula(last, scope.signed(0)));
            case "if" ->
                choose(
                        formula(rest.get(0), scope.signed(0)),
                        value(rest.get(1), scope).expr(),
                        value(last, scope).expr());
            case "forall" -> { // (forall (variable trigger...) body)
                Scope inner = scope.binding(rest.get(0).head());
                yield forAll(
                        scope.nextVariable(),
                        formula(last, inner),
                        triggers(rest.get(0).rest(), inner));
            }
            case "forall-below" -> // (forall-below (variable constant) body)
                and(forEachBelow(rest.get(0), last, scope));
            default -> // (count-reaches number (variable constant) body)
                atMost(integer(rest.get(0), scope), count(forEachBelow(rest.get(1), last, scope)));
        };
    }

    List<Expr> triggers(List<SExpression> terms, Scope scope) {
        return terms.stream().map(each -> value(each, scope).expr()).toList();
    }

    private List<Expr> formulas(List<SExpression> all, Scope scope) {
        return all.stream().map(each -> formula(each, scope)).toList();
    }

    private List<Expr> forEachBelow(SExpression range, SExpression body, Scope scope) {
        return IntStream.range(0, (int) integer(range.rest().get(0), scope).value())
                .mapToObj(i -> formula(body, scope.with(range.head(), number(i))))
                .toList();
    }

    /**
     * {@code (must-intersect (variable voters) body (variable voters) body)}: the two sets are quorums of such kinds as
     * an axiom of the model relates to each other.
     */
    private Expr mustIntersect(List<SExpression> sets, Scope scope) {
        ProofModel model = specification.model();
        return or(model.axioms().stream()
                .map(axiom -> model.vocabulary().quorumsIn(axiom.formula()))
                .filter(kinds -> kinds.size() == 2)
                .flatMap(kinds -> Stream.of(kinds, List.of(kinds.get(1), kinds.get(0))))
                .distinct()
                .map(kinds -> and(
                        isQuorum(kinds.get(0), sets.subList(0, 2), scope),
                        isQuorum(kinds.get(1), sets.subList(2, 4), scope)))
                .toList());
    }

    /** @param set a variable with the list of voters, and the condition on that variable */
    private Expr isQuorum(QuorumSize kind, List<SExpression> set, Scope scope) {
        Expr voters = integer(set.get(0).rest().get(0), scope);
        return isQuorum(
                kind, voters, id -> formula(set.get(1), scope.with(set.get(0).head(), id)), scope);
    }

    /** Whether the ids in a list that satisfy a condition are enough for a quorum of this kind. */
    Expr isQuorum(QuorumSize kind, Expr voters, UnaryOperator<Expr> condition, Scope scope) {
        Library library = executor.library();
        Expr size = library.sizeOf(voters);
        List<Expr> counted = IntStream.range(0, voterCountMax)
                .mapToObj(i -> and(
                        less(number(i), size), condition.apply(library.unbox(library.elementOf(voters, number(i))))))
                .toList();
        return formula(
                kind.condition(), scope.withNames(Map.of("voters", plain(size), "members", plain(count(counted)))));
    }
}
