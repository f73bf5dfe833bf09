package dev.binnacle.spec.bytecode;

import static dev.binnacle.spec.smt.Exprs.ZERO;
import static dev.binnacle.spec.smt.Exprs.equal;

import dev.binnacle.spec.smt.Expr;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;
import org.objectweb.asm.Type;
import org.objectweb.asm.tree.ClassNode;

/** Legal Java that the executor would compute differently from the JVM. Each check throws for such code. */
public final class Restrictions {
    private static final Set<String> PLAIN_SUPERCLASSES = Set.of("java/lang/Object", "java/lang/Record");
    private static final Set<String> CALLED_BY_THE_JDK = Set.of("toString", "equals", "hashCode");

    private final Program program;
    private final Heap heap;

    Restrictions(Program program, Heap heap) {
        this.program = program;
        this.heap = heap;
    }

    /** The executor runs no code of an object that the JDK calls, or that is called through a type of the JDK. */
    void checkCreation(String className, Frame frame) {
        for (String type : program.typesOf(className)) {
            ClassNode node = program.load(type);
            if (!Stream.concat(Stream.of(node.superName), node.interfaces.stream())
                    .allMatch(each -> program.has(each) || PLAIN_SUPERCLASSES.contains(each))) {
                throw frame.unknown("an own implementation of a type of the JDK, " + Program.simpleName(type) + ",");
            }
            program.methodsOf(type).stream()
                    .filter(method -> CALLED_BY_THE_JDK.contains(method.node().name))
                    .forEach(method -> Purity.check(program, method));
        }
    }

    /** A final field has one value for all times here. In the JVM it is 0 until its constructor assigns it. */
    void checkRead(Field field, Expr object, Frame frame) {
        if (!field.isFinal() && heap.isSingleton(field.type().getInternalName())) {
            throw frame.unknown("the field " + field + ", which must be final,");
        }
        for (Frame each = frame; each != null && field.isFinal(); each = each.caller()) {
            if (unassignedFields(each).contains(field)
                    && !equal(object, createdBy(each)).isFalse()) {
                throw frame.unknown("a read of the final field " + field + " before it is assigned");
            }
        }
    }

    /** A method that is not executed might read a final field too early. */
    public void checkOmitted(Frame call) {
        for (Frame each = call.caller(); each != null; each = each.caller()) {
            if (!unassignedFields(each).isEmpty()) {
                throw each.unknown("a call of " + call.method().name() + " before the final fields are assigned");
            }
        }
    }

    private List<Field> unassignedFields(Frame frame) {
        return !frame.method().isConstructor()
                ? List.of()
                : program.fieldsOf(frame.method().owner()).stream()
                        .filter(field ->
                                field.isFinal() && !field.isArray() && !heap.isAssigned(field, createdBy(frame)))
                        .toList();
    }

    private static Expr createdBy(Frame constructor) {
        return Objects.requireNonNull(constructor.entry().variables.get(0)).expr();
    }

    /** A field or a result with the type of a singleton is taken to be that object, so it must not be null. */
    void checkStored(Value value, Type type, Frame frame) {
        if (heap.isSingleton(type.getInternalName()) && !value.expr().equals(Heap.ONLY_OBJECT)) {
            throw frame.unknown("a " + Program.simpleName(type.getInternalName()) + " that may be null");
        }
    }

    /** The JDK shares boxes, texts and lists as it likes, and the network copies records. */
    void checkIdentity(Value left, Value right, Frame frame) {
        if (left.expr().equals(ZERO) || right.expr().equals(ZERO)) {
            return;
        }
        List<String> types = List.of(typeOf(left), typeOf(right));
        boolean isOneEnum = types.get(0).equals(types.get(1))
                && !program.constantsOf(types.get(0)).isEmpty();
        boolean haveIdentity = types.stream()
                .allMatch(type ->
                        hasKnownClass(type) && program.classesOf(type).stream().noneMatch(program::isRecord));
        if (!isOneEnum && !haveIdentity) {
            throw frame.unknown("a comparison of " + Program.simpleName(types.get(0)) + " by identity");
        }
    }

    void checkClassTest(Value object, Frame frame) {
        if (!hasKnownClass(typeOf(object))) {
            throw frame.unknown("a test for the class of a value of the type " + Program.simpleName(typeOf(object)));
        }
    }

    /** Constants of enums and singletons are small numbers, which say nothing about their class. */
    private boolean hasKnownClass(String type) {
        List<String> classes = program.classesOf(type);
        return !classes.isEmpty()
                && program.constantsOf(type).isEmpty()
                && classes.stream().allMatch(each -> program.constantsOf(each).isEmpty() && !heap.isSingleton(each));
    }

    private static String typeOf(Value value) {
        return (value instanceof Value.Scalar scalar ? scalar.type() : Heap.OBJECT).getInternalName();
    }
}
