package dev.binnacle.simulation.mutant;

import java.nio.file.Path;

/**
 * Replaces a text that must occur exactly once in a source file.
 *
 * @param file the module in {@code impl}, the packages in it, and the class
 */
record SourceChange(String file, String original, String replacement) {
    /** The module in {@code impl}. */
    String module() {
        return file.substring(0, file.indexOf('/'));
    }

    /** The fully qualified name of the changed class. */
    String className() {
        return "dev.binnacle." + file.replace('/', '.');
    }

    Path sourceFile() {
        return Path.of("..", module(), "src", "main", "java", "dev", "binnacle", file + ".java");
    }

    String applyTo(String source) {
        int at = source.indexOf(original);
        if (at < 0 || source.indexOf(original, at + 1) >= 0) {
            throw new IllegalStateException(file + " must hold exactly once: " + original);
        }
        return source.substring(0, at) + replacement + source.substring(at + original.length());
    }
}
