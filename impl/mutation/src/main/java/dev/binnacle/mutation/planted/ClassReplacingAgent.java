package dev.binnacle.mutation.planted;

import java.io.IOException;
import java.io.InputStream;
import java.lang.instrument.ClassFileTransformer;
import java.lang.instrument.Instrumentation;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.ProtectionDomain;
import java.util.HashMap;
import java.util.Map;
import java.util.jar.Attributes;
import java.util.jar.JarEntry;
import java.util.jar.JarOutputStream;
import java.util.jar.Manifest;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A Java agent that replaces classes of a member with those in a directory. The same directory at the front of the
 * class path would turn class data sharing off, and the member would need twice as long to start as a real one.
 */
public final class ClassReplacingAgent implements ClassFileTransformer {
    private final Map<String, byte[]> classesByName = new HashMap<>();

    private ClassReplacingAgent(Path directory) throws IOException {
        try (Stream<Path> files = Files.walk(directory)) {
            for (Path file : files.filter(Files::isRegularFile).toList()) {
                String name = directory.relativize(file).toString().replace(".class", "");
                classesByName.put(name, Files.readAllBytes(file));
            }
        }
    }

    /** Called by the JVM for {@code -javaagent:JAR=DIRECTORY}. */
    public static void premain(String directory, Instrumentation instrumentation) throws IOException {
        instrumentation.addTransformer(new ClassReplacingAgent(Path.of(directory)));
    }

    /** Writes the jar of the agent, and returns its path. */
    static Path writeJar(Path jar) throws IOException {
        Manifest manifest = new Manifest();
        manifest.getMainAttributes().put(Attributes.Name.MANIFEST_VERSION, "1.0");
        manifest.getMainAttributes().putValue("Premain-Class", ClassReplacingAgent.class.getName());
        String classFile = ClassReplacingAgent.class.getName().replace('.', '/') + ".class";
        try (JarOutputStream output = new JarOutputStream(Files.newOutputStream(jar), manifest);
                InputStream input = ClassReplacingAgent.class.getResourceAsStream("/" + classFile)) {
            output.putNextEntry(new JarEntry(classFile));
            input.transferTo(output);
        }
        return jar;
    }

    @Override
    public byte @Nullable [] transform(
            ClassLoader loader, String name, Class<?> redefined, ProtectionDomain domain, byte[] original) {
        return classesByName.get(name);
    }
}
