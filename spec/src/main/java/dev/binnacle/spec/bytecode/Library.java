package dev.binnacle.spec.bytecode;

import static dev.binnacle.spec.smt.Exprs.FALSE;
import static dev.binnacle.spec.smt.Exprs.ONE;
import static dev.binnacle.spec.smt.Exprs.ZERO;
import static dev.binnacle.spec.smt.Exprs.and;
import static dev.binnacle.spec.smt.Exprs.atMost;
import static dev.binnacle.spec.smt.Exprs.choose;
import static dev.binnacle.spec.smt.Exprs.count;
import static dev.binnacle.spec.smt.Exprs.equal;
import static dev.binnacle.spec.smt.Exprs.implies;
import static dev.binnacle.spec.smt.Exprs.less;
import static dev.binnacle.spec.smt.Exprs.max;
import static dev.binnacle.spec.smt.Exprs.min;
import static dev.binnacle.spec.smt.Exprs.minus;
import static dev.binnacle.spec.smt.Exprs.not;
import static dev.binnacle.spec.smt.Exprs.number;
import static dev.binnacle.spec.smt.Exprs.or;
import static dev.binnacle.spec.smt.Exprs.plus;
import static dev.binnacle.spec.smt.Exprs.within;

import dev.binnacle.spec.smt.Expr;
import dev.binnacle.spec.smt.Symbol;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import org.objectweb.asm.Handle;
import org.objectweb.asm.Type;
import org.objectweb.asm.tree.InvokeDynamicInsnNode;
import org.objectweb.asm.tree.MethodInsnNode;

/** The methods of the JDK that the executor knows. Lists never change. */
public final class Library {
    static final Symbol PAYLOAD_LENGTH = new Symbol("payload.length", false, 0, Integer.MAX_VALUE);

    private static final Symbol SIZE = new Symbol("List.size", false, 0, Integer.MAX_VALUE);
    private static final Symbol ELEMENT = Symbol.integer("List.get");
    private static final Symbol LONG_VALUE = Symbol.integer("Long.value");

    private final Executor executor;
    private final Heap heap;
    private final Conditions conditions;
    private final Exceptions exceptions;
    private final Map<Expr, UnaryOperator<Expr>> createdLists = new HashMap<>();

    Library(Executor executor, Heap heap, Conditions conditions) {
        this.executor = executor;
        this.heap = heap;
        this.conditions = conditions;
        this.exceptions = executor.exceptions();
    }

    public Expr sizeOf(Expr list) {
        return heap.readFinal(SIZE, list);
    }

    public Expr elementOf(Expr list, Expr index) {
        return Heap.throughChoices(
                list,
                one -> createdLists.getOrDefault(one, at -> ELEMENT.of(one, at)).apply(index));
    }

    public Expr unbox(Expr boxed) {
        return heap.readFinal(LONG_VALUE, boxed);
    }

    public Expr box(State state, Expr value) {
        Expr boxed = heap.allocate(state, "java/lang/Long").expr();
        heap.writeFinal(state, LONG_VALUE, boxed, value);
        return boxed;
    }

    public Expr createPayload(State state, Expr length) {
        Expr payload = heap.allocate(state, "[B").expr();
        heap.writeFinal(state, PAYLOAD_LENGTH, payload, length);
        return payload;
    }

    public Value createList(State state, Expr size, UnaryOperator<Expr> elements) {
        Value list = heap.allocate(state, "java/util/List");
        heap.writeFinal(state, SIZE, list.expr(), size);
        createdLists.put(list.expr(), elements);
        return list;
    }

    /** The element at an index, of a few. */
    public static UnaryOperator<Expr> among(List<Expr> elements) {
        return index -> {
            Expr result = ZERO;
            for (int i = elements.size() - 1; i >= 0; i--) {
                result = choose(equal(index, number(i)), elements.get(i), result);
            }
            return result;
        };
    }

    static Value truth(Expr formula) {
        return new Value.Scalar(choose(formula, ONE, ZERO), Type.BOOLEAN_TYPE);
    }

    Value call(MethodInsnNode call, List<Value> arguments, State state, Frame frame) {
        String owner = executor.program().has(call.owner) ? "Enum" : call.owner.replaceFirst("^java/(lang|util)/", "");
        String name = owner + "." + call.name;
        Type type = Type.getReturnType(call.desc);
        if (name.equals("function/Consumer.accept")) {
            if (!executor.annotations().takesOutputs(arguments.get(0))) {
                throw unknown("another Consumer than that of the outputs", frame);
            }
            executor.annotations().output(arguments.get(1), state, frame);
            return new Value.Nothing();
        } else if (name.matches("\\w*(Exception|Error)\\.<init>")) {
            exceptions.withTextOf(arguments.get(0), arguments, owner);
            return new Value.Nothing();
        }
        return switch (owner) {
            case "Arrays" -> ofArrays(name, arguments, state, frame);
            case "stream/Stream" -> new Streams(executor, this).call(call, arguments, state, frame);
            case "List", "Collections", "Iterator" -> ofLists(name, arguments, state, frame);
            default ->
                switch (name) {
                    case "Object.<init>", "Record.<init>" -> new Value.Nothing();
                    case "String.format", "String.valueOf" ->
                        exceptions.withTextOf(heap.allocate(state, "java/lang/String"), arguments, "a text");
                    case "Objects.requireNonNull" -> {
                        exceptions.checkNotNull(state, arguments.get(0), frame);
                        yield arguments.get(0);
                    }
                    default -> new Value.Scalar(ofNumbers(name, arguments, state, frame), type);
                };
        };
    }

