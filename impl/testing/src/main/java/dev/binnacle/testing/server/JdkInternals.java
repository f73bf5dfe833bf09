package dev.binnacle.testing.server;

import java.lang.invoke.MethodHandle;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.MethodType;
import java.lang.reflect.Field;
import java.util.List;
import java.util.stream.Collectors;

/**
 * Does what {@code --add-opens} does for a member in its own process, so that tests need no JVM options. The packages
 * are opened only to the class loader of the members, not to the application.
 */
final class JdkInternals {
    /** Chronicle Queue and Agrona use them. */
    private static final List<String> PACKAGES =
            List.of("jdk.internal.ref", "jdk.internal.misc", "java.lang.reflect", "sun.nio.ch");

    private JdkInternals() {}

    static void open() {
        Module base = Object.class.getModule();
        Module members = JdkInternals.class.getModule();
        try {
            for (String name : PACKAGES) {
                if (!base.isOpen(name, members)) {
                    addOpens().invoke(base, name, members);
                }
            }
        } catch (Throwable e) { // what a method handle declares
            String options = PACKAGES.stream()
                    .map(name -> " --add-opens=java.base/" + name + "=ALL-UNNAMED")
                    .collect(Collectors.joining());
            throw new IllegalStateException(
                    "this JVM needs the options --sun-misc-unsafe-memory-access=allow" + options, e);
        }
    }

    private static MethodHandle addOpens() throws ReflectiveOperationException {
        Class<?> type = Class.forName("sun.misc.Unsafe");
        Field instance = type.getDeclaredField("theUnsafe");
        instance.setAccessible(true);
        Object unsafe = instance.get(null);
        Field field = MethodHandles.Lookup.class.getDeclaredField("IMPL_LOOKUP");
        Object base = type.getMethod("staticFieldBase", Field.class).invoke(unsafe, field);
        Object offset = type.getMethod("staticFieldOffset", Field.class).invoke(unsafe, field);
        var lookup = (MethodHandles.Lookup)
                type.getMethod("getObject", Object.class, long.class).invoke(unsafe, base, offset);
        return lookup.findVirtual(
                Module.class, "implAddOpens", MethodType.methodType(void.class, String.class, Module.class));
    }
}
