package dev.binnacle.spec.bytecode;

import static dev.binnacle.spec.smt.Exprs.FALSE;
import static dev.binnacle.spec.smt.Exprs.TRUE;
import static dev.binnacle.spec.smt.Exprs.ZERO;
import static dev.binnacle.spec.smt.Exprs.atMost;
import static dev.binnacle.spec.smt.Exprs.equal;
import static dev.binnacle.spec.smt.Exprs.less;
import static dev.binnacle.spec.smt.Exprs.not;
import static dev.binnacle.spec.smt.Exprs.number;
import static dev.binnacle.spec.smt.Exprs.or;

import dev.binnacle.spec.smt.Expr;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.JumpInsnNode;
import org.objectweb.asm.tree.LabelNode;
import org.objectweb.asm.tree.LookupSwitchInsnNode;
import org.objectweb.asm.tree.TableSwitchInsnNode;

/**
 * Jumps and loops of one call. States wait at their instructions, and the earliest goes on first, so that all paths to
 * an instruction are merged before it is executed.
 */
final class ControlFlow {
    /** The state for the next round of a loop waits between the last instruction of the loop and the one after it. */
    private static final int PLACES_PER_INSTRUCTION = 64;

    private static final int RETURNED = Integer.MAX_VALUE;
    private static final int CONCRETE_ROUNDS_MAX = 100_000;

    private final Executor executor;
    private final Conditions conditions;
    private final Frame frame;
    private final Method method;
    private final Instructions instructions;

    ControlFlow(Executor executor, Frame frame) {
        this.executor = executor;
        this.conditions = executor.conditions();
        this.frame = frame;
        this.method = frame.method();
        this.instructions = new Instructions(executor, frame);
    }

    /** Returns the state at the end, with the result on its stack; null if no path returns. */
    @Nullable
    State run() {
        try {
            return run(0, frame.entry().copy(), RETURNED, false).get(RETURNED);
        } catch (UnknownCodeException e) {
            throw e.at(method, frame.position);
        }
    }

    /** Executes from an instruction on, and returns the states that get to the place {@code end} or beyond. */
    private NavigableMap<Integer, State> run(int start, State first, int end, boolean isLoopBody) {
        NavigableMap<Integer, State> waiting = new TreeMap<>(Map.of(start * PLACES_PER_INSTRUCTION, first));
        while (!waiting.isEmpty() && waiting.firstKey() < end) {
            Map.Entry<Integer, State> next = waiting.pollFirstEntry();
            int position = next.getKey() / PLACES_PER_INSTRUCTION;
            frame.position = position;
            if (method.isLoop(position) && !(isLoopBody && position == start)) {
                loop(position, next.getValue()).forEach((place, state) -> add(waiting, place, state));
            } else {
                step(position, next.getValue(), waiting);
            }
        }
        return waiting;
    }

    private static void add(NavigableMap<Integer, State> waiting, int place, State state) {
        if (!state.isImpossible()) {
            waiting.merge(place, state, State::merge);
        }
    }

    private void step(int position, State state, NavigableMap<Integer, State> waiting) {
        AbstractInsnNode instruction = method.instruction(position);
        int opcode = instruction.getOpcode();
        int next = (position + 1) * PLACES_PER_INSTRUCTION;
        Optional<TypeSwitch> typeSwitch =
                TypeSwitch.startingAt(instruction).or(() -> TypeSwitch.restartedBy(instruction));
        if (typeSwitch.isPresent()) {
            chooseCase(typeSwitch.get(), state, waiting);
        } else if (instruction instanceof JumpInsnNode jump) {
            Expr isTaken = conditionOf(opcode, state);
            add(waiting, placeOf(jump.label), state.where(isTaken));
            add(waiting, next, state.where(not(isTaken)));
        } else if (opcode == Opcodes.TABLESWITCH || opcode == Opcodes.LOOKUPSWITCH) {
            branch(state, Targets.of(instruction), waiting);
        } else if (opcode >= Opcodes.IRETURN && opcode <= Opcodes.RETURN) {
            Value result = opcode == Opcodes.RETURN ? new Value.Nothing() : state.pop();
            state.stack.clear();
            state.push(result);
            add(waiting, RETURNED, state);
        } else if (opcode == Opcodes.ATHROW) {
            executor.exceptions().onThrow(state.pop(), state, frame);
        } else {
            instructions.execute(instruction, state);
            add(waiting, next, state);
        }
    }

