package dev.binnacle.spec.bytecode;

import static dev.binnacle.spec.smt.Exprs.ZERO;
import static dev.binnacle.spec.smt.Exprs.and;
import static dev.binnacle.spec.smt.Exprs.atMost;
import static dev.binnacle.spec.smt.Exprs.choose;
import static dev.binnacle.spec.smt.Exprs.equal;
import static dev.binnacle.spec.smt.Exprs.not;
import static dev.binnacle.spec.smt.Exprs.number;
import static dev.binnacle.spec.smt.Exprs.or;
import static dev.binnacle.spec.smt.Exprs.plus;
import static dev.binnacle.spec.smt.Exprs.within;

import dev.binnacle.spec.smt.Expr;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.UnaryOperator;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.FieldInsnNode;
import org.objectweb.asm.tree.IincInsnNode;
import org.objectweb.asm.tree.IntInsnNode;
import org.objectweb.asm.tree.InvokeDynamicInsnNode;
import org.objectweb.asm.tree.LdcInsnNode;
import org.objectweb.asm.tree.MethodInsnNode;
import org.objectweb.asm.tree.TypeInsnNode;
import org.objectweb.asm.tree.VarInsnNode;

/** The instructions that do not jump. */
final class Instructions {
    private static final Type PAYLOAD = Type.getType(byte[].class);

    private final Executor executor;
    private final Program program;
    private final Heap heap;
    private final Conditions conditions;
    private final Exceptions exceptions;
    private final Frame frame;

    Instructions(Executor executor, Frame frame) {
        this.executor = executor;
        this.program = executor.program();
        this.heap = executor.heap();
        this.conditions = executor.conditions();
        this.exceptions = executor.exceptions();
        this.frame = frame;
    }

    void execute(AbstractInsnNode instruction, State state) {
        switch (instruction) {
            case VarInsnNode variable -> {
                if (variable.getOpcode() <= Opcodes.ALOAD) {
                    state.push(state.variables.getOrDefault(variable.var, new Value.Nothing()));
                } else {
                    state.variables.put(variable.var, state.pop());
                }
            }
            case IincInsnNode increment -> {
                Expr value = state.variables
                        .getOrDefault(increment.var, new Value.Nothing())
                        .expr();
                state.variables.put(
                        increment.var, new Value.Scalar(asInt(plus(value, number(increment.incr))), Type.INT_TYPE));
            }
            case FieldInsnNode field -> access(field, state);
            case MethodInsnNode call -> {
                int count = Type.getArgumentCount(call.desc) + (call.getOpcode() == Opcodes.INVOKESTATIC ? 0 : 1);
                Value result = executor.invoke(call, state.pop(count), state, frame);
                if (Type.getReturnType(call.desc).getSort() != Type.VOID) {
                    state.push(result);
                }
            }
            case InvokeDynamicInsnNode call ->
                state.push(executor.library().call(call, state.pop(Type.getArgumentCount(call.desc)), state));
            case TypeInsnNode type -> withType(type, state);
            case LdcInsnNode constant -> pushConstant(constant.cst, state);
            case IntInsnNode operand -> withOperand(operand, state);
            default -> {
                if (instruction.getOpcode() >= 0) { // the others are labels and line numbers
                    withoutOperand(instruction.getOpcode(), state);
                }
            }
        }
    }

    private void pushConstant(Object constant, State state) {
        if (constant instanceof Integer || constant instanceof Long) {
            state.push(
                    number(((Number) constant).longValue()), constant instanceof Long ? Type.LONG_TYPE : Type.INT_TYPE);
        } else if (constant instanceof String text) {
            state.push(exceptions.withText(heap.allocate(state, "java/lang/String"), text));
        } else {
            throw frame.unknown("the constant " + constant);
        }
    }

    private void withOperand(IntInsnNode instruction, State state) {
        if (instruction.getOpcode() != Opcodes.NEWARRAY) {
            state.push(number(instruction.operand), Type.INT_TYPE);
            return;
        }
        switch (instruction.operand) {
            case Opcodes.T_BOOLEAN -> createArray(Type.BOOLEAN_TYPE, state);
            case Opcodes.T_INT -> createArray(Type.INT_TYPE, state);
            case Opcodes.T_LONG -> createArray(Type.LONG_TYPE, state);
            case Opcodes.T_BYTE -> state.push(executor.library().createPayload(state, popLength(state)), PAYLOAD);
            default -> throw frame.unknown("an array of the type " + instruction.operand);
        }
    }

    private Expr popLength(State state) {
        Expr length = state.pop().expr();
        exceptions.check(state, atMost(ZERO, length), "the length of an array is negative", frame);
        return length;
    }

