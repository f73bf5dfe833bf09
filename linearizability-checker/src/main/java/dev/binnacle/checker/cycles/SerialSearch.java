package dev.binnacle.checker.cycles;

import dev.binnacle.checker.model.MicroOperation;
import dev.binnacle.checker.search.Budget;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * A short search for an order in which the transactions can have run one after the other, each client's in their order.
 * Such an order satisfies every model, and needs no choice of the write that a read of a repeated value saw. If the
 * search finds none, one may still exist.
 */
final class SerialSearch {
    private static final int WORK_MIN = 1_000_000;
    private static final int WORK_PER_STEP = 20;
    private static final int NONE = -1;

    /** A transaction in the order. One without a response may be left out. */
    private record Placed(int transaction, boolean isLeftOut, Map<Object, Object> replaced) {}

    private final List<RecordedTransaction> transactions;
    private final boolean isList;
    private final Object initial;
    private final boolean keepsRealTime;
    private final int[] nextOfClient;
    private final TreeSet<Integer> ready = new TreeSet<>(); // the first remaining transaction of each client
    private final Map<Object, Object> values = new HashMap<>();
    private final Deque<Placed> path = new ArrayDeque<>();
    private final Set<Long> visited = new HashSet<>();
    private long fingerprint; // of the placed transactions and the values
    private long workLeft = WORK_MIN;

    SerialSearch(List<RecordedTransaction> transactions, boolean isList, Object initial, boolean keepsRealTime) {
        this.transactions = transactions;
        this.isList = isList;
        this.initial = isList ? List.of() : initial;
        this.keepsRealTime = keepsRealTime;
        this.nextOfClient = new int[transactions.size()];
        Map<Integer, Integer> firstOfClient = new HashMap<>();
        for (int index = transactions.size() - 1; index >= 0; index--) {
            RecordedTransaction each = transactions.get(index);
            if (!each.hasFailed()) {
                nextOfClient[index] = Objects.requireNonNullElse(firstOfClient.put(each.client(), index), NONE);
                workLeft += (long) WORK_PER_STEP * each.steps().size();
            }
        }
        ready.addAll(firstOfClient.values());
    }

    /** Returns the transactions that committed, in their order. */
    Optional<int[]> search(Budget budget) {
        int tried = NONE; // the latest transaction that was tried at the end of the path
        while (!ready.isEmpty()) {
            Integer next = ready.higher(tried);
            boolean hasNext = next != null && mayComeNext(next);
            if (--workLeft < 0 || budget.isExhausted() || (!hasNext && path.isEmpty())) {
                return Optional.empty();
            }
            if (next != null && hasNext) {
                tried = place(next, false) || leaveOut(next) ? NONE : next;
            } else {
                Placed last = undo();
                // A transaction that changes nothing can only help the others, so no
                // other one need be tried in its place.
                tried = last.isLeftOut
                        ? last.transaction
                        : leaveOut(last.transaction)
                                ? NONE
                                : last.replaced.isEmpty() ? Integer.MAX_VALUE : last.transaction;
            }
        }
        return Optional.of(path.stream()
                .filter(each -> !each.isLeftOut)
                .mapToInt(Placed::transaction)
                .toArray());
    }

    private boolean mayComeNext(int transaction) {
        for (int earlier : keepsRealTime ? ready.headSet(transaction) : Set.<Integer>of()) {
            workLeft--;
            if (transactions.get(earlier).returnAt()
                    < transactions.get(transaction).callAt()) {
                return false;
            }
        }
        return true;
    }

    private boolean leaveOut(int transaction) {
        return !transactions.get(transaction).isOk() && place(transaction, true);
    }

    /**
     * Returns false, and changes nothing, if a read does not fit or if the search was in the resulting state before.
     */
    private boolean place(int transaction, boolean isLeftOut) {
        Placed placed = new Placed(transaction, isLeftOut, new HashMap<>());
        path.addLast(placed);
        ready.remove(transaction);
        if (nextOfClient[transaction] != NONE) {
            ready.add(nextOfClient[transaction]);
        }
        fingerprint ^= mix(transaction);
        boolean fits = (isLeftOut || run(placed)) && visited.add(fingerprint);
        if (!fits) {
            undo();
        }
        return fits;
    }

    private boolean run(Placed placed) {
        for (MicroOperation step : transactions.get(placed.transaction).steps()) {
            workLeft--;
            Object value = values.getOrDefault(step.key(), initial);
            if (!step.isRead()) {
                placed.replaced.putIfAbsent(step.key(), value);
                set(
                        step.key(),
                        isList
                                ? Stream.concat(((List<?>) value).stream(), Stream.of(step.value()))
                                        .toList()
                                : step.value());
            } else if (!value.equals(step.value())) {
                return false;
            }
        }
        return true;
    }

    private Placed undo() {
        Placed last = path.removeLast();
        last.replaced.forEach(this::set);
        ready.remove(nextOfClient[last.transaction]);
        ready.add(last.transaction);
        fingerprint ^= mix(last.transaction);
        return last;
    }

    private void set(Object key, Object value) {
        Object before = Objects.requireNonNullElse(values.put(key, value), initial);
        long ofKey = mix(key.hashCode());
        fingerprint ^= mix(ofKey + before.hashCode()) ^ mix(ofKey + value.hashCode());
    }

    private static long mix(long value) {
        return new SplittableRandom(value).nextLong();
    }
}
