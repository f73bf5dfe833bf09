package dev.binnacle.faults;

import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.function.Supplier;

/**
 * Prints the progress of a run: on a terminal one line that is updated every second, elsewhere a new line every ten
 * seconds.
 */
final class ProgressPrinter {
    private static final boolean IS_TERMINAL = isTerminal();
    private static final long INTERVAL_MS = IS_TERMINAL ? 1_000 : 10_000;
    private static final String CLEAR_LINE = "\r\033[K";

    private final PrintStream out;
    private final String prefix;
    private final Supplier<String> state;
    private final Thread thread = new Thread(this::printUntilInterrupted, "progress");

    private ProgressPrinter(PrintStream out, String prefix, Supplier<String> state) {
        this.out = out;
        this.prefix = prefix;
        this.state = state;
        thread.setDaemon(true);
    }

    /** Reads the target of the output from /proc, since {@code System.console()} also needs a terminal as input. */
    private static boolean isTerminal() {
        try {
            String output = Files.readSymbolicLink(Path.of("/proc/self/fd/1")).toString();
            return output.startsWith("/dev/pts/") || output.startsWith("/dev/tty");
        } catch (IOException e) {
            return false;
        }
    }

    static ProgressPrinter start(PrintStream out, String prefix, Supplier<String> state) {
        ProgressPrinter progress = new ProgressPrinter(out, prefix, state);
        progress.thread.start();
        return progress;
    }

    private void printUntilInterrupted() {
        try {
            while (true) {
                Thread.sleep(INTERVAL_MS);
                if (IS_TERMINAL) {
                    out.print(CLEAR_LINE + prefix + state.get());
                    out.flush();
                } else {
                    out.println(prefix + state.get());
                }
            }
        } catch (InterruptedException e) {
            if (IS_TERMINAL) {
                out.print(CLEAR_LINE);
                out.flush();
            }
        }
    }

    void stop() {
        thread.interrupt();
        try {
            thread.join();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
