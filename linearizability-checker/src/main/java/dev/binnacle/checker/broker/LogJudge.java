package dev.binnacle.checker.broker;

import dev.binnacle.checker.broker.Calls.Fetch;
import dev.binnacle.history.History;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/**
 * Judges the history of a log, without a search. The drain of each node has read the whole log, and all that the
 * clients were told before must agree with it. In a test without drains, all fetches together stand for the log.
 * Offsets may have gaps, and a fetch may end early.
 */
final class LogJudge {
    private final Run run;
    private final History history;
    private final Promise promise;
    private final Calls calls;
    private final Sends sends;
    private final Findings findings;
    private final List<Fetch> fetches = new ArrayList<>(); // without invented messages

    LogJudge(Run run, Rules rules, Calls calls, Sends sends, Findings findings) {
        this.run = run;
        this.history = run.history();
        this.promise = rules.promise();
        this.calls = calls;
        this.sends = sends;
        this.findings = findings;
    }

    void judge() {
        calls.fetches.forEach(this::addFetch);
        List<Sighting> fetched =
                fetches.stream().flatMap(fetch -> fetch.entries().stream()).toList();
        List<Sighting> confirmed =
                calls.sends.stream().filter(send -> run.isAnswered(send.call())).toList();
        findDuplicates(fetched);
        findSwappedInOneCall(confirmed);
        boolean hasOnlyFetches = findings.requireDrains(calls) && calls.drains.isEmpty();
        List<Sighting> firstCopies =
                hasOnlyFetches ? compareWithFetches(confirmed, fetched) : compareWithDrains(confirmed, fetched);
        if (promise.forbidsLoss()) {
            findSkipped(firstCopies);
        }
    }

    /** Returns the first copy of each message in each drain. */
    private List<Sighting> compareWithDrains(List<Sighting> confirmed, List<Sighting> fetched) {
        Set<Integer> draining = calls.drains.stream().map(history::client).collect(Collectors.toSet());
        List<Sighting> earlier = new ArrayList<>(confirmed);
        fetched.stream()
                .filter(each -> history.marksFinalReads()
                        ? !history.isFinal(each.call())
                        : !draining.contains(history.client(each.call())))
                .forEach(earlier::add);
        Map<Integer, List<Sighting>> bySession =
                fetched.stream().collect(Collectors.groupingBy(each -> history.client(each.call())));
        List<Sighting> firstCopies = new ArrayList<>();
        for (int drained : calls.drains) {
            Map<Object, List<Sighting>> log = byMessage(bySession.getOrDefault(history.client(drained), List.of()));
            for (Sighting known : earlier) {
                if (!isInPlace(known, log)) {
                    Supplier<String> explanation =
                            () -> describe(known) + ", but the drain by " + run.by(drained) + " has not found it";
                    findings.add(Anomaly.LOST, known.message(), explanation, List.of(known.call(), drained));
                }
            }
            findOvertaken(log);
            log.values().forEach(copies -> firstCopies.add(copies.getFirst()));
        }
        return firstCopies;
    }

    /**
     * A confirmed message that nobody has fetched is lost if a later offset was fetched, and may still come otherwise.
     * Returns the first copy of each message.
     */
    private List<Sighting> compareWithFetches(List<Sighting> confirmed, List<Sighting> fetched) {
        Map<Object, List<Sighting>> log = byMessage(fetched);
        NavigableMap<Long, Sighting> byOffset = new TreeMap<>();
        for (Sighting entry : fetched) {
            Sighting first = byOffset.putIfAbsent(entry.offset(), entry);
            if (first != null && !first.message().equals(entry.message())) {
                addPassedOver(first, entry);
            }
        }
        List<Object> unseen = new ArrayList<>();
        for (Sighting send : confirmed) {
            if (!isInPlace(send, log)) {
                Map.Entry<Long, Sighting> later = send.hasOffset() ? byOffset.ceilingEntry(send.offset()) : null;
                if (later == null) {
                    unseen.add(send.message());
                } else {
                    addPassedOver(send, later.getValue());
                }
            }
        }
        findings.addUnseen(unseen, "Let the consumers read each log to its end");
        findOvertaken(log);
        return log.values().stream().map(List::getFirst).toList();
    }

    private void addPassedOver(Sighting lost, Sighting other) {
        Supplier<String> explanation = () -> describe(lost)
                + (other.offset() == lost.offset() ? ", but " : ", and never fetched, although ")
                + Findings.name(other.message()) + " " + describe(other);
        findings.add(Anomaly.LOST, lost.message(), explanation, List.of(lost.call(), other.call()));
    }

    private static Map<Object, List<Sighting>> byMessage(List<Sighting> entries) {
        return entries.stream()
                .collect(Collectors.groupingBy(Sighting::message, LinkedHashMap::new, Collectors.toList()));
    }

    private void addFetch(Fetch fetch) {
        List<Sighting> entries = new ArrayList<>(fetch.entries().size());
        Set<Sighting> distinct = new HashSet<>();
        List<Integer> shownBy = List.of(fetch.call());
        for (Sighting entry : fetch.entries()) {
            if (!distinct.add(entry)) {
                findings.add(Anomaly.DUPLICATED, entry.message(), () -> describe(entry) + ", twice", shownBy);
            } else if (findings.addDelivery(sends, entry.message(), fetch.call())) {
                long before = !entries.isEmpty()
                        ? entries.getLast().offset()
                        : fetch.continues() ? fetch.from() - 1 : Long.MIN_VALUE;
                if (before >= entry.offset()) {
                    findings.add(
                            Anomaly.REORDERED,
                            entry.message(),
                            () -> describe(entry) + ", after offset " + before,
                            shownBy);
                }
                entries.add(entry);
            }
        }
        fetches.add(new Fetch(fetch.call(), fetch.from(), fetch.continues(), entries));
    }

