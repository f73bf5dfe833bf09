package dev.binnacle.mutation;

import dev.binnacle.mutation.worker.Probes;
import java.util.HashMap;
import java.util.Map;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.ClassWriter;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.ClassNode;
import org.objectweb.asm.tree.InsnList;
import org.objectweb.asm.tree.InsnNode;
import org.objectweb.asm.tree.JumpInsnNode;
import org.objectweb.asm.tree.LdcInsnNode;
import org.objectweb.asm.tree.MethodInsnNode;
import org.objectweb.asm.tree.MethodNode;

/** Adds calls of {@link Probes} to a class. */
final class ProbeWriter {
    private ProbeWriter() {}

    /**
     * The original class with a probe for each of its mutants. A probe is hit where the mutant may compute something
     * else: {@code <=} in place of {@code <}, for example, only if both numbers are equal. A check that does not hit
     * the probe cannot detect the mutant.
     */
    static byte[] withProbes(byte[] original, Map<Integer, GeneratedMutant> mutantsByProbe) {
        ClassNode type = MutationSite.read(original);
        Map<Integer, MutationSite> sites = new HashMap<>();
        mutantsByProbe.forEach((probe, mutant) -> sites.put(probe, MutationSite.of(type, mutant.details())));
        sites.forEach((probe, site) -> site.method().instructions.insertBefore(site.instruction(), probe(probe, site)));
        return write(type, original);
    }

    private static InsnList probe(int number, MutationSite site) {
        int opcode = site.instruction().getOpcode();
        InsnList code = new InsnList();
        String method = "hit";
        if (site.operator() == MutationOperator.CONDITIONALS_BOUNDARY && opcode >= Opcodes.IF_ICMPEQ) {
            code.add(new InsnNode(Opcodes.DUP2));
            code.add(new InsnNode(Opcodes.ISUB));
            method = "hitIfZero";
        } else if (site.operator() == MutationOperator.CONDITIONALS_BOUNDARY) {
            code.add(new InsnNode(Opcodes.DUP));
            method = "hitIfZero";
        } else if (opcode == Opcodes.IRETURN) {
            code.add(new InsnNode(Opcodes.DUP));
            method = site.operator() == MutationOperator.TRUE_RETURNS ? "hitIfZero" : "hitUnlessZero";
        }
        code.add(new LdcInsnNode(number));
        code.add(call(method, method.equals("hit") ? "(I)V" : "(II)V"));
        return code;
    }

    /** The mutated class, whose mutated method can be stopped at its start and at each jump. */
    static byte[] stoppable(byte[] mutated, GeneratedMutant mutant) {
        ClassNode type = MutationSite.read(mutated);
        MethodNode method = MutationSite.methodOf(type, mutant.details());
        for (AbstractInsnNode instruction : method.instructions.toArray()) {
            if (instruction instanceof JumpInsnNode) {
                method.instructions.insertBefore(instruction, call("stopIfOverdue", "()V"));
            }
        }
        method.instructions.insert(call("stopIfOverdue", "()V"));
        return write(type, MutantGenerator.original(mutant.className()));
    }

    private static MethodInsnNode call(String method, String descriptor) {
        return new MethodInsnNode(Opcodes.INVOKESTATIC, Type.getInternalName(Probes.class), method, descriptor);
    }

    /** Keeps the order of the constants. With another order, the JVM would refuse to replace a record a second time. */
    private static byte[] write(ClassNode type, byte[] original) {
        ClassWriter writer = new ClassWriter(new ClassReader(original), ClassWriter.COMPUTE_MAXS);
        type.accept(writer);
        return writer.toByteArray();
    }
}
