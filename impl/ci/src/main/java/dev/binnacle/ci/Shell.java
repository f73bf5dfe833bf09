package dev.binnacle.ci;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.binnacle.ci.Result.Verdict;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.regex.Pattern;

/**
 * Runs the command of a check in bash, without standard input, and writes its output into a log.
 *
 * @param modules the folders of the modules whose tests must run
 */
record Shell(Path root, Form form, Path logs, List<String> modules, Duration timeLimit) {
    private static final String WITH_CPU_TIME = """
            trap : TERM
            bash -c "source .ci/functions.sh
            $1"
            exit_code=$?
            times >"$2"
            exit $exit_code
            """;

    private static final Pattern TIME = Pattern.compile("(\\d+)m(\\d+)[.,](\\d{3})s");

    Shell {
        modules = List.copyOf(modules);
    }

    Result run(Check check, String seed) throws IOException, InterruptedException {
        Path times = logs.resolve(check.name() + ".times");
        Files.deleteIfExists(times);
        long startNs = System.nanoTime();
        Process process = start(check, seed, times);
        Thread stop = new Thread(process::destroy);
        Runtime.getRuntime().addShutdownHook(stop);
        int exitCode = process.waitFor();
        Duration time = Duration.ofNanos(System.nanoTime() - startNs);
        endProcessGroup(process.pid());
        Runtime.getRuntime().removeShutdownHook(stop);

        Duration cpuTime = takeCpuTime(times);
        if (exitCode == 0) {
            return new Result(check, Verdict.PASSED, time, cpuTime, lastLineOf(check));
        }
        String reason = time.compareTo(timeLimit) >= 0 ? "it has reached the time limit" : "exit code " + exitCode;
        return new Result(check, Verdict.FAILED, time, cpuTime, reason);
    }

    /** {@code timeout} leads a new group of processes, and passes its signals on to all of them. */
    private Process start(Check check, String seed, Path times) throws IOException {
        String limit = timeLimit.toMillis() / 1000.0 + "s";
        var builder = new ProcessBuilder("timeout", "--kill-after=30s", limit, "bash", "-c", WITH_CPU_TIME);
        builder.command().addAll(List.of(check.name(), check.command(form), times.toString()));
        builder.environment().put("CHECK_FORM", form.label());
        builder.environment().put("CHECK_FILES", logs.resolve(check.name()).toString());
        builder.environment().put("CHECK_MODULES", String.join(" ", modules));
        builder.environment().put("BINNACLE_SEED", seed);
        return builder.directory(root.toFile())
                .redirectInput(new File("/dev/null"))
                .redirectErrorStream(true)
                .redirectOutput(logOf(check).toFile())
                .start();
    }

    /** What a check leaves behind would take the ports and the processors of the next. */
    private static void endProcessGroup(long id) throws IOException, InterruptedException {
        new ProcessBuilder("bash", "-c", "kill -KILL -- -" + id + " 2>/dev/null")
                .start()
                .waitFor();
    }

    private static Duration takeCpuTime(Path times) throws IOException {
        String text = Files.exists(times) ? Files.readString(times) : "";
        Files.deleteIfExists(times);
        return TIME.matcher(text)
                .results()
                .map(time -> Duration.parse("PT" + time.group(1) + "M" + time.group(2) + "." + time.group(3) + "S"))
                .reduce(Duration.ZERO, Duration::plus);
    }

    Path logOf(Check check) {
        return logs.resolve(check.name() + ".log");
    }

    /** Bytes that are not UTF-8 are replaced. */
    List<String> outputOf(Check check) throws IOException {
        Path log = logOf(check);
        return Files.exists(log)
                ? new String(Files.readAllBytes(log), UTF_8).lines().toList()
                : List.of();
    }

    String lastLineOf(Check check) throws IOException {
        return outputOf(check).reversed().stream()
                .filter(line -> !line.isBlank())
                .findFirst()
                .orElse("");
    }
}
