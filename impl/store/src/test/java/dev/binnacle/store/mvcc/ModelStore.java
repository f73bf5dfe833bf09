package dev.binnacle.store.mvcc;

import dev.binnacle.store.ApplyResult;
import dev.binnacle.store.Event;
import dev.binnacle.store.KeyRange;
import dev.binnacle.store.MvccKeyValue;
import dev.binnacle.store.Result;
import dev.binnacle.store.StoreError;
import dev.binnacle.store.StoreResponse;
import dev.binnacle.store.command.AuthCommand;
import dev.binnacle.store.command.Command;
import dev.binnacle.store.command.Compare;
import dev.binnacle.store.command.RangeQuery;
import dev.binnacle.store.command.TxnOp;
import dev.binnacle.store.storage.EtcdRecordCodec;
import java.io.ByteArrayOutputStream;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.zip.CRC32C;
import org.jspecify.annotations.Nullable;

/**
 * A simple model of the key space: it stores a complete map for each revision. A compaction only makes old revisions
 * unreadable.
 */
public final class ModelStore {
    private static final byte[] EMPTY = {};

    /** The map of each revision; the list index is the revision. */
    private final List<SortedMap<byte[], MvccKeyValue>> states = new ArrayList<>();

    private final List<List<Event>> history = new ArrayList<>();
    private final SortedMap<Long, long[]> leases = new TreeMap<>();
    private long compactRevision = -1;

    // State of the command that is being applied.
    private SortedMap<byte[], MvccKeyValue> newState = emptyMap();
    private List<Event> events = new ArrayList<>();

    public ModelStore() {
        for (int revision = 0; revision <= 1; revision++) {
            states.add(emptyMap());
            history.add(List.of());
        }
    }

    private ModelStore(ModelStore original) {
        states.addAll(original.states);
        history.addAll(original.history);
        original.leases.forEach((id, times) -> leases.put(id, times.clone()));
        compactRevision = original.compactRevision;
    }

    public ModelStore copy() {
        return new ModelStore(this);
    }

    public long revision() {
        return states.size() - 1L;
    }

    public long compactRevision() {
        return compactRevision;
    }

    public List<Event> events(long revision) {
        return history.get((int) revision);
    }

    public @Nullable MvccKeyValue at(long revision, byte[] key) {
        return states.get((int) revision).get(key);
    }

    public ApplyResult apply(Command command) {
        newState = copyOf(states.get((int) revision()));
        events = new ArrayList<>();
        Result result = execute(command);
        if (!events.isEmpty()) {
            states.add(newState);
            history.add(events);
        }
        return new ApplyResult(new StoreResponse(revision(), result), events);
    }

    private Result execute(Command command) {
        return switch (command) {
            case TxnOp.Put put -> {
                StoreError error = errorOf(put);
                yield error == null ? run(put) : new Result.Refused(error);
            }
            case TxnOp.DeleteRange delete -> run(delete);
            case TxnOp.Txn txn -> {
                StoreError error = errorOf(txn);
                yield error == null ? run(txn) : new Result.Refused(error);
            }
            case Command.Compact compact -> compact(compact.revision());
            case Command.LeaseGrant(var leaseId, var ttlSeconds) ->
                leases.putIfAbsent(leaseId, new long[] {ttlSeconds, 0}) == null
                        ? new Result.LeaseGrant(leaseId, ttlSeconds)
                        : new Result.Refused(StoreError.LEASE_EXISTS);
            case Command.LeaseRevoke revoke -> revoke(revoke.leaseId());
            case Command.LeaseCheckpoint checkpoint -> {
                for (Command.LeaseCheckpoint.Remaining remaining : checkpoint.leases()) {
                    leases.computeIfPresent(
                            remaining.leaseId(), (id, times) -> new long[] {times[0], remaining.remainingTtlSeconds()});
                }
                yield new Result.Done();
            }
            case Command.RaiseRevision _,
                    Command.AlarmChange _,
                    Command.SetClusterVersion _,
                    Command.SetDowngradeTarget _,
                    Command.ChangeMembers _,
                    Command.Authenticated _,
                    AuthCommand _ -> throw new AssertionError("not a command on keys or leases: " + command);
        };
    }

