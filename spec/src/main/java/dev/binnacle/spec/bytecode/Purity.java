package dev.binnacle.spec.bytecode;

import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import org.objectweb.asm.ConstantDynamic;
import org.objectweb.asm.Handle;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.FieldInsnNode;
import org.objectweb.asm.tree.InvokeDynamicInsnNode;
import org.objectweb.asm.tree.LdcInsnNode;
import org.objectweb.asm.tree.MethodInsnNode;
import org.objectweb.asm.tree.TypeInsnNode;
import org.objectweb.asm.tree.VarInsnNode;

/** Checks that a method which a proof does not execute writes no field and no array, and passes on no output. */
public final class Purity {
    /** They change at most the position of a buffer, an iterator or a stream. */
    private static final Pattern READS = Pattern.compile("java/("
            + "nio/ByteBuffer\\.(allocate|wrap|array|remaining|get\\w*)"
            + "|util/stream/Stream\\.(distinct|sorted|toList|concat|of|filter)"
            + "|lang/(Math\\.(min|max)|Long\\.(valueOf|longValue|compareUnsigned|toHexString)"
            + "|String\\.format|\\w+\\.<init>)"
            + "|util/(Map\\.(of|getOrDefault)|TreeMap\\.<init>|Set\\.(of|contains)|Iterator\\.(hasNext|next)"
            + "|Objects\\.requireNonNull"
            + "|List\\.(of|copyOf|get|getFirst|getLast|isEmpty|size|contains|stream|iterator)))");

    /** They change the object on which they are called, so the method itself must have created it. */
    private static final Pattern WRITES = Pattern.compile("java/(nio/ByteBuffer\\.put\\w*|util/Map\\.put)");

    private static final Pattern WRITABLE_TYPE = Pattern.compile("java/(nio/\\w*Buffer|util/\\w*Map)");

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
        for (int position = 0; position < method.node().instructions.size(); position++) {
            try {
                check(method, method.instruction(position));
            } catch (UnknownCodeException e) {
                throw e.at(method, position);
            }
        }
    }

    private void check(Method method, AbstractInsnNode instruction) {
        if (writesMemory(method, instruction)) {
            throw new UnknownCodeException(method.name() + " is not executed by the proof, but writes to memory");
        } else if (instruction instanceof MethodInsnNode call && !writesOwnObject(method, call)) {
            checkCall(method, call.owner, call.name, call.desc);
        } else if (instruction instanceof InvokeDynamicInsnNode call) {
            checkDynamicCall(method, call);
        } else if (instruction instanceof LdcInsnNode constant && constant.cst instanceof ConstantDynamic dynamic) {
            throw new UnknownCodeException("the dynamic constant " + dynamic.getName());
        }
    }

    private void checkDynamicCall(Method method, InvokeDynamicInsnNode call) {
        if (Bootstrap.of(call) == Bootstrap.TYPE_SWITCH) {
            TypeSwitch.classesByLabel(call, program);
        }
        for (Object argument : call.bsmArgs) {
            if (argument instanceof Handle target && target.getTag() != Opcodes.H_GETFIELD) {
                checkCall(method, target.getOwner(), target.getName(), target.getDesc());
            } else if (argument instanceof ConstantDynamic dynamic) {
                throw new UnknownCodeException("the dynamic constant " + dynamic.getName());
            }
        }
    }

    private boolean writesMemory(Method method, AbstractInsnNode instruction) {
        int opcode = instruction.getOpcode();
        if (instruction instanceof FieldInsnNode field && opcode == Opcodes.PUTFIELD) {
            return !program.isRecord(field.owner); // only its constructor can write the fields of a record
        }
        // Invariant.check fills an array with the numbers for its message.
        return opcode == Opcodes.PUTSTATIC
                || (opcode >= Opcodes.IASTORE
                        && opcode <= Opcodes.SASTORE
                        && !method.name().equals("Invariant.check"));
    }

    private static boolean writesOwnObject(Method method, MethodInsnNode call) {
        if (fillsArray(call.owner, call.name, call.desc)) {
            return call.desc.startsWith("([B)")
                    && call.getPrevious() instanceof VarInsnNode array
                    && holdsOnlyNewArrays(method, array.var);
        }
        return WRITES.matcher(call.owner + "." + call.name).matches()
                && !WRITABLE_TYPE.matcher(method.parameterTypes().toString()).find()
                && method.instructions().noneMatch(Purity::givesExistingWritable);
    }

    private static boolean fillsArray(String owner, String name, String descriptor) {
        return owner.equals("java/nio/ByteBuffer") && name.equals("get") && descriptor.contains("[B");
    }

    private static boolean holdsOnlyNewArrays(Method method, int slot) {
        return slot >= method.parameterTypes().stream().mapToInt(Type::getSize).sum()
                && method.instructions()
                        .filter(each -> each.getOpcode() == Opcodes.ASTORE && ((VarInsnNode) each).var == slot)
                        .allMatch(store -> store.getPrevious().getOpcode() == Opcodes.NEWARRAY);
    }

    /** Whether the result may be a map or a buffer whose content existed before the method. */
    private static boolean givesExistingWritable(AbstractInsnNode instruction) {
        String type = "";
        if (instruction instanceof FieldInsnNode field) {
            type = field.desc;
        } else if (instruction instanceof TypeInsnNode cast && cast.getOpcode() == Opcodes.CHECKCAST) {
            type = cast.desc;
        } else if (instruction instanceof MethodInsnNode call
                && (!call.owner.equals("java/nio/ByteBuffer") || call.name.equals("wrap"))) {
            type = call.desc;
        }
        return WRITABLE_TYPE.matcher(type).find();
    }

    private void checkCall(Method caller, String owner, String name, String descriptor) {
        boolean isOfEnum = !program.constantsOf(owner).isEmpty()
                && Set.of("values", "ordinal").contains(name)
                && descriptor.startsWith("()");
        if (isOfEnum || (READS.matcher(owner + "." + name).matches() && !fillsArray(owner, name, descriptor))) {
            return;
        }
        List<Method> targets = program.targetsOf(owner, name, descriptor);
        if (targets.isEmpty() || program.classesOf(owner).isEmpty()) {
            throw new UnknownCodeException(
                    caller.name() + " is not executed by the proof, but calls " + owner + "." + name);
        }
        targets.forEach(this::check);
    }
}
