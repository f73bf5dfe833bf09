package dev.binnacle.spec.bytecode;

import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import org.objectweb.asm.Handle;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.InvokeDynamicInsnNode;
import org.objectweb.asm.tree.MethodInsnNode;

/** Checks that a method which a proof does not execute writes no field and no array, and passes on no output. */
public final class Purity {
    /** They change only a buffer or a stream of their own. Payloads are the only arrays that a buffer can have. */
    private static final Pattern HARMLESS = Pattern.compile("java/(nio/ByteBuffer\\..*|util/stream/Stream\\.(distinct"
            + "|sorted|toList|concat|of|filter)|lang/(Math\\.(min|max)|Long\\.(valueOf|longValue)|String\\.format"
            + "|\\w+\\.<init>)|util/(Map\\.getOrDefault|Set\\.(of|contains)|Iterator\\.(hasNext|next)"
            + "|List\\.(size|contains|stream|iterator)))");

    private final Program program;
    private final Set<Method> checked = new HashSet<>();

    private Purity(Program program) {
        this.program = program;
    }

    /** Throws {@link UnknownCodeException} if the method, or one that it calls, may have an effect. */
    public static void check(Program program, Method method) {
        new Purity(program).check(method);
    }

    private void check(Method method) {
        if (!checked.add(method)) {
            return;
        }
        for (AbstractInsnNode instruction : method.node().instructions) {
            int opcode = instruction.getOpcode();
            boolean initializesRecord = method.node().name.equals("<init>")
                    && program.load(method.owner()).superName.equals("java/lang/Record");
            // Invariant.check fills an array with the numbers for its message.
            boolean writesArray = opcode >= Opcodes.IASTORE
                    && opcode <= Opcodes.SASTORE
                    && !method.name().equals("Invariant.check");
            if (writesArray || opcode == Opcodes.PUTSTATIC || (opcode == Opcodes.PUTFIELD && !initializesRecord)) {
                throw new UnknownCodeException(method.name() + " is not executed by the proof, but writes to memory");
            } else if (instruction instanceof MethodInsnNode call) {
                checkCall(method, call.owner, call.name, call.desc);
            } else if (instruction instanceof InvokeDynamicInsnNode call) {
                for (Object argument : call.bsmArgs) {
                    if (argument instanceof Handle target && program.has(target.getOwner())) {
                        checkCall(method, target.getOwner(), target.getName(), target.getDesc());
                    }
                }
            }
        }
    }

    private void checkCall(Method caller, String owner, String name, String descriptor) {
        boolean isOfEnum = !program.constantsOf(owner).isEmpty()
                && Set.of("values", "ordinal").contains(name);
        if (isOfEnum || HARMLESS.matcher(owner + "." + name).matches()) {
            return;
        }
        Method called =
                program.classesOf(owner).equals(List.of(owner)) ? program.method(owner, name, descriptor) : null;
        if (called == null) {
            throw new UnknownCodeException(
                    caller.name() + " is not executed by the proof, but calls " + owner + "." + name);
        }
        check(called);
    }
}
