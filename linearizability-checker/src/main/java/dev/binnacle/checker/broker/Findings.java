package dev.binnacle.checker.broker;

import static dev.binnacle.history.SkippedInput.count;

import dev.binnacle.checker.Verdict;
import dev.binnacle.checker.report.HistoryTimeline;
import dev.binnacle.checker.report.Report;
import dev.binnacle.history.History;
import dev.binnacle.history.HistorySource;
import dev.binnacle.history.Shape;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** What has become of the messages of a run, and the verdict that follows. A message counts once for each anomaly. */
final class Findings {
    private static final int NAMED_MAX = 10;
    private static final int EXPLAINED_MAX = 3;
    private static final int MESSAGE_LENGTH_MAX = 60;

    /** For a test that plans its drains, and so can go on until it has that many. */
    private static final int DELIVERED_MIN = 10;

    /** @param calls those that show it, the wrong one last */
    private record Finding(Supplier<String> explanation, List<Integer> calls) {
        Report.Symptom asSymptom(Anomaly anomaly) {
            return new Report.Symptom(word(anomaly), calls.getFirst(), calls.getLast());
        }
    }

    private final long startNs = System.nanoTime();
    private final Run run;
    private final Rules rules;
    private final Promise promise;
    private final long calmSinceNs;
    private final Set<Object> delivered = new HashSet<>();
    private final Set<Object> deliveredAfterFailure = new HashSet<>();
    private final Map<Anomaly, Map<Object, Finding>> found = new EnumMap<>(Anomaly.class);
    private final List<String> notJudged = new ArrayList<>();
    private final List<String> doubts = new ArrayList<>();
    private int sentCount;
    private int confirmedCount;
    private int repeatedCount;
    private boolean hasDeliveredAfterFaults;

    Findings(Run run, Rules rules) {
        this.run = run;
        this.rules = rules;
        this.promise = rules.promise();
        this.calmSinceNs = run.history().source().notes().faults().stream()
                .mapToLong(HistorySource.Fault::endNs)
                .max()
                .orElse(Long.MIN_VALUE);
    }

    void addSends(Sends sends) {
        for (Object message : sends.messages()) {
            sentCount++;
            confirmedCount += sends.confirmedCount(message) > 0 ? 1 : 0;
            repeatedCount += sends.count(message) > 1 ? 1 : 0;
        }
    }

    /** Notes that a call has returned a message. Returns false if no send of the history explains that. */
    boolean addDelivery(Sends sends, Object message, int call) {
        if (rules.isTotalQueue() && sends.hasOnlyFailed(message)) {
            deliveredAfterFailure.add(message);
            return false;
        }
        Optional<String> reason = sends.whyInvented(message, call);
        if (reason.isPresent()) {
            add(Anomaly.INVENTED, message, () -> "reached " + run.by(call) + ", but " + reason.get(), List.of(call));
            return false;
        }
        delivered.add(message);
        hasDeliveredAfterFaults = hasDeliveredAfterFaults || run.history().callNs(sends.of(message)) >= calmSinceNs;
        return true;
    }

    /** @param explanation a sentence without its subject, which is the message */
    void add(Anomaly anomaly, Object message, Supplier<String> explanation, List<Integer> shownBy) {
        found.computeIfAbsent(anomaly, _ -> new LinkedHashMap<>())
                .putIfAbsent(message, new Finding(explanation, shownBy));
    }

    void addNotJudged(String phrase) {
        if (notJudged.size() < NAMED_MAX) {
            notJudged.add(phrase);
        }
    }

    /** Adds a reason why the run cannot pass. */
    void addDoubt(String reason) {
        doubts.add(reason);
    }

    /** Returns whether all planned drains have ended. If not, the run cannot pass. */
    boolean requireDrains(Calls calls) {
        boolean isDrained = calls.drains.size() >= rules.nodeCount();
        if (!isDrained) {
            addDoubt("the drain has ended at only " + calls.drains.size() + " of " + count(rules.nodeCount(), "node"));
        }
        return isDrained;
    }

    /** Notes confirmed messages that have not come, although nothing shows that they are gone. */
    void addUnseen(List<Object> messages, String reason) {
        if (!messages.isEmpty() && promise.forbidsLoss()) {
            addDoubt("no final read has shown " + count(messages.size(), "confirmed message") + ", such as "
                    + name(messages.getFirst()) + ". " + reason);
        }
    }

