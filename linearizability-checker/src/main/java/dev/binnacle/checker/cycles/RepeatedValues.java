package dev.binnacle.checker.cycles;

import dev.binnacle.checker.model.MicroOperation;
import dev.binnacle.checker.search.Budget;
import dev.binnacle.history.Nil;
import dev.binnacle.history.Shape;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Makes the values of each key unique, so that a read shows which write it saw. A value that was written twice is a
 * choice for each read of it. So is the initial value if it was also written.
 */
final class RepeatedValues {

    /** A value that is told apart from equal ones by the step that wrote it. */
    private record Written(Object value, int transaction, int step) {
        @Override
        public String toString() {
            return Shape.text(value);
        }
    }

    private record KeyValue(Object key, Object value) {}

    private final List<RecordedTransaction> transactions;
    private final boolean isList;
    private final Object initial;
    private final boolean readsCommitted;
    private final Budget budget;
    private final Map<KeyValue, List<Written>> repeated = new HashMap<>();
    private final Map<Written, Integer> replacingStep = new HashMap<>(); // within the same transaction
    private final Map<List<Object>, Integer> choiceAt = new HashMap<>(); // by the place of a value in the reads
    private final List<List<Object>> alternatives = new ArrayList<>(); // by choice

    /** @param readsCommitted whether reads see only committed writes; those of one list then agree at each position */
    RepeatedValues(
            List<RecordedTransaction> transactions,
            boolean isList,
            Object initial,
            boolean readsCommitted,
            Budget budget) {
        this.budget = budget;
        this.transactions = transactions;
        this.isList = isList;
        this.initial = initial;
        this.readsCommitted = readsCommitted;
        for (int index = 0; index < transactions.size(); index++) {
            List<MicroOperation> steps = transactions.get(index).steps();
            Map<Object, Written> latest = new HashMap<>(4);
            for (int at = 0; at < steps.size(); at++) {
                MicroOperation step = steps.get(at);
                if (!step.isRead()) {
                    Written write = new Written(step.value(), index, at);
                    repeated.computeIfAbsent(new KeyValue(step.key(), step.value()), each -> new ArrayList<>(1))
                            .add(write);
                    Written replaced = isList ? null : latest.put(step.key(), write);
                    if (replaced != null) {
                        replacingStep.put(replaced, at);
                    }
                }
            }
        }
        repeated.entrySet().removeIf(each -> each.getValue().size() == 1 && !isSpecial(each.getKey().value));
        resolve(new int[0]); // finds the choices
    }

    /** In the result, nil is the initial value of a register and nothing else. */
    private boolean isSpecial(Object value) {
        return !isList && (value == Nil.NIL || value.equals(initial));
    }

    int choiceCount() {
        return alternatives.size();
    }

    int[] alternativeCounts() {
        return alternatives.stream().mapToInt(List::size).toArray();
    }

    List<RecordedTransaction> transactions() {
        return transactions;
    }

    /**
     * Returns the transactions with unique values. A read with an open choice is left out.
     *
     * @param chosen by choice: the alternative, or {@link ChoiceSearch#OPEN}, like all after its end
     */
    List<RecordedTransaction> resolve(int[] chosen) {
        if (repeated.isEmpty() && initial == Nil.NIL) {
            return transactions;
        }
        List<RecordedTransaction> resolved = new ArrayList<>(transactions.size());
        for (int index = 0; index < transactions.size(); index++) {
            List<MicroOperation> steps = transactions.get(index).steps();
            List<MicroOperation> unique = new ArrayList<>(steps.size());
            for (int at = 0; at < steps.size(); at++) {
                MicroOperation step = steps.get(at);
                Object value = step.isRead()
                        ? read(index, at, chosen)
                        : repeated.containsKey(new KeyValue(step.key(), step.value()))
                                ? new Written(step.value(), index, at)
                                : step.value();
                if (value != null) {
                    unique.add(step.with(value));
                }
            }
            resolved.add(transactions.get(index).with(unique));
        }
        return resolved;
    }

