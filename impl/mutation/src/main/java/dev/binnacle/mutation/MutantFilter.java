package dev.binnacle.mutation;

import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.ClassNode;
import org.objectweb.asm.tree.InvokeDynamicInsnNode;
import org.objectweb.asm.tree.JumpInsnNode;
import org.objectweb.asm.tree.LabelNode;
import org.objectweb.asm.tree.LdcInsnNode;
import org.objectweb.asm.tree.LineNumberNode;
import org.objectweb.asm.tree.MethodInsnNode;
import org.objectweb.asm.tree.MethodNode;
import org.objectweb.asm.tree.VarInsnNode;

/**
 * Leaves out mutations of logging, metrics and assertions, of code that the compiler has written, and those that
 * replace a constant with itself.
 */
final class MutantFilter {
    /** Classes that only write the log of a member, or its metrics. */
    private static final String OBSERVERS =
            ".*(Metrics|/CommandTimer|/SlowApplyMonitor|/HeartbeatMonitor|/GrowingPrefix|/ShippingStatus)(\\$.*)?";

    private static final Pattern LEFT_OUT_CLASSES = Pattern.compile(OBSERVERS + "|.*/Invariant|.*/raft/trace/.*");
    private static final Pattern LEFT_OUT_CALLEES =
            Pattern.compile(OBSERVERS + "|.*/Invariant|org/slf4j/.*|io/prometheus/.*");
    private static final Pattern FOR_EACH = Pattern.compile("for \\([^;?]* : [\\w.()]*\\) \\{");
    private static final Set<String> EMPTY_FACTORIES = Set.of(
            "java/util/Optional.empty",
            "java/util/List.of",
            "java/util/Set.of",
            "java/util/Map.of",
            "java/util/stream/Stream.empty");

    private MutantFilter() {}

    static boolean keeps(ClassNode type, MutationSite site, String sourceLine) {
        return !FOR_EACH.matcher(sourceLine).matches()
                && !LEFT_OUT_CLASSES.matcher(type.name).matches()
                && !isLeftOut(type, site.method())
                && !isInLeftOutCall(site.instruction())
                && !isOfPattern(site.instruction())
                && !returnsSameConstant(site);
    }

    /** A static initializer has run before a mutant is loaded. */
    private static boolean isLeftOut(ClassNode type, MethodNode method) {
        boolean isOfEnum = (type.access & Opcodes.ACC_ENUM) != 0 && method.name.matches("\\$?values|valueOf");
        return isOfEnum
                || method.name.equals("<clinit>")
                || method.name.equals("toString")
                || (method.access & Opcodes.ACC_BRIDGE) != 0
                || isGeneratedForRecord(type, method);
    }

    private static boolean isGeneratedForRecord(ClassNode type, MethodNode method) {
        int count = 0;
        for (AbstractInsnNode instruction : method.instructions) {
            if (instruction instanceof InvokeDynamicInsnNode call
                    && call.bsm.getOwner().equals("java/lang/runtime/ObjectMethods")) {
                return true;
            }
            count += instruction.getOpcode() >= 0 ? 1 : 0;
        }
        return count == 3 // this, the field, return
                && type.recordComponents != null
                && type.recordComponents.stream().anyMatch(component -> component.name.equals(method.name));
    }

    /**
     * The compiler tests the constant true for a component of a record pattern. In {@code case A _, B _} it tests the
     * selector again for each type, and would continue the switch if it had none of them.
     */
    private static boolean isOfPattern(AbstractInsnNode instruction) {
        if (!(instruction instanceof JumpInsnNode jump) || jump.getOpcode() != Opcodes.IFEQ) {
            return false;
        } else if (jump.getPrevious().getOpcode() == Opcodes.ICONST_1) {
            return true;
        }
        if (jump.getPrevious().getOpcode() != Opcodes.INSTANCEOF
                || !(jump.getPrevious().getPrevious() instanceof VarInsnNode tested)) {
            return false;
        }
        List<AbstractInsnNode> otherwise = threeFrom(jump.label);
        if (!(otherwise.getLast() instanceof JumpInsnNode next)) {
            return false;
        } else if (next.getOpcode() != Opcodes.GOTO) {
            return loads(otherwise.getFirst(), tested.var) && isOfPattern(next);
        }
        List<AbstractInsnNode> head = threeFrom(next.label);
        return loads(head.getFirst(), tested.var)
                && head.getLast() instanceof InvokeDynamicInsnNode call
                && call.bsm.getOwner().equals("java/lang/runtime/SwitchBootstraps");
    }

    private static List<AbstractInsnNode> threeFrom(LabelNode label) {
        return Stream.<AbstractInsnNode>iterate(label, each -> each != null, AbstractInsnNode::getNext)
                .filter(each -> each.getOpcode() >= 0)
                .limit(3)
                .toList();
    }

    private static boolean loads(AbstractInsnNode instruction, int slot) {
        return instruction instanceof VarInsnNode load && load.getOpcode() == Opcodes.ALOAD && load.var == slot;
    }

    /**
     * Whether it is such a call, or computes one of its arguments. The arguments come before the call, but not on an
     * earlier line. So the call is the next one whose line is not after any line in between.
     */
    private static boolean isInLeftOutCall(AbstractInsnNode start) {
        int line = lineOf(start);
        int lineMin = line;
        for (AbstractInsnNode next = start; next != null; next = next.getNext()) {
            if (next instanceof LineNumberNode number) {
                line = number.line;
                lineMin = Math.min(lineMin, line);
            } else if (next instanceof MethodInsnNode call && line == lineMin && isLeftOut(call)) {
                return true;
            } else if (next.getOpcode() >= Opcodes.IRETURN && next.getOpcode() <= Opcodes.RETURN) {
                return false;
            }
        }
        return false;
    }

    private static boolean isLeftOut(MethodInsnNode call) {
        return call.name.equals("addSuppressed")
                || (call.desc.endsWith(")V")
                        && !call.name.equals("<init>")
                        && LEFT_OUT_CALLEES.matcher(call.owner).matches());
    }

    private static int lineOf(AbstractInsnNode instruction) {
        for (AbstractInsnNode before = instruction; before != null; before = before.getPrevious()) {
            if (before instanceof LineNumberNode number) {
                return number.line;
            }
        }
        return 0;
    }

    /** A jump to the return would have a frame between the constant and the return. A label alone ends a try block. */
    private static boolean returnsSameConstant(MutationSite site) {
        AbstractInsnNode value = site.instruction().getPrevious();
        if (value instanceof LabelNode) {
            value = value.getPrevious();
        }
        if (value instanceof MethodInsnNode call
                && call.name.equals("valueOf")
                && call.owner.startsWith("java/lang/")) {
            value = value.getPrevious();
        }
        int opcode = value == null ? Opcodes.NOP : value.getOpcode();
        boolean isZero = opcode == Opcodes.ICONST_0 || opcode == Opcodes.LCONST_0 || opcode == Opcodes.DCONST_0;
        return switch (site.operator()) {
            case TRUE_RETURNS -> opcode == Opcodes.ICONST_1;
            case FALSE_RETURNS, PRIMITIVE_RETURNS -> isZero;
            case NULL_RETURNS -> opcode == Opcodes.ACONST_NULL;
            case EMPTY_RETURNS ->
                isZero
                        || (value instanceof LdcInsnNode constant && constant.cst.equals(""))
                        || (value instanceof MethodInsnNode call
                                && call.desc.startsWith("()")
                                && EMPTY_FACTORIES.contains(call.owner + "." + call.name));
            default -> false;
        };
    }
}
