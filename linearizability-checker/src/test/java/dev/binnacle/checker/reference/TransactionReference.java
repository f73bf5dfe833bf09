package dev.binnacle.checker.reference;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The consistency models of transactions by their definitions (Adya 1999; Bailis et al. 2013; Cerone et al. 2015). It
 * tries every order of commits, with every subset of the transactions without a response, and for each read every
 * version that has its value.
 */
final class TransactionReference {
    private record Step(
            boolean isRead, Object key, @Nullable Object value) {}

    /** A read by the transaction at a position of the order, of the version that the one at another position wrote. */
    private record Read(int reader, int step, Object key, int source) {}

    private final String level;
    private final boolean isList;
    private final @Nullable Object initial;
    private final List<Call> calls;
    private final Map<Call, List<Step>> stepsOf = new HashMap<>();
    private final List<Call> order = new ArrayList<>();

    private TransactionReference(String level, boolean isList, @Nullable Object initial, List<Call> calls) {
        this.level = level;
        this.isList = isList;
        this.initial = isList ? List.of() : initial;
        this.calls = calls;
        for (Call call : calls) {
            stepsOf.put(
                    call,
                    ((List<?>) Objects.requireNonNull(call.is("ok") ? call.result() : call.argument()))
                            .stream()
                                    .map(each -> (List<?>) each)
                                    .map(each -> new Step(
                                            each.get(0).equals("r"),
                                            String.valueOf(each.get(1)),
                                            isList && each.get(2) == null ? List.of() : each.get(2)))
                                    .filter(step -> !step.isRead || call.is("ok"))
                                    .toList());
        }
    }

    static boolean isValid(String level, boolean isList, @Nullable Object initial, List<Call> calls) {
        return Call.byKey(calls).stream()
                .allMatch(ofKey -> new TransactionReference(level, isList, initial, ofKey).search());
    }

    private boolean search() {
        List<Call> rest = calls.stream()
                .filter(call -> !call.is("fail") && !order.contains(call))
                .toList();
        if (rest.stream().noneMatch(call -> call.is("ok")) && holds()) {
            return true;
        }
        for (Call next : rest) {
            order.add(next);
            if (rest.stream().noneMatch(other -> mustPrecede(other, next)) && search()) {
                return true;
            }
            order.remove(next);
        }
        return false;
    }

    private boolean mustPrecede(Call first, Call second) {
        return (level.startsWith("strong-session") || level.equals("causal"))
                ? first.precedesInSession(second)
                : level.startsWith("str") && first.returnedBefore(second);
    }

    private boolean holds() {
        IntStream positions = IntStream.range(0, order.size());
        if (level.equals("read-uncommitted")) {
            return positions.allMatch(at -> steps(at).stream().allMatch(step -> !step.isRead || isDirtyRead(step)));
        }
        if (level.endsWith("serializable")) {
            return positions.allMatch(at -> runsOnSnapshot(at, at));
        }
        if (level.endsWith("snapshot-isolation") && !level.startsWith("parallel")) {
            return positions.allMatch(at -> IntStream.rangeClosed(0, at).anyMatch(begin -> runsOnSnapshot(at, begin)));
        }
        return chooseSources(0, 0, new ArrayList<>());
    }

    /** Whether the transaction can have run on the commits before {@code begin}, without a conflict with later ones. */
    private boolean runsOnSnapshot(int at, int begin) {
        for (int other = begin; other < at; other++) {
            int concurrent = other;
            if (mustPrecede(order.get(other), order.get(at))
                    || steps(at).stream().anyMatch(step -> !step.isRead && writes(concurrent, step.key))) {
                return false;
            }
        }
        return IntStream.range(0, steps(at).size()).allMatch(index -> {
            Step step = steps(at).get(index);
            return !step.isRead
                    || Objects.equals(
                            step.value,
                            apply(version(step.key, begin), step.key, steps(at).subList(0, index)));
        });
    }

    private boolean chooseSources(int at, int index, List<Read> reads) {
        if (at == order.size()) {
            return reads.stream().allMatch(read -> isAllowed(read, reads));
        }
        if (index == steps(at).size()) {
            return chooseSources(at + 1, 0, reads);
        }
        Step step = steps(at).get(index);
        for (int source = -1; step.isRead && source <= at; source++) {
            boolean fits = source == at
                    ? isOwnVersion(at, index)
                    : (source < 0 || writes(source, step.key))
                            && Objects.equals(step.value, version(step.key, source + 1));
            List<Read> more = Stream.concat(reads.stream(), Stream.of(new Read(at, index, step.key, source)))
                    .toList();
            boolean followsOwnWrite =
                    steps(at).subList(0, index).stream().anyMatch(each -> !each.isRead && each.key.equals(step.key));
            if (fits && (source == at || !followsOwnWrite || !isAtomic()) && chooseSources(at, index + 1, more)) {
                return true;
            }
        }
        return !step.isRead && chooseSources(at, index + 1, reads);
    }

