package dev.binnacle.checker.cycles;

import dev.binnacle.checker.Verdict;
import dev.binnacle.checker.explain.EventPlace;
import dev.binnacle.checker.report.HistoryTimeline;
import dev.binnacle.checker.report.Report;
import dev.binnacle.history.History;
import dev.binnacle.history.Nil;
import dev.binnacle.history.Outcome;
import dev.binnacle.history.Shape;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/** Collects the findings for all independent keys of a history of transactions, and describes them. */
final class TransactionReport {
    private static final int EXAMPLES_MAX = 3;
    private static final int TEXT_LENGTH_MAX = 2_000;

    private final History history;
    private final ConsistencyModel required;
    private final boolean hasRepeatedValues;
    private final Map<String, List<Anomaly>> byName = new LinkedHashMap<>(); // with the operations of the history
    private final int[] positions;
    private Verdict verdict = Verdict.LINEARIZABLE;
    private boolean isListComplete = true;
    private String undecidedCause = "the search for an order of the versions ran out of time";

    TransactionReport(History history, ConsistencyModel required, boolean hasRepeatedValues) {
        this.history = history;
        this.required = required;
        this.hasRepeatedValues = hasRepeatedValues;
        this.positions = new int[history.size()];
        Arrays.fill(positions, -1);
    }

    void add(List<RecordedTransaction> part, Findings findings) {
        verdict = verdict.worse(findings.verdict());
        isListComplete &= findings.isListComplete();
        Set<List<Object>> seen = new HashSet<>(); // a transaction may show one anomaly in several of its steps
        for (Anomaly each : findings.anomalies()) {
            if (!seen.add(List.of(each.name(), each.description(), each.transactions(), each.reasons()))) {
                continue;
            }
            List<Integer> operations = each.transactions().stream()
                    .map(index -> part.get(index).operation())
                    .toList();
            byName.computeIfAbsent(each.name(), name -> new ArrayList<>())
                    .add(new Anomaly(each.name(), each.description(), operations, each.reasons()));
        }
        for (int position = 0; position < findings.order().length; position++) {
            positions[part.get(findings.order()[position]).operation()] = position;
        }
    }

    /** An order that does not replay is a bug of the search, and no pass. */
    void rejectWitness() {
        verdict = verdict.worse(Verdict.UNDECIDED);
        undecidedCause = "the order found does not replay; please report this history";
    }

    Report build(String model, long checkNs) {
        List<String> sentences = new ArrayList<>();
        if (verdict == Verdict.UNDECIDED) {
            sentences.addAll(undecided());
        }
        byName.values().forEach(anomalies -> describe(anomalies, sentences));
        if (!isListComplete) {
            sentences.add("There may be other anomalies; the search for cycles reached its limit.");
        }
        if (!byName.isEmpty()) {
            sentences.add(boundary());
        }
        if (verdict == Verdict.LINEARIZABLE) {
            sentences.add(pass());
        }
        List<Anomaly> examples =
                byName.values().stream().map(each -> each.get(0)).toList();
        List<Integer> core = Stream.concat(examples.stream().filter(each -> each.violates(required)), examples.stream())
                .findFirst()
                .map(Anomaly::transactions)
                .orElse(List.of());
        boolean hasOrder = verdict == Verdict.LINEARIZABLE && required.implies(ConsistencyModel.SERIALIZABLE);
        String guarantee = required == ConsistencyModel.STRICT_SERIALIZABLE ? "" : required.toString();
        return new Report(
                new Report.ReportHeader(history.source().name(), model, verdict, checkNs, guarantee),
                HistoryTimeline.of(history),
                sentences,
                Report.Core.of(core).withSymptoms(symptoms()),
                hasOrder ? new Report.Witness(positions, List.of()) : Report.Witness.none());
    }

    /** An anomaly shows when the last of its transactions has run. */
    private List<Report.Symptom> symptoms() {
        return byName.values().stream()
                .flatMap(List::stream)
                .filter(each -> each.violates(required) && !each.transactions().isEmpty())
                .map(each -> new Report.Symptom(
                        each.name(), Collections.min(each.transactions()), Collections.max(each.transactions())))
                .toList();
    }

    private String pass() {
        String allowed = byName.isEmpty() ? "" : "The model " + required + " allows them. ";
        if (required.implies(ConsistencyModel.SERIALIZABLE)) {
            return allowed + "An order of the transactions satisfies " + required
                    + " and explains every read; it was replayed.";
        }
        return allowed + "An order of the versions was found in which " + required + " holds.";
    }

    /** With unique values, single reads have shown all their anomalies, and only cycles can be hidden. */
    private List<String> undecided() {
        List<String> open = required.forbiddenAnomalies().stream()
                .filter(name -> hasRepeatedValues
                        || !isListComplete
                        || name.startsWith("G-")
                        || name.startsWith("G2")
                        || name.equals("lost-update"))
                .toList();
        return List.of(
                "Undecided: no anomaly found that " + required + " forbids, but " + undecidedCause + ".",
                "Not excluded: " + String.join(", ", open.isEmpty() ? required.forbiddenAnomalies() : open) + ".",
                "More time (--time-limit) may decide it; "
                        + (hasRepeatedValues ? "unique values" : "reads of every write") + " make it easier.");
    }

    private void describe(List<Anomaly> anomalies, List<String> sentences) {
        for (Anomaly anomaly : anomalies.subList(0, Math.min(EXAMPLES_MAX, anomalies.size()))) {
            sentences.add(anomaly.name() + ": " + anomaly.description() + ".");
            for (int index = 0; index < anomaly.transactions().size(); index++) {
                String reason = anomaly.reasons().isEmpty()
                        ? ""
                        : "  --" + anomaly.reasons().get(index) + "-->";
                sentences.add("  " + describe(anomaly.transactions().get(index)) + reason);
            }
        }
        if (anomalies.size() > EXAMPLES_MAX) {
            sentences.add("There are " + (anomalies.size() - EXAMPLES_MAX) + " more of the kind "
                    + anomalies.get(0).name() + ".");
        }
    }

    /** The result repeats the argument with the values that were read. */
    private String describe(int operation) {
        Shape shape = history.shape(operation);
        String text = shape.outcome() == Outcome.OK && shape.result() instanceof List
                ? new Shape(shape.function(), shape.key(), shape.result(), Nil.NIL, Outcome.OK).call()
                : shape.describe();
        return history.clientName(operation) + ": "
                + (text.length() > TEXT_LENGTH_MAX ? text.substring(0, TEXT_LENGTH_MAX) + " ..." : text) + " ("
                + EventPlace.interval(history, operation, false) + ")";
    }

    /** Only the required model is decided; the others may hide anomalies that only a search shows. */
    private String boundary() {
        List<ConsistencyModel> weakest = new ArrayList<>();
        List<ConsistencyModel> strongest = new ArrayList<>();
        for (ConsistencyModel model : ConsistencyModel.values()) {
            if (!model.forbidsAny(byName.keySet()) && !(verdict == Verdict.VIOLATION && model.implies(required))) {
                strongest.removeIf(model::implies);
                strongest.add(model);
            } else if (weakest.stream().noneMatch(model::implies)) {
                weakest.add(model);
            }
        }
        String others = " Not ruled out by this: " + (strongest.isEmpty() ? "none" : join(strongest)) + ".";
        return "Ruled out: " + join(weakest) + ", and all stronger models."
                + (byName.containsKey(Anomaly.NO_ORDER) ? "" : others);
    }

    private static String join(List<ConsistencyModel> models) {
        return String.join(", ", models.stream().map(ConsistencyModel::toString).toList());
    }
}