    private Result compact(long revision) {
        if (revision <= compactRevision) {
            return new Result.Refused(StoreError.COMPACTED);
        }
        if (revision > revision()) {
            return new Result.Refused(StoreError.FUTURE_REVISION);
        }
        compactRevision = revision;
        return new Result.Done();
    }

    private Result revoke(long leaseId) {
        if (leases.remove(leaseId) == null) {
            return new Result.Refused(StoreError.LEASE_NOT_FOUND);
        }
        List.copyOf(newState.values()).stream()
                .filter(kv -> kv.lease() == leaseId)
                .forEach(kv -> remove(kv.key()));
        return new Result.Done();
    }

    private @Nullable StoreError errorOf(TxnOp.Put put) {
        if (put.lease() != 0 && !leases.containsKey(put.lease())) {
            return StoreError.LEASE_NOT_FOUND;
        }
        boolean needsKey = put.ignoresValue() || put.ignoresLease();
        return needsKey && current().get(put.key()) == null ? StoreError.KEY_NOT_FOUND : null;
    }

    /** The first error in the executed branch. */
    private @Nullable StoreError errorOf(TxnOp.Txn txn) {
        for (TxnOp operation : isSuccess(txn) ? txn.success() : txn.failure()) {
            StoreError error = switch (operation) {
                case TxnOp.Put put -> errorOf(put);
                // Only in a transaction, a negative revision does not mean the newest one.
                case RangeQuery query ->
                    query.revision() < 0 && query.revision() < compactRevision ? StoreError.COMPACTED : errorOf(query);
                case TxnOp.Txn inner -> errorOf(inner);
                case TxnOp.DeleteRange _ -> null;
            };
            if (error != null) {
                return error;
            }
        }
        return null;
    }

    private @Nullable StoreError errorOf(RangeQuery query) {
        boolean isOld = query.revision() > 0 && query.revision() < compactRevision;
        return query.revision() > revision() ? StoreError.FUTURE_REVISION : isOld ? StoreError.COMPACTED : null;
    }

    private Result.Txn run(TxnOp.Txn txn) {
        List<Result.ResponseOp> responses = new ArrayList<>();
        boolean succeeded = isSuccess(txn);
        for (TxnOp operation : succeeded ? txn.success() : txn.failure()) {
            Result result = switch (operation) {
                case TxnOp.Put put -> run(put);
                case TxnOp.DeleteRange delete -> run(delete);
                case RangeQuery query -> run(query, newState);
                case TxnOp.Txn inner -> run(inner);
            };
            long revision = revision() + (events.isEmpty() ? 0 : 1);
            responses.add(new Result.ResponseOp(result instanceof Result.Txn ? 0 : revision, result));
        }
        return new Result.Txn(succeeded, responses);
    }

    private boolean isSuccess(TxnOp.Txn txn) {
        return txn.compares().stream().allMatch(this::holds);
    }

    /** Evaluates the condition with the state before the command. */
    private boolean holds(Compare compare) {
        List<MvccKeyValue> kvs = inRange(current(), compare.keys());
        if (kvs.isEmpty()) {
            return compare.target() != Compare.Target.VALUE && relates(compare, Long.compare(0, compare.number()));
        }
        return kvs.stream().allMatch(kv -> relates(compare, order(kv, compare)));
    }

    private static int order(MvccKeyValue kv, Compare compare) {
        return switch (compare.target()) {
            case VERSION -> Long.compare(kv.version(), compare.number());
            case CREATE -> Long.compare(kv.createRevision(), compare.number());
            case MOD -> Long.compare(kv.modRevision(), compare.number());
            case LEASE -> Long.compare(kv.lease(), compare.number());
            case VALUE -> Arrays.compareUnsigned(kv.value(), compare.value());
        };
    }

    private static boolean relates(Compare compare, int order) {
        return switch (compare.relation()) {
            case EQUAL -> order == 0;
            case NOT_EQUAL -> order != 0;
            case GREATER -> order > 0;
            case LESS -> order < 0;
        };
    }