    private Expr ofNumbers(String name, List<Value> arguments, State state, Frame frame) {
        if (!arguments.stream().allMatch(Value.Scalar.class::isInstance)) {
            throw unknown(name, frame);
        }
        Expr first = arguments.isEmpty() ? ZERO : arguments.get(0).expr();
        Expr last = arguments.isEmpty() ? ZERO : arguments.getLast().expr();
        return switch (name) {
            case "Math.min" -> min(first, last);
            case "Math.max" -> max(first, last);
            case "Long.compare", "Integer.compare" ->
                choose(less(first, last), number(-1), choose(equal(first, last), ZERO, ONE));
            case "Enum.ordinal" -> {
                conditions.assume(state, not(equal(first, ZERO)));
                yield minus(first, ONE);
            }
            case "Long.valueOf" -> box(state, first);
            case "Long.longValue" -> unbox(first);
            case "Long.remainderUnsigned" -> {
                exceptions.check(state, not(equal(last, ZERO)), "a division by zero", frame);
                if (first.isNumber() && last.isNumber() && last.value() != 0) {
                    yield number(Long.remainderUnsigned(first.value(), last.value()));
                }
                Expr remainder = heap.unknown("remainder", Type.LONG_TYPE).expr();
                conditions.assume(state, implies(less(ZERO, last), within(ZERO, remainder, last)));
                yield remainder;
            }
            default -> throw unknown(name, frame);
        };
    }

    private Value ofLists(String name, List<Value> arguments, State state, Frame frame) {
        if (name.equals("List.of")) {
            List<Expr> elements = arguments.stream().map(Value::expr).toList();
            return createList(state, number(elements.size()), among(elements));
        } else if (arguments.get(0) instanceof Value.Cursor cursor) {
            return ofCursor(name, cursor, state, frame);
        }
        Expr list = arguments.get(0).expr();
        return switch (name) {
            case "List.copyOf", "Collections.unmodifiableList" -> arguments.get(0);
            case "List.size" -> new Value.Scalar(sizeOf(list), Type.INT_TYPE);
            case "List.isEmpty" -> truth(equal(sizeOf(list), ZERO));
            case "List.get" -> get(list, arguments.get(1).expr(), state, frame);
            case "List.getFirst" -> get(list, ZERO, state, frame);
            case "List.getLast" -> get(list, minus(sizeOf(list), ONE), state, frame);
            case "List.iterator" -> heap.createCursor(state, list);
            case "List.stream" -> new Streams(executor, this).of(list, boundOf(sizeOf(list), state, frame));
            case "List.contains" -> truth(atMost(ZERO, indexOf(list, arguments.get(1), state, frame)));
            case "List.indexOf" -> new Value.Scalar(indexOf(list, arguments.get(1), state, frame), Type.INT_TYPE);
            case "List.subList" -> {
                Expr from = arguments.get(1).expr();
                Expr to = arguments.get(2).expr();
                checkRange(from, to, atMost(to, sizeOf(list)), state, frame);
                yield createList(state, minus(to, from), index -> elementOf(list, plus(from, index)));
            }
            default -> throw unknown(name, frame);
        };
    }

    private Value ofCursor(String name, Value.Cursor cursor, State state, Frame frame) {
        Expr position = state.table(cursor.position()).at(List.of());
        // Only next changes the position, and only within the list.
        conditions.assume(state, and(atMost(ZERO, position), atMost(position, sizeOf(cursor.list()))));
        return switch (name) {
            case "Iterator.hasNext" -> truth(less(position, sizeOf(cursor.list())));
            case "Iterator.next" -> {
                state.set(cursor.position(), new Table(key -> plus(position, ONE)));
                yield get(cursor.list(), position, state, frame);
            }
            default -> throw unknown(name, frame);
        };
    }

    private void checkRange(Expr from, Expr to, Expr fits, State state, Frame frame) {
        exceptions.check(state, and(atMost(ZERO, from), atMost(from, to), fits), "a range is out of bounds", frame);
    }

    private Value get(Expr list, Expr index, State state, Frame frame) {
        exceptions.checkIndex(state, index, sizeOf(list), frame);
        return new Value.Scalar(elementOf(list, index), Heap.OBJECT);
    }

    private Expr indexOf(Expr list, Value boxed, State state, Frame frame) {
        if (!(boxed instanceof Value.Scalar scalar) || !scalar.type().equals(Type.getType(Long.class))) {
            throw unknown("a search for something else than a Long", frame);
        }
        Expr result = number(-1);
        for (int i = boundOf(sizeOf(list), state, frame) - 1; i >= 0; i--) {
            Expr isEqual = equal(unbox(elementOf(list, number(i))), unbox(boxed.expr()));
            result = choose(and(less(number(i), sizeOf(list)), isEqual), number(i), result);
        }
        return result;
    }