    /** Names a message, which may be of any length if it is invented. */
    static String name(Object message) {
        String text = Shape.text(message);
        return text.length() > MESSAGE_LENGTH_MAX ? text.substring(0, MESSAGE_LENGTH_MAX) + "..." : text;
    }

    Report report() {
        List<String> sentences = new ArrayList<>();
        List<Finding> violations = new ArrayList<>();
        List<Report.Symptom> symptoms = new ArrayList<>();
        found.forEach((anomaly, findings) -> {
            if (promise.forbids(anomaly)) {
                sentences.addAll(describe(anomaly, findings));
                violations.add(findings.values().iterator().next());
                findings.values().forEach(each -> symptoms.add(each.asSymptom(anomaly)));
            }
        });
        Optional<String> doubt =
                violations.isEmpty() ? doubts.stream().findFirst().or(this::tooLittle) : Optional.empty();
        doubt.ifPresent(reason -> sentences.add("Undecided: " + reason + "."));
        sentences.add(summary());
        Verdict verdict = !violations.isEmpty()
                ? Verdict.VIOLATION
                : doubt.isPresent() ? Verdict.UNDECIDED : Verdict.LINEARIZABLE;
        History history = run.history();
        return new Report(
                        new Report.ReportHeader(
                                history.source().name(),
                                rules.model(),
                                verdict,
                                System.nanoTime() - startNs,
                                promise.toString()),
                        HistoryTimeline.of(history),
                        sentences,
                        Report.Core.of(
                                        violations.isEmpty()
                                                ? List.of()
                                                : violations.getFirst().calls().stream()
                                                        .distinct()
                                                        .toList())
                                .withSymptoms(symptoms),
                        Report.Witness.none())
                .withJudgedCount(delivered.size())
                .withNotJudged(notJudged)
                .withNotJudged(notJudgedSends());
    }

    private List<String> notJudgedSends() {
        List<String> phrases = new ArrayList<>();
        if (repeatedCount > 0 && promise.ordering() != Promise.Ordering.NONE) {
            phrases.add("the order of " + count(repeatedCount, "message") + " with more than one send");
        }
        if (!deliveredAfterFailure.isEmpty()) {
            phrases.add(count(deliveredAfterFailure.size(), "message") + " that came although the enqueue had failed,"
                    + " which the model " + Brokers.QUEUE + " forbids");
        }
        return phrases;
    }

    private static List<String> describe(Anomaly anomaly, Map<Object, Finding> findings) {
        String names =
                findings.keySet().stream().limit(NAMED_MAX).map(Findings::name).collect(Collectors.joining(", "));
        String heading = anomaly.name().charAt(0) + word(anomaly).substring(1) + ": "
                + count(findings.size(), "message") + " (" + names + (findings.size() > NAMED_MAX ? ", ...)." : ").");
        Stream<String> explanations = findings.entrySet().stream()
                .limit(EXPLAINED_MAX)
                .map(each -> "  " + name(each.getKey()) + " "
                        + each.getValue().explanation().get() + ".");
        return Stream.concat(Stream.of(heading), explanations).toList();
    }

    private static String word(Anomaly anomaly) {
        return anomaly.name().toLowerCase(Locale.ROOT);
    }

    private String summary() {
        StringBuilder text = new StringBuilder("Messages: " + sentCount + " sent, " + confirmedCount + " confirmed, "
                + delivered.size() + " delivered");
        found.forEach((anomaly, findings) -> {
            if (!promise.forbids(anomaly)) {
                text.append(", " + findings.size() + " " + word(anomaly) + " as the promise allows");
            }
        });
        return text + ".";
    }

    /** A broker that delivers nothing keeps the promise of at most once, and has shown nothing. */
    private Optional<String> tooLittle() {
        if (rules.nodeCount() > 0 && delivered.size() < DELIVERED_MIN) {
            return Optional.of("a pass needs " + DELIVERED_MIN + " delivered messages");
        }
        if (delivered.isEmpty()) {
            return Optional.of("no write is shown to be stored: a run needs a message that is delivered");
        }
        return hasDeliveredAfterFaults
                ? Optional.empty()
                : Optional.of("no message that was sent after the faults has been delivered");
    }
}