    /**
     * Whether the read has the value after an earlier write of its own transaction; if it is atomic, after the last.
     */
    private boolean isOwnVersion(int at, int index) {
        Step read = steps(at).get(index);
        List<Step> own = steps(at).subList(0, index).stream()
                .filter(step -> !step.isRead && step.key.equals(read.key))
                .toList();
        return IntStream.rangeClosed(isAtomic() ? Math.max(1, own.size()) : 1, own.size())
                .anyMatch(count ->
                        Objects.equals(read.value, apply(version(read.key, at), read.key, own.subList(0, count))));
    }

    private boolean isAtomic() {
        return level.endsWith("read-atomic") || level.equals("causal") || level.startsWith("parallel");
    }

    /** Each model names the writers that a read must not miss. */
    private boolean isAllowed(Read read, List<Read> all) {
        return IntStream.range(read.source + 1, read.reader)
                .filter(missed -> writes(missed, read.key))
                .noneMatch(missed -> switch (level) {
                    case "monotonic-atomic-view", "read-atomic", "strong-session-read-atomic" ->
                        mustPrecede(order.get(missed), order.get(read.reader))
                                || all.stream()
                                        .anyMatch(other -> other.reader == read.reader
                                                && (isAtomic() || other.step < read.step)
                                                && (other.source == missed
                                                        || (isList
                                                                && other.source > missed
                                                                && writes(missed, other.key))));
                    case "causal" -> sees(read.reader, missed, all);
                    case "cursor-stability" -> writes(read.reader, read.key);
                    case "consistent-view", "parallel-snapshot-isolation" -> dependsOn(read.reader, missed, all);
                    default -> level.equals("repeatable-read");
                });
    }

    /** Whether reads and the order of clients lead from one transaction to the other. A list shows all its writers. */
    private boolean sees(int later, int earlier, List<Read> all) {
        return later == earlier
                || IntStream.range(earlier, later)
                        .anyMatch(between -> sees(between, earlier, all)
                                && (order.get(between).precedesInSession(order.get(later))
                                        || all.stream()
                                                .anyMatch(read -> read.reader == later
                                                        && (read.source == between
                                                                || (isList
                                                                        && read.source > between
                                                                        && writes(between, read.key))))));
    }

    private boolean dependsOn(int later, int earlier, List<Read> all) {
        return later == earlier
                || IntStream.range(earlier, later)
                        .anyMatch(between -> dependsOn(between, earlier, all)
                                && (all.stream().anyMatch(read -> read.reader == later && read.source == between)
                                        || steps(later).stream()
                                                .anyMatch(step -> !step.isRead && writes(between, step.key))));
    }

    /** A read may show any write. A list has the committed appends in their order, and others anywhere in between. */
    private boolean isDirtyRead(Step read) {
        List<Object> dirty = new ArrayList<>();
        calls.stream()
                .filter(call -> !isList || !order.contains(call))
                .flatMap(call -> steps(call).stream())
                .filter(step -> !step.isRead && step.key.equals(read.key))
                .forEach(step -> dirty.add(step.value));
        if (read.value instanceof List<?> list && version(read.key, order.size()) instanceof List<?> committed) {
            return interleaves(list, committed, dirty);
        }
        return dirty.contains(read.value) || Objects.equals(read.value, initial);
    }

    private static boolean interleaves(List<?> list, List<?> committed, List<Object> dirty) {
        if (list.isEmpty()) {
            return true;
        }
        List<Object> fewer = new ArrayList<>(dirty);
        List<?> rest = list.subList(1, list.size());
        return (fewer.remove(list.get(0)) && interleaves(rest, committed, fewer))
                || (committed.indexOf(list.get(0)) == 0
                        && interleaves(rest, committed.subList(1, committed.size()), dirty));
    }

    /** Returns the value of a key after the first commits of the order. */
    private @Nullable Object version(Object key, int commits) {
        return commits == 0 ? initial : apply(version(key, commits - 1), key, steps(commits - 1));
    }

    private @Nullable Object apply(@Nullable Object before, Object key, List<Step> steps) {
        Object value = before;
        for (Step step : steps) {
            if (!step.isRead && step.key.equals(key)) {
                value = isList && value instanceof List<?> list
                        ? Stream.concat(list.stream(), Stream.of(step.value)).toList()
                        : step.value;
            }
        }
        return value;
    }

    private boolean writes(int at, Object key) {
        return steps(at).stream().anyMatch(step -> !step.isRead && step.key.equals(key));
    }

    private List<Step> steps(int at) {
        return steps(order.get(at));
    }

    private List<Step> steps(Call call) {
        return Objects.requireNonNull(stepsOf.get(call));
    }
}
