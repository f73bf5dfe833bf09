package dev.binnacle.checker.etcd;

import dev.binnacle.checker.etcd.EtcdRequest.Compare;
import dev.binnacle.checker.etcd.EtcdRequest.Delete;
import dev.binnacle.checker.etcd.EtcdRequest.Get;
import dev.binnacle.checker.etcd.EtcdRequest.Put;
import dev.binnacle.checker.etcd.EtcdRequest.Step;
import dev.binnacle.checker.etcd.EtcdRequest.Txn;
import dev.binnacle.checker.etcd.EtcdResponse.Result;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * The latest state of a key space, and how requests change it. Revisions start at 1. A transaction that changes
 * anything takes the next revision for all its changes; one that changes nothing takes none (etcd API, "Revisions").
 *
 * <p>Mutable. {@link EtcdKeySpace} copies it for each step; the replay by revisions changes one instance.
 */
public final class EtcdState {
    private final TreeMap<String, KeyValue> keys;
    private final Set<Long> leases;
    private final Map<Long, Integer> keyCounts = new HashMap<>(); // by lease, only those with keys
    private final List<KeyChange> changes = new ArrayList<>(); // of the latest request
    private long revision = 1;
    private long compacted;

    /** A key before and after the latest request; {@code null} where it is absent. */
    public record KeyChange(
            String key, @Nullable KeyValue before, @Nullable KeyValue after) {}

    public EtcdState() {
        keys = new TreeMap<>();
        leases = new HashSet<>();
    }

    public EtcdState(InitialState initial) {
        this();
        revision = initial.revision();
        leases.addAll(initial.leases());
        initial.keys().forEach(each -> set(each.key(), each));
    }

    EtcdState(EtcdState other) {
        keys = new TreeMap<>(other.keys);
        leases = new HashSet<>(other.leases);
        keyCounts.putAll(other.keyCounts);
        revision = other.revision;
        compacted = other.compacted;
    }

    public long revision() {
        return revision;
    }

    long compacted() {
        return compacted;
    }

    boolean hasLease(long lease) {
        return leases.contains(lease);
    }

    public @Nullable KeyValue get(String key) {
        return keys.get(key);
    }

    /** Returns the changes of the latest request. */
    public List<KeyChange> changes() {
        return changes;
    }

    public void grant(long lease) {
        leases.add(lease);
    }

    void compact(long at) {
        compacted = Math.max(compacted, at);
    }

    /** Undoes the latest request, given its changes. */
    public void undo(List<KeyChange> last) {
        for (int index = last.size() - 1; index >= 0; index--) {
            KeyChange change = last.get(index);
            set(change.key, change.before);
        }
        revision -= last.isEmpty() ? 0 : 1;
    }

    /** Applies a transaction and returns the correct response. */
    public EtcdResponse transact(Txn txn) {
        return transact(txn, null);
    }

    /** Returns the correct response to a read or a transaction, and leaves the keys as they are. */
    public EtcdResponse answer(EtcdRequest request, EtcdResponse observed) {
        if (request instanceof EtcdRequest.Range range) {
            return new EtcdResponse(observed.revision(), true, List.of(run(range.asStep(), resultAt(observed, 0))), "");
        }
        EtcdResponse expected = transact((Txn) request, observed);
        undo(changes);
        return expected;
    }

    private static Result resultAt(EtcdResponse observed, int index) {
        return index < observed.results().size() ? observed.results().get(index) : Result.NOTHING;
    }

    /** Applies a transaction. Of the correct responses, returns the one that is closest to the observed one. */
    public EtcdResponse transact(Txn txn, @Nullable EtcdResponse observed) {
        changes.clear();
        boolean succeeded = succeeds(txn);
        List<Step> steps = succeeded ? txn.success() : txn.failure();
        for (Step step : steps) {
            if (step instanceof Put put && put.lease() != 0 && !leases.contains(put.lease())) {
                return EtcdResponse.error(revision, EtcdResponse.LEASE_NOT_FOUND);
            }
            if (step instanceof Put put && put.needsKey() && !keys.containsKey(put.key())) {
                return EtcdResponse.error(revision, EtcdResponse.KEY_NOT_FOUND);
            }
        }
        List<Result> results = new ArrayList<>(steps.size());
        for (Step step : steps) {
            results.add(run(step, observed == null ? null : resultAt(observed, results.size())));
        }
        revision += changes.isEmpty() ? 0 : 1;
        return new EtcdResponse(revision, succeeded, results, "");
    }

    /** Applies a single put without creating a response. */
    public void put(Put put) {
        changes.clear();
        change(put);
        revision++;
    }

    void revoke(long lease) {
        deleteKeysOf(lease);
        leases.remove(lease);
    }

