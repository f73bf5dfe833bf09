package dev.binnacle.spec.bytecode;

import static dev.binnacle.spec.smt.Exprs.FALSE;
import static dev.binnacle.spec.smt.Exprs.ZERO;
import static dev.binnacle.spec.smt.Exprs.equal;
import static dev.binnacle.spec.smt.Exprs.not;

import dev.binnacle.spec.smt.Expr;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;
import org.objectweb.asm.tree.MethodInsnNode;

/**
 * Executes methods on all paths at once: where two paths meet, their states are merged. It asks no solver, but collects
 * {@link Conditions}. One of its goals is that no path throws an exception.
 */
public final class Executor {
    private static final int RECURSION_DEPTH_MAX = 2;

    private final Program program;
    private final Conditions conditions = new Conditions();
    private final Heap heap;
    private final Library library;
    private final Restrictions restrictions;
    private final Exceptions exceptions;
    private final Annotations annotations;
    private final int sizeMax;

    /** {@code sizeMax} limits the rounds of a loop without an invariant, and the size of a list that is searched. */
    public Executor(Program program, Set<String> singletons, Annotations annotations, int sizeMax) {
        this.program = program;
        this.heap = new Heap(program, conditions, singletons);
        this.annotations = annotations;
        this.sizeMax = sizeMax;
        this.restrictions = new Restrictions(program, heap);
        this.exceptions = new Exceptions(conditions, annotations);
        this.library = new Library(this, heap, conditions);
    }

    public Program program() {
        return program;
    }

    public Conditions conditions() {
        return conditions;
    }

    public Heap heap() {
        return heap;
    }

    public Library library() {
        return library;
    }

    public Restrictions restrictions() {
        return restrictions;
    }

    Exceptions exceptions() {
        return exceptions;
    }

    Annotations annotations() {
        return annotations;
    }

    int sizeMax() {
        return sizeMax;
    }

    /** Executes the instructions of a method, and changes the memory of {@code state} as it does. */
    public Value execute(Frame frame, State state) {
        if (!frame.method().node().tryCatchBlocks.isEmpty()) {
            throw new UnknownCodeException(frame.method().name() + " catches exceptions")
                    .at(
                            frame.method(),
                            frame.method()
                                    .positionOf(
                                            frame.method().node().tryCatchBlocks.get(0).start));
        }
        State end = null;
        if (frame.recursionDepth() < RECURSION_DEPTH_MAX) {
            end = new ControlFlow(this, frame).run();
        } else {
            conditions.prove(state, FALSE, "the recursion ends", frame);
        }
        if (end == null) {
            state.path.add(FALSE);
            return heap.unknown("result", frame.method().resultType());
        }
        state.takeMemoryOf(end);
        Value result = end.pop();
        restrictions.checkStored(result, frame.method().resultType(), frame);
        return result instanceof Value.Scalar
                ? heap.scalar(result.expr(), frame.method().resultType())
                : result;
    }

    Value invoke(MethodInsnNode call, List<Value> arguments, State state, Frame frame) {
        if (call.getOpcode() != Opcodes.INVOKESTATIC) {
            exceptions.checkNotNull(state, arguments.get(0), frame);
        }
        if (call.getOpcode() == Opcodes.INVOKESTATIC
                || call.getOpcode() == Opcodes.INVOKESPECIAL
                || !program.has(call.owner)) {
            return invoke(program.method(call.owner, call.name, call.desc), call, arguments, state, frame);
        }
        Expr receiver = arguments.get(0).expr();
        conditions.assume(state, not(equal(receiver, ZERO)));
        Method declared = program.method(call.owner, call.name, call.desc);
        if (declared != null && declared.isPrivate()) {
            return invoke(declared, call, arguments, state, frame);
        }
        Map<Optional<Method>, List<String>> targets = new LinkedHashMap<>();
        List<String> classes = classesOf(arguments.get(0), call.owner);
        for (String each : classes) {
            targets.computeIfAbsent(
                            Optional.ofNullable(program.method(each, call.name, call.desc)), any -> new ArrayList<>())
                    .add(each);
        }
        if (targets.size() == 1) {
            return invoke(targets.keySet().iterator().next().orElse(null), call, arguments, state, frame);
        }
        classes.forEach(
                each -> restrictions.checkClassTest(new Value.Scalar(receiver, Type.getObjectType(each)), frame));
        conditions.assume(state, heap.hasClass(receiver, classes));
        List<State> ends = new ArrayList<>();
        targets.forEach((target, ofTarget) -> {
            State branch = state.where(heap.hasClass(receiver, ofTarget));
            if (!branch.isImpossible()) {
                branch.push(invoke(target.orElse(null), call, arguments, branch, frame));
                ends.add(branch);
            }
        });
        Optional<State> end = ends.stream().filter(each -> !each.isImpossible()).reduce(State::merge);
        end.ifPresentOrElse(state::takeMemoryOf, () -> state.path.add(FALSE));
        return end.map(State::pop).orElseGet(() -> heap.unknown("result", Type.getReturnType(call.desc)));
    }

    private Value invoke(
            @Nullable Method method, MethodInsnNode call, List<Value> arguments, State state, Frame frame) {
        return method == null
                ? library.call(call, arguments, state, frame)
                : annotations.call(this, method, arguments, state, frame);
    }

    private List<String> classesOf(Value receiver, String owner) {
        String type = ((Value.Scalar) receiver).type().getInternalName();
        // The number of an enum's constant may also be that of some object.
        boolean isEnum = Stream.concat(Stream.of(owner, type), program.classesOf(owner).stream())
                .anyMatch(each -> !program.constantsOf(each).isEmpty());
        return Stream.of(
                        isEnum ? List.<String>of() : heap.classesOf(receiver.expr()),
                        program.classesOf(owner),
                        program.classesOf(type))
                .filter(classes -> !classes.isEmpty())
                .min(Comparator.comparingInt(List::size))
                .orElseThrow(
                        () -> new UnknownCodeException("a call on " + owner + ", which is neither final nor sealed"));
    }
}
