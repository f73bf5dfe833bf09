package dev.binnacle.spec.bytecode;

import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.InvokeDynamicInsnNode;
import org.objectweb.asm.tree.JumpInsnNode;
import org.objectweb.asm.tree.MethodInsnNode;
import org.objectweb.asm.tree.VarInsnNode;

/**
 * The head of a switch with patterns, as javac writes it:
 *
 * <pre>
 *       dup; Objects.requireNonNull; pop       (unless a case takes null)
 *       astore selector; iconst_0; istore restart
 * head: aload selector; iload restart; invokedynamic typeSwitch; tableswitch or lookupswitch
 * </pre>
 *
 * The call returns -1 for null, and otherwise the index of the first label from {@code restart} on that the selector
 * is an instance of, or the number of labels. A case whose guard fails raises {@code restart}, and jumps to the head.
 */
record TypeSwitch(VarInsnNode selector, VarInsnNode restart, InvokeDynamicInsnNode call, AbstractInsnNode table) {
    static final int NULL_INDEX = -1;

    /** Empty unless this instruction is the first of a head. */
    static Optional<TypeSwitch> startingAt(AbstractInsnNode first) {
        if (first.getOpcode() != Opcodes.ALOAD) {
            return Optional.empty();
        }
        // No label may come in between, or another path could enter with other operands.
        return first.getNext() instanceof VarInsnNode restart
                        && restart.getOpcode() == Opcodes.ILOAD
                        && restart.getNext() instanceof InvokeDynamicInsnNode call
                        && Bootstrap.TYPE_SWITCH.links(call)
                        && isTable(call.getNext())
                ? Optional.of(new TypeSwitch((VarInsnNode) first, restart, call, call.getNext()))
                : Optional.empty();
    }

    /** The switch to whose head this instruction always jumps. Such a jump is no loop of the source. */
    static Optional<TypeSwitch> restartedBy(AbstractInsnNode instruction) {
        if (!(instruction instanceof JumpInsnNode jump) || jump.getOpcode() != Opcodes.GOTO) {
            return Optional.empty();
        }
        return Stream.<AbstractInsnNode>iterate(jump.label, each -> each != null, AbstractInsnNode::getNext)
                .filter(each -> each.getOpcode() >= 0)
                .findFirst()
                .flatMap(TypeSwitch::startingAt);
    }

    private static boolean isTable(@Nullable AbstractInsnNode instruction) {
        return instruction != null
                && (instruction.getOpcode() == Opcodes.TABLESWITCH || instruction.getOpcode() == Opcodes.LOOKUPSWITCH);
    }

    /** The classes that match each label. Throws for a constant, and for a type that is open to further classes. */
    static List<List<String>> classesByLabel(InvokeDynamicInsnNode call, Program program) {
        return Arrays.stream(call.bsmArgs)
                .map(label -> {
                    if (!(label instanceof Type type) || type.getSort() != Type.OBJECT) {
                        throw new UnknownCodeException("a switch with patterns whose label is no class");
                    }
                    List<String> classes = program.classesOf(type.getInternalName());
                    if (classes.isEmpty()) {
                        throw new UnknownCodeException("a case for the type " + type.getClassName());
                    }
                    return classes;
                })
                .toList();
    }

    /** Whether the selector has passed {@code Objects.requireNonNull} just before the head. */
    boolean followsNullCheck() {
        List<AbstractInsnNode> before = Stream.iterate(
                        selector.getPrevious(), each -> each != null, AbstractInsnNode::getPrevious)
                .filter(each -> each.getOpcode() >= 0)
                .limit(6)
                .toList()
                .reversed();
        return before.stream()
                        .map(AbstractInsnNode::getOpcode)
                        .toList()
                        .equals(List.of(
                                Opcodes.DUP,
                                Opcodes.INVOKESTATIC,
                                Opcodes.POP,
                                Opcodes.ASTORE,
                                Opcodes.ICONST_0,
                                Opcodes.ISTORE))
                && before.get(1) instanceof MethodInsnNode check
                && (check.owner + "." + check.name).equals("java/util/Objects.requireNonNull")
                && ((VarInsnNode) before.get(3)).var == selector.var;
    }
}
