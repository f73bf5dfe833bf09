package dev.binnacle.fray;

import java.lang.instrument.ClassFileTransformer;
import java.lang.instrument.Instrumentation;
import java.lang.instrument.UnmodifiableClassException;
import java.security.ProtectionDomain;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.pastalab.fray.instrumentation.agent.asm.ClassReader;
import org.pastalab.fray.instrumentation.agent.asm.ClassVisitor;
import org.pastalab.fray.instrumentation.agent.asm.ClassWriter;
import org.pastalab.fray.instrumentation.base.visitors.SkipPrimitiveInstrumenter;
import org.pastalab.fray.instrumentation.base.visitors.TimeInstrumenter;

/** A Java agent that changes the classes whose steps differ from run to run, so that a number repeats its schedule. */
public final class RepeatableSteps implements ClassFileTransformer {
    /**
     * Fray does not see these. The JVM links each call only once, and the two registries keep objects by their identity
     * hash. None of them hands work to another thread.
     */
    private static final List<String> HIDDEN = List.of(
            "java.lang.invoke.MethodHandleNatives",
            "jdk.internal.vm.ThreadContainers",
            "io.prometheus.metrics.model.registry.PrometheusRegistry");

    /** These get the virtual clock. Fray leaves the real one to the JDK, where a busy machine would end a timeout. */
    private static final List<String> TIMED = List.of(
            "java.util.concurrent.CompletableFuture",
            "java.util.concurrent.CompletableFuture$Signaller",
            "java.util.concurrent.ScheduledThreadPoolExecutor",
            "java.util.concurrent.ScheduledThreadPoolExecutor$ScheduledFutureTask");

    public static void premain(String options, Instrumentation instrumentation)
            throws ClassNotFoundException, UnmodifiableClassException {
        RepeatableSteps transformer = new RepeatableSteps();
        for (String name : Stream.concat(HIDDEN.stream(), TIMED.stream()).toList()) {
            Class<?> type = Class.forName(name);
            instrumentation.addTransformer(transformer, true);
            instrumentation.retransformClasses(type);
            instrumentation.removeTransformer(transformer);
        }
    }

    @Override
    public byte[] transform(ClassLoader loader, String name, Class<?> changed, ProtectionDomain domain, byte[] code) {
        if (changed == null) {
            return null;
        }
        boolean isHidden = HIDDEN.contains(changed.getName());
        ClassWriter writer = new ClassWriter(isHidden ? ClassWriter.COMPUTE_FRAMES : 0);
        ClassVisitor visitor = isHidden ? hiding(name, writer) : new TimeInstrumenter(writer);
        new ClassReader(code).accept(visitor, ClassReader.EXPAND_FRAMES);
        return writer.toByteArray();
    }

    private static ClassVisitor hiding(String name, ClassWriter writer) {
        var hider = new SkipPrimitiveInstrumenter(writer);
        hider.setClassNames(Set.of(name));
        return hider;
    }
}
