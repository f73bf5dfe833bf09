package dev.binnacle.system.architecture;

import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The modules in the root {@code pom.xml}, with their sources and classes. */
final class SourceTree {
    private static final Pattern MODULE = Pattern.compile("<module>(.*)</module>");

    /** The root directory of the checkout. */
    static final Path ROOT = findRoot();

    static final String THIS_MODULE = "impl/system-tests";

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
    static List<String> modules() {
        return MODULE.matcher(read(ROOT.resolve("pom.xml")))
                .results()
                .map((MatchResult module) -> module.group(1))
                .toList();
    }

    /** Every Java file of every source set, sorted. */
    static List<Path> javaFiles() {
        return modules().stream()
                .map(module -> ROOT.resolve(module).resolve("src"))
                .filter(Files::exists)
                .flatMap(SourceTree::filesBelow)
                .filter(file -> file.toString().endsWith(".java"))
                .toList();
    }

    /** Main classes of the modules that are built up to this one. Later ones only package them. */
    static JavaClasses mainClasses() {
        return importClasses("src/main/java", "target/classes");
    }

    static JavaClasses testClasses() {
        return importClasses("src/test/java", "target/test-classes");
    }

    /** The path relative to the root, with slashes. */
    static String nameOf(Path file) {
        return ROOT.relativize(file).toString().replace('\\', '/');
    }

    static String read(Path file) {
        try {
            return Files.readString(file);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static JavaClasses importClasses(String sources, String classes) {
        List<Path> folders = modules().stream()
                .limit(modules().indexOf(THIS_MODULE) + 1L)
                .map(ROOT::resolve)
                .filter(module -> Files.exists(module.resolve(sources)))
                .map(module -> module.resolve(classes))
                .toList();
        for (Path folder : folders) {
            if (!Files.exists(folder)) {
                throw new IllegalStateException(nameOf(folder) + " is not built, so no rule could check it; "
                        + THIS_MODULE + " must depend on that module");
            }
        }
        return new ClassFileImporter().importPaths(folders);
    }

    private static Stream<Path> filesBelow(Path folder) {
        try (Stream<Path> files = Files.walk(folder)) {
            return files.filter(Files::isRegularFile).sorted().toList().stream();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
