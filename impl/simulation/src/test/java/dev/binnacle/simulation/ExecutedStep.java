package dev.binnacle.simulation;

import static dev.binnacle.spec.smt.Exprs.ZERO;
import static dev.binnacle.spec.smt.Exprs.number;
import static org.assertj.core.api.Assertions.assertThat;

import dev.binnacle.raft.Consensus;
import dev.binnacle.raft.Input;
import dev.binnacle.raft.Output;
import dev.binnacle.raft.core.RaftCore;
import dev.binnacle.spec.bytecode.Annotations;
import dev.binnacle.spec.bytecode.Executor;
import dev.binnacle.spec.bytecode.Field;
import dev.binnacle.spec.bytecode.Frame;
import dev.binnacle.spec.bytecode.Heap;
import dev.binnacle.spec.bytecode.Library;
import dev.binnacle.spec.bytecode.Method;
import dev.binnacle.spec.bytecode.Program;
import dev.binnacle.spec.bytecode.State;
import dev.binnacle.spec.bytecode.Value;
import dev.binnacle.spec.smt.Expr;
import java.lang.reflect.Array;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.objectweb.asm.Type;

/** One step of a copy of a core, taken by the executor with which the code is proved. */
final class ExecutedStep implements Annotations {
    private static final Program PROGRAM = new Program("dev/binnacle/raft/", Program::fromClassPath);
    private static final String STEP = "(Ldev/binnacle/raft/Input;Ljava/util/function/Consumer;)V";
    private static final Set<String> SINGLETONS =
            Set.of("dev/binnacle/raft/core/RaftNode", "dev/binnacle/raft/log/RaftLog");

    /** The proof does not execute these either. */
    private static final Set<String> LEFT_TO_THE_JVM =
            Set.of("RoleTransitions.isAllowed", "ConfigurationChange.encode", "ConfigurationChange.decode");

    private final Executor executor = new Executor(PROGRAM, SINGLETONS, this, 0);
    private final Heap heap = executor.heap();
    private final Library library = executor.library();
    private final State state = new State(heap);
    private final Map<Object, Expr> copies = new HashMap<>();
    private final Map<Expr, Object> originals = new HashMap<>();
    private final IdentityHashMap<Object, Expr> compared = new IdentityHashMap<>();
    private final List<Value> outputs = new ArrayList<>();
    private final Value consumer = heap.allocate(state, "consumer");
    private final Value core;

    /** The given core does not change. */
    ExecutedStep(Consensus before, Input input) {
        this.core = copy(before, Heap.OBJECT);
        Method step = Objects.requireNonNull(PROGRAM.method(Type.getInternalName(RaftCore.class), "step", STEP));
        List<Value> arguments = List.of(core, copy(input, Heap.OBJECT), consumer);
        executor.execute(new Frame(step, arguments, state, null), state);
    }

    /** Compares the outputs, and each field that the core can reach, with those after the JVM's step. */
    void assertSameAs(Consensus after, List<Output> expected) {
        assertThat(executor.conditions().all())
                .as("assumptions and goals of the executor that are false")
                .noneMatch(condition -> condition.formula().isFalse());
        assertThat(outputs).hasSameSizeAs(expected);
        for (int i = 0; i < outputs.size(); i++) {
            compare(expected.get(i), outputs.get(i), "output " + i);
        }
        compare(after, core, "core");
    }

    @Override
    public Value call(Executor same, Method method, List<Value> arguments, State at, @Nullable Frame caller) {
        return LEFT_TO_THE_JVM.contains(method.name())
                ? copy(callInJvm(method, arguments), method.resultType())
                : executor.execute(new Frame(method, arguments, at, caller), at);
    }

    @Override
    public Optional<LoopInvariant> loop(Frame frame, int number) {
        return Optional.empty();
    }

    @Override
    public boolean takesOutputs(Value receiver) {
        return receiver.expr().equals(consumer.expr());
    }

    @Override
    public void output(Value output, State at, Frame frame) {
        outputs.add(output);
    }

    // ---- from the JVM to the executor

    private Value copy(@Nullable Object object, Type type) {
        if (object != null && object.getClass().isArray() && !(object instanceof byte[])) {
            List<Expr> elements = IntStream.range(0, Array.getLength(object))
                    .mapToObj(i ->
                            copy(Array.get(object, i), type.getElementType()).expr())
                    .toList();
            return heap.createArray(state, type.getElementType(), number(elements.size()), byIndex(elements));
        }
        return new Value.Scalar(constantOf(object, type).orElseGet(() -> copyOf(Objects.requireNonNull(object))), type);
    }

    private static UnaryOperator<Expr> byIndex(List<Expr> elements) {
        return index -> index.value() < elements.size() ? elements.get((int) index.value()) : ZERO;
    }

    private static Optional<Expr> constantOf(@Nullable Object object, Type type) {
        return switch (object) {
            case null -> Optional.of(ZERO);
            case Boolean truth -> Optional.of(number(truth ? 1 : 0));
            case Enum<?> constant ->
                Optional.of(number(PROGRAM.constantsOf(Type.getInternalName(constant.getDeclaringClass()))
                                .indexOf(constant.name())
                        + 1L));
            default ->
                type.getSort() < Type.ARRAY ? Optional.of(number(((Number) object).longValue())) : Optional.empty();
        };
    }

