package dev.binnacle.etcd.shapes;

import java.io.IOException;
import java.io.InputStream;
import java.util.List;
import java.util.Set;
import net.bytebuddy.jar.asm.ClassReader;
import net.bytebuddy.jar.asm.ClassVisitor;
import net.bytebuddy.jar.asm.ClassWriter;
import net.bytebuddy.jar.asm.Label;
import net.bytebuddy.jar.asm.MethodVisitor;
import net.bytebuddy.jar.asm.Opcodes;

/**
 * Measures work without a clock. It loads the store and the services again, and counts each call and each branch of
 * theirs as a step. Work inside a library is not seen, except for the search of a list. Only one thread may run them.
 */
public final class StepCounter extends ClassLoader {
    private static final String NAME = StepCounter.class.getName().replace('.', '/');
    private static final Set<String> SEARCHES = Set.of("remove", "contains", "indexOf");
    private static long stepCount;

    StepCounter() {
        super(StepCounter.class.getClassLoader());
    }

    public static long stepCount() {
        return stepCount;
    }

    public static void step() {
        stepCount++;
    }

    public static void search(List<?> list) {
        stepCount += list.size();
    }

    @Override
    protected Class<?> loadClass(String name, boolean resolves) throws ClassNotFoundException {
        if (!name.matches("dev\\.binnacle\\.(store|etcd)\\..*") || name.equals(StepCounter.class.getName())) {
            return super.loadClass(name, resolves);
        }
        Class<?> loaded = findLoadedClass(name);
        if (loaded != null) {
            return loaded;
        }
        try (InputStream file = getResourceAsStream(name.replace('.', '/') + ".class")) {
            if (file == null) {
                throw new ClassNotFoundException(name);
            }
            boolean isOfTest = name.contains(".shapes.") || name.contains(".fixture.");
            byte[] bytes = isOfTest ? file.readAllBytes() : withCounting(file.readAllBytes());
            return defineClass(name, bytes, 0, bytes.length);
        } catch (IOException e) {
            throw new ClassNotFoundException(name, e);
        }
    }

    private static byte[] withCounting(byte[] original) {
        ClassWriter writer = new ClassWriter(ClassWriter.COMPUTE_MAXS);
        ClassVisitor visitor = new ClassVisitor(Opcodes.ASM9, writer) {
            @Override
            public MethodVisitor visitMethod(int access, String name, String type, String generic, String[] thrown) {
                return new CountingMethod(super.visitMethod(access, name, type, generic, thrown));
            }
        };
        new ClassReader(original).accept(visitor, 0);
        return writer.toByteArray();
    }

    private static final class CountingMethod extends MethodVisitor {
        CountingMethod(MethodVisitor next) {
            super(Opcodes.ASM9, next);
        }

        @Override
        public void visitCode() {
            super.visitCode();
            super.visitMethodInsn(Opcodes.INVOKESTATIC, NAME, "step", "()V", false);
        }

        @Override
        public void visitJumpInsn(int opcode, Label target) {
            super.visitMethodInsn(Opcodes.INVOKESTATIC, NAME, "step", "()V", false);
            super.visitJumpInsn(opcode, target);
        }

        @Override
        public void visitMethodInsn(int opcode, String owner, String name, String type, boolean isInterface) {
            if (owner.equals("java/util/List") && SEARCHES.contains(name) && type.startsWith("(Ljava/lang/Object;)")) {
                super.visitInsn(Opcodes.DUP2);
                super.visitInsn(Opcodes.POP);
                super.visitMethodInsn(Opcodes.INVOKESTATIC, NAME, "search", "(Ljava/util/List;)V", false);
            }
            super.visitMethodInsn(opcode, owner, name, type, isInterface);
        }
    }
}