    /** Where a tableswitch or a lookupswitch jumps. */
    private record Targets(List<Integer> keys, List<LabelNode> labels, LabelNode otherwise) {
        static Targets of(AbstractInsnNode instruction) {
            if (instruction instanceof TableSwitchInsnNode table) {
                return new Targets(
                        IntStream.rangeClosed(table.min, table.max).boxed().toList(), table.labels, table.dflt);
            }
            var lookup = (LookupSwitchInsnNode) instruction;
            return new Targets(lookup.keys, lookup.labels, lookup.dflt);
        }

        LabelNode labelOf(int key) {
            return keys.contains(key) ? labels.get(keys.indexOf(key)) : otherwise;
        }
    }

    private void branch(State state, Targets targets, NavigableMap<Integer, State> waiting) {
        Expr value = state.pop().expr();
        State rest = state;
        for (int key : targets.keys()) {
            Expr isCase = equal(value, number(key));
            add(waiting, placeOf(targets.labelOf(key)), rest.where(isCase));
            rest = rest.where(not(isCase));
        }
        add(waiting, placeOf(targets.otherwise()), rest);
    }

    /**
     * Executes the whole head of a switch with patterns. After a failed guard it does so in place of the jump to the
     * head, so that each case is executed once, with all paths that lead to it.
     */
    private void chooseCase(TypeSwitch head, State state, NavigableMap<Integer, State> waiting) {
        List<List<String>> labels = TypeSwitch.classesByLabel(head.call(), executor.program());
        Value selector = state.variables.getOrDefault(head.selector().var, new Value.Nothing());
        if (!selector.expr().equals(ZERO)) { // the literal null has no type
            executor.restrictions().checkClassTest(selector, frame);
        }
        Expr restart = state.variables
                .getOrDefault(head.restart().var, new Value.Nothing())
                .expr();
        if (!restart.isNumber() || restart.value() < 0 || restart.value() > labels.size()) {
            throw frame.unknown("a switch with patterns that starts at an unknown label");
        }
        Heap heap = executor.heap();
        Expr object = selector.expr();
        Expr isNull = equal(object, ZERO);
        List<String> possible =
                executor.program().classesOf(((Value.Scalar) selector).type().getInternalName());
        conditions.assume(state, or(isNull, heap.hasClass(object, possible)));
        if (head.followsNullCheck()) {
            conditions.assume(state, not(isNull)); // as for the receiver of a call
            isNull = FALSE;
        }
        Targets targets = Targets.of(head.table());
        enterCase(targets.labelOf(TypeSwitch.NULL_INDEX), state.where(isNull), waiting);
        State present = state.where(not(isNull));
        Map<LabelNode, List<String>> classesByCase = new LinkedHashMap<>();
        for (String className : possible) {
            int index = IntStream.range((int) restart.value(), labels.size())
                    .filter(each -> labels.get(each).contains(className))
                    .findFirst()
                    .orElse(labels.size());
            classesByCase
                    .computeIfAbsent(targets.labelOf(index), _ -> new ArrayList<>())
                    .add(className);
        }
        // The last case takes the rest, so that the paths of all cases visibly add up to the path before the switch.
        List<LabelNode> cases = List.copyOf(classesByCase.keySet());
        for (LabelNode label : cases) {
            Expr isCase = label.equals(cases.getLast())
                    ? TRUE
                    : heap.hasClass(object, Objects.requireNonNull(classesByCase.get(label)));
            enterCase(label, present.where(isCase), waiting);
            present = present.where(not(isCase));
        }
    }

    /** Before a failed guard lie only the cases that cannot match any more, and the compiler's MatchException. */
    private void enterCase(LabelNode label, State state, NavigableMap<Integer, State> waiting) {
        if (method.positionOf(label) > frame.position) {
            add(waiting, placeOf(label), state);
        } else if (!state.isImpossible()) {
            conditions.prove(state, FALSE, "a later case of the switch matches", frame);
        }
    }

    private int placeOf(LabelNode label) {
        int target = method.positionOf(label);
        return target > frame.position ? target * PLACES_PER_INSTRUCTION : placeOfNextRound(target);
    }

    private int placeOfNextRound(int head) {
        return (method.endOfLoop(head) + 1) * PLACES_PER_INSTRUCTION - method.numberOfLoop(head);
    }