    private @Nullable Object read(int reader, int at, int[] chosen) {
        MicroOperation step = transactions.get(reader).steps().get(at);
        if (!isList) {
            return source(reader, new KeyValue(step.key(), step.value()), List.of(reader, at), chosen);
        }
        List<?> elements = (List<?>) step.value();
        List<Object> unique = new ArrayList<>(elements.size());
        for (int position = 0; position < elements.size(); position++) {
            KeyValue element = new KeyValue(step.key(), elements.get(position));
            Object source = source(
                    reader,
                    element,
                    readsCommitted ? List.of(element, position) : List.of(reader, at, position),
                    chosen);
            if (source != null) {
                unique.add(
                        readsCommitted && source instanceof Written
                                ? withoutDuplicate(source, element, unique)
                                : source);
            }
        }
        return unique.size() == elements.size() ? unique : null;
    }

    /** An element that a list shows again may be the append of a transaction that failed, and not a duplicate. */
    private Object withoutDuplicate(Object source, KeyValue element, List<Object> earlier) {
        for (Written write : repeated.getOrDefault(element, List.of())) {
            if (transactions.get(write.transaction).hasFailed()
                    && earlier.contains(source)
                    && !earlier.contains(write)) {
                return write;
            }
        }
        return source;
    }

    private @Nullable Object source(int reader, KeyValue read, List<Object> place, int[] chosen) {
        List<Written> writes = repeated.get(read);
        boolean isInitial = !isList && read.value.equals(initial);
        if (writes == null) {
            return isInitial ? Nil.NIL : isSpecial(read.value) ? new Written(read.value, -1, -1) : read.value;
        }
        budget.requireTime();
        List<Written> possible = readsCommitted
                ? writes.stream()
                        .filter(write -> !transactions.get(write.transaction).hasFailed())
                        .toList()
                : writes;
        if (possible.size() + (isInitial ? 1 : 0) <= 1) {
            return isInitial ? Nil.NIL : (possible.isEmpty() ? writes : possible).get(0);
        }
        int choice = choiceAt.computeIfAbsent(place, each -> {
            List<Object> sources = new ArrayList<>(likeliestFirst(possible, transactions.get(reader)));
            if (isInitial) {
                sources.add(Nil.NIL);
            }
            if (!isList) {
                sources.sort(Comparator.comparingInt(source -> rank(source, reader, (Integer) place.get(1))));
            }
            alternatives.add(sources);
            return alternatives.size() - 1;
        });
        return choice < chosen.length && chosen[choice] != ChoiceSearch.OPEN
                ? alternatives.get(choice).get(chosen[choice])
                : null;
    }

    /**
     * A register usually shows the reader's own latest write, and otherwise the final write of an earlier transaction.
     */
    private int rank(Object source, int reader, int at) {
        if (!(source instanceof Written write)) {
            return 2;
        }
        int replacedAt = replacingStep.getOrDefault(write, Integer.MAX_VALUE);
        if (write.transaction == reader) {
            return write.step < at && at < replacedAt ? 0 : 4;
        }
        boolean isLater = transactions.get(write.transaction).callAt()
                > transactions.get(reader).returnAt();
        return replacedAt != Integer.MAX_VALUE ? 4 : isLater ? 3 : 1;
    }

    /** The latest write that was called before the read returned is the most likely one. */
    private List<Written> likeliestFirst(List<Written> writes, RecordedTransaction reader) {
        // If all transactions overlap, only the order of the calls gives a hint.
        boolean hasRealTime = reader.returnAt() < transactions.getLast().callAt()
                || transactions.get(0).returnAt() < reader.callAt();
        return writes.stream()
                .sorted(Comparator.comparingLong(write -> {
                    long distance = (long) (hasRealTime ? reader.returnAt() : reader.callAt())
                            - transactions.get(write.transaction).callAt();
                    return distance < 0 ? Integer.MAX_VALUE - distance : distance;
                }))
                .toList();
    }
}
