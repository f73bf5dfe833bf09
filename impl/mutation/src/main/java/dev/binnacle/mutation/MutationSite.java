package dev.binnacle.mutation;

import org.objectweb.asm.ClassReader;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.ClassNode;
import org.objectweb.asm.tree.MethodNode;
import org.pitest.mutationtest.engine.Location;
import org.pitest.mutationtest.engine.MutationDetails;

/** The instruction of the original class that a mutation changes. */
record MutationSite(MutationOperator operator, MethodNode method, AbstractInsnNode instruction) {
    /** Reads a class as PIT does, so that the instructions have the same numbers. */
    static ClassNode read(byte[] code) {
        ClassNode type = new ClassNode();
        new ClassReader(code).accept(type, ClassReader.EXPAND_FRAMES);
        return type;
    }

    static MutationSite of(ClassNode type, MutationDetails mutation) {
        MethodNode method = methodOf(type, mutation);
        return new MutationSite(
                MutationOperator.of(mutation), method, method.instructions.get(mutation.getInstructionIndex()));
    }

    static MethodNode methodOf(ClassNode type, MutationDetails mutation) {
        Location location = mutation.getId().getLocation();
        return type.methods.stream()
                .filter(method ->
                        method.name.equals(location.getMethodName()) && method.desc.equals(location.getMethodDesc()))
                .findFirst()
                .orElseThrow();
    }
}
