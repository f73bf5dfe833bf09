package dev.binnacle.backup.console;

import dev.binnacle.backup.read.Progress;
import java.io.PrintStream;
import java.util.Locale;
import java.util.function.LongConsumer;
import java.util.function.LongSupplier;

/** Prints a line every two seconds while work goes on, so quick work prints none. */
final class ConsoleProgress implements Progress {
    private static final long INTERVAL_MS = 2_000;
    private static final long BYTES_PER_MB = 1_000_000;

    private final PrintStream out;
    private final LongSupplier clockMs;
    private long printedMs;

    ConsoleProgress(PrintStream out, LongSupplier clockMs) {
        this.out = out;
        this.clockMs = clockMs;
        this.printedMs = clockMs.getAsLong();
    }

    @Override
    public LongConsumer begin(String work, long totalBytes) {
        long[] doneBytes = {0};
        return sizeBytes -> {
            doneBytes[0] += sizeBytes;
            if (clockMs.getAsLong() - printedMs >= INTERVAL_MS) {
                printedMs = clockMs.getAsLong();
                out.printf(
                        Locale.ROOT,
                        "%s: %,d of %,d MB (%d %%)%n",
                        work,
                        doneBytes[0] / BYTES_PER_MB,
                        totalBytes / BYTES_PER_MB,
                        100 * doneBytes[0] / Math.max(1, totalBytes));
            }
        };
    }
}
