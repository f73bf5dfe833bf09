package dev.binnacle.checker.benchmark;

import dev.binnacle.checker.CheckOptions;
import dev.binnacle.checker.Checker;
import dev.binnacle.checker.report.Report;
import dev.binnacle.checker.signature.Signatures;
import dev.binnacle.history.MalformedHistoryException;
import dev.binnacle.seeds.Seeds;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/**
 * Prints the README's table of speed: {@code SpeedTable LAUNCHER PORCUPINE KEY_VALUE_FILE...}. All figures are
 * processor time, which Linux counts for this process and for its children.
 */
final class SpeedTable {
    private static final long SEED = Seeds.of(1);
    private static final int USUAL_SIZE = 10_000;
    private static final int LARGE_SIZE = 1_000_000;
    private static final double TICKS_PER_SECOND = 100;

    /** Porcupine is stopped at this multiple of our time, because it would fill the memory on some files. */
    private static final int PORCUPINE_FACTOR_MAX = 4;

    /** @param isStopped whether the program would have taken longer */
    private record Time(double seconds, boolean isStopped) {
        @Override
        public String toString() {
            return (isStopped ? "> " : "") + format(seconds) + " s";
        }
    }

    private final String launcher;
    private final Path file;

    private SpeedTable(String launcher, Path file) {
        this.launcher = launcher;
        this.file = file;
    }

    public static void main(String[] arguments) throws Exception {
        Path file = Files.createTempFile("binnacle-speed", ".txt");
        try {
            SpeedTable table = new SpeedTable(arguments[0], file);
            SpeedFiles.write(file, "register", USUAL_SIZE, SEED);
            table.command("register", 0); // the launcher may have to build its cache
            System.out.println(
                    "| history | calls | command | library | porcupine | ratio |\n|---|---|---|---|---|---|");
            for (int index = 2; index < arguments.length; index++) {
                table.compare(arguments[1], Path.of(arguments[index]));
            }
            for (String model : List.of("queue", "stack")) {
                table.time(model, List.of(LARGE_SIZE));
            }
            for (String model : Stream.concat(Signatures.names().stream(), Stream.of("etcd"))
                    .toList()) {
                table.time(model, List.of(USUAL_SIZE, 10 * USUAL_SIZE));
            }
        } finally {
            Files.delete(file);
        }
    }

    private void compare(String porcupine, Path original) throws IOException, InterruptedException {
        String name = String.valueOf(original.getFileName()).replace(".txt", "");
        int exitCode = name.endsWith("bad") ? 1 : 0;
        List<Integer> sizes = List.of(100_000, 500_000);
        List<Time> ours = new ArrayList<>();
        List<Time> theirs = new ArrayList<>();
        List<String> ratios = new ArrayList<>();
        for (int size : sizes) {
            SpeedFiles.repeat(original, file, size);
            Time own = command("key-value", exitCode);
            Time other = run(List.of(porcupine, file.toString()), exitCode, PORCUPINE_FACTOR_MAX * own.seconds);
            ours.add(own);
            theirs.add(other);
            ratios.add((other.isStopped ? "< " : "") + format(own.seconds / other.seconds));
        }
        printRow("porcupine's `" + name + "`", sizes, List.of(ours, List.of(), theirs, ratios));
    }

    private void time(String model, List<Integer> sizes)
            throws IOException, InterruptedException, MalformedHistoryException {
        List<Time> ofCommand = new ArrayList<>();
        List<Time> ofLibrary = new ArrayList<>();
        for (int size : sizes) {
            SpeedFiles.write(file, model, size, SEED);
            ofCommand.add(command(model, 0));
            ofLibrary.add(library(model));
        }
        printRow("`" + model + "`", sizes, List.of(ofCommand, ofLibrary, List.of(), List.of()));
    }

    private Time command(String model, int exitCode) throws IOException, InterruptedException {
        return run(
                List.of(launcher, "check", "--quiet", "--model", model, file.toString()), exitCode, Double.MAX_VALUE);
    }

    /** Reads and checks the file in this JVM, which has run the library before. Its compiler is not counted. */
    private Time library(String model) throws IOException, MalformedHistoryException {
        System.gc();
        long startNs = CpuClock.usedNs();
        Report report = Checker.report(file, CheckOptions.defaults().withModel(model));
        if (!report.isValid()) {
            throw new IllegalStateException(report.text());
        }
        return new Time((CpuClock.usedNs() - startNs) / 1e9, false);
    }

    private static Time run(List<String> command, int exitCode, double secondsMax)
            throws IOException, InterruptedException {
        double before = secondsOfChildren();
        Process process = new ProcessBuilder(command).redirectErrorStream(true).start();
        boolean isStopped = false;
        while (!process.waitFor(50, TimeUnit.MILLISECONDS)) {
            if (process.info().totalCpuDuration().orElse(Duration.ZERO).toMillis() > 1_000 * secondsMax) {
                process.destroyForcibly();
                isStopped = true;
            }
        }
        if (!isStopped && process.exitValue() != exitCode) {
            throw new IllegalStateException(
                    command + ": " + process.inputReader().readAllAsString());
        }
        return new Time(secondsOfChildren() - before, isStopped);
    }

    /** The fields {@code cutime} and {@code cstime}, which count the children that have ended. */
    private static double secondsOfChildren() throws IOException {
        String status = Files.readString(Path.of("/proc/self/stat"));
        String[] fields = status.substring(status.lastIndexOf(')') + 2).split(" ", -1);
        return (Long.parseLong(fields[13]) + Long.parseLong(fields[14])) / TICKS_PER_SECOND;
    }

    private static void printRow(String name, List<Integer> sizes, List<List<?>> cells) {
        StringBuilder row = new StringBuilder("| " + name + " | ");
        row.append(join(sizes.stream()
                .map(size -> String.format(Locale.ROOT, "%,d", size))
                .toList()));
        cells.forEach(cell -> row.append(" | ").append(join(cell)));
        System.out.println(row + " |");
    }

    private static String join(List<?> figures) {
        return String.join("; ", figures.stream().map(Object::toString).toList());
    }

    private static String format(double number) {
        return String.format(Locale.ROOT, number < 1 ? "%.2f" : "%.1f", number);
    }
}
