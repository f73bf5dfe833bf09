package dev.binnacle.spec.smt;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Writes the goals of a proof as SMT-LIB for another solver. The proof holds only if every question in every file has
 * the answer {@code unsat}.
 *
 * @param directory null if nobody wants the files
 */
public record Export(@Nullable Path directory) {
    public static final Export NONE = new Export(null);

    /** The command with which a solver prints the name of a goal before its answer. */
    public static String titleOf(String goal) {
        return "(echo \"" + goal.replaceAll("[^ -~]+", " ").replace('"', '\'') + "\")\n";
    }

    public boolean isWanted() {
        return directory != null;
    }

    /** Several threads may call this, with different names. */
    public void write(String name, String script) {
        if (directory != null) {
            try {
                Files.writeString(Files.createDirectories(directory).resolve(name + ".smt2"), script);
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }
    }

    /** Each failure that has no question of its own gets one whose answer is {@code sat}. */
    public void writeOtherFailures(String proof, List<String> failures) {
        write(
                proof + "-other-failures",
                failures.stream()
                        .map(failure -> titleOf(failure) + "(check-sat)\n")
                        .collect(Collectors.joining("", Script.LOGIC, "")));
    }
}
