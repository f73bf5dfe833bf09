package dev.binnacle.checker.report;

import dev.binnacle.checker.Verdict;
import dev.binnacle.checker.explain.Attempt;
import dev.binnacle.history.SkippedInput;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;

/**
 * The verdict on one history with its explanation; the same for every method of checking.
 *
 * @param findings the explanation; computed on demand, as it may take longer than the check
 * @param witness the order that explains the history; computed on demand, as only the page shows it
 * @param notJudged what the verdict does not cover, each as a phrase such as {@code 2 failed operations}
 * @param judgedCount for a history that passed, the number of its results that could have been wrong; otherwise 0
 */
public record Report(
        ReportHeader header,
        Timeline timeline,
        Supplier<Findings> findings,
        Supplier<Witness> witness,
        List<String> notJudged,
        long judgedCount) {
    public Report {
        notJudged = List.copyOf(notJudged);
    }

    /** A report that does not count what was judged. */
    public Report(
            ReportHeader header,
            Timeline timeline,
            Supplier<Findings> findings,
            Supplier<Witness> witness,
            List<String> notJudged) {
        this(header, timeline, findings, witness, notJudged, 0);
    }

    /** A report whose verdict covers the whole history. */
    public Report(ReportHeader header, Timeline timeline, Supplier<Findings> findings, Supplier<Witness> witness) {
        this(header, timeline, findings, witness, List.of());
    }

    /** Returns the report with more that its verdict does not cover. */
    public Report withNotJudged(List<String> phrases) {
        List<String> all = new ArrayList<>(notJudged);
        all.addAll(phrases);
        return new Report(header, timeline, findings, witness, all, judgedCount);
    }

    public Report withJudgedCount(long count) {
        return new Report(header, timeline, findings, witness, notJudged, isValid() ? count : 0);
    }

    /** Returns the lines that follow the headline: the explanation, what was violated or judged, and what was not. */
    List<String> details() {
        List<String> lines =
                new ArrayList<>(isValid() && header.guarantee().isEmpty() ? List.of() : findings.get().sentences);
        if (verdict() == Verdict.VIOLATION) {
            lines.add("Violated: " + header.requirement() + ".");
        } else if (judgedCount > 0) {
            lines.add("Judged: " + SkippedInput.count(judgedCount, "result") + " that could have been wrong.");
        }
        lines.addAll(notJudgedSentences());
        return lines;
    }

    /**
     * The explanation of a verdict.
     *
     * @param sentences one a line; lines that start with two blanks are a list
     * @param core the operations that contradict each other
     */
    public record Findings(List<String> sentences, Core core) {}

    /** A report whose explanation is known already. */
    public Report(
            ReportHeader header, Timeline timeline, List<String> sentences, Core core, Supplier<Witness> witness) {
        this(header, timeline, known(new Findings(sentences, core)), witness);
    }

    private static Supplier<Findings> known(Findings findings) {
        return () -> findings;
    }

    /** The explanation, and then a sentence for each part of the history that was not judged. */
    public List<String> sentences() {
        List<String> sentences = new ArrayList<>(findings.get().sentences);
        sentences.addAll(notJudgedSentences());
        return sentences;
    }

    List<String> notJudgedSentences() {
        List<String> sentences = new ArrayList<>();
        for (String phrase : notJudged) {
            sentences.add("Not judged: " + phrase + ".");
        }
        return sentences;
    }

    public Core core() {
        return findings.get().core;
    }

    /** A report whose witness is known already. */
    public Report(ReportHeader header, Timeline timeline, List<String> sentences, Core core, Witness witness) {
        this(header, timeline, sentences, core, () -> witness);
    }

    /**
     * The facts of the first line.
     *
     * @param guarantee what was checked if it is not linearizability or strict serializability; otherwise empty
     */
    public record ReportHeader(String title, String model, Verdict verdict, long checkNs, String guarantee) {
        /** The header of a check for linearizability. */
        public ReportHeader(String title, String model, Verdict verdict, long checkNs) {
            this(title, model, verdict, checkNs, "");
        }

        private String requirement() {
            boolean hasTransactions = model.equals("list-append") || model.equals("multi-register");
            if (guarantee.isEmpty() && !hasTransactions) {
                return "linearizability of the model " + model;
            }
            return guarantee.contains("workload")
                    ? "the rule of the workload " + model
                    : "the consistency model " + (guarantee.isEmpty() ? "strict-serializable" : guarantee);
        }

        /**
         * The verdict as reports show it: {@code VALID} for a history that satisfies something else than
         * linearizability.
         */
        public String word() {
            return verdict == Verdict.LINEARIZABLE && !guarantee.isEmpty() ? "VALID" : verdict.name();
        }
    }

    public Verdict verdict() {
        return header.verdict();
    }

    /**
     * Whether the history passed: it is linearizable, or satisfies the consistency model or workload that was named.
     */
    public boolean isValid() {
        return verdict() == Verdict.LINEARIZABLE;
    }

    /** The verdict in one line. */
    public String headline() {
        return header.word() + "  " + header.title() + "  (" + SkippedInput.count(timeline.size(), "operation")
                + ", model " + header.model()
                + (header.guarantee().isEmpty() ? "" : ", " + header.guarantee())
                + ", " + DurationFormat.format(header.checkNs()) + ")";
    }

    /** The verdict and its explanation as text, as the command prints it. */
    public String text() {
        StringBuilder text = new StringBuilder(headline());
        for (String sentence : details()) {
            text.append("\n    ").append(sentence);
        }
        return text.toString();
    }

    /** Writes the report as one HTML page. */
    public void writePage(Path file) throws IOException {
        HtmlReport.write(file, this);
    }

    /** Writes the verdict with its explanation as JSON. */
    public void writeJson(Path file) throws IOException {
        JsonReport.write(file, List.of(this));
    }

    /**
     * The position of each operation in the order found, and the states around it.
     *
     * @param positions by operation: its position, or -1; empty if there is no order
     * @param states by operation: the state before and after it; empty if they were not computed
     */
    @SuppressWarnings("ArrayRecordComponent") // never compared
    public record Witness(int[] positions, List<String[]> states) {
        public static Witness none() {
            return new Witness(new int[0], List.of());
        }
    }

    /**
     * One thing that is wrong, between the two operations that tell when it has gone wrong.
     *
     * @param kind such as {@link #LOST} or {@code G-single}
     * @param contradicted the latest operation that the symptom contradicts, such as the write that is lost
     * @param revealing the first operation that shows the symptom
     */
    public record Symptom(String kind, int contradicted, int revealing) {
        public static final String LOST = "lost";
    }

    /**
     * The smallest set of operations found that no order explains.
     *
     * @param operations the numbers of the operations; empty if there is no violation
     * @param failing the operation at whose return no order is left, or -1
     * @param attempts the longest legal orders of the operations
     * @param base the state before them
     * @param blamed the operation without which the history would be correct, or -1
     * @param symptoms all that the check has found, also outside these operations
     */
    public record Core(
            List<Integer> operations,
            int failing,
            List<Attempt> attempts,
            String base,
            int blamed,
            List<Symptom> symptoms) {
        /** A core whose only symptom is its failing operation. */
        public Core(List<Integer> operations, int failing, List<Attempt> attempts, String base, int blamed) {
            this(operations, failing, attempts, base, blamed, symptomsOf(operations, failing));
        }

        private static List<Symptom> symptomsOf(List<Integer> operations, int failing) {
            int contradicted = operations.stream()
                    .filter(operation -> operation != failing)
                    .max(Integer::compare)
                    .orElse(failing);
            return failing < 0 ? List.of() : List.of(new Symptom("impossible result", contradicted, failing));
        }

        /** Returns this core with these symptoms, unless there are none. */
        public Core withSymptoms(List<Symptom> all) {
            return all.isEmpty() ? this : new Core(operations, failing, attempts, base, blamed, List.copyOf(all));
        }

        public Core(List<Integer> operations, int failing, List<Attempt> attempts, String base) {
            this(operations, failing, attempts, base, -1);
        }

        public static Core none() {
            return of(List.of());
        }

        /** A core that fails at its last operation, without attempts. */
        public static Core of(List<Integer> operations) {
            int failing = operations.isEmpty() ? -1 : operations.getLast();
            return new Core(operations, failing, List.of(), "");
        }
    }
}
