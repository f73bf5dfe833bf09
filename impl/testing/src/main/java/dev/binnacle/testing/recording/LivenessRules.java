package dev.binnacle.testing.recording;

import dev.binnacle.checker.etcd.EtcdRequest;
import dev.binnacle.etcd.api.KeyValue;
import dev.binnacle.etcd.api.LeaseGrantResponse;
import dev.binnacle.etcd.api.LockRequest;
import dev.binnacle.translation.ProtoReader;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** What a cluster without faults still owes its clients: events, the end of leases, and locks that are free. */
public final class LivenessRules {
    /**
     * Something that must happen.
     *
     * @param extraNs the time that it may take beyond the limit
     */
    public record Obligation(String sentence, long extraNs) {}

    private final NavigableMap<Long, List<EtcdRequest.Step>> changes;
    private final long startNs;

    /**
     * @param revision of the store when the check begins; later changes are not due
     * @param startNs that instant on the clock of the calls
     */
    public LivenessRules(ChangeLog log, long revision, long startNs) {
        this(log.through(revision).tailMap(log.initialRevision(), false), startNs);
    }

    LivenessRules(NavigableMap<Long, List<EtcdRequest.Step>> changes, long startNs) {
        this.changes = changes;
        this.startNs = startNs;
    }

    /** @param keys all that a linearizable read has just returned */
    public List<Obligation> outstanding(List<RecordedCall> calls, List<KeyValue> keys) {
        Stream<String> ofCalls = calls.stream()
                .filter(call -> call.callNs <= startNs && call.isOpen())
                .flatMap(call -> call.method.equals("Watch/Watch") ? ofWatches(call) : ofLock(call, keys).stream());
        return Stream.concat(ofCalls.map(sentence -> new Obligation(sentence, 0)), ofLeases(calls, keys))
                .toList();
    }

    private Stream<String> ofWatches(RecordedCall call) {
        if (WatchMapper.hasUnconfirmedWatch(call)) {
            return Stream.of("A watch of client " + call.connection + " was never confirmed");
        }
        return WatchMapper.liveWatches(call).stream()
                .flatMap(live -> firstMissing(live).stream()
                        .map(revision -> "Client " + call.connection + "'s '" + live.watch()
                                + "' did not get the event of revision " + revision));
    }

    private Optional<Long> firstMissing(ConfirmedWatch live) {
        Set<Long> received = live.watch().responses().stream()
                .flatMap(response -> response.events().stream())
                .map(event -> event.keyValue().mod())
                .collect(Collectors.toSet());
        return changes.entrySet().stream()
                .filter(change -> change.getKey() >= live.firstRevision() && !received.contains(change.getKey()))
                .filter(change -> change.getValue().stream().anyMatch(live::wants))
                .map(Map.Entry::getKey)
                .findFirst();
    }

    /** The key of a request is the name and the lease in hexadecimal, and the oldest key of a name holds the lock. */
    private static Optional<String> ofLock(RecordedCall call, List<KeyValue> keys) {
        if (!List.of("Lock/Lock", "Election/Campaign").contains(call.method)
                || call.revision().isPresent()) {
            return Optional.empty();
        }
        // A request for an election has its name and its lease in the same fields.
        return call.request(LockRequest.parser()).flatMap(request -> {
            String prefix = ProtoReader.BINARY.text(request.getName()) + "/";
            return keys.stream()
                    .filter(key -> ProtoReader.BINARY.text(key.getKey()).startsWith(prefix))
                    .min(Comparator.comparingLong(KeyValue::getCreateRevision))
                    .map(oldest -> ProtoReader.BINARY.text(oldest.getKey()))
                    .filter(oldest -> oldest.equals(prefix + Long.toHexString(request.getLease())))
                    .map(own -> "Client " + call.connection + "'s " + call.method + " did not return, although its key "
                            + own + " was the first in the queue");
        });
    }

    /** A new leader starts the time to live of every lease anew, so a lease gets that time once more. */
    private Stream<Obligation> ofLeases(List<RecordedCall> calls, List<KeyValue> keys) {
        Map<Long, Long> ttlsNs = new HashMap<>();
        Map<Long, Long> renewalsNs = new HashMap<>();
        for (RecordedCall call : calls) {
            if (call.method.equals(CallMapper.GRANT)) {
                call.response(LeaseGrantResponse.parser()).ifPresent(grant -> {
                    ttlsNs.put(grant.getID(), TimeUnit.SECONDS.toNanos(grant.getTTL()));
                    renewalsNs.merge(grant.getID(), call.returnNs(), Math::max);
                });
            } else if (call.method.equals(CallMapper.KEEP_ALIVE)) {
                call.lastRenewalsNs().forEach((lease, renewedNs) -> renewalsNs.merge(lease, renewedNs, Math::max));
            }
        }
        return keys.stream()
                .filter(key -> startNs - renewalsNs.getOrDefault(key.getLease(), startNs)
                        > ttlsNs.getOrDefault(key.getLease(), Long.MAX_VALUE))
                .map(key -> new Obligation(
                        "The key " + ProtoReader.BINARY.text(key.getKey()) + " of the expired lease " + key.getLease()
                                + " did not disappear",
                        ttlsNs.getOrDefault(key.getLease(), 0L)));
    }
}
