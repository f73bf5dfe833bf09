package dev.binnacle.spec.bytecode;

import org.objectweb.asm.tree.InvokeDynamicInsnNode;

/** The methods that may link an {@code invokedynamic}. Any other one could run any code. */
enum Bootstrap {
    TEXT("java/lang/invoke/StringConcatFactory.makeConcatWithConstants"),
    LAMBDA("java/lang/invoke/LambdaMetafactory.metafactory"),
    RECORD_METHOD("java/lang/runtime/ObjectMethods.bootstrap"),
    TYPE_SWITCH("java/lang/runtime/SwitchBootstraps.typeSwitch");

    private final String method;

    Bootstrap(String method) {
        this.method = method;
    }

    /** Throws {@link UnknownCodeException} for any other method. */
    static Bootstrap of(InvokeDynamicInsnNode call) {
        for (Bootstrap each : values()) {
            if (each.links(call)) {
                return each;
            }
        }
        throw unknown(call);
    }

    boolean links(InvokeDynamicInsnNode call) {
        return method.equals(call.bsm.getOwner() + "." + call.bsm.getName());
    }

    static UnknownCodeException unknown(InvokeDynamicInsnNode call) {
        return new UnknownCodeException(
                "the dynamic call " + Program.simpleName(call.bsm.getOwner()) + "." + call.name);
    }
}
