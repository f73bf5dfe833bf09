package dev.binnacle.testing.recording;

import dev.binnacle.checker.Verdict;
import dev.binnacle.checker.etcd.EtcdRequest;
import dev.binnacle.checker.etcd.EtcdResponse;
import dev.binnacle.checker.etcd.EtcdResponse.Result;
import dev.binnacle.checker.etcd.KeyValue;
import dev.binnacle.checker.etcd.Watch;
import dev.binnacle.checker.report.Report;
import dev.binnacle.checker.revisions.EtcdReport;
import dev.binnacle.etcd.api.LeaderResponse;
import dev.binnacle.history.HistoryBuilder;
import dev.binnacle.history.HistorySource;
import dev.binnacle.history.Nil;
import dev.binnacle.history.Outcome;
import dev.binnacle.history.Shape;
import dev.binnacle.testing.recording.CallMapper.Exchange;
import dev.binnacle.translation.CallReader;
import dev.binnacle.translation.ProtoReader;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.LongSupplier;

/** Builds the checker's history from the recorded calls and the changes of the store, and checks it. */
public final class HistoryVerifier {
    /** Stands in for the writers whose calls are not in the history. */
    private static final int CLUSTER_CLIENT = 0;

    private final HistoryBuilder history = new HistoryBuilder();
    private final List<Exchange> exchanges = new ArrayList<>();
    private final List<Watch> watches = new ArrayList<>();
    private final Map<RecordedCall, List<ConfirmedWatch>> filteredWatches = new LinkedHashMap<>();
    private final NavigableMap<Long, Long> seenNs =
            new TreeMap<>(); // when a response first had this revision or a later one
    private final NavigableMap<Long, List<EtcdRequest.Step>> changes;

    private final Map<String, Integer> unjudged = new TreeMap<>(); // the number of answered calls, by method

    private HistoryVerifier(List<RecordedCall> calls, ChangeLog log) {
        CallMapper mapper = new CallMapper(new CallReader(ProtoReader.BINARY, log.mayBeEtcd()));
        for (RecordedCall call : calls) {
            int exchangesBefore = exchanges.size();
            mapper.exchanges(call).stream()
                    .filter(each ->
                            !(each.request() instanceof EtcdRequest.Range range && isInSnapshot(range.at(), log)))
                    .forEach(exchanges::add);
            LockMapper.exchange(call).ifPresent(exchanges::add);
            if (exchanges.size() == exchangesBefore) {
                mapper.grantOrCompaction(call)
                        .ifPresent(request -> addUnanswered(call.connection, call.callNs, request));
            }
            if (call.method.equals("Election/Observe")) {
                call.responses(LeaderResponse.parser())
                        .forEach(leader -> seenNs.merge(LockRules.revisionOf(leader), call.returnNs(), Math::min));
            }
            int watchesLeftOut = WatchMapper.createdCount(call) - addFilteredWatches(call, log);
            for (Watch watch : WatchMapper.watches(call)) {
                watchesLeftOut -= isInSnapshot(watch.start(), log) ? 0 : 1;
                if (!watch.responses().isEmpty() && !isInSnapshot(watch.start(), log)) {
                    history.addDistinct(
                            call.connection,
                            call.callNs,
                            call.returnNs(),
                            new Shape("watch", Nil.NIL, watch, Nil.NIL, Outcome.OK));
                    watches.add(watch);
                    seenNs.merge(watch.lastRevision(), call.returnNs(), Math::min);
                }
            }
            boolean isJudged = exchanges.size() > exchangesBefore
                    || call.method.equals("Election/Observe")
                    || (call.method.equals("Watch/Watch") && watchesLeftOut == 0);
            if (!isJudged && (call.revision().isPresent() || isRefusedTransaction(call))) {
                unjudged.merge(call.method, 1, Integer::sum);
            }
        }
        exchanges.forEach(each -> seenNs.merge(each.response().revision(), each.returnNs(), Math::min));
        if (seenNs.isEmpty()) {
            throw new AssertionError("there is nothing to verify: none of the " + calls.size()
                    + " recorded calls is an answered call of keys, watches, leases, locks or elections");
        }
        long earliestNs = Long.MAX_VALUE;
        for (Map.Entry<Long, Long> seen : seenNs.descendingMap().entrySet()) {
            earliestNs = Math.min(earliestNs, seen.getValue());
            seen.setValue(earliestNs);
        }
        // A refusal has no revision, and may depend on a change that no response shows.
        boolean hasRefusal =
                exchanges.stream().anyMatch(each -> !each.response().error().isEmpty());
        changes = log.through(Math.max(seenNs.lastKey(), hasRefusal ? log.lastRevision() : 0));
    }

    /** The checker's model has no filters, so these watches are compared with the changes. Returns their number. */
    private int addFilteredWatches(RecordedCall call, ChangeLog log) {
        List<ConfirmedWatch> filtered = WatchMapper.filteredWatches(call).stream()
                .filter(each -> !isInSnapshot(each.watch().start(), log))
                .toList();
        for (ConfirmedWatch each : filtered) {
            filteredWatches.put(call, filtered);
            if (each.lastDue() > 0) {
                seenNs.merge(each.lastDue(), call.returnNs(), Math::min);
            }
        }
        return filtered.size();
    }