    private Expr conditionOf(int opcode, State state) {
        if (opcode == Opcodes.GOTO) {
            return TRUE;
        }
        boolean hasTwoOperands = opcode >= Opcodes.IF_ICMPEQ && opcode <= Opcodes.IF_ACMPNE;
        Value top = state.pop();
        if (opcode == Opcodes.IF_ACMPEQ || opcode == Opcodes.IF_ACMPNE) {
            executor.restrictions().checkIdentity(state.stack.getLast(), top, frame);
        }
        Value.Comparison operands = top instanceof Value.Comparison ofLongs
                ? ofLongs
                : new Value.Comparison((hasTwoOperands ? state.pop() : top).expr(), hasTwoOperands ? top.expr() : ZERO);
        Expr left = operands.left();
        Expr right = operands.right();
        return switch (opcode) {
            case Opcodes.IFEQ, Opcodes.IF_ICMPEQ, Opcodes.IF_ACMPEQ, Opcodes.IFNULL -> equal(left, right);
            case Opcodes.IFNE, Opcodes.IF_ICMPNE, Opcodes.IF_ACMPNE, Opcodes.IFNONNULL -> not(equal(left, right));
            case Opcodes.IFLT, Opcodes.IF_ICMPLT -> less(left, right);
            case Opcodes.IFGE, Opcodes.IF_ICMPGE -> atMost(right, left);
            case Opcodes.IFGT, Opcodes.IF_ICMPGT -> less(right, left);
            case Opcodes.IFLE, Opcodes.IF_ICMPLE -> atMost(left, right);
            default -> throw new UnknownCodeException("the jump with the opcode " + opcode);
        };
    }

    // ---- loops

    /** Returns the states that leave the loop. */
    private NavigableMap<Integer, State> loop(int head, State state) {
        return executor.annotations()
                .loop(frame, method.numberOfLoop(head))
                .map(invariant -> withInvariant(head, state, invariant))
                .orElseGet(() -> unroll(head, state));
    }

    private NavigableMap<Integer, State> unroll(int head, State first) {
        NavigableMap<Integer, State> exits = new TreeMap<>();
        State state = first;
        for (int round = 0; state != null; round++) {
            if (round > (state.path.equals(first.path) ? CONCRETE_ROUNDS_MAX : executor.sizeMax())) {
                conditions.prove(state, FALSE, "the loop ends within the bound of the proof", frame);
                break;
            }
            NavigableMap<Integer, State> ends = run(head, state, placeOfNextRound(head), true);
            state = ends.remove(placeOfNextRound(head));
            ends.forEach((place, end) -> add(exits, place, end));
        }
        return exits;
    }

    /**
     * Executes one round from any state that satisfies the invariant. Which variables and locations may differ from the
     * state before the loop is found by trying: a round that changes more than was expected is executed again.
     */
    private NavigableMap<Integer, State> withInvariant(int head, State before, Annotations.LoopInvariant invariant) {
        invariant.enter(before);
        invariant.prove(before);
        Set<Location> locations = new LinkedHashSet<>();
        Map<Integer, Value> variables = new TreeMap<>();
        int conditionCount = conditions.all().size();
        while (true) {
            State start = withUnknown(before, locations, variables);
            frame.position = head;
            invariant.assume(start);
            State body = start.copy();
            invariant.beginRound(body);
            NavigableMap<Integer, State> exits = run(head, body, placeOfNextRound(head), true);
            State end = exits.remove(placeOfNextRound(head));
            if (end == null) {
                return exits;
            } else if (!addChanges(start, end, locations, variables)) {
                frame.position = head;
                invariant.prove(end);
                invariant.endRound(start, end);
                conditions.assume(end, FALSE);
                return exits;
            }
            conditions.keepFirst(conditionCount);
        }
    }

    private State withUnknown(State before, Set<Location> locations, Map<Integer, Value> variables) {
        Heap heap = executor.heap();
        State state = before.copy();
        locations.forEach(location -> state.set(location, heap.unknown(location)));
        variables.forEach((slot, value) -> state.variables.put(
                slot,
                value instanceof Value.Scalar scalar
                        ? heap.unknown("variable", scalar.type().getSort() < Type.INT ? Type.INT_TYPE : scalar.type())
                        : new Value.Nothing()));
        return state;
    }

    private static boolean addChanges(State start, State end, Set<Location> locations, Map<Integer, Value> variables) {
        int count = locations.size() + variables.size();
        locations.addAll(start.changedIn(end));
        start.variables.forEach((slot, value) -> {
            Value later = end.variables.getOrDefault(slot, new Value.Nothing());
            if (!later.equals(value)) {
                variables.putIfAbsent(slot, later);
            }
        });
        return locations.size() + variables.size() > count;
    }
}