    private Expr copyOf(Object object) {
        Expr known = copies.get(object);
        if (known != null) {
            return known;
        }
        Expr copy = allocateFor(object);
        copies.put(object, copy);
        originals.put(copy, object);
        for (Field field : fieldsOf(object)) {
            heap.write(state, field, copy, copy(read(object, field), field.type()));
        }
        return copy;
    }

    private Expr allocateFor(Object object) {
        return switch (object) {
            case Long boxed -> library.box(state, number(boxed));
            case byte[] payload -> library.createPayload(state, number(payload.length));
            case List<?> list -> {
                List<Expr> elements = list.stream().map(this::copyOf).toList();
                yield library.createList(state, number(list.size()), byIndex(elements))
                        .expr();
            }
            case Consumer<?> _ -> heap.allocate(state, "consumer").expr();
            default ->
                heap.allocate(state, Type.getInternalName(object.getClass())).expr();
        };
    }

    private static List<Field> fieldsOf(Object object) {
        return object instanceof Consumer
                ? List.of()
                : PROGRAM.typesOf(Type.getInternalName(object.getClass())).stream()
                        .flatMap(type -> PROGRAM.fieldsOf(type).stream())
                        .toList();
    }

    private static @Nullable Object read(Object object, Field field) {
        try {
            var declared = classNamed(field.owner()).getDeclaredField(field.name());
            declared.setAccessible(true);
            return declared.get(object);
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException("cannot read " + field, e);
        }
    }

    private static Class<?> classNamed(String internalName) throws ClassNotFoundException {
        return Class.forName(internalName.replace('/', '.'));
    }

    private Object callInJvm(Method method, List<Value> arguments) {
        try {
            List<Object> objects = new ArrayList<>();
            for (int i = 0; i < arguments.size(); i++) {
                Expr argument = arguments.get(i).expr();
                String type = method.parameterTypes().get(i).getInternalName();
                objects.add(
                        PROGRAM.constantsOf(type).isEmpty()
                                ? originals.get(argument)
                                : classNamed(type).getEnumConstants()[(int) argument.value() - 1]);
            }
            var declared = Arrays.stream(classNamed(method.owner()).getDeclaredMethods())
                    .filter(each -> each.getName().equals(method.node().name))
                    .findFirst()
                    .orElseThrow();
            declared.setAccessible(true);
            Object receiver = objects.size() > declared.getParameterCount() ? objects.remove(0) : null;
            return declared.invoke(receiver, objects.toArray());
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException("cannot call " + method.name(), e);
        }
    }

    // ---- comparison

    private void compare(@Nullable Object expected, Value actual, String path) {
        if (actual instanceof Value.Array array) {
            int length = Array.getLength(expected);
            assertEqual(number(length), heap.lengthOf(state, array), path + ".length");
            for (int i = 0; i < length; i++) {
                Expr element = Heap.elementsOf(state, array).apply(number(i));
                compare(
                        Array.get(expected, i),
                        new Value.Scalar(element, array.content().type()),
                        path + "." + i);
            }
            return;
        }
        Optional<Expr> constant = constantOf(expected, ((Value.Scalar) actual).type());
        if (constant.isPresent()) {
            assertEqual(constant.get(), actual.expr(), path);
        } else if (!(expected instanceof String || expected instanceof Consumer)) { // the executor has no texts
            compareObject(Objects.requireNonNull(expected), actual.expr(), path);
        }
    }

    private void compareObject(Object expected, Expr actual, String path) {
        if (expected instanceof Long boxed) {
            assertEqual(number(boxed), library.unbox(actual), path);
        } else if (expected instanceof byte[] payload) { // the executor itself creates only empty ones
            assertThat(originals.getOrDefault(actual, new byte[0])).as(path).isEqualTo(payload);
        } else if (expected instanceof List<?> list) {
            assertEqual(number(list.size()), library.sizeOf(actual), path + ".size");
            for (int i = 0; i < list.size(); i++) {
                compareObject(list.get(i), library.elementOf(actual, number(i)), path + "." + i);
            }
        } else if (!(expected instanceof Record) && compared.putIfAbsent(expected, actual) != null) {
            assertEqual(compared.getOrDefault(expected, ZERO), actual, path);
        } else {
            String name = Type.getInternalName(expected.getClass());
            if (!heap.isSingleton(name)) {
                assertThat(heap.classesOf(actual)).as(path).containsExactly(name);
            }
            for (Field field : fieldsOf(expected)) {
                compare(read(expected, field), heap.read(state, field, actual), path + "." + field.name());
            }
        }
    }

    private static void assertEqual(Expr expected, Expr actual, String path) {
        if (!expected.equals(actual)) {
            throw new AssertionError(path + " is " + expected.value() + " in the JVM, and "
                    + (actual.isNumber() ? actual.value() : "unknown") + " in the executor");
        }
    }
}
