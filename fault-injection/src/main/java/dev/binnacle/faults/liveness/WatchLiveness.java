package dev.binnacle.faults.liveness;

import dev.binnacle.checker.etcd.EtcdRequest;
import dev.binnacle.checker.etcd.KeyValue;
import dev.binnacle.checker.etcd.Watch;
import dev.binnacle.faults.client.WatchRecorder;
import dev.binnacle.faults.liveness.TimeLimit.WaitResult;
import dev.binnacle.faults.recording.RecordedClient;
import dev.binnacle.faults.recording.WaitingWatches;
import dev.binnacle.faults.recording.WaitingWatches.WaitingWatch;
import dev.binnacle.faults.store.Deviation;
import dev.binnacle.faults.workload.EtcdRequests;
import dev.binnacle.faults.workload.KubernetesWorkload;
import dev.binnacle.harness.nemesis.RunClock;
import dev.binnacle.reports.run.ValidatorResult;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Stream;

/**
 * Checks that watches deliver. Each member must confirm new watches and report a put and a deletion to them, the
 * watches of the workloads must catch up, and each member must answer a request for progress.
 */
public final class WatchLiveness {
    private static final int REPORTED_MAX = 3;

    /** etcd ignores a request for progress while a watch of the stream is behind, so a client has to repeat it. */
    private static final long PROGRESS_INTERVAL_NS = TimeUnit.MILLISECONDS.toNanos(250);

    private final FinalClients clients;
    private final RunClock clock;
    private final WaitingWatches watches;
    private final LivenessFindings findings = new LivenessFindings();
    private final Map<WatchRecorder, String> membersOfNewWatches = new LinkedHashMap<>();
    private long lastPutRevision;

    public WatchLiveness(FinalClients clients) {
        this.clients = clients;
        this.clock = clients.recorder().clock();
        this.watches = clients.recorder().waitingWatches();
    }

    public ValidatorResult check() {
        for (int member = 0; member < clients.memberCount() && findings.isEmpty(); member++) {
            watchNewKey(member);
        }
        awaitEvents();
        watches.omissions().forEach(findings::addViolation);
        boolean judgesProgress = !clients.recorder().api().accepted().contains(Deviation.PROGRESS);
        boolean isAnswered = true;
        for (int member = 0;
                judgesProgress && isAnswered && lastPutRevision > 0 && member < clients.memberCount();
                member++) {
            isAnswered = awaitProgress(member);
        }
        return findings.result(
                "watch-delivery",
                "After the faults, every open watch reported the confirmed writes "
                        + clients.limit().within()
                        + (judgesProgress ? ", and every member answered a request for progress." : "."),
                watches.completedCount());
    }

    /** Watches a range and a single key on one member, and writes through the next one. */
    private void watchNewKey(int member) {
        String key = FinalClients.PREFIX + member;
        try (RecordedClient ofRange = clients.of(member);
                RecordedClient ofKey = clients.of(member)) {
            long callNs = clock.nowNs();
            WatchRecorder range = WatchRecorder.open(
                    ofRange.connection(), FinalClients.PREFIX, EtcdRequests.end(FinalClients.PREFIX), 0);
            WatchRecorder single = WatchRecorder.open(ofKey.connection(), key, EtcdRequest.SINGLE, 0);
            WaitResult creation = clients.await(() -> Stream.of(range, single)
                    .allMatch(each -> each.isEnded() || each.createdNanoTime().isPresent()));
            String sentence = "A watch was never confirmed: after the faults, " + ofRange.member()
                    + " did not respond to its creation " + clients.limit().within() + ".";
            if (findings.require(creation, sentence) && putAndDelete(member + 1, key)) {
                Stream.of(range, single).forEach(each -> membersOfNewWatches.put(each, ofRange.member()));
                ofRange.handOver(range, callNs);
                ofKey.handOver(single, callNs);
            }
        }
    }

    /** Uses only requests that Kubernetes sends too. */
    private boolean putAndDelete(int member, String key) {
        try (RecordedClient client = clients.of(member)) {
            Optional<KeyValue> created = clients.repeat(
                            client,
                            "transaction",
                            () -> KubernetesWorkload.create(client, key, "w" + clock.nowNs()),
                            findings)
                    .flatMap(_ -> clients.repeat(client, "read", () -> client.call(EtcdRequests.get(key)), findings))
                    .flatMap(EtcdRequests::first);
            if (created.isEmpty()) {
                return false;
            }
            lastPutRevision = created.get().mod();
            EtcdRequest delete =
                    EtcdRequests.ifUnchanged(key, lastPutRevision, new EtcdRequest.Delete(key, EtcdRequest.SINGLE));
            return clients.repeat(client, "transaction", () -> client.call(delete), findings)
                    .isPresent();
        }
    }

    private void awaitEvents() {
        // A fault may have broken a connection without either side knowing. Only a watch whose connection has
        // carried a linearizable read is certain to have a member that can send its events.
        List<WaitingWatch> oldest =
                watches.stillWaiting().stream().limit(REPORTED_MAX).toList();
        List<WaitingWatch> connected =
                oldest.stream().filter(WatchLiveness::isConnected).toList();
        WaitResult wait = clients.await(() -> watches.stillWaiting().isEmpty());
        List<WaitingWatch> silent = watches.stillWaiting();
        if (!silent.isEmpty() && connected.stream().noneMatch(silent::contains)) {
            connected = silent.stream()
                    .limit(REPORTED_MAX)
                    .filter(WatchLiveness::isConnected)
                    .toList();
            wait = clients.await(() -> watches.stillWaiting().isEmpty());
            silent = watches.stillWaiting();
        }
        for (WaitingWatch watch : silent.stream().limit(REPORTED_MAX).toList()) {
            String sentence = watch.describeMissing() + " " + clients.limit().within() + " after the faults had ended.";
            if (connected.contains(watch)) {
                findings.require(wait, sentence);
            } else {
                findings.addUndecided(sentence + " Its connection may have been broken.");
            }
        }
        membersOfNewWatches.forEach((stream, member) -> {
            if (findings.isEmpty()
                    && stream.watch().responses().stream()
                            .allMatch(each -> each.events().isEmpty())) {
                findings.addUndecided(
                        "After the faults, " + member + " ended '" + stream.watch() + "' before its first event.");
            }
        });
    }

    private static boolean isConnected(WaitingWatch watch) {
        return watch.connection()
                .call(EtcdRequests.get(FinalClients.PREFIX + "absent"), RecordedClient.TIMEOUT_MS)
                .isOk();
    }

    private boolean awaitProgress(int member) {
        try (RecordedClient client = clients.of(member)) {
            long callNs = clock.nowNs();
            WatchRecorder stream = WatchRecorder.open(
                    client.connection(), FinalClients.PREFIX, EtcdRequests.end(FinalClients.PREFIX), lastPutRevision);
            AtomicLong nextRequestNs = new AtomicLong(callNs);
            WaitResult wait = clients.await(() -> {
                if (clock.nowNs() >= nextRequestNs.get()
                        && stream.createdNanoTime().isPresent()) {
                    nextRequestNs.set(clock.nowNs() + PROGRESS_INTERVAL_NS);
                    stream.requestProgress();
                }
                return stream.watch().responses().stream().anyMatch(Watch.Response::isProgress);
            });
            stream.close();
            client.record(stream.watch(), callNs);
            return findings.require(
                    wait,
                    "A client could not learn how far its watch had come: after the faults, " + client.member()
                            + " answered no request for progress "
                            + clients.limit().within()
                            + ". A store file accepts that with the line 'accept progress'.");
        }
    }
}
