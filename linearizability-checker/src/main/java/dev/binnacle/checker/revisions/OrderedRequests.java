package dev.binnacle.checker.revisions;

import dev.binnacle.checker.etcd.EtcdRequest;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;

/**
 * The beginning of an order of the requests with a response, with the state that it leads to: the revision, the leases
 * that exist, and the compacted revision. Every change can be undone.
 *
 * <p>An entry is an operation. A compaction has a second entry, because the revision in its response is read after the
 * compaction has taken effect.
 */
final class OrderedRequests {
    /** A digest of the entries in the order and of the state. Two that differ have the same one by chance only. */
    record Fingerprint(long first, long second) {}

    private static final int ENTRY = 0;
    private static final int LEASE = 1;
    private static final int GRANT_USED = 2;
    private static final int WRITER = 3;

    private final EtcdOperations operations;
    private final int[] operationOf; // by entry
    private final Remaining byCall;
    private final Remaining byReturn;
    private final Set<Long> existingLeases = new HashSet<>();
    private final Map<Long, Integer> unansweredGrantsUsed = new HashMap<>();
    private final List<Runnable> undo = new ArrayList<>();
    private final List<Integer> order = new ArrayList<>(); // operations, also those without a response
    private final boolean[] isOrdered; // by operation
    private long revision;
    private long compacted = -1;
    private long firstDigest;
    private long secondDigest;

    /** The entries that are not in the order yet, as a doubly linked ring whose head is the index after the last. */
    private static final class Remaining {
        final int[] next;
        final int[] previous;
        final int head;

        Remaining(int[] entries) {
            head = entries.length;
            next = new int[head + 1];
            previous = new int[head + 1];
            int last = head;
            for (int entry : entries) {
                next[last] = entry;
                previous[entry] = last;
                last = entry;
            }
            next[last] = head;
            previous[head] = last;
        }

        void remove(int entry) {
            next[previous[entry]] = next[entry];
            previous[next[entry]] = previous[entry];
        }

        void restore(int entry) {
            next[previous[entry]] = entry;
            previous[next[entry]] = entry;
        }
    }

    OrderedRequests(EtcdOperations operations) {
        this.operations = operations;
        this.revision = operations.initial().revision();
        existingLeases.addAll(operations.initial().leases());
        this.isOrdered = new boolean[operations.size()];
        this.operationOf = IntStream.range(0, operations.size())
                .filter(operation -> operations.response(operation) != null)
                .flatMap(operation -> operations.request(operation) instanceof EtcdRequest.Compact
                                && operations.revision(operation) > 0
                        ? IntStream.of(operation, operation)
                        : IntStream.of(operation))
                .toArray();
        this.byCall = new Remaining(IntStream.range(0, operationOf.length).toArray());
        this.byReturn = new Remaining(IntStream.range(0, operationOf.length)
                .boxed()
                .sorted(Comparator.comparingLong(entry -> operations.returnNs(operationOf[entry])))
                .mapToInt(Integer::intValue)
                .toArray());
    }

    int entryCount() {
        return operationOf.length;
    }

    int operation(int entry) {
        return operationOf[entry];
    }

    /** Whether the entry stands for the revision in the response to a compaction. */
    boolean isHeader(int entry) {
        return entry > 0 && operationOf[entry - 1] == operationOf[entry];
    }

    boolean isComplete() {
        return byCall.next[byCall.head] == byCall.head;
    }

    /** Whether real time lets the operation come next: no remaining one returned before its call. */
    boolean mayComeNext(int operation) {
        return isComplete()
                || operations.callNs(operation) <= operations.returnNs(operationOf[byReturn.next[byReturn.head]]);
    }

    /** Returns the remaining entries that real time lets come next. */
    List<Integer> candidates() {
        List<Integer> entries = new ArrayList<>();
        for (int entry = byCall.next[byCall.head];
                entry != byCall.head && mayComeNext(operationOf[entry]);
                entry = byCall.next[entry]) {
            entries.add(entry);
        }
        return entries;
    }

    void append(int entry) {
        byCall.remove(entry);
        byReturn.remove(entry);
        toggle(ENTRY, entry);
        onUndo(() -> {
            byCall.restore(entry);
            byReturn.restore(entry);
            toggle(ENTRY, entry);
        });
        if (!isHeader(entry)) {
            appendOperation(operationOf[entry]);
        }
    }

    void appendOperation(int operation) {
        order.add(operation);
        isOrdered[operation] = true;
        onUndo(() -> isOrdered[order.removeLast()] = false);
    }

    boolean contains(int operation) {
        return isOrdered[operation];
    }

    List<Integer> order() {
        return order;
    }

    long revision() {
        return revision;
    }

    void nextRevision(int writer) {
        long fact = ++revision << Integer.SIZE ^ Integer.toUnsignedLong(writer);
        toggle(WRITER, fact);
        onUndo(() -> {
            revision--;
            toggle(WRITER, fact);
        });
    }

    /** Returns -1 before the first compaction. */
    long compacted() {
        return compacted;
    }

    void compact(long at) {
        long before = compacted;
        compacted = at;
        onUndo(() -> compacted = before);
    }

    boolean exists(long lease) {
        return existingLeases.contains(lease);
    }

    void setExists(long lease, boolean exists) {
        if (exists(lease) != exists) {
            flip(lease);
            onUndo(() -> flip(lease));
        }
    }

    private void flip(long lease) {
        if (!existingLeases.remove(lease)) {
            existingLeases.add(lease);
        }
        toggle(LEASE, lease);
    }

    /** Appends the next of these grants without a response. Returns false if none is left or it was not called yet. */
    boolean grantUnanswered(long lease, List<Integer> grants) {
        int used = unansweredGrantsUsed.getOrDefault(lease, 0);
        if (used == grants.size() || !mayComeNext(grants.get(used))) {
            return false;
        }
        int grant = grants.get(used);
        unansweredGrantsUsed.put(lease, used + 1);
        toggle(GRANT_USED, grant);
        onUndo(() -> {
            unansweredGrantsUsed.put(lease, used);
            toggle(GRANT_USED, grant);
        });
        appendOperation(grant);
        setExists(lease, true);
        return true;
    }

    void onUndo(Runnable action) {
        undo.add(action);
    }

    /** Returns a mark for {@link #undoTo}. */
    int mark() {
        return undo.size();
    }

    void undoTo(int mark) {
        while (undo.size() > mark) {
            undo.removeLast().run();
        }
    }

    Fingerprint fingerprint() {
        return new Fingerprint(firstDigest, secondDigest + mix(compacted));
    }

    /** Zobrist hashing: a fact is added to the digests, or removed from them. */
    private void toggle(int kind, long value) {
        long mixed = mix(mix(value) + kind + 1);
        firstDigest ^= mixed;
        secondDigest ^= mix(mixed);
    }

    /** The output function of SplitMix64. */
    private static long mix(long value) {
        long mixed = value + 0x9e3779b97f4a7c15L;
        mixed = (mixed ^ (mixed >>> 30)) * 0xbf58476d1ce4e5b9L;
        mixed = (mixed ^ (mixed >>> 27)) * 0x94d049bb133111ebL;
        return mixed ^ (mixed >>> 31);
    }
}