    private Optional<String> findWrongFilteredEvent() {
        return filteredWatches.entrySet().stream()
                .flatMap(call -> call.getValue().stream()
                        .flatMap(watch -> watch.findWrongEvent(changes).stream())
                        .map(sentence -> "Client " + call.getKey().connection + "'s " + sentence))
                .findFirst();
    }

    private static boolean isRefusedTransaction(RecordedCall call) {
        return call.method.equals("KV/Txn")
                && ProtoReader.refusal(call.status()).isPresent();
    }

    /** Of a snapshot only the last state is known. */
    private static boolean isInSnapshot(long revision, ChangeLog log) {
        return log.initialRevision() > 1 && revision > 0 && revision <= log.initialRevision();
    }

    /**
     * @param latestRevision asks the cluster for its revision
     * @return a phrase for each kind of response that was not judged
     * @throws AssertionError unless the history is linearizable, and locks and elections exclude each other
     */
    public static List<String> verify(
            List<RecordedCall> calls,
            ChangeLog log,
            LongSupplier latestRevision,
            boolean allowsStaleReads,
            Path pageDirectory,
            long seed) {
        HistoryVerifier verifier = new HistoryVerifier(calls, log);
        verifier.addOtherWriters();
        verifier.addOtherGrants(log.initialRevision() > 1);
        if (log.mayCompactUnrecorded()) {
            verifier.addOtherCompactions();
        }
        boolean hasStaleRead = verifier.addExchanges(allowsStaleReads);
        Report report = EtcdReport.of(verifier.history.build(HistorySource.of("cluster with seed " + seed, "grpc")
                .withModel("etcd")
                .withClock(true)));
        if (report.isValid()) {
            Report checked = report;
            report = new LockRules(calls, verifier.exchanges, new KeyLifetimes(verifier.changes), log, latestRevision)
                    .findViolation()
                    .or(verifier::findWrongFilteredEvent)
                    .map(sentence -> violation(checked, sentence))
                    .orElse(checked);
        }
        if (!report.isValid()) {
            String remedy = hasStaleRead
                    ? "\nA serializable read returned outdated data. Make the read linearizable, or use"
                            + " allowingStaleReads()."
                    : "";
            throw new AssertionError(report.withNotJudged(verifier.notJudged()).text() + remedy + "\nTimeline: "
                    + writePage(report, pageDirectory));
        }
        return verifier.notJudged();
    }

    private List<String> notJudged() {
        return unjudged.entrySet().stream()
                .map(each -> "the responses to " + each.getValue() + (each.getValue() == 1 ? " call of " : " calls of ")
                        + each.getKey())
                .toList();
    }

    private static Report violation(Report passed, String sentence) {
        Report.ReportHeader header = passed.header();
        return new Report(
                new Report.ReportHeader(header.title(), header.model(), Verdict.VIOLATION, header.checkNs()),
                passed.timeline(),
                List.of(sentence),
                Report.Core.none(),
                Report.Witness.none());
    }

    private static String writePage(Report report, Path directory) {
        try {
            Path page = Files.createTempFile(Files.createDirectories(directory), "history-", ".html");
            report.writePage(page);
            return page.toUri().toString();
        } catch (IOException e) {
            return "cannot be written: " + e;
        }
    }

    /**
     * Returns whether a serializable read was stale. It is added as a linearizable one, which the checker then
     * explains.
     */
    private boolean addExchanges(boolean allowsStaleReads) {
        boolean hasStaleRead = false;
        for (Exchange each : exchanges) {
            EtcdRequest request = each.request();
            if (!allowsStaleReads && isStale(each)) {
                request = linearizable(request);
                hasStaleRead = true;
            }
            add(each.client(), each.callNs(), each.returnNs(), request, each.response());
        }
        return hasStaleRead;
    }

    private static EtcdRequest linearizable(EtcdRequest read) {
        if (read instanceof EtcdRequest.Txn txn) {
            return new EtcdRequest.Txn(txn.compares(), txn.success(), txn.failure());
        }
        EtcdRequest.Range range = (EtcdRequest.Range) read;
        return new EtcdRequest.Range(
                range.key(), range.end(), 0, range.limit(), false, range.content(), range.selection());
    }

    /** Whether a serializable read missed a change of its keys that was complete at its call. */
    private boolean isStale(Exchange read) {
        if (!read.request().isSerializable() || !read.response().error().isEmpty()) {
            return false;
        }
        if (read.request() instanceof EtcdRequest.Txn txn) {
            return txn.compares().stream().anyMatch(compare -> misses(read, compare.key(), compare.end()))
                    || (read.response().succeeded() ? txn.success() : txn.failure())
                            .stream()
                                    .anyMatch(step ->
                                            step instanceof EtcdRequest.Get get && misses(read, get.key(), get.end()));
        }
        return read.request() instanceof EtcdRequest.Range range
                && range.at() == 0
                && misses(read, range.key(), range.end());
    }

