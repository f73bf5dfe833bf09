package dev.binnacle.spec.refinement;

import static dev.binnacle.spec.smt.Exprs.equal;

import dev.binnacle.spec.bytecode.Executor;
import dev.binnacle.spec.bytecode.Field;
import dev.binnacle.spec.bytecode.Frame;
import dev.binnacle.spec.bytecode.Heap;
import dev.binnacle.spec.bytecode.Method;
import dev.binnacle.spec.bytecode.Program;
import dev.binnacle.spec.bytecode.Purity;
import dev.binnacle.spec.bytecode.State;
import dev.binnacle.spec.bytecode.UnknownCodeException;
import dev.binnacle.spec.bytecode.Value;
import dev.binnacle.spec.logic.SExpression;
import dev.binnacle.spec.smt.Expr;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;
import org.objectweb.asm.tree.AbstractInsnNode;

/**
 * The code that the caller of the core runs between two steps: the other methods of the core's interface, and those of
 * inputs, outputs and the records in them. The proof speaks about the fields of these records, so the code must pass
 * them on as they are, and must have no effect.
 */
final class Boundary {
    private final Specification specification;
    private final Program program;
    private final Executor executor;
    private final Set<String> checked = new HashSet<>();

    Boundary(Specification specification, Executor executor) {
        this.specification = specification;
        this.program = specification.program();
        this.executor = executor;
    }

    void check(SExpression declaration) {
        Method step = specification.methodNamed(
                specification.all("every-step").get(0).rest().get(0).word());
        for (SExpression name : Specification.clause(declaration, "interface")) {
            program.load(specification.classNamed(name.word())).methods.stream()
                    .flatMap(method -> program.targetsOf(step.owner(), method.name, method.desc).stream())
                    .filter(method -> !method.equals(step))
                    .forEach(method -> Purity.check(program, method));
        }
        for (SExpression name : Specification.clause(declaration, "records")) {
            checkType(specification.classNamed(name.word()), declaration);
        }
    }

    private void checkType(String type, SExpression declaration) {
        for (String name : program.classesOf(type)) {
            if (!program.constantsOf(type).isEmpty() || !checked.add(name)) {
                continue;
            } else if (!program.isRecord(name)) {
                throw new UnknownCodeException(
                        Program.simpleName(name) + " enters or leaves the core, but is no record");
            }
            program.typesOf(name).stream()
                    .flatMap(each -> program.methodsOf(each).stream())
                    .forEach(this::checkEffects);
            if (!Specification.lists(declaration, "normalizing", Program.simpleName(name))) {
                proveConstructor(name);
            }
            for (Field field : program.fieldsOf(name)) {
                proveAccessor(field);
                checkType(field.type().getInternalName(), declaration);
            }
        }
    }

    private void checkEffects(Method method) {
        if (method.node().name.equals("deliver")) {
            List<Integer> opcodes = method.instructions()
                    .map(AbstractInsnNode::getOpcode)
                    .filter(each -> each >= 0)
                    .toList();
            if (!opcodes.equals(List.of(Opcodes.ALOAD, Opcodes.ALOAD, Opcodes.INVOKEINTERFACE, Opcodes.RETURN))) {
                throw new UnknownCodeException(method.name() + " must only pass its record to the handler");
            }
        } else if (!method.node().name.equals("<clinit>")) {
            Purity.check(program, method);
        }
    }

    private void proveConstructor(String name) {
        Heap heap = executor.heap();
        State state = new State(executor.heap());
        List<Field> fields = program.fieldsOf(name);
        List<Value> arguments = new ArrayList<>(List.of(heap.create(state, name)));
        fields.forEach(field -> arguments.add(heap.unknown("argument", field.type())));
        String descriptor = Type.getMethodDescriptor(
                Type.VOID_TYPE, fields.stream().map(Field::type).toArray(Type[]::new));
        Frame frame =
                new Frame(Objects.requireNonNull(program.method(name, "<init>", descriptor)), arguments, state, null);
        executor.execute(frame, state);
        for (int i = 0; i < fields.size(); i++) {
            Expr stored =
                    heap.read(state, fields.get(i), arguments.get(0).expr()).expr();
            executor.conditions()
                    .prove(
                            state,
                            equal(stored, arguments.get(i + 1).expr()),
                            "A record stores its argument. " + fields.get(i),
                            frame);
        }
    }

    private void proveAccessor(Field field) {
        State state = new State(executor.heap());
        Value object = executor.heap().allocate(state, field.owner());
        Method accessor = program.method(field.owner(), field.name(), Type.getMethodDescriptor(field.type()));
        Frame frame = new Frame(Objects.requireNonNull(accessor), List.of(object), state, null);
        Expr result = executor.execute(frame, state).expr();
        Expr stored = executor.heap().read(state, field, object.expr()).expr();
        executor.conditions().prove(state, equal(result, stored), "An accessor returns its field. " + field, frame);
    }
}