    private Result.Put run(TxnOp.Put put) {
        MvccKeyValue before = newState.get(put.key());
        long main = revision() + 1;
        byte[] kept = before == null ? EMPTY : before.value();
        long keptLease = before == null ? 0 : before.lease();
        MvccKeyValue after = new MvccKeyValue(
                put.key(),
                before == null ? main : before.createRevision(),
                main,
                before == null ? 1 : before.version() + 1,
                put.ignoresValue() ? kept : put.value(),
                put.ignoresLease() ? keptLease : put.lease());
        newState.put(put.key(), after);
        events.add(new Event(false, after));
        return new Result.Put(put.wantsPrevious() ? before : null);
    }

    private Result.DeleteRange run(TxnOp.DeleteRange delete) {
        List<MvccKeyValue> deleted = inRange(newState, delete.keys());
        deleted.forEach(kv -> remove(kv.key()));
        return new Result.DeleteRange(deleted.size(), delete.wantsPrevious() ? deleted : List.of());
    }

    private void remove(byte[] key) {
        newState.remove(key);
        events.add(new Event(true, new MvccKeyValue(key, 0, revision() + 1, 0, EMPTY, 0)));
    }

    public StoreResponse range(RangeQuery query) {
        StoreError error = errorOf(query);
        Result result = error != null ? new Result.Refused(error) : run(query, current());
        return new StoreResponse(revision(), result);
    }

    private Result.Range run(RangeQuery query, SortedMap<byte[], MvccKeyValue> newest) {
        List<MvccKeyValue> all =
                inRange(query.revision() <= 0 ? newest : states.get((int) query.revision()), query.keys());
        if (query.projection() == RangeQuery.Projection.COUNT_ONLY) {
            return new Result.Range(List.of(), false, all.size());
        }
        List<MvccKeyValue> kept = new ArrayList<>(all);
        RangeQuery.RevisionBounds bounds = query.bounds();
        kept.removeIf(kv -> bounds.modMin() != 0 && kv.modRevision() < bounds.modMin());
        kept.removeIf(kv -> bounds.modMax() != 0 && kv.modRevision() > bounds.modMax());
        kept.removeIf(kv -> bounds.createMin() != 0 && kv.createRevision() < bounds.createMin());
        kept.removeIf(kv -> bounds.createMax() != 0 && kv.createRevision() > bounds.createMax());
        Comparator<MvccKeyValue> order = comparator(query.sort().target());
        kept.sort(query.sort().isDescending() ? Collections.reverseOrder(order) : order);
        boolean hasMore = query.limit() > 0 && kept.size() > query.limit();
        if (hasMore) {
            kept = kept.subList(0, (int) query.limit());
        }
        if (query.projection() == RangeQuery.Projection.KEYS_ONLY) {
            kept = kept.stream().map(ModelStore::keyOnly).toList();
        }
        return new Result.Range(kept, hasMore, all.size());
    }

    private static MvccKeyValue keyOnly(MvccKeyValue kv) {
        return new MvccKeyValue(kv.key(), kv.createRevision(), kv.modRevision(), kv.version(), EMPTY, kv.lease());
    }

    private static Comparator<MvccKeyValue> comparator(RangeQuery.Sort.Target target) {
        return switch (target) {
            case KEY -> Comparator.comparing(MvccKeyValue::key, Arrays::compareUnsigned);
            case VERSION -> Comparator.comparingLong(MvccKeyValue::version);
            case CREATE -> Comparator.comparingLong(MvccKeyValue::createRevision);
            case MOD -> Comparator.comparingLong(MvccKeyValue::modRevision);
            case VALUE -> Comparator.comparing(MvccKeyValue::value, Arrays::compareUnsigned);
        };
    }

    private static List<MvccKeyValue> inRange(SortedMap<byte[], MvccKeyValue> state, KeyRange range) {
        boolean isOpen = Arrays.equals(range.end(), new byte[] {0});
        return state.values().stream()
                .filter(kv -> range.end().length == 0
                        ? Arrays.equals(kv.key(), range.key())
                        : Arrays.compareUnsigned(kv.key(), range.key()) >= 0
                                && (isOpen || Arrays.compareUnsigned(kv.key(), range.end()) < 0))
                .toList();
    }

