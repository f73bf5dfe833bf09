package dev.binnacle.checker.broker;

import static dev.binnacle.history.SkippedInput.count;

import dev.binnacle.checker.broker.Promise.Ordering;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.Queue;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Judges the history of a queue, without a search. A message is consumed by its acknowledgement or, in a queue that has
 * none, by its receive. Until then it may come any number of times, and an empty answer is never wrong.
 */
final class QueueJudge {
    /** An anomaly, unless a receive without an answer has taken the message before this time. */
    private record Suspicion(
            Anomaly anomaly, Object message, long before, Supplier<String> explanation, List<Integer> calls) {}

    private final Run run;
    private final Rules rules;
    private final Promise promise;
    private final Calls calls;
    private final Sends sends;
    private final Findings findings;
    private final Map<Object, List<Sighting>> receipts; // each in the order of the calls
    private final Map<Object, List<Sighting>> acks = new HashMap<>(); // likewise, also those without an answer

    QueueJudge(Run run, Rules rules, Calls calls, Sends sends, Findings findings) {
        this.run = run;
        this.rules = rules;
        this.promise = rules.promise();
        this.calls = calls;
        this.sends = sends;
        this.findings = findings;
        this.receipts = LinkedHashMap.newLinkedHashMap(calls.receipts.size());
    }

    void judge() {
        for (Sighting receipt : calls.receipts) {
            if (findings.addDelivery(sends, receipt.message(), receipt.call())) {
                addTo(receipts, receipt);
            }
        }
        calls.acks.forEach(ack -> addTo(acks, ack));
        receipts.forEach(this::findDuplicate);
        Map<Object, Object> followers = foremostFollowers();
        List<Suspicion> suspicions = findOvertaken(followers);
        List<Suspicion> proved = unexcused(suspicions);
        if (!proved.isEmpty()) {
            // In a queue that keeps no order, the other messages do not show when a missing one was due.
            suspicions.clear();
            followers = Map.of();
        }
        if (findings.requireDrains(calls)) {
            suspicions.addAll(findMissing(followers));
        }
        List<Suspicion> unexcused = unexcused(suspicions);
        Stream.concat(proved.stream(), unexcused.stream())
                .forEach(each -> findings.add(each.anomaly(), each.message(), each.explanation(), each.calls()));
        doubtExcuses(suspicions);
        noteExcused(Anomaly.LOST, suspicions, unexcused);
        noteExcused(Anomaly.REORDERED, suspicions, unexcused);
    }

    private static void addTo(Map<Object, List<Sighting>> byMessage, Sighting sighting) {
        byMessage.computeIfAbsent(sighting.message(), _ -> new ArrayList<>(1)).add(sighting);
    }

    private void doubtExcuses(List<Suspicion> suspicions) {
        long credible = Math.max(0, calls.unansweredReceives.size() - rules.futileCount());
        if (suspicions.size() > credible) {
            findings.addDoubt("the queue seems to have lost or reordered messages. " + suspicions.size()
                    + " are missing or late, such as "
                    + Findings.name(suspicions.getFirst().message()) + ", but only " + count(credible, "receive")
                    + " without an answer can well have taken one. "
                    + (calls.unansweredDrains.isEmpty()
                            ? "The others were refused; for a verdict, name ConnectException with noEffect"
                            : "Only a drain without a response can explain the others; give it more time"));
        }
    }

    private void noteExcused(Anomaly anomaly, List<Suspicion> suspicions, List<Suspicion> unexcused) {
        Predicate<Suspicion> isOfKind = each -> each.anomaly() == anomaly;
        long excused = suspicions.stream().filter(isOfKind).count()
                - unexcused.stream().filter(isOfKind).count();
        if (excused > 0) {
            findings.addNotJudged((anomaly == Anomaly.LOST
                            ? count(excused, "missing message") + ", which receives without an answer may have taken"
                            : "the order of " + count(excused, "message")
                                    + ", which receives without an answer may have got first")
                    + (unexcused.isEmpty() ? "" : ", or else as many of those above")
                    + (rules.nodeCount() > 0 ? "; noEffect can name the exceptions that rule this out" : ""));
        }
    }

