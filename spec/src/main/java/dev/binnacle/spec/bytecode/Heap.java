package dev.binnacle.spec.bytecode;

import static dev.binnacle.spec.smt.Exprs.FALSE;
import static dev.binnacle.spec.smt.Exprs.ONE;
import static dev.binnacle.spec.smt.Exprs.TRUE;
import static dev.binnacle.spec.smt.Exprs.ZERO;
import static dev.binnacle.spec.smt.Exprs.choose;
import static dev.binnacle.spec.smt.Exprs.equal;
import static dev.binnacle.spec.smt.Exprs.number;
import static dev.binnacle.spec.smt.Exprs.or;

import dev.binnacle.spec.smt.Expr;
import dev.binnacle.spec.smt.Symbol;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.objectweb.asm.Type;

/**
 * Objects, fields and arrays. A field that can change is a {@link Table} in the state. A final field is one function
 * for all times, so it stands for the same value wherever its object goes, also in a message to another member.
 */
public final class Heap {
    public static final Type OBJECT = Type.getType(Object.class);

    /** The object of a class that has only one. */
    public static final Expr ONLY_OBJECT = ONE;

    private static final Symbol CLASS_OF = Symbol.integer("classOf");

    private final Program program;
    private final Conditions conditions;
    private final Set<String> singletons;
    private final Map<Location, Table> initial = new HashMap<>();
    private final Map<Expr, String> classes = new HashMap<>();
    private final Map<Expr, Expr> finals = new HashMap<>();
    private long newestObject = 1;
    private int nameCount;

    /** The classes in {@code singletons} have one object each, so their fields are plain variables. */
    public Heap(Program program, Conditions conditions, Set<String> singletons) {
        this.program = program;
        this.conditions = conditions;
        this.singletons = singletons;
    }

    // ---- unknown values

    Table initial(Location location) {
        return initial.computeIfAbsent(location, any -> new Table(symbol(location.name(), location.type(), 1)::of));
    }

    /** Any content. The objects in it exist now, so they differ from those that are created later. */
    public Table unknown(Location location) {
        return new Table(symbol(location.name() + "@" + nameCount++, location.type(), newestObject)::of);
    }

    public Value unknown(String name, Type type) {
        return type.getSort() == Type.VOID
                ? new Value.Nothing()
                : scalar(unknown(new Location(name, type)).at(List.of()), type);
    }

    /** A function with results of a type, which is the same at all times. */
    public Symbol function(String name, Type type) {
        return symbol(name, type, Long.MAX_VALUE);
    }

    private Symbol symbol(String name, Type type, long objectMax) {
        return switch (type.getSort()) {
            case Type.BOOLEAN -> new Symbol(name, false, 0, 1);
            case Type.INT -> new Symbol(name, false, Integer.MIN_VALUE, Integer.MAX_VALUE);
            case Type.LONG -> Symbol.integer(name);
            case Type.OBJECT, Type.ARRAY -> {
                int constantCount = program.constantsOf(type.getInternalName()).size();
                yield constantCount > 0
                        ? new Symbol(name, false, 0, constantCount)
                        : new Symbol(name, false, Long.MIN_VALUE, objectMax);
            }
            default -> throw new UnknownCodeException("values of the type " + type.getClassName());
        };
    }

    public Value scalar(Expr expr, Type type) {
        return new Value.Scalar(isSingleton(type.getInternalName()) ? ONLY_OBJECT : expr, type);
    }

    Type commonType(Value.Scalar one, Value.Scalar other) {
        if (one.type().equals(other.type())
                || one.type().getSort() < Type.ARRAY
                || other.expr().equals(ZERO)) {
            return one.type();
        } else if (one.expr().equals(ZERO)) {
            return other.type();
        }
        return program.typesOf(one.type().getInternalName()).stream()
                .filter(program.typesOf(other.type().getInternalName())::contains)
                .findFirst()
                .map(Type::getObjectType)
                .orElse(OBJECT);
    }

    // ---- objects

    public boolean isSingleton(String className) {
        return singletons.contains(className);
    }

    /** A new object whose fields have any values. */
    public Value allocate(State state, String className) {
        Expr object = number(++newestObject);
        classes.put(object, className);
        if (program.has(className)) {
            conditions.assume(state, equal(CLASS_OF.of(object), number(className.hashCode())));
        }
        return scalar(object, Type.getObjectType(className));
    }

    /** A new object whose fields are 0. */
    public Value create(State state, String className) {
        Value object = allocate(state, className);
        for (String type : program.typesOf(className)) {
            program.fieldsOf(type).stream()
                    .filter(field -> !field.isFinal() && !field.isArray())
                    .forEach(field -> write(state, field, object.expr(), new Value.Scalar(ZERO, field.type())));
        }
        return object;
    }

    /** The classes that the object can have; none if they are not known. */
    public List<String> classesOf(Expr object) {
        List<Expr> choice = object.choice();
        if (choice.isEmpty()) {
            return classes.containsKey(object) ? List.of(classes.get(object)) : List.of();
        }
        List<String> first = classesOf(choice.get(1));
        List<String> second = classesOf(choice.get(2));
        return first.isEmpty() || second.isEmpty()
                ? List.of()
                : Stream.concat(first.stream(), second.stream()).distinct().toList();
    }

