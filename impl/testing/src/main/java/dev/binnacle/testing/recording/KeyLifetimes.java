package dev.binnacle.testing.recording;

import dev.binnacle.checker.etcd.EtcdRequest;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;

/** When each key was created and deleted, from the changes of all revisions. */
final class KeyLifetimes {
    static final long NEVER = Long.MAX_VALUE;

    /** A key from its creation to its deletion. */
    static final class Lifetime {
        final String key;
        final long created;
        final Map<Long, String> values = new HashMap<>(); // by the revision of the put
        long lease;
        long deleted = NEVER;

        Lifetime(String key, long created) {
            this.key = key;
            this.created = created;
        }
    }

    private final NavigableMap<String, NavigableMap<Long, Lifetime>> byKey = new TreeMap<>();

    /** By prefix and revision: of the keys that were created up to then, the one that was deleted last. */
    private final Map<String, NavigableMap<Long, Lifetime>> lastToEnd = new HashMap<>();

    KeyLifetimes(NavigableMap<Long, List<EtcdRequest.Step>> changes) {
        changes.forEach((revision, steps) -> steps.forEach(step -> add(revision, step)));
    }

    private void add(long revision, EtcdRequest.Step step) {
        switch (step) {
            case EtcdRequest.Put put -> {
                Lifetime lifetime = at(put.key(), revision).orElseGet(() -> new Lifetime(put.key(), revision));
                lifetime.values.put(revision, put.value());
                lifetime.lease = put.lease();
                byKey.computeIfAbsent(put.key(), each -> new TreeMap<>()).put(lifetime.created, lifetime);
            }
            case EtcdRequest.Delete delete ->
                at(delete.key(), revision).ifPresent(lifetime -> lifetime.deleted = revision);
            case EtcdRequest.Get _ -> {}
        }
    }

    /** Returns the key if it existed at the revision. */
    Optional<Lifetime> at(String key, long revision) {
        return Optional.ofNullable(byKey.get(key))
                .map(lifetimes -> lifetimes.floorEntry(revision))
                .map(Map.Entry::getValue)
                .filter(lifetime -> lifetime.deleted > revision);
    }

    /** Of the keys with the prefix that are older than this one, returns the one that was deleted last or never. */
    Optional<Lifetime> lastPredecessor(String prefix, Lifetime lifetime) {
        return Optional.ofNullable(
                        lastToEnd.computeIfAbsent(prefix, this::queue).lowerEntry(lifetime.created))
                .map(Map.Entry::getValue);
    }

    private NavigableMap<Long, Lifetime> queue(String prefix) {
        NavigableMap<Long, Lifetime> queue = new TreeMap<>();
        byKey.subMap(prefix, prefix + Character.MAX_VALUE).values().stream()
                .flatMap(lifetimes -> lifetimes.values().stream())
                .sorted(Comparator.comparingLong(lifetime -> lifetime.created))
                .forEachOrdered(lifetime -> {
                    if (queue.isEmpty() || queue.lastEntry().getValue().deleted < lifetime.deleted) {
                        queue.put(lifetime.created, lifetime);
                    }
                });
        return queue;
    }
}
