package dev.binnacle.checker.command;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Small history files in folders named after their verdict. The expected output for a violation or a malformed file is
 * in a file of the same name with {@code .expected} added. {@code -Drewrite} writes these files again; review the
 * difference.
 */
class KnownVerdictsTest {
    private static final Path HISTORIES = Path.of("src/test/resources/dev/binnacle/checker/histories");
    private static final String EXPECTED = ".expected";

    @TempDir
    static Path pages;

    private record CommandOutput(int code, String out, String err) {
        String verdict() {
            return out.substring(0, Math.max(0, out.indexOf(' ')));
        }

        /** The output without the first line, which contains times. */
        String details() {
            return code == CheckCommand.BAD_INPUT ? err : out.substring(out.indexOf('\n') + 1);
        }
    }

    private static Stream<Path> in(String verdict) throws IOException {
        try (Stream<Path> all = Files.list(HISTORIES.resolve(verdict))) {
            List<Path> sorted = all.filter(path -> !path.toString().endsWith(EXPECTED))
                    .sorted()
                    .toList();
            return sorted.stream();
        }
    }

    static Stream<Path> linearizable() throws IOException {
        return in("linearizable");
    }

    static Stream<Path> violation() throws IOException {
        return in("violation");
    }

    static Stream<Path> malformed() throws IOException {
        return in("malformed");
    }

    @ParameterizedTest(name = "{0}")
    @MethodSource
    void linearizable(Path file) {
        CommandOutput output = check(file);

        assertThat(output.verdict()).as(output.toString()).isEqualTo("LINEARIZABLE");
        assertThat(output.code()).isZero();
    }

    @ParameterizedTest(name = "{0}")
    @MethodSource
    void violation(Path file) throws IOException {
        CommandOutput output = check(file);

        assertThat(output.verdict()).as(output.toString()).isEqualTo("VIOLATION");
        assertThat(output.code()).isEqualTo(1);
        assertDetails(file, output);
    }

    /** The message begins with the file and has the line and the reason. */
    @ParameterizedTest(name = "{0}")
    @MethodSource
    void malformed(Path file) throws IOException {
        CommandOutput output = check(file);

        assertThat(output.code()).as(output.toString()).isEqualTo(CheckCommand.BAD_INPUT);
        assertThat(output.out()).isEmpty();
        assertDetails(file, output);
    }

    private static void assertDetails(Path file, CommandOutput output) throws IOException {
        Path expected = file.resolveSibling(file.getFileName() + EXPECTED);
        String details = output.details().replace(HISTORIES + "/", "");
        if (System.getProperty("rewrite") != null) {
            Files.writeString(expected, details);
        }
        assertThat(details).isEqualTo(Files.readString(expected));
    }

    private static CommandOutput check(Path file) {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        ByteArrayOutputStream err = new ByteArrayOutputStream();
        int code = new CheckCommand(
                        new PrintStream(out, true, StandardCharsets.UTF_8),
                        new PrintStream(err, true, StandardCharsets.UTF_8),
                        pages)
                .run(new String[] {"check", file.toString()});
        return new CommandOutput(code, out.toString(StandardCharsets.UTF_8), err.toString(StandardCharsets.UTF_8));
    }
}
