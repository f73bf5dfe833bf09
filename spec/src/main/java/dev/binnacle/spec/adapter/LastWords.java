package dev.binnacle.spec.adapter;

import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;

/** Finds the failed assertion in what a process has written to standard error since its newest request. */
final class LastWords {
    /** As C, Rust, Go, Python and Java report one. Lines of stack traces are indented, or have a call. */
    private static final Pattern ASSERTION =
            Pattern.compile("(?i)^(?!\\s).*?\\b(assert\\w*+|panic\\w*+|fatal|check failed)(?![\\w(]|\\.\\w)");

    /** By the exit code of a process that they end. Others, such as SIGKILL, come from outside. */
    private static final Map<Integer, String> FATAL_SIGNALS =
            Map.of(132, "SIGILL", 133, "SIGTRAP", 134, "SIGABRT", 135, "SIGBUS", 136, "SIGFPE", 139, "SIGSEGV");

    private String assertion = "";
    private String place = "";
    private boolean isContinued;

    /** The newest line but for a shell's notice. A check of any other form prints that before it aborts. */
    private String newest = "";

    synchronized void clear() {
        assertion = "";
        place = "";
        isContinued = false;
    }

    synchronized void add(String line) {
        newest = line.isBlank() || line.contains("Abort") ? newest : line.strip();
        if (isContinued) {
            assertion += " " + line.strip();
            isContinued = false;
        } else if (assertion.isEmpty() && line.startsWith("  File \"")) {
            place = " (" + line.strip().replaceFirst("\".*/", "\"") + ")";
        } else if (assertion.isEmpty() && ASSERTION.matcher(line).find()) {
            assertion = line.strip()
                            .replaceFirst("^thread '.*?' (\\(\\d+\\) )?", "")
                            .replaceAll("(?<!\\S)/\\S*/", "")
                    + place;
            isContinued = place.isEmpty() && (line.endsWith(":") || line.endsWith("Error"));
        }
    }

    /** What the process has died of; empty if it has just ended. */
    synchronized Optional<String> causeOf(int exitCode) {
        String signal = FATAL_SIGNALS.get(exitCode);
        boolean hasEndedItself = signal != null || (exitCode > 0 && exitCode < 128);
        return hasEndedItself && !assertion.isEmpty()
                ? Optional.of(assertion)
                : Optional.ofNullable(signal)
                        .map(name -> "the signal " + name
                                + (name.equals("SIGABRT") && !newest.isEmpty() ? " after: " + newest : ""));
    }
}
