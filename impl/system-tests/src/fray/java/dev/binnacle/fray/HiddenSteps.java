package dev.binnacle.fray;

import java.lang.instrument.ClassFileTransformer;
import java.lang.instrument.Instrumentation;
import java.lang.instrument.UnmodifiableClassException;
import java.security.ProtectionDomain;
import java.util.Set;
import org.pastalab.fray.instrumentation.agent.asm.ClassReader;
import org.pastalab.fray.instrumentation.agent.asm.ClassWriter;
import org.pastalab.fray.instrumentation.base.visitors.SkipPrimitiveInstrumenter;

/**
 * A Java agent that hides code from Fray whose steps differ from run to run, so that the number of a schedule would not
 * repeat it. The JVM links each call only once, and the two registries keep objects by their identity hash. None of
 * them hands work to another thread.
 */
public final class HiddenSteps implements ClassFileTransformer {
    private static final Set<String> CLASSES = Set.of(
            "java.lang.invoke.MethodHandleNatives",
            "jdk.internal.vm.ThreadContainers",
            "io.prometheus.metrics.model.registry.PrometheusRegistry");

    public static void premain(String options, Instrumentation instrumentation)
            throws ClassNotFoundException, UnmodifiableClassException {
        HiddenSteps transformer = new HiddenSteps();
        for (String name : CLASSES) {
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
        ClassWriter writer = new ClassWriter(ClassWriter.COMPUTE_FRAMES);
        var hider = new SkipPrimitiveInstrumenter(writer);
        hider.setClassNames(Set.of(name));
        new ClassReader(code).accept(hider, ClassReader.EXPAND_FRAMES);
        return writer.toByteArray();
    }
}