    private List<Sighting> receiptsOf(Object message) {
        return receipts.getOrDefault(message, List.of());
    }

    /** The receive that has returned the message first. */
    private int arrival(Object message) {
        return Collections.min(receiptsOf(message), Comparator.comparingLong(each -> run.returnAt(each.call())))
                .call();
    }

    private void findDuplicate(Object message, List<Sighting> itsReceipts) {
        if (itsReceipts.size() == 1 && !rules.hasAcks()) {
            return;
        }
        List<Integer> consumptions = (rules.hasAcks() ? acks.getOrDefault(message, List.of()) : itsReceipts)
                .stream().map(Sighting::call).filter(run::isAnswered).toList();
        String consumed = rules.hasAcks() ? "was acknowledged by " : "was received by ";
        int copies = sends.count(message);
        int last = itsReceipts.getLast().call();
        if (consumptions.size() > copies) {
            int first = consumptions.getFirst();
            int surplus = consumptions.get(copies);
            Supplier<String> explanation = () -> consumed + run.by(first) + " and by " + run.by(surplus)
                    + (copies == 1 ? "" : ", more often than its " + copies + " sends allow");
            findings.add(Anomaly.DUPLICATED, message, explanation, List.of(first, surplus));
        } else if (consumptions.size() == copies && consumptions.stream().allMatch(each -> run.precedes(each, last))) {
            int first = consumptions.getLast();
            Supplier<String> explanation = () -> consumed + run.by(first) + ", and later received by " + run.by(last);
            findings.add(Anomaly.DUPLICATED, message, explanation, List.of(first, last));
        }
    }

    private Map<Object, Object> foremostFollowers() {
        Map<Object, Long> arrivals = new HashMap<>();
        if (promise.ordering() != Ordering.NONE) {
            receipts.keySet().forEach(message -> arrivals.put(message, run.returnAt(arrival(message))));
        }
        return sends.foremostFollowers(promise.ordering(), sends.messages(), arrivals);
    }

    private List<Suspicion> findOvertaken(Map<Object, Object> followers) {
        Map<Object, Suspicion> suspicions = new LinkedHashMap<>();
        boolean mayRedeliver = rules.hasAcks()
                || !promise.forbids(Anomaly.DUPLICATED)
                || receipts.entrySet().stream().anyMatch(each -> each.getValue().size() > sends.count(each.getKey()));
        followers.forEach((message, follower) -> {
            List<Sighting> late = receiptsOf(message);
            if (!late.isEmpty()
                    && run.precedes(arrival(follower), late.getFirst().call())) {
                suspicions.put(message, overtaken(message, follower, mayRedeliver));
            }
        });
        placesInDrains().forEach((drain, places) -> {
            List<Object> drained = places.keySet().stream()
                    .sorted(Comparator.comparingInt(sends::of))
                    .toList();
            sends.foremostFollowers(promise.ordering(), drained, places).forEach((message, follower) -> {
                if (places.getOrDefault(follower, 0L) < places.getOrDefault(message, 0L)) {
                    suspicions.putIfAbsent(message, overtaken(message, follower, mayRedeliver));
                }
            });
        });
        return new ArrayList<>(suspicions.values());
    }

    /** By drain: the places in its list of the messages that no other call can have received before it. */
    private Map<Integer, Map<Object, Long>> placesInDrains() {
        Map<Integer, Map<Object, Long>> places = new LinkedHashMap<>();
        if (promise.ordering() != Ordering.NONE) {
            receipts.forEach((message, all) -> {
                Sighting first = all.getFirst();
                if (first.hasOffset()
                        && all.stream()
                                .allMatch(each ->
                                        each.call() == first.call() || run.precedes(first.call(), each.call()))) {
                    places.computeIfAbsent(first.call(), _ -> new HashMap<>()).put(message, first.offset());
                }
            });
        }
        return places;
    }

    /** A delivery that nobody has seen explains a late message only if the queue may deliver that message again. */
    private Suspicion overtaken(Object message, Object follower, boolean mayRedeliver) {
        int early = arrival(follower);
        int late = receiptsOf(message).getFirst().call();
        return new Suspicion(
                Anomaly.REORDERED,
                message,
                mayRedeliver ? run.returnAt(early) : Long.MIN_VALUE,
                () -> "was sent by " + run.by(sends.of(message)) + " before " + Findings.name(follower)
                        + ", but that reached " + run.by(early) + " before it reached " + run.by(late),
                List.of(sends.of(message), sends.of(follower), late, early));
    }

