package dev.binnacle.mutation.planted;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.binnacle.mutation.ProjectLayout;
import java.io.Closeable;
import java.io.File;
import java.io.IOException;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import javax.tools.JavaCompiler;
import javax.tools.StandardJavaFileManager;
import javax.tools.ToolProvider;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.ClassWriter;
import org.objectweb.asm.tree.ClassNode;
import org.objectweb.asm.tree.MethodNode;

/** Compiles changed copies of source files, so that the product needs no switch for planted bugs. */
final class PatchCompiler implements Closeable {
    /**
     * @param folder has the class files
     * @param classes the same, by the names of the classes
     * @param needsNewJvm whether members or static initializers have changed, which a running JVM cannot take over
     */
    record Patch(Path folder, Map<String, byte[]> classes, boolean needsNewJvm) {}

    private final JavaCompiler compiler = ToolProvider.getSystemJavaCompiler();
    private final StandardJavaFileManager files = compiler.getStandardFileManager(null, null, UTF_8);
    private final Map<List<SourceEdit>, Patch> patches = new HashMap<>();
    private final ProjectLayout layout;
    private final Path folder;

    PatchCompiler(ProjectLayout layout, Path folder) {
        this.layout = layout;
        this.folder = folder;
    }

    static Map<String, String> changedSources(ProjectLayout layout, List<SourceEdit> edits) throws IOException {
        Map<String, String> sources = new TreeMap<>();
        for (SourceEdit edit : edits) {
            sources.put(
                    edit.type(), edit.applyTo(sources.getOrDefault(edit.type(), layout.sourceOf("main", edit.type()))));
        }
        return sources;
    }

    /** @throws IllegalArgumentException if a text is gone, or the changed code does not compile */
    Patch compile(String name, List<SourceEdit> edits) throws IOException {
        Patch patch = patches.get(edits);
        if (patch == null) {
            patch = compile(changedSources(layout, edits), Files.createDirectories(folder.resolve(name + "/classes")));
            patches.put(edits, patch);
        }
        return patch;
    }

    private Patch compile(Map<String, String> texts, Path classes) throws IOException {
        List<Path> sources = new ArrayList<>();
        List<Path> originals = new ArrayList<>();
        List<String> classPath = new ArrayList<>();
        for (Map.Entry<String, String> text : texts.entrySet()) {
            Path module = layout.moduleOf("main", text.getKey());
            Path source =
                    classes.resolveSibling(Path.of(text.getKey() + ".java").getFileName());
            sources.add(Files.writeString(source, text.getValue()));
            originals.add(module.resolve("target/classes"));
            classPath.add(ProjectLayout.testClassPath(module));
        }
        List<String> options = new ArrayList<>(List.of("-g", "-proc:none", "-source", "25", "-target", "25"));
        options.addAll(List.of("-d", classes.toString(), "-cp", String.join(File.pathSeparator, classPath)));
        var errors = new StringWriter();
        var units = files.getJavaFileObjectsFromPaths(sources);
        if (!sources.isEmpty()
                && !compiler.getTask(errors, files, null, options, null, units).call()) {
            throw new IllegalArgumentException("the changed code does not compile: " + errors);
        }
        return read(classes, originals);
    }

    private static Patch read(Path folder, List<Path> originals) throws IOException {
        Map<String, byte[]> classes = new TreeMap<>();
        boolean needsNewJvm = false;
        try (Stream<Path> all = Files.walk(folder)) {
            for (Path file :
                    all.filter(Files::isRegularFile).map(folder::relativize).toList()) {
                byte[] code = Files.readAllBytes(folder.resolve(file));
                classes.put(new ClassReader(code).getClassName().replace('/', '.'), code);
                var original = originals.stream()
                        .map(each -> each.resolve(file))
                        .filter(Files::exists)
                        .findAny();
                needsNewJvm |= original.isEmpty()
                        || !Arrays.equals(fixedPartOf(code), fixedPartOf(Files.readAllBytes(original.get())));
            }
        }
        return new Patch(folder, classes, needsNewJvm);
    }

    /** The class without the code that a running JVM can replace. */
    private static byte[] fixedPartOf(byte[] code) {
        ClassNode type = new ClassNode();
        new ClassReader(code).accept(type, ClassReader.SKIP_DEBUG);
        type.innerClasses.clear();
        type.methods.replaceAll(method -> method.name.equals("<clinit>")
                ? method
                : new MethodNode(method.access, method.name, method.desc, null, null));
        ClassWriter writer = new ClassWriter(0);
        type.accept(writer);
        return writer.toByteArray();
    }

    @Override
    public void close() throws IOException {
        files.close();
    }
}
