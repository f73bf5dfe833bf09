package dev.binnacle.checker.etcd;

import dev.binnacle.history.History;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/**
 * The content of a store before the first request of a history. {@code HistorySource.withInitial} takes it. Nothing is
 * known about earlier revisions, or about which of them were compacted.
 *
 * @param leases the leases that exist; those of the keys are added
 */
public record InitialState(long revision, List<KeyValue> keys, Set<Long> leases) {
    /** A store that no request has changed. */
    public static final InitialState EMPTY = new InitialState(1, List.of(), Set.of());

    /** @throws IllegalArgumentException if no store can be in this state */
    public InitialState {
        if (revision < 1) {
            throw new IllegalArgumentException("the initial state needs a revision of at least 1, not " + revision);
        }
        Set<Long> allLeases = new HashSet<>(leases);
        Map<String, KeyValue> byKey = new TreeMap<>();
        for (KeyValue key : keys) {
            if (key.create() < 0 || key.version() < 0 || key.mod() < 1 || key.mod() > revision) {
                throw new IllegalArgumentException("the initial key " + key
                        + " needs create, version, and a mod from 1 to the initial revision " + revision);
            }
            long lease = key.lease() == KeyValue.UNSEEN ? 0 : key.lease();
            allLeases.add(lease);
            if (byKey.put(
                            key.key(),
                            new KeyValue(key.key(), key.value(), key.create(), key.mod(), key.version(), lease))
                    != null) {
                throw new IllegalArgumentException("the initial state has the key " + key.key() + " twice");
            }
        }
        allLeases.remove(0L);
        keys = List.copyOf(byKey.values());
        leases = Set.copyOf(allLeases);
    }

    /** Returns the state that the history starts with. */
    public static InitialState of(History history) {
        return history.source().initial() instanceof InitialState state ? state : EMPTY;
    }

    /**
     * Returns the first revision whose events are known. The first revision of an empty store is known to have none.
     */
    public long firstKnownChange() {
        return revision == 1 && keys.isEmpty() ? 1 : revision + 1;
    }

    /** Whether the response depends on what happened before this state, so that it cannot be judged. */
    @SuppressWarnings("ReferenceEquality") // a store that was found empty may have been compacted
    public boolean hides(EtcdRequest request, EtcdResponse response) {
        if (this == EMPTY) {
            return false;
        }
        if (request instanceof EtcdRequest.Compact compact) {
            return compact.at() <= revision && response.error().equals(EtcdResponse.COMPACTED);
        }
        long shown = request instanceof EtcdRequest.Range range && range.at() > 0
                ? range.at()
                : request.isSerializable() ? response.revision() : 0;
        return shown > 0 && shown < revision && !response.error().equals(EtcdResponse.FUTURE);
    }
}