    /** Deletes the keys of a lease at one revision; takes no revision if the lease has no keys. */
    public void deleteKeysOf(long lease) {
        changes.clear();
        keysOf(lease).forEach(each -> change(each.key(), null));
        revision += changes.isEmpty() ? 0 : 1;
    }

    private Result run(Step step, @Nullable Result observed) {
        if (step instanceof Put put) {
            KeyValue before = change(put);
            boolean isShown = put.wantsPrevious() || observed == null || observed.previous() != null;
            return isShown ? new Result(List.of(), KeyValue.UNSEEN, 0, before) : Result.NOTHING;
        }
        if (step instanceof Delete delete) {
            List<KeyValue> deleted =
                    List.copyOf(interval(delete.key(), delete.end()).values());
            deleted.forEach(each -> change(each.key(), null));
            return new Result(delete.wantsPrevious() ? deleted : List.of(), KeyValue.UNSEEN, deleted.size(), null);
        }
        Get get = (Get) step;
        return RangeResults.of(
                get, interval(get.key(), get.end()).values(), observed == null ? List.of() : observed.keyValues());
    }

    /** Returns the key before the put. */
    private @Nullable KeyValue change(Put put) {
        KeyValue before = keys.get(put.key());
        long next = revision + 1;
        long create = before == null ? next : before.create();
        long version = before == null ? 1 : before.version() + 1;
        String value = put.keepsValue() && before != null ? before.value() : put.value();
        long lease = put.keepsLease() && before != null ? before.lease() : put.lease();
        change(put.key(), new KeyValue(put.key(), value, create, next, version, lease));
        return before;
    }

    /** Returns the correct result of a read of this state. */
    public Result read(EtcdRequest.Range range) {
        return run(range.asStep(), null);
    }

    public Result range(String key, String end, long limit) {
        return run(new Get(key, end, limit), null);
    }

    private NavigableMap<String, KeyValue> interval(String key, String end) {
        if (end.equals("\0")) {
            return keys.tailMap(key, true);
        }
        if (end.equals(EtcdRequest.SINGLE)) {
            return keys.subMap(key, true, key, true);
        }
        return end.compareTo(key) <= 0 ? new TreeMap<>() : keys.subMap(key, true, end, false);
    }

    private void change(String key, @Nullable KeyValue after) {
        changes.add(new KeyChange(key, set(key, after), after));
    }

    /** Returns the key as it was before. */
    private @Nullable KeyValue set(String key, @Nullable KeyValue after) {
        KeyValue before = after == null ? keys.remove(key) : keys.put(key, after);
        if (before != null && before.lease() != 0) {
            keyCounts.computeIfPresent(before.lease(), (lease, count) -> count == 1 ? null : count - 1);
        }
        if (after != null && after.lease() != 0) {
            keyCounts.merge(after.lease(), 1, Integer::sum);
        }
        return before;
    }

    /** Whether any key is attached to the lease. */
    public boolean hasKeys(long lease) {
        return keyCounts.containsKey(lease);
    }

    /** Returns the keys that are attached to the lease, in order. */
    public List<KeyValue> keysOf(long lease) {
        return hasKeys(lease)
                ? keys.values().stream().filter(each -> each.lease() == lease).toList()
                : List.of();
    }

    /** Whether the transaction would take its success branch now. */
    public boolean succeeds(Txn txn) {
        for (Compare compare : txn.compares()) {
            if (!holds(compare)) {
                return false;
            }
        }
        return true;
    }

    private boolean holds(Compare compare) {
        if (compare.end().equals(EtcdRequest.SINGLE)) {
            return holds(compare, keys.get(compare.key()));
        }
        Collection<KeyValue> found = interval(compare.key(), compare.end()).values();
        return found.isEmpty() ? holds(compare, null) : found.stream().allMatch(each -> holds(compare, each));
    }

    private static boolean holds(Compare compare, @Nullable KeyValue found) {
        if (compare.target() == EtcdRequest.Target.VALUE) {
            // A compare with the value of a missing key is false for every relation.
            return found != null && satisfies(found.value().compareTo(compare.text()), compare.relation());
        }
        long stored = found == null
                ? 0
                : switch (compare.target()) {
                    case CREATE -> found.create();
                    case MOD -> found.mod();
                    case VERSION -> found.version();
                    case LEASE, VALUE -> found.lease();
                };
        return satisfies(Long.compare(stored, compare.number()), compare.relation());
    }

    private static boolean satisfies(int order, char relation) {
        return switch (relation) {
            case '=' -> order == 0;
            case '!' -> order != 0;
            case '<' -> order < 0;
            default -> order > 0;
        };
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof EtcdState that
                && revision == that.revision
                && compacted == that.compacted
                && keys.equals(that.keys)
                && leases.equals(that.leases);
    }

    @Override
    public int hashCode() {
        return Objects.hash(keys, revision, compacted);
    }

    @Override
    public String toString() {
        return "revision " + revision + " " + keys.values();
    }
}
