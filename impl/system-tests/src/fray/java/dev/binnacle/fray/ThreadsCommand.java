package dev.binnacle.fray;

import dev.binnacle.backend.RocksBackend;
import dev.binnacle.cli.ExitCodes;
import dev.binnacle.statemachine.file.DurableFiles;
import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintStream;
import java.lang.reflect.Method;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import java.util.regex.Pattern;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Runs the tests that the catalogue of planted races names. So there is no test that has never been seen to fail. */
@Command(
        name = "threads",
        description = {
            "Runs the tests of a member's threads in many schedules. The budget of a test is the number of schedules"
                    + " within which it must find its planted races.",
            "Exits with 0 if all schedules pass, 1 if one fails, 2 for invalid arguments."
        })
public final class ThreadsCommand implements Callable<Integer> {
    private static final Path CATALOGUE = Path.of("impl/mutation/catalogue/threads.txt");
    private static final Pattern CHECK = Pattern.compile("(?m)^ +threads +([\\w/]+#\\w+),\\s+(\\d+)\\s+schedules");

    /** Syncs are no steps for Fray, so a disk would only take time. */
    private static final Path MEMORY = Path.of("/dev/shm");

    @Option(names = "--help", usageHelp = true, description = "Show this help.")
    private boolean showsHelp;

    @Parameters(arity = "0..1", paramLabel = "<regex>", description = "Only the tests whose names contain a match.")
    private Pattern only = Pattern.compile("");

    @Option(names = "--first", paramLabel = "<n>", description = "The number of the first schedule (default: 1).")
    private long first = 1;

    @Option(names = "--times", paramLabel = "<x>", description = "Run this multiple of each budget (default: 1).")
    private double times = 1;

    @Option(names = "--schedules", paramLabel = "<n>", description = "Run this many schedules in place of the budget.")
    private long scheduleCount;

    @Option(names = "--measure", description = "Go on after a failure, and count the schedules that fail.")
    private boolean isMeasuring;

    private final PrintStream out = System.out;

    public static void main(String[] arguments) {
        // The threads of a failed schedule may never end.
        Runtime.getRuntime().halt(new CommandLine(new ThreadsCommand()).execute(arguments));
    }

    @Override
    public Integer call() throws IOException, ClassNotFoundException {
        Map<String, Long> budgets = new TreeMap<>();
        CHECK.matcher(Files.readString(CATALOGUE))
                .results()
                .filter(check -> only.matcher(check.group(1)).find())
                .forEach(check -> budgets.merge(check.group(1), Long.parseLong(check.group(2)), Math::max));
        if (budgets.isEmpty() || times <= 0 || scheduleCount < 0) {
            System.err.println("threads: nothing to run. Give positive numbers, and a test of " + CATALOGUE);
            return ExitCodes.USAGE;
        }
        System.setOut(new PrintStream(OutputStream.nullOutputStream())); // Fray's lines of progress
        RocksBackend.loadLibrary();
        Path parent = Files.isWritable(MEMORY) ? MEMORY : Path.of(System.getProperty("java.io.tmpdir"));
        Path work = Files.createTempDirectory(parent, "fray");
        try {
            for (var test : budgets.entrySet()) {
                long count = scheduleCount > 0 ? scheduleCount : (long) Math.ceil(times * test.getValue());
                if (!passes(test.getKey(), count, work)) {
                    return ExitCodes.FAILURE;
                }
            }
        } finally {
            DurableFiles.deleteTree(work);
        }
        out.println("PASSED: " + budgets.size() + " tests");
        return ExitCodes.SUCCESS;
    }

    private boolean passes(String name, long count, Path work) throws IOException, ClassNotFoundException {
        Method test = methodOf(name);
        long startMs = System.currentTimeMillis();
        // The first run of any code has further steps, which would make a schedule depend on those before it.
        Optional<Throwable> failure = run(test, 0, work);
        long failedNumber = 0;
        long failedCount = 0;
        for (long number = first; number < first + count && (failure.isEmpty() || isMeasuring); number++) {
            Optional<Throwable> next = run(test, number, work);
            failedCount += next.isPresent() ? 1 : 0;
            if (failure.isEmpty()) {
                failure = next;
                failedNumber = number;
            }
        }
        if (failure.isEmpty()) {
            long seconds = (System.currentTimeMillis() - startMs) / 1000;
            out.printf("passed %6d schedules in %4d s: %s%n", count, seconds, name);
            return true;
        }
        failure.get().printStackTrace(out);
        String share = isMeasuring ? " (" + failedCount + " of " + count + ")" : "";
        String problem = failure.get().toString().replaceAll("\\s+", " ");
        out.printf("FAILED in schedule %d%s: %s%n", failedNumber, share, problem);
        out.print("Repeat it with: impl/system-tests/run threads ");
        out.printf("--first %d --schedules 1 '%s'%n", failedNumber, name);
        return false;
    }

    private static Optional<Throwable> run(Method test, long number, Path work) throws IOException {
        Path folder = Files.createDirectory(work.resolve("schedule-" + number));
        try {
            return new Schedule(number).failureOf(test, folder, work.resolve("report"));
        } finally {
            DurableFiles.deleteTree(folder);
        }
    }

    private static Method methodOf(String name) throws ClassNotFoundException {
        String[] parts = name.split("#");
        Method test = Arrays.stream(Class.forName("dev.binnacle." + parts[0].replace('/', '.')).getDeclaredMethods())
                .filter(method -> method.getName().equals(parts[1]))
                .findAny()
                .orElseThrow(() -> new IllegalArgumentException("there is no test " + name));
        test.setAccessible(true);
        return test;
    }
}
