package dev.binnacle.mutation.worker;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.PrintStream;
import java.lang.instrument.ClassDefinition;
import java.lang.instrument.Instrumentation;
import java.lang.instrument.UnmodifiableClassException;
import java.nio.file.Path;
import java.util.Base64;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Answers each line of its input with one line that starts with {@link #ANSWER}. Fields are separated by tabs.
 *
 * <ul>
 *   <li>{@code list}: the names of all checks.
 *   <li>{@code define CLASS BASE64}: replaces the code of a class, if it is on the class path. Without code, the
 *       original returns.
 *   <li>{@code run CHECK CPU_MS_MAX IDLE_MS_MAX}: whether the worker goes on, and a {@link CheckOutcome}.
 * </ul>
 */
public final class MutantWorker {
    /** Libraries and the JVM may write other lines. */
    public static final String ANSWER = "answer\t";

    /** Begins the failure of a test that was named as {@code Class#method}. */
    public static final String TEST_FAILED = "fails: ";

    private static @Nullable Instrumentation instrumentation;

    private MutantWorker() {}

    public static void premain(String options, Instrumentation given) {
        instrumentation = given;
    }

    /** The arguments are {@code seeds COUNT} or {@code tests FOLDER}. */
    public static void main(String[] arguments) throws IOException, InterruptedException, UnmodifiableClassException {
        PrintStream answers = System.out;
        System.setOut(System.err);
        CheckSuite suite = arguments[0].equals("seeds")
                ? new SeedSuite(Long.parseLong(arguments[1]))
                : new UnitTestSuite(Path.of(arguments[1]));
        var requests = new BufferedReader(new InputStreamReader(System.in, UTF_8));
        try {
            for (String line = requests.readLine(); line != null; line = requests.readLine()) {
                answers.println("\n" + ANSWER + answer(suite, line.split("\t", -1)));
                answers.flush();
            }
        } catch (RuntimeException | LinkageError | VirtualMachineError e) {
            e.printStackTrace(System.err);
        } finally {
            Runtime.getRuntime().halt(0); // tests and mutants leave threads behind
        }
    }

    private static String answer(CheckSuite suite, String[] request)
            throws IOException, InterruptedException, UnmodifiableClassException {
        return switch (request[0]) {
            case "list" -> String.join("\t", suite.names());
            case "define" -> define(request[1], Base64.getDecoder().decode(request[2]));
            case "run" -> {
                var supervisor = new CheckSupervisor(() -> suite.run(request[1]));
                CheckOutcome outcome = supervisor.run(Long.parseLong(request[2]), Long.parseLong(request[3]));
                yield supervisor.hasEnded() + "\t" + outcome.format();
            }
            default -> throw new IllegalArgumentException("unknown request " + request[0]);
        };
    }

    /** The class is initialized first, so that no mutant leaves a wrong constant behind. */
    private static String define(String className, byte[] code) throws IOException, UnmodifiableClassException {
        try (InputStream original = ClassLoader.getSystemResourceAsStream(className.replace('.', '/') + ".class")) {
            Objects.requireNonNull(instrumentation)
                    .redefineClasses(new ClassDefinition(
                            Class.forName(className), code.length > 0 ? code : original.readAllBytes()));
            return "defined";
        } catch (ClassNotFoundException e) {
            return "absent";
        }
    }
}
