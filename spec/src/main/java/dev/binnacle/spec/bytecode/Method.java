package dev.binnacle.spec.bytecode;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.JumpInsnNode;
import org.objectweb.asm.tree.LabelNode;
import org.objectweb.asm.tree.LineNumberNode;
import org.objectweb.asm.tree.LocalVariableNode;
import org.objectweb.asm.tree.MethodNode;
import org.objectweb.asm.tree.VarInsnNode;

/** A method with its instructions, loops and names of variables. */
public final class Method {
    private final String owner;
    private final MethodNode node;
    private final AbstractInsnNode[] instructions;
    private final NavigableMap<Integer, Integer> loopEnds = new TreeMap<>();

    Method(String owner, MethodNode node) {
        this.owner = owner;
        this.node = node;
        this.instructions = node.instructions.toArray();
        for (int i = 0; i < instructions.length; i++) {
            if (instructions[i] instanceof JumpInsnNode jump
                    && positionOf(jump.label) <= i
                    && TypeSwitch.restartedBy(jump).isEmpty()) {
                loopEnds.put(positionOf(jump.label), i);
            }
        }
        for (int head : loopEnds.descendingKeySet()) { // a loop includes the loops that start in it
            int end = loopEnds.getOrDefault(head, head);
            loopEnds.put(
                    head, Collections.max(loopEnds.subMap(head, true, end, true).values()));
        }
    }

    public String owner() {
        return owner;
    }

    public MethodNode node() {
        return node;
    }

    /** Such as {@code RaftLog.append}. */
    public String name() {
        return Program.simpleName(owner) + "." + node.name;
    }

    public Type resultType() {
        return Type.getReturnType(node.desc);
    }

    /** With {@code this} as the first, unless the method is static. */
    public List<Type> parameterTypes() {
        List<Type> types = new ArrayList<>(List.of(Type.getArgumentTypes(node.desc)));
        if ((node.access & Opcodes.ACC_STATIC) == 0) {
            types.add(0, Type.getObjectType(owner));
        }
        return types;
    }

    /** The named variables at an instruction. */
    public List<LocalVariableNode> variablesAt(int position) {
        if (node.localVariables == null) {
            return List.of();
        }
        return node.localVariables.stream()
                .filter(each -> positionOf(each.start) <= position && position < positionOf(each.end))
                .toList();
    }

    boolean isConstructor() {
        return node.name.equals("<init>");
    }

    public boolean isPrivate() {
        return (node.access & Opcodes.ACC_PRIVATE) != 0;
    }

    public Stream<AbstractInsnNode> instructions() {
        return Arrays.stream(instructions);
    }

    public int loopCount() {
        return loopEnds.size();
    }

    /** A for-each loop starts by loading its iterator or index, a variable that has no name. Returns its slot. */
    Optional<Integer> iteratorAt(int head) {
        return instructions()
                .skip(head)
                .filter(each -> each.getOpcode() >= 0)
                .findFirst()
                .filter(VarInsnNode.class::isInstance)
                .map(load -> ((VarInsnNode) load).var)
                .filter(slot -> variablesAt(head).stream().noneMatch(named -> named.index == slot));
    }

    AbstractInsnNode instruction(int position) {
        return instructions[position];
    }

    int positionOf(LabelNode label) {
        return node.instructions.indexOf(label);
    }

    boolean isLoop(int position) {
        return loopEnds.containsKey(position);
    }

    int endOfLoop(int head) {
        return Objects.requireNonNull(loopEnds.get(head));
    }

    /** Loops count from 1, in the order of the source. */
    int numberOfLoop(int head) {
        return loopEnds.headMap(head, true).size();
    }

    /** As in a stack trace. */
    String describe(int position) {
        int line = 0;
        for (int i = 0; i <= position + 1 && i < instructions.length; i++) {
            line = instructions[i] instanceof LineNumberNode number ? number.line : line;
        }
        return name() + "(" + owner.replaceAll(".*/|\\$.*", "") + ".java:" + line + ")";
    }
}