    private int boundOf(Expr size, State state, Frame frame) {
        int bound = size.isNumber() ? (int) size.value() : executor.sizeMax();
        conditions.prove(state, atMost(size, number(bound)), "the size is within the bound of the proof", frame);
        return bound;
    }

    private Value ofArrays(String name, List<Value> arguments, State state, Frame frame) {
        Value.Array array = Heap.arrayOf(state, arguments.get(0));
        Expr length = heap.lengthOf(state, array);
        if (name.equals("Arrays.asList")) {
            return createList(state, length, heap.give(state, array));
        }
        UnaryOperator<Expr> before = Heap.elementsOf(state, array);
        String form = name + "/" + arguments.size();
        boolean sortsObjects =
                name.equals("Arrays.sort") && array.content().type().getSort() >= Type.ARRAY;
        if (sortsObjects
                || !Set.of("Arrays.copyOf/2", "Arrays.copyOfRange/3", "Arrays.fill/4", "Arrays.sort/3")
                        .contains(form)) {
            throw unknown(form, frame);
        }
        Expr from = arguments.size() == 2 ? ZERO : arguments.get(1).expr();
        Expr to = arguments.get(arguments.size() == 2 ? 1 : 2).expr();
        boolean isCopy = name.startsWith("Arrays.copyOf");
        checkRange(from, to, atMost(isCopy ? from : to, length), state, frame);
        if (isCopy) {
            return heap.createArray(
                    state,
                    array.content().type(),
                    minus(to, from),
                    index -> choose(less(plus(from, index), length), before.apply(plus(from, index)), ZERO));
        }
        UnaryOperator<Expr> changed = name.equals("Arrays.fill")
                ? index -> arguments.get(3).expr()
                : sorted(index -> before.apply(plus(from, index)), minus(to, from), state, frame);
        Heap.setElements(
                state,
                array,
                index -> choose(within(from, index, to), changed.apply(minus(index, from)), before.apply(index)));
        return new Value.Nothing();
    }

    /** The element at an index of the sorted values is the greatest that enough values reach. */
    private UnaryOperator<Expr> sorted(UnaryOperator<Expr> values, Expr size, State state, Frame frame) {
        List<Expr> positions = IntStream.range(0, boundOf(size, state, frame))
                .mapToObj(i -> number(i))
                .toList();
        return index -> {
            Expr result = ZERO;
            Expr hasResult = FALSE;
            for (Expr position : positions) {
                Expr value = values.apply(position);
                Expr reachingCount = count(positions.stream()
                        .map(other -> and(less(other, size), atMost(value, values.apply(other))))
                        .toList());
                Expr isReached = and(less(position, size), atMost(minus(size, index), reachingCount));
                result = choose(and(isReached, or(not(hasResult), less(result, value))), value, result);
                hasResult = or(hasResult, isReached);
            }
            return result;
        };
    }

    /** Texts, lambdas, and the comparison of records. */
    Value call(InvokeDynamicInsnNode call, List<Value> arguments, State state) {
        return switch (Bootstrap.of(call)) {
            case TEXT -> {
                String recipe = call.bsmArgs[0].toString(); // control characters stand for the values
                yield exceptions.withText(
                        heap.allocate(state, "java/lang/String"), recipe.replaceAll("\\p{Cntrl}", "_"));
            }
            case LAMBDA -> new Value.Lambda((Handle) call.bsmArgs[1], arguments);
            case RECORD_METHOD -> compareRecords(call, arguments, state);
            case TYPE_SWITCH -> throw Bootstrap.unknown(call); // ControlFlow has not taken it for the head of a switch
        };
    }

    private Value compareRecords(InvokeDynamicInsnNode call, List<Value> arguments, State state) {
        if (!call.name.equals("equals")) {
            throw Bootstrap.unknown(call);
        }
        String record = ((Type) call.bsmArgs[0]).getInternalName();
        if (!(arguments.get(1) instanceof Value.Scalar other)
                || !other.type().getInternalName().equals(record)) {
            throw new UnknownCodeException("a " + record + " is compared with another type");
        }
        List<Expr> parts = new ArrayList<>(List.of(not(equal(other.expr(), ZERO))));
        for (Field field : executor.program().fieldsOf(record)) {
            Expr isSame = equal(
                    heap.read(state, field, arguments.get(0).expr()).expr(),
                    heap.read(state, field, other.expr()).expr());
            boolean isPrimitive = field.type().getSort() < Type.ARRAY; // two objects may be equal, or not
            parts.add(
                    isPrimitive
                            ? isSame
                            : or(
                                    isSame,
                                    equal(
                                            heap.unknown("equals", Type.BOOLEAN_TYPE)
                                                    .expr(),
                                            ONE)));
        }
        return truth(and(parts));
    }

    static UnknownCodeException unknown(String name, Frame frame) {
        return frame.unknown("the call of " + name);
    }
}