    private void createArray(Type elementType, State state) {
        Expr length = popLength(state);
        state.push(heap.createArray(state, elementType, length, index -> ZERO));
    }

    private void withType(TypeInsnNode instruction, State state) {
        Type type = Type.getObjectType(instruction.desc);
        switch (instruction.getOpcode()) {
            case Opcodes.NEW -> {
                if (heap.isSingleton(instruction.desc)) {
                    conditions.reach(state, "new " + Program.simpleName(instruction.desc));
                }
                executor.restrictions().checkCreation(instruction.desc, frame);
                state.push(heap.create(state, instruction.desc));
            }
            case Opcodes.ANEWARRAY -> createArray(type, state);
            case Opcodes.CHECKCAST -> {
                Value value = state.pop();
                checkCast(value, instruction.desc, state);
                state.push(value instanceof Value.Scalar ? new Value.Scalar(value.expr(), type) : value);
            }
            default -> {
                List<String> classes = program.classesOf(instruction.desc);
                if (classes.isEmpty()) {
                    throw frame.unknown("instanceof " + instruction.desc);
                }
                Value tested = state.pop();
                executor.restrictions().checkClassTest(tested, frame);
                Expr object = tested.expr();
                state.push(Library.truth(and(not(equal(object, ZERO)), heap.hasClass(object, classes))));
            }
        }
    }

    /** The casts from {@code Object} that the compiler adds for generics are taken to succeed. */
    private void checkCast(Value value, String target, State state) {
        if (value instanceof Value.Scalar scalar
                && program.has(scalar.type().getInternalName())
                && program.has(target)
                && !program.typesOf(scalar.type().getInternalName()).contains(target)) {
            Expr fits = or(equal(value.expr(), ZERO), heap.hasClass(value.expr(), program.classesOf(target)));
            exceptions.check(state, fits, "a cast to " + Program.simpleName(target) + " fails", frame);
        }
    }

    private Value popObject(State state) {
        Value object = state.pop();
        exceptions.checkNotNull(state, object, frame);
        return object;
    }

    private void access(FieldInsnNode instruction, State state) {
        if (instruction.getOpcode() == Opcodes.GETSTATIC) {
            state.push(staticValue(instruction));
            return;
        }
        Field field = program.field(instruction.owner, instruction.name)
                .orElseThrow(() -> frame.unknown("the field " + instruction.name));
        if (instruction.getOpcode() == Opcodes.GETFIELD) {
            Expr object = popObject(state).expr();
            executor.restrictions().checkRead(field, object, frame);
            Value value = heap.read(state, field, object);
            if (field.isNullable() && !field.isArray()) {
                exceptions.markNullable(value.expr());
            }
            state.push(value);
        } else {
            Value value = state.pop();
            executor.restrictions().checkStored(value, field.type(), frame);
            heap.write(state, field, popObject(state).expr(), value);
        }
    }

    private Value staticValue(FieldInsnNode field) {
        int ordinal = program.constantsOf(field.owner).indexOf(field.name);
        if (ordinal >= 0) {
            return new Value.Scalar(number(ordinal + 1L), Type.getType(field.desc));
        } else if (!field.name.startsWith("$SwitchMap$")) {
            throw frame.unknown("the static field " + field.name);
        }
        // The compiler fills the table with statements of the form: table[Kind.CONSTANT.ordinal()] = case.
        Map<Integer, Integer> cases = new HashMap<>();
        Method initializer = Objects.requireNonNull(program.method(field.owner, "<clinit>", "()V"));
        for (AbstractInsnNode each : initializer.node().instructions) {
            if (each instanceof FieldInsnNode table
                    && table.name.equals(field.name)
                    && table.getOpcode() == Opcodes.GETSTATIC
                    && table.getNext() instanceof FieldInsnNode constant) {
                AbstractInsnNode value = constant.getNext().getNext();
                cases.put(
                        program.constantsOf(constant.owner).indexOf(constant.name),
                        value instanceof IntInsnNode large ? large.operand : value.getOpcode() - Opcodes.ICONST_0);
            }
        }
        return new Value.Cases(cases);
    }

