package dev.binnacle.conventions;

import com.sun.source.tree.AssertTree;
import com.sun.source.tree.ClassTree;
import com.sun.source.tree.CompilationUnitTree;
import com.sun.source.tree.LineMap;
import com.sun.source.tree.MethodTree;
import com.sun.source.tree.Tree;
import com.sun.source.util.JavacTask;
import com.sun.source.util.SourcePositions;
import com.sun.source.util.TreeScanner;
import com.sun.source.util.Trees;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import javax.tools.JavaFileObject;
import javax.tools.SimpleJavaFileObject;
import javax.tools.ToolProvider;
import org.jspecify.annotations.Nullable;

/** Measures a source file with javac's parser. */
final class SourceSizes extends TreeScanner<@Nullable Void, @Nullable Void> {
    /** The measured sizes and their limits. */
    enum Limit {
        FILE_LINES(600),
        METHOD_LINES(60),
        PARAMETERS(6),
        /** The keyword {@code assert} has no effect in production by default; {@code Invariant.check} has. */
        ASSERT_STATEMENTS(0);

        final int max;

        Limit(int max) {
            this.max = max;
        }
    }

    /**
     * The size of a file or member.
     *
     * @param name the file, and within it the member, as {@code File.java#Outer.method/2}
     */
    record Measure(Limit limit, String name, int size) {
        boolean isWithinLimit() {
            return size <= limit.max;
        }
    }

    private final String file;
    private final CompilationUnitTree unit;
    private final SourcePositions positions;
    private final List<Measure> measures = new ArrayList<>();
    private final Deque<String> classes = new ArrayDeque<>();

    private SourceSizes(String file, CompilationUnitTree unit, SourcePositions positions) {
        this.file = file;
        this.unit = unit;
        this.positions = positions;
    }

    /**
     * All measures of the files. One compiler parses all of them, because its start takes as long as parsing thirty
     * files.
     *
     * @param sources by name of the file
     */
    static List<Measure> of(Map<String, String> sources) {
        List<JavaFileObject> texts = new ArrayList<>();
        sources.forEach((file, source) ->
                texts.add(new SimpleJavaFileObject(URI.create("string:///" + file), JavaFileObject.Kind.SOURCE) {
                    @Override
                    public CharSequence getCharContent(boolean ignoreEncodingErrors) {
                        return source;
                    }
                }));
        JavacTask task = (JavacTask) ToolProvider.getSystemJavaCompiler().getTask(null, null, null, null, null, texts);
        try {
            List<Measure> measures = new ArrayList<>();
            SourcePositions positions = Trees.instance(task).getSourcePositions();
            Iterator<? extends CompilationUnitTree> units = task.parse().iterator();
            sources.forEach((file, source) -> {
                CompilationUnitTree unit = units.next(); // in the order of the texts
                SourceSizes sizes = new SourceSizes(file, unit, positions);
                sizes.add(Limit.FILE_LINES, file, (int) source.lines().count());
                sizes.scan(unit, null);
                measures.addAll(sizes.measures);
            });
            return measures;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    public @Nullable Void visitClass(ClassTree tree, @Nullable Void unused) {
        classes.addLast(tree.getSimpleName().toString());
        super.visitClass(tree, null);
        classes.removeLast();
        return null;
    }

    @Override
    public @Nullable Void visitMethod(MethodTree tree, @Nullable Void unused) {
        int parameterCount = tree.getParameters().size();
        String name = member(tree.getName().toString(), parameterCount);
        // An overridden method may belong to a library. A record is plain data, and may have any number of components.
        if (!isOverride(tree) && !isCompactConstructor(tree)) {
            add(Limit.PARAMETERS, name, parameterCount);
        }
        add(Limit.METHOD_LINES, name, lineCount(tree));
        return super.visitMethod(tree, null);
    }

    @Override
    public @Nullable Void visitAssert(AssertTree tree, @Nullable Void unused) {
        add(Limit.ASSERT_STATEMENTS, file, 1);
        return super.visitAssert(tree, null);
    }

    private static boolean isOverride(MethodTree tree) {
        return tree.getModifiers().getAnnotations().stream()
                .anyMatch(
                        annotation -> annotation.getAnnotationType().toString().equals("Override"));
    }

    /** The parser gives a compact constructor the components of its record as parameters, which stand before it. */
    private boolean isCompactConstructor(MethodTree tree) {
        return !tree.getParameters().isEmpty()
                && positions.getStartPosition(unit, tree.getParameters().get(0))
                        < positions.getStartPosition(unit, tree);
    }

    private int lineCount(Tree tree) {
        LineMap lines = unit.getLineMap();
        long first = lines.getLineNumber(positions.getStartPosition(unit, tree));
        long last = lines.getLineNumber(positions.getEndPosition(unit, tree));
        return (int) (last - first + 1);
    }

    private String member(String name, int parameterCount) {
        return file + "#" + String.join(".", classes) + "." + name + "/" + parameterCount;
    }

    private void add(Limit limit, String name, int size) {
        measures.add(new Measure(limit, name, size));
    }
}