    /** The last drain or, in a test that has none, the empty answer after which nobody has asked with success. */
    private OptionalInt findEnd() {
        int lastReceipt =
                calls.receipts.isEmpty() ? -1 : calls.receipts.getLast().call();
        return Stream.concat(
                        calls.drains.stream(),
                        calls.emptyReceives.stream()
                                .filter(empty -> rules.nodeCount() == 0
                                        && (lastReceipt < 0 || !run.precedes(empty, lastReceipt))))
                .mapToInt(Integer::intValue)
                .max();
    }

    /** A receive without an answer explains a missing message only if no acknowledgement was needed to remove it. */
    private List<Suspicion> findMissing(Map<Object, Object> followers) {
        OptionalInt end = findEnd();
        boolean mayBeDrained = !rules.hasAcks() && !calls.unansweredDrains.isEmpty();
        List<Object> unseen = new ArrayList<>();
        List<Suspicion> suspicions = new ArrayList<>();
        for (Object message : sends.messages()) {
            List<Sighting> seen = receiptsOf(message);
            int missing = Math.max(sends.confirmedCount(message), Math.min(1, seen.size()))
                    - (rules.hasAcks() ? acks.getOrDefault(message, List.of()) : seen).size();
            if (missing <= 0) {
                continue;
            }
            int known = seen.isEmpty() || !rules.hasAcks()
                    ? sends.of(message)
                    : seen.getLast().call();
            if (end.isEmpty() || mayBeDrained || !run.precedes(known, end.getAsInt())) {
                unseen.add(message);
                continue;
            }
            Object follower = followers.get(message);
            Suspicion lost = new Suspicion(
                    Anomaly.LOST,
                    message,
                    follower == null ? Run.NEVER : run.returnAt(arrival(follower)),
                    () -> explainLoss(message, known),
                    List.of(known, end.getAsInt()));
            if (rules.hasAcks() || rules.isTotalQueue() || !promise.forbidsLoss()) {
                findings.add(Anomaly.LOST, message, lost.explanation(), lost.calls());
            } else {
                suspicions.addAll(Collections.nCopies(missing, lost));
            }
        }
        findings.addUnseen(
                unseen,
                mayBeDrained
                        ? "A drain has no response, so it may have taken any of them; give it more time"
                        : "End the run with a drain that succeeds");
        return suspicions;
    }

    private String explainLoss(Object message, int known) {
        int seen = receiptsOf(message).size();
        if (seen > 0 && rules.hasAcks()) {
            return "reached " + run.by(known) + ", was not acknowledged, and never came again";
        }
        int unanswered = calls.unansweredReceives.size();
        return "was confirmed to " + run.by(known)
                + (seen == 0
                        ? ", and never received"
                        : ", and received only " + seen + " of " + sends.confirmedCount(message) + " times")
                + (rules.isTotalQueue() && unanswered > 0
                        ? ", unless by one of " + count(unanswered, "dequeue") + " without a response, which the model "
                                + Brokers.QUEUE + " accepts"
                        : "");
    }

    /**
     * Each receive without an answer can have taken one message, at any time after its call, and each such drain any
     * number. Serving the earliest deadline first excuses as many messages as any assignment can.
     */
    private List<Suspicion> unexcused(List<Suspicion> suspicions) {
        Queue<Integer> unanswered = new ArrayDeque<>(calls.unansweredReceives);
        long drainAt =
                calls.unansweredDrains.isEmpty() ? Long.MAX_VALUE : run.callAt(calls.unansweredDrains.getFirst());
        List<Suspicion> unexcused = new ArrayList<>();
        for (Suspicion each : suspicions.stream()
                .sorted(Comparator.comparingLong(Suspicion::before))
                .toList()) {
            if (!unanswered.isEmpty() && run.callAt(unanswered.element()) < each.before()) {
                unanswered.remove();
            } else if (drainAt > each.before()) {
                unexcused.add(each);
            }
        }
        return unexcused;
    }
}
