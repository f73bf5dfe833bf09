package dev.binnacle.conventions;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The modules in the root {@code pom.xml}, with their sources. */
public final class SourceTree {
    private static final Pattern MODULE = Pattern.compile("<module>(.*)</module>");

    /** The root directory of the checkout. */
    public static final Path ROOT = findRoot();

    private SourceTree() {}

    private static Path findRoot() {
        Path folder = Path.of("").toAbsolutePath();
        while (!Files.exists(folder.resolve("mvnw"))) {
            Path parent = folder.getParent();
            if (parent == null) {
                throw new IllegalStateException(
                        "no directory above " + Path.of("").toAbsolutePath() + " contains mvnw");
            }
            folder = parent;
        }
        return folder;
    }

    /** Directories of the modules relative to the root, in build order. */
    public static List<String> modules() {
        return MODULE.matcher(read(ROOT.resolve("pom.xml")))
                .results()
                .map((MatchResult module) -> module.group(1))
                .toList();
    }

    /** Every Java file of every source set, sorted. */
    public static List<Path> javaFiles() {
        return modules().stream()
                .map(module -> ROOT.resolve(module).resolve("src"))
                .filter(Files::exists)
                .flatMap(SourceTree::filesBelow)
                .filter(file -> file.toString().endsWith(".java"))
                .toList();
    }

    /** The path relative to the root, with slashes. */
    public static String nameOf(Path file) {
        return ROOT.relativize(file).toString().replace('\\', '/');
    }

    public static String read(Path file) {
        try {
            return Files.readString(file);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static Stream<Path> filesBelow(Path folder) {
        try (Stream<Path> files = Files.walk(folder)) {
            return files.filter(Files::isRegularFile).sorted().toList().stream();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
