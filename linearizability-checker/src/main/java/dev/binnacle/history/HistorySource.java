package dev.binnacle.history;

import java.util.List;
import java.util.Map;

/**
 * The origin of a history and what its format implies.
 *
 * @param name the file name, for messages
 * @param format for example {@code jepsen-edn}
 * @param model the specification that the format implies, or {@code ""} if it must be inferred from the operations
 * @param initial the initial value of a register
 * @param hasClock whether times are nanoseconds; otherwise they are line numbers
 * @param omissions what the file has and the history lacks, each as a phrase such as {@code 2 failed operations}
 */
public record HistorySource(
        String name,
        String format,
        String model,
        Object initial,
        boolean hasClock,
        List<String> omissions,
        Notes notes) {
    public HistorySource {
        omissions = List.copyOf(omissions);
    }

    /**
     * What a file says beside its operations.
     *
     * @param consistency the consistency model that applies unless an option names one; empty for the strictest
     * @param faults for the page; no verdict depends on them
     * @param doubts why the history cannot pass, each with its remedy: the reader has left out something that could
     *     change the verdict
     * @param showsSetUpWrite whether an operation reads what the file's set-up has written, which the history has as
     *     its initial state
     * @param facts what the test knows beside its calls and a model needs, such as the number of nodes to drain
     */
    public record Notes(
            String consistency,
            List<Fault> faults,
            List<String> doubts,
            boolean showsSetUpWrite,
            Map<String, Object> facts) {
        public static final Notes NONE = new Notes("", List.of(), List.of());

        public Notes {
            faults = List.copyOf(faults);
            doubts = List.copyOf(doubts);
            facts = Map.copyOf(facts);
        }

        public Notes(String consistency, List<Fault> faults, List<String> doubts, boolean showsSetUpWrite) {
            this(consistency, faults, doubts, showsSetUpWrite, Map.of());
        }

        public Notes(String consistency, List<Fault> faults, List<String> doubts) {
            this(consistency, faults, doubts, false);
        }
    }

    /** A fault that the test has injected, with times of the clock of the operations. */
    public record Fault(String text, long startNs, long endNs) {}

    /** The source of a history without notes. */
    public HistorySource(
            String name, String format, String model, Object initial, boolean hasClock, List<String> omissions) {
        this(name, format, model, initial, hasClock, omissions, Notes.NONE);
    }

    /** The source of a history that has everything that was recorded. */
    public HistorySource(String name, String format, String model, Object initial, boolean hasClock) {
        this(name, format, model, initial, hasClock, List.of());
    }

    public static HistorySource of(String name, String format) {
        return new HistorySource(name, format, "", Nil.NIL, false);
    }

    public HistorySource withModel(String newModel) {
        return new HistorySource(name, format, newModel, initial, hasClock, omissions, notes);
    }

    public HistorySource withInitial(Object newInitial) {
        return new HistorySource(name, format, model, newInitial, hasClock, omissions, notes);
    }

    public HistorySource withClock(boolean clock) {
        return new HistorySource(name, format, model, initial, clock, omissions, notes);
    }

    public HistorySource withOmissions(List<String> newOmissions) {
        return new HistorySource(name, format, model, initial, hasClock, newOmissions, notes);
    }

    public HistorySource withNotes(Notes newNotes) {
        return new HistorySource(name, format, model, initial, hasClock, omissions, newNotes);
    }

    /** Whether the format records which operation returned before another was called, and not only sessions. */
    public boolean hasRealTime() {
        return !format.equals(PlumeFormat.NAME) && !format.equals(JepsenEvents.COMPLETIONS_FORMAT);
    }

    /** Whether the format would show that a read is final. Jepsen's text and logs leave that out. */
    public boolean keepsFinalMarks() {
        return !format.equals("jepsen-text") && !format.equals("jepsen-log");
    }

    /** Whether a call and its completion have one field for their values, so that a write's completion repeats it. */
    public boolean repeatsArguments() {
        return format.startsWith("jepsen-") || format.equals("porcupine-kv");
    }
}