    private String describe(Sighting sighting) {
        return (isSend(sighting) ? "was confirmed to " : "was fetched by ")
                + run.by(sighting.call())
                + (sighting.hasOffset() ? " at offset " + sighting.offset() : "");
    }

    private boolean isSend(Sighting sighting) {
        return history.shape(sighting.call()).function().equals(Brokers.SEND);
    }

    private void findDuplicates(List<Sighting> fetched) {
        Map<Object, List<Sighting>> copies = new HashMap<>(); // one for each offset, up to the first surplus one
        for (Sighting entry : fetched) {
            List<Sighting> known = copies.computeIfAbsent(entry.message(), _ -> new ArrayList<>(1));
            if (!isAmong(entry, known) && known.size() <= sends.count(entry.message())) {
                known.add(entry);
                if (known.size() > sends.count(entry.message())) {
                    findings.add(
                            Anomaly.DUPLICATED,
                            entry.message(),
                            () -> describe(known.getFirst()) + ", and " + describe(entry),
                            List.of(known.getFirst().call(), entry.call()));
                }
            }
        }
    }

    private static boolean isAmong(Sighting sighting, List<Sighting> copies) {
        for (Sighting copy : copies) {
            if (copy.offset() == sighting.offset()) {
                return true;
            }
        }
        return false;
    }

    /** Returns false if the log lacks this copy of the message. A message that has only moved is noted here. */
    private boolean isInPlace(Sighting known, Map<Object, List<Sighting>> log) {
        List<Sighting> copies = log.get(known.message());
        if (copies == null || !known.hasOffset() || isAmong(known, copies)) {
            return copies != null;
        }
        if (sends.count(known.message()) > 1) {
            return false;
        }
        findings.add(
                Anomaly.REORDERED,
                known.message(),
                () -> describe(known) + ", but in the end it " + describe(copies.getFirst()) + " instead",
                List.of(known.call(), copies.getFirst().call()));
        return true;
    }

    private void findSwappedInOneCall(List<Sighting> confirmed) {
        for (int index = 1; index < confirmed.size() && promise.ordering() != Promise.Ordering.NONE; index++) {
            Sighting first = confirmed.get(index - 1);
            Sighting next = confirmed.get(index);
            if (first.call() == next.call() && next.hasOffset() && next.offset() < first.offset()) {
                Supplier<String> explanation = () -> describe(first) + ", but " + Findings.name(next.message())
                        + ", which follows it in that call, at offset " + next.offset();
                findings.add(Anomaly.REORDERED, first.message(), explanation, List.of(first.call()));
            }
        }
    }

    private void findOvertaken(Map<Object, List<Sighting>> log) {
        Map<Object, Long> offsets = new HashMap<>();
        log.forEach((message, copies) -> offsets.put(message, firstOffset(copies)));
        sends.foremostFollowers(promise.ordering(), sends.messages(), offsets).forEach((message, follower) -> {
            List<Sighting> copies = log.get(message);
            long early = offsets.getOrDefault(follower, Long.MAX_VALUE);
            if (copies != null && early < firstOffset(copies)) {
                findings.add(
                        Anomaly.REORDERED,
                        message,
                        () -> "was sent by " + run.by(sends.of(message)) + " before " + Findings.name(follower)
                                + ", but that is at offset " + early + ", and it " + describe(copies.getFirst()),
                        List.of(
                                sends.of(message),
                                sends.of(follower),
                                copies.getFirst().call()));
            }
        });
    }

    private static long firstOffset(List<Sighting> copies) {
        return copies.stream().mapToLong(Sighting::offset).min().orElseThrow();
    }

    /** A consumer goes on after the last offset of a fetch, so it never gets a message that the fetch has left out. */
    private void findSkipped(List<Sighting> firstCopies) {
        NavigableMap<Long, Map<Object, Sighting>> unreported = new TreeMap<>();
        firstCopies.forEach(entry -> unreported
                .computeIfAbsent(entry.offset(), _ -> new HashMap<>(2))
                .putIfAbsent(entry.message(), entry));
        for (Fetch fetch : fetches) {
            long last =
                    fetch.entries().stream().mapToLong(Sighting::offset).max().orElse(-1);
            if (fetch.entries().isEmpty() || last < fetch.from()) {
                continue;
            }
            long from = fetch.from() < 0 ? firstOffset(fetch.entries()) : fetch.from();
            Set<Object> returned =
                    fetch.entries().stream().map(Sighting::message).collect(Collectors.toSet());
            List<Sighting> skipped = unreported.subMap(from, true, last, true).values().stream()
                    .flatMap(byMessage -> byMessage.values().stream())
                    .filter(entry -> !returned.contains(entry.message()))
                    .toList();
            for (Sighting entry : skipped) {
                unreported.computeIfPresent(entry.offset(), (_, byMessage) -> {
                    byMessage.remove(entry.message());
                    return byMessage.isEmpty() ? null : byMessage;
                });
                findings.add(
                        Anomaly.LOST,
                        entry.message(),
                        () -> describe(entry) + ", but " + run.by(fetch.call()) + " got the offsets " + from + " to "
                                + last + " without it",
                        List.of(entry.call(), fetch.call()));
            }
        }
    }
}
