package dev.binnacle.simulation.mutant;

import dev.binnacle.raft.ConfigurationChange.Kind;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import javax.tools.FileObject;
import javax.tools.ForwardingJavaFileManager;
import javax.tools.JavaCompiler;
import javax.tools.JavaFileManager;
import javax.tools.JavaFileObject;
import javax.tools.SimpleJavaFileObject;
import javax.tools.StandardJavaFileManager;
import javax.tools.ToolProvider;

/**
 * Loads the simulation with one mutant. The changed source file is compiled in memory, so production code needs no
 * switch for mutants.
 */
final class MutantClassLoader extends ClassLoader {
    private static final String SIMULATION = "dev.binnacle.simulation.";
    /**
     * Packages that must be loaded by this loader. Classes of the same name from another loader would be incompatible
     * with the changed class.
     */
    private static final List<String> OWN_PACKAGES = List.of(
            SIMULATION,
            "dev.binnacle.raft.",
            "dev.binnacle.store.",
            "dev.binnacle.wal.",
            "dev.binnacle.backend.",
            "dev.binnacle.backup.",
            "dev.binnacle.transport.",
            "dev.binnacle.etcd.",
            "dev.binnacle.config.",
            "dev.binnacle.datadir.",
            "dev.binnacle.node.");

    private final Map<String, byte[]> mutated;
    private final Path testClasses;

    /** It also finds the tests of the mutant's module, which the build has compiled before. */
    MutantClassLoader(List<SourceChange> changes) {
        super(MutantClassLoader.class.getClassLoader());
        this.mutated = compile(changes);
        this.testClasses = Path.of("..", changes.get(0).module(), "target", "test-classes");
    }

    /** The entry point of the simulation, linked to the changed class. */
    static Class<?> simulationWith(List<SourceChange> changes) throws ClassNotFoundException {
        return new MutantClassLoader(changes).loadClass(SIMULATION + "Simulation");
    }

    @Override
    protected Class<?> loadClass(String name, boolean resolve) throws ClassNotFoundException {
        if (OWN_PACKAGES.stream().noneMatch(name::startsWith) || name.startsWith("dev.binnacle.etcd.api.")) {
            return super.loadClass(name, resolve);
        }
        synchronized (getClassLoadingLock(name)) {
            Class<?> loaded = findLoadedClass(name);
            return loaded != null ? loaded : define(name);
        }
    }

    private Class<?> define(String name) throws ClassNotFoundException {
        byte[] changed = mutated.get(name);
        byte[] bytes = changed == null ? compiled(name) : changed;
        return defineClass(name, bytes, 0, bytes.length);
    }

    private byte[] compiled(String name) throws ClassNotFoundException {
        String file = name.replace('.', '/') + ".class";
        try (InputStream in = getResourceAsStream(file)) {
            return in == null ? Files.readAllBytes(testClasses.resolve(file)) : in.readAllBytes();
        } catch (IOException e) {
            throw new ClassNotFoundException(name, e);
        }
    }

    private static Map<String, byte[]> compile(List<SourceChange> changes) {
        JavaCompiler compiler = ToolProvider.getSystemJavaCompiler();
        Map<String, ByteArrayOutputStream> classes = new HashMap<>();
        try (StandardJavaFileManager standard = compiler.getStandardFileManager(null, null, null)) {
            Map<Path, String> texts = new HashMap<>();
            for (SourceChange change : changes) {
                Path file = change.sourceFile();
                texts.put(file, change.applyTo(texts.getOrDefault(file, Files.readString(file))));
            }
            List<Source> sources = texts.entrySet().stream()
                    .map(each -> new Source(each.getKey(), each.getValue()))
                    .toList();
            var options = List.of(
                    "-proc:none", "-nowarn", "-Xlint:none", "-classpath", System.getProperty("java.class.path"));
            if (!compiler.getTask(null, new InMemory(standard, classes), null, options, null, sources)
                    .call()) {
                throw new IllegalStateException("the code does not compile with " + changes);
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        Map<String, byte[]> bytes = new HashMap<>();
        classes.forEach((name, out) -> bytes.put(name, out.toByteArray()));
        return bytes;
    }

    private static final class Source extends SimpleJavaFileObject {
        private final String text;

        Source(Path file, String text) {
            super(file.toUri(), Kind.SOURCE);
            this.text = text;
        }

        @Override
        public CharSequence getCharContent(boolean ignoreEncodingErrors) {
            return text;
        }
    }

    private static final class InMemory extends ForwardingJavaFileManager<JavaFileManager> {
        private final Map<String, ByteArrayOutputStream> classes;

        InMemory(JavaFileManager standard, Map<String, ByteArrayOutputStream> classes) {
            super(standard);
            this.classes = classes;
        }

        @Override
        public JavaFileObject getJavaFileForOutput(
                Location location, String className, JavaFileObject.Kind kind, FileObject sibling) {
            ByteArrayOutputStream bytes = new ByteArrayOutputStream();
            classes.put(className, bytes);
            return new SimpleJavaFileObject(URI.create("memory:///" + className + ".class"), kind) {
                @Override
                public OutputStream openOutputStream() {
                    return bytes;
                }
            };
        }
    }
}