    public Expr hasClass(Expr object, List<String> classNames) {
        return throughChoices(
                object,
                one -> classes.containsKey(one)
                        ? (classNames.contains(classes.get(one)) ? TRUE : FALSE)
                        : or(classNames.stream()
                                .map(name -> equal(CLASS_OF.of(one), number(name.hashCode())))
                                .toList()));
    }

    static Expr throughChoices(Expr object, UnaryOperator<Expr> function) {
        return throughChoices(object, function, new HashMap<>());
    }

    /** Choices share their parts, so without {@code done} the time would be exponential. */
    private static Expr throughChoices(Expr object, UnaryOperator<Expr> function, Map<Expr, Expr> done) {
        List<Expr> choice = object.choice();
        if (choice.isEmpty()) {
            return function.apply(object);
        }
        Expr result = done.get(object);
        if (result == null) {
            result = choose(
                    choice.get(0),
                    throughChoices(choice.get(1), function, done),
                    throughChoices(choice.get(2), function, done));
            done.put(object, result);
        }
        return result;
    }

    // ---- fields

    private List<Expr> keyOf(Field field, Expr object) {
        return isSingleton(field.owner()) ? List.of() : List.of(object);
    }

    public Value read(State state, Field field, Expr object) {
        if (field.isArray()) {
            var length = new Location(field + ".length", Type.INT_TYPE);
            var content = new Location(field.toString(), field.type().getElementType());
            return new Value.Array(content, length, keyOf(field, object), state.table(length));
        } else if (field.isFinal()) {
            return scalar(readFinal(function(field.toString(), field.type()), object), field.type());
        }
        return scalar(state.table(new Location(field.toString(), field.type())).at(keyOf(field, object)), field.type());
    }

    boolean isAssigned(Field field, Expr object) {
        return finals.containsKey(function(field.toString(), field.type()).of(object));
    }

    public Expr readFinal(Symbol field, Expr object) {
        return throughChoices(object, one -> finals.getOrDefault(field.of(one), field.of(one)));
    }

    public void write(State state, Field field, Expr object, Value value) {
        if (read(state, field, object) instanceof Value.Array target) {
            Expr length = lengthOf(state, value);
            UnaryOperator<Expr> elements = give(state, value);
            state.set(target.length(), state.table(target.length()).with(target.owner(), key -> length));
            setElements(state, target, elements);
        } else if (field.isFinal()) {
            writeFinal(state, function(field.toString(), field.type()), object, value.expr());
        } else {
            var location = new Location(field.toString(), field.type());
            Expr written =
                    value instanceof Value.Lambda ? allocate(state, "lambda").expr() : value.expr();
            state.set(location, state.table(location).with(keyOf(field, object), key -> written));
        }
    }

    public void writeFinal(State state, Symbol field, Expr object, Expr value) {
        if (!object.isNumber()) {
            throw new UnknownCodeException(field.name() + " is final, and is written after the object was created");
        } else if (finals.containsKey(field.of(object))) {
            throw new UnknownCodeException(field.name() + " is final, and is assigned in two places");
        }
        conditions.assume(state, equal(field.of(object), value));
        finals.put(field.of(object), value);
    }

    // ---- arrays

    public Value createArray(State state, Type elementType, Expr length, UnaryOperator<Expr> elements) {
        String name = "array#" + nameCount++;
        var array = new Value.Array(
                new Location(name, elementType),
                new Location(name + ".length", Type.INT_TYPE),
                List.of(),
                new Table(key -> length));
        state.set(array.length(), array.lengths());
        state.set(array.content(), new Table(key -> elements.apply(key.get(0))));
        return array;
    }

    Value createCursor(State state, Expr list) {
        var position = new Location("iterator#" + nameCount++, Type.INT_TYPE);
        state.set(position, new Table(key -> ZERO));
        return new Value.Cursor(list, position);
    }

    /** The elements of a new array that gets another owner. Its creator cannot use it any more. */
    UnaryOperator<Expr> give(State state, Value value) {
        Value.Array array = arrayOf(state, value);
        if (!array.content().isLocal()) {
            throw new UnknownCodeException("the array " + array.content().name() + " gets a second owner");
        }
        UnaryOperator<Expr> elements = elementsOf(state, array);
        state.set(array.length(), new Table(key -> ZERO));
        return elements;
    }

    static Value.Array arrayOf(State state, Value value) {
        if (value instanceof Value.Array array && array.lengths().equals(state.table(array.length()))) {
            return array;
        }
        throw new UnknownCodeException("the content of a payload, or an array that has been replaced or given away");
    }

    public Expr lengthOf(State state, Value value) {
        if (value instanceof Value.Scalar payload) {
            return readFinal(Library.PAYLOAD_LENGTH, payload.expr());
        }
        Value.Array array = arrayOf(state, value);
        return array.lengths().at(array.owner());
    }

    /** The elements as they are now. */
    public static UnaryOperator<Expr> elementsOf(State state, Value value) {
        Value.Array array = arrayOf(state, value);
        Table content = state.table(array.content());
        return index -> content.at(
                Stream.concat(array.owner().stream(), Stream.of(index)).toList());
    }

    static void setElements(State state, Value.Array array, UnaryOperator<Expr> elements) {
        Table content = state.table(array.content());
        state.set(array.content(), content.with(array.owner(), key -> elements.apply(key.getLast())));
    }
}