    private boolean misses(Exchange read, String key, String end) {
        Watch keys = new Watch(key, end, 0, false, List.of());
        return changes.tailMap(read.response().revision(), false).entrySet().stream()
                .takeWhile(change -> firstSeenNs(change.getKey()) < read.callNs())
                .flatMap(change -> change.getValue().stream())
                .anyMatch(step -> keys.covers(
                        step instanceof EtcdRequest.Put put ? put.key() : ((EtcdRequest.Delete) step).key()));
    }

    private long firstSeenNs(long revision) {
        Map.Entry<Long, Long> seen = seenNs.ceilingEntry(revision);
        return seen == null ? Long.MAX_VALUE : seen.getValue();
    }

    /** Adds a write for each revision that has none: from the call of the write before it until it was first seen. */
    private void addOtherWriters() {
        Map<Long, Long> writeCallsNs = new HashMap<>();
        exchanges.stream()
                .filter(HistoryVerifier::hasWritten)
                .forEach(each -> writeCallsNs.put(each.response().revision(), each.callNs()));
        long callNs = 0;
        for (Map.Entry<Long, List<EtcdRequest.Step>> change : changes.entrySet()) {
            long revision = change.getKey();
            callNs = writeCallsNs.getOrDefault(revision, callNs);
            if (!writeCallsNs.containsKey(revision)) {
                List<Result> results = change.getValue().stream()
                        .map(step -> step instanceof EtcdRequest.Put
                                ? Result.NOTHING
                                : new Result(List.of(), KeyValue.UNSEEN, 1, null))
                        .toList();
                add(
                        CLUSTER_CLIENT,
                        callNs,
                        Math.max(callNs, firstSeenNs(revision)),
                        new EtcdRequest.Txn(List.of(), change.getValue(), List.of()),
                        new EtcdResponse(revision, true, results, ""));
            }
        }
    }

    private static boolean hasWritten(Exchange exchange) {
        EtcdResponse response = exchange.response();
        return response.error().isEmpty()
                && exchange.request() instanceof EtcdRequest.Txn txn
                && ((response.succeeded() ? txn.success() : txn.failure())
                                .stream().anyMatch(EtcdRequest.Put.class::isInstance)
                        || response.results().stream().anyMatch(result -> result.deleted() > 0));
    }

    private void add(int client, long callNs, long returnNs, EtcdRequest request, EtcdResponse response) {
        history.addDistinct(client, callNs, returnNs, new Shape("etcd", Nil.NIL, request, response, Outcome.OK));
    }

    /**
     * Adds the grants that no call shows: a snapshot has leases, the cluster grants one for a lock that names none, and
     * JSON requests are not recorded.
     */
    private void addOtherGrants(boolean hasSnapshot) {
        Set<Long> ungranted = new TreeSet<>();
        changes.values().stream()
                .flatMap(List::stream)
                .forEach(step -> ungranted.add(step instanceof EtcdRequest.Put put ? put.lease() : 0L));
        exchanges.forEach(each -> ungranted.add(
                switch (each.request()) {
                    case EtcdRequest.Revoke revoke -> revoke.lease();
                    case EtcdRequest.Grant grant -> grant.lease();
                    case EtcdRequest.Range _, EtcdRequest.Txn _, EtcdRequest.Compact _ -> 0L;
                }));
        ungranted.remove(0L);
        for (Exchange each : exchanges) {
            if (each.request() instanceof EtcdRequest.Grant grant
                    && each.response().error().isEmpty()
                    && !hasSnapshot) {
                ungranted.remove(grant.lease());
            }
        }
        ungranted.forEach(lease -> addUnanswered(CLUSTER_CLIENT, 0, new EtcdRequest.Grant(lease)));
    }

    /** Adds a possible compaction for each response that may show one. */
    private void addOtherCompactions() {
        Set<Long> revisions = new TreeSet<>();
        for (Exchange each : exchanges) {
            switch (each.request()) {
                case EtcdRequest.Compact(var at) -> revisions.add(at);
                case EtcdRequest.Range range
                when each.response().error().equals(EtcdResponse.COMPACTED) -> revisions.add(range.at() + 1);
                case EtcdRequest.Range _, EtcdRequest.Txn _, EtcdRequest.Grant _, EtcdRequest.Revoke _ -> {}
            }
        }
        for (Watch watch : watches) {
            revisions.add(watch.lastRevision());
            watch.responses().forEach(response -> revisions.add(response.compacted()));
        }
        revisions.remove(0L);
        revisions.forEach(revision -> addUnanswered(CLUSTER_CLIENT, 0, new EtcdRequest.Compact(revision)));
    }

    private void addUnanswered(int client, long callNs, EtcdRequest request) {
        history.addDistinct(client, callNs, callNs, new Shape("etcd", Nil.NIL, request, Nil.NIL, Outcome.UNKNOWN));
    }
}
