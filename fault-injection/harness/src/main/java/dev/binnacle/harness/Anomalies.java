package dev.binnacle.harness;

import dev.binnacle.checker.report.HistoryTimeline;
import dev.binnacle.checker.report.Report;
import dev.binnacle.harness.nemesis.RunClock;
import dev.binnacle.history.History;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.stream.IntStream;

/**
 * The anomalies of a run in time. Each has come about between two calls. A loss may show only in a final read, and then
 * the newest of the lost writes tells most: the later ones have survived.
 */
final class Anomalies {
    private static final int SHOWN_MAX = 2_000;
    private static final int TEXT_LENGTH_MAX = 120;

    /** @param atNs its return, or its start if it has none */
    record CallMark(String node, String client, String text, long atNs) {
        static CallMark of(History history, int call) {
            String text = history.shape(call).describe();
            return new CallMark(
                    CallCharts.nodeOf(history, call),
                    history.clientName(call),
                    text.length() > TEXT_LENGTH_MAX ? text.substring(0, TEXT_LENGTH_MAX) + " ..." : text,
                    timeOf(history, call));
        }
    }

    /** As {@link Report.Symptom}, for the page. */
    record Anomaly(String kind, CallMark contradicted, CallMark revealing) {}

    private final History history;
    private final List<Report.Symptom> symptoms; // in the order of the contradicted calls

    Anomalies(Report report, History read) {
        History checked = report.timeline() instanceof HistoryTimeline(History own) ? own : read;
        this.history = checked;
        this.symptoms = report.core().symptoms().stream()
                .sorted(Comparator.comparingLong(each -> timeOf(checked, each.contradicted())))
                .toList();
    }

    private static long timeOf(History history, int call) {
        return history.returnNs(call) == Long.MAX_VALUE ? history.callNs(call) : history.returnNs(call);
    }

    int count() {
        return symptoms.size();
    }

    boolean hasLosses() {
        return symptoms.stream().anyMatch(each -> each.kind().equals(Report.Symptom.LOST));
    }

    long countContradicted(long fromNs, long toNs) {
        return symptoms.stream()
                .mapToLong(each -> timeOf(history, each.contradicted()))
                .filter(atNs -> fromNs <= atNs && atNs < toNs)
                .count();
    }

    /** All, or an even sample with the first and the last. */
    List<Anomaly> shown() {
        int count = Math.min(count(), SHOWN_MAX);
        return IntStream.range(0, count)
                .mapToObj(index -> symptoms.get((int) ((long) index * (count() - 1) / Math.max(1, count - 1))))
                .map(each -> new Anomaly(
                        each.kind(), CallMark.of(history, each.contradicted()), CallMark.of(history, each.revealing())))
                .toList();
    }

    /** Says when the run has gone wrong, by the faults. Empty if it has no anomalies or no faults. */
    List<String> sentences(FaultTable faults) {
        List<String> sentences = new ArrayList<>();
        if (symptoms.isEmpty() || faults.rows().isEmpty()) {
            return sentences;
        }
        long firstNs = timeOf(history, symptoms.getFirst().contradicted());
        long lastNs = timeOf(history, symptoms.getLast().contradicted());
        long revealedNs = symptoms.stream()
                .mapToLong(each -> timeOf(history, each.revealing()))
                .min()
                .orElseThrow();
        if (count() == 1) {
            sentences.add("The anomaly contradicts a call at " + describe(lastNs, faults));
        } else {
            sentences.add(
                    "The first call that the " + count() + " anomalies contradict was at " + describe(firstNs, faults));
            sentences.add("The last of these calls was at " + describe(lastNs, faults));
        }
        sentences.add(
                (count() == 1 ? "It" : "The first anomaly") + " became visible at " + describe(revealedNs, faults));
        return sentences;
    }

    private static String describe(long atNs, FaultTable faults) {
        return RunClock.seconds(atNs) + ", " + faults.place(atNs) + ".";
    }
}
