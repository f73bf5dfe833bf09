package dev.binnacle.checker.command;

import java.io.PrintStream;
import java.nio.file.Path;
import java.util.Arrays;

/** The command {@code check}, and {@code check --benchmark} for the comparison with porcupine. */
public final class Main {
    private Main() {}

    public static void main(String[] arguments) {
        int first = arguments.length > 0 && arguments[0].equals("check") ? 1 : 0;
        boolean isBenchmark = arguments.length > first && arguments[first].equals("--benchmark");
        int code = isBenchmark
                ? benchmark(Arrays.copyOfRange(arguments, first + 1, arguments.length))
                : new CheckCommand(System.out, System.err, Path.of(System.getProperty("java.io.tmpdir")))
                        .run(arguments);
        if (code != 0) { // System.exit waits for the compiler threads, which takes 3 ms
            System.exit(code);
        }
    }

    /** The benchmark is not in the jar of the library; a checkout has it in a second one. */
    private static int benchmark(String[] arguments) {
        try {
            return (Integer) Class.forName("dev.binnacle.checker.benchmark.BenchmarkCommand")
                    .getMethod("run", PrintStream.class, PrintStream.class, String[].class)
                    .invoke(null, System.out, System.err, arguments);
        } catch (ClassNotFoundException e) {
            System.err.println(
                    "binnacle check: the benchmark is not installed; run ./binnacle check --benchmark in a checkout");
            return CheckCommand.BAD_INPUT;
        } catch (ReflectiveOperationException e) {
            throw new LinkageError("the benchmark failed", e);
        }
    }
}