    private void withoutOperand(int opcode, State state) {
        switch (opcode) {
            case Opcodes.ACONST_NULL -> state.push(ZERO, Heap.OBJECT);
            case Opcodes.ICONST_M1,
                    Opcodes.ICONST_0,
                    Opcodes.ICONST_1,
                    Opcodes.ICONST_2,
                    Opcodes.ICONST_3,
                    Opcodes.ICONST_4,
                    Opcodes.ICONST_5 -> state.push(number((long) opcode - Opcodes.ICONST_0), Type.INT_TYPE);
            case Opcodes.LCONST_0, Opcodes.LCONST_1 ->
                state.push(number((long) opcode - Opcodes.LCONST_0), Type.LONG_TYPE);
            case Opcodes.IALOAD, Opcodes.LALOAD, Opcodes.AALOAD, Opcodes.BALOAD -> load(state);
            case Opcodes.IASTORE, Opcodes.LASTORE, Opcodes.AASTORE, Opcodes.BASTORE -> store(state);
            case Opcodes.ARRAYLENGTH -> state.push(heap.lengthOf(state, popObject(state)), Type.INT_TYPE);
            case Opcodes.POP, Opcodes.POP2 -> popWords(state, opcode - Opcodes.POP + 1);
            case Opcodes.DUP, Opcodes.DUP_X1, Opcodes.DUP_X2, Opcodes.DUP2, Opcodes.DUP2_X1, Opcodes.DUP2_X2 -> {
                List<Value> copied = popWords(state, (opcode - Opcodes.DUP) / 3 + 1);
                List<Value> skipped = popWords(state, (opcode - Opcodes.DUP) % 3);
                List.of(copied, skipped, copied).forEach(state.stack::addAll);
            }
            case Opcodes.LCMP -> {
                Expr right = state.pop().expr();
                state.push(new Value.Comparison(state.pop().expr(), right));
            }
            case Opcodes.I2L -> state.push(state.pop().expr(), Type.LONG_TYPE);
            case Opcodes.L2I -> state.push(narrow(state.pop().expr(), state), Type.INT_TYPE);
            default -> {
                Arithmetic operation = Arithmetic.of(opcode).orElseThrow(() -> frame.unknown("the opcode " + opcode));
                Expr right = state.pop().expr();
                Value.Scalar left = (Value.Scalar) state.pop();
                Type type = left.type().getSize() == 2 ? Type.LONG_TYPE : Type.INT_TYPE;
                if (operation == Arithmetic.DIVIDE || operation == Arithmetic.REMAINDER) {
                    exceptions.check(state, not(equal(right, ZERO)), "a division by zero", frame);
                }
                Expr result = operation.apply(left.expr(), right, type, heap);
                state.push(type.getSize() == 1 && operation.canOverflow() ? asInt(result) : result, type);
            }
        }
    }

    /** A long is one value here, and two words for the JVM. */
    private static List<Value> popWords(State state, int wordCount) {
        List<Value> values = new ArrayList<>();
        int taken = 0;
        while (taken < wordCount) {
            values.add(0, state.pop());
            taken +=
                    values.get(0) instanceof Value.Scalar scalar ? scalar.type().getSize() : 1;
        }
        return values;
    }

    private Expr asInt(Expr exact) {
        if (exact.isNumber()) {
            int low = (int) exact.value();
            return number(low);
        } else if (exact.fitsInt() || executor.annotations().excludesOverflow(frame.method())) {
            return exact;
        }
        return choose(
                fitsInt(exact), exact, heap.unknown("overflow", Type.INT_TYPE).expr());
    }

    private static Expr fitsInt(Expr value) {
        return within(number(Integer.MIN_VALUE), value, number(Integer.MAX_VALUE + 1L));
    }

    private Expr narrow(Expr value, State state) {
        if (value.isNumber()) {
            return asInt(value);
        }
        conditions.prove(state, fitsInt(value), "a cast to int keeps the value", frame);
        return value;
    }

    private void load(State state) {
        Expr index = state.pop().expr();
        Value array = state.pop();
        if (array instanceof Value.Cases cases) {
            Expr result = ZERO;
            for (Map.Entry<Integer, Integer> each : cases.byOrdinal().entrySet()) {
                result = choose(equal(index, number(each.getKey())), number(each.getValue()), result);
            }
            state.push(result, Type.INT_TYPE);
        } else {
            exceptions.checkIndex(state, index, heap.lengthOf(state, array), frame);
            Expr element = Heap.elementsOf(state, array).apply(index);
            Type type = Heap.arrayOf(state, array).content().type();
            if (type.getSort() == Type.OBJECT) {
                exceptions.markNullable(element);
            }
            state.push(element, type);
        }
    }

    private void store(State state) {
        Expr value = state.pop().expr();
        Expr index = state.pop().expr();
        Value.Array array = Heap.arrayOf(state, state.pop());
        exceptions.checkIndex(state, index, heap.lengthOf(state, array), frame);
        UnaryOperator<Expr> before = Heap.elementsOf(state, array);
        Heap.setElements(state, array, each -> choose(equal(each, index), value, before.apply(each)));
    }
}