    public List<View.LeaseInfo> leases() {
        List<View.LeaseInfo> infos = new ArrayList<>();
        leases.forEach((id, times) -> infos.add(new View.LeaseInfo(
                id,
                times[0],
                times[1],
                current().values().stream()
                        .filter(kv -> kv.lease() == id)
                        .map(MvccKeyValue::key)
                        .toList())));
        return infos;
    }

    /** Computes the hash by its definition, from all records ever written. */
    public View.HashKv hashKv(long revision) {
        long at = revision == 0 ? revision() : revision;
        boolean isOld = at > 0 && at < compactRevision; // a negative revision is never compacted: no record is that old
        if (isOld || at > revision()) {
            StoreError error = at > revision() ? StoreError.FUTURE_REVISION : StoreError.COMPACTED;
            return new View.HashKv(0, compactRevision, at, error);
        }
        return new View.HashKv(hash(at, compactRevision), compactRevision, at, null);
    }

    private int hash(long at, long compacted) {
        Set<String> retained = positionsOf(at);
        if (retained.isEmpty()) {
            retained = compacted < 0 ? Set.of() : positionsOf(compacted);
        }
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        out.writeBytes(EtcdRecordCodec.text("key"));
        for (long main = 0; main <= at; main++) {
            for (int sub = 0; sub < events(main).size(); sub++) {
                Event event = events(main).get(sub);
                boolean isKept = main > compacted || retained.contains(main + "/" + sub);
                if (isKept && !(main == compacted && event.isDelete())) {
                    out.writeBytes(EtcdRecordCodec.revisionKey(main, sub, event.isDelete()));
                    out.writeBytes(EtcdRecordCodec.encodeKeyValue(event.kv()));
                }
            }
        }
        CRC32C crc = new CRC32C();
        crc.update(out.toByteArray());
        return (int) crc.getValue();
    }

    /** Revisions of the records that remain after a compaction, in order. */
    List<String> retainedPositions() {
        List<String> needed = new ArrayList<>();
        for (long main = 0; main <= revision(); main++) {
            for (int sub = 0; sub < events(main).size(); sub++) {
                if (isRetained(main, sub)) {
                    needed.add(main + "/" + sub);
                }
            }
        }
        return needed;
    }

    /**
     * Whether a record remains: all records from the compact revision on, and the earlier puts that are visible there.
     */
    boolean isRetained(long main, int sub) {
        if (main >= compactRevision) {
            return true;
        }
        Event event = events(main).get(sub);
        for (long later = main; later <= compactRevision; later++) {
            for (int next = later == main ? sub + 1 : 0; next < events(later).size(); next++) {
                if (Arrays.equals(events(later).get(next).kv().key(), event.kv().key())) {
                    return false;
                }
            }
        }
        return !event.isDelete();
    }

    /** Revisions of the records that form the state at {@code revision}. */
    private Set<String> positionsOf(long revision) {
        Map<byte[], String> positions = new TreeMap<>(Arrays::compareUnsigned);
        for (long main = 0; main <= revision; main++) {
            for (int sub = 0; sub < events(main).size(); sub++) {
                Event event = events(main).get(sub);
                positions.put(event.kv().key(), main + "/" + sub);
                if (event.isDelete()) {
                    positions.remove(event.kv().key());
                }
            }
        }
        return new HashSet<>(positions.values());
    }

    private SortedMap<byte[], MvccKeyValue> current() {
        return states.get((int) revision());
    }

    private static SortedMap<byte[], MvccKeyValue> copyOf(SortedMap<byte[], MvccKeyValue> original) {
        SortedMap<byte[], MvccKeyValue> copy = emptyMap();
        copy.putAll(original);
        return copy;
    }

    private static SortedMap<byte[], MvccKeyValue> emptyMap() {
        return new TreeMap<>(Arrays::compareUnsigned);
    }
}
