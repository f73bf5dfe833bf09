package dev.binnacle.checker.reference;

import java.util.Arrays;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The rule of each workload, as the manual states it. */
final class WorkloadReference {
    private WorkloadReference() {}

    static boolean isValid(String workload, @Nullable Object initial, List<Call> calls) {
        if (workload.equals("causal")) {
            return isCausal(
                    calls.stream()
                            .filter(call -> call.is("ok")
                                    || (call.is("info") && call.f().equals("write")))
                            .toList(),
                    List.of());
        }
        return Call.byKey(calls).stream().allMatch(ofKey -> {
            List<Call> reads = ofKey.stream()
                    .filter(call -> call.is("ok") && call.f().equals("read"))
                    .toList();
            return switch (workload) {
                case "bank" -> isBank(reads, initial) && hasSameAccounts(reads);
                case "long-fork" ->
                    reads.stream()
                            .allMatch(one ->
                                    reads.stream().noneMatch(other -> isAhead(one, other) && isAhead(other, one)));
                case "eventual-counter" ->
                    converges(ofKey.stream().filter(call -> !call.is("fail")).toList());
                case "set-full" -> isFullSet(ofKey, reads);
                default -> canGrow(reads);
            };
        });
    }

    /** Transfers name the accounts x and y, and every read has these. */
    private static boolean hasSameAccounts(List<Call> reads) {
        return reads.stream()
                        .map(read -> ((Map<?, ?>) Objects.requireNonNull(read.result())).keySet())
                        .distinct()
                        .count()
                <= 1;
    }

    private static boolean converges(List<Call> calls) {
        List<Call> adds = calls.stream().filter(call -> call.f().equals("add")).toList();
        return calls.stream()
                .filter(read -> read.is("ok") && read.f().equals("read"))
                .filter(read -> calls.stream().noneMatch(read::precedesInSession))
                .filter(read -> adds.stream()
                        .allMatch(add -> add.is("info")
                                ? add.interval().call() < read.interval().call()
                                : add.returnedBefore(read)))
                .allMatch(read -> isSum(read.result() instanceof Long value ? value : 0, adds));
    }

    private static boolean isSum(long value, List<Call> adds) {
        if (adds.isEmpty()) {
            return value == 0;
        }
        List<Call> rest = adds.subList(1, adds.size());
        return isSum(value - (Long) Objects.requireNonNull(adds.get(0).argument()), rest)
                || (adds.get(0).is("info") && isSum(value, rest));
    }

    private static boolean isBank(List<Call> reads, @Nullable Object total) {
        Set<Object> totals = new HashSet<>(total == null ? Set.of() : Set.of(total));
        for (Call read : reads) {
            if (!(read.result() instanceof Map<?, ?> balances)
                    || balances.values().stream().anyMatch(each -> (Long) each < 0)) {
                return false;
            }
            totals.add(balances.values().stream().mapToLong(Long.class::cast).sum());
        }
        return totals.size() <= 1;
    }

    /** Whether one read has a greater value of some register than the other. Nil is the least value. */
    private static boolean isAhead(Call one, Call other) {
        return values(one).entrySet().stream()
                .anyMatch(each -> each.getValue() > values(other).getOrDefault(each.getKey(), Long.MAX_VALUE));
    }

    private static Map<Object, Long> values(Call read) {
        Map<Object, Long> values = new HashMap<>();
        for (Object step :
                read.result() instanceof List<?> steps ? steps : List.of(Arrays.asList("r", "", read.result()))) {
            values.put(((List<?>) step).get(1), ((List<?>) step).get(2) instanceof Long value ? value : -1L);
        }
        return values;
    }

    private static boolean canGrow(List<Call> reads) {
        return reads.isEmpty()
                || reads.stream()
                        .anyMatch(first -> reads.stream()
                                        .noneMatch(other -> isAhead(first, other) || other.precedesInSession(first))
                                && canGrow(reads.stream()
                                        .filter(other -> !other.equals(first))
                                        .toList()));
    }

    private static boolean isFullSet(List<Call> calls, List<Call> reads) {
        for (Call witness : reads.isEmpty()
                ? reads
                : calls.stream().filter(call -> call.is("ok")).toList()) {
            Call last = reads.get(reads.size() - 1);
            if (Set.copyOf(elements(witness)).size() < elements(witness).size()) {
                return false;
            }
            for (Object element : elements(witness)) {
                boolean isAdded = calls.stream()
                        .anyMatch(add ->
                                element.equals(add.argument()) && !add.is("fail") && !witness.returnedBefore(add));
                if (!isAdded || (witness.returnedBefore(last) && !elements(last).contains(element))) {
                    return false;
                }
            }
        }
        return true;
    }

    private static Collection<?> elements(Call call) {
        return call.argument() != null
                ? Set.of(call.argument())
                : call.result() instanceof Collection<?> set ? set : Set.of();
    }

    /** @param sources for the first operations: the write that each one read, or -1 */
    private static boolean isCausal(List<Call> calls, List<Integer> sources) {
        if (sources.size() < calls.size()) {
            Call read = calls.get(sources.size());
            return IntStream.range(-1, calls.size())
                    .filter(source -> source < 0
                            ? read.result() == null
                            : read.result() != null
                                    && writes(calls.get(source), read)
                                    && read.result().equals(calls.get(source).argument()))
                    .anyMatch(source -> isCausal(
                            calls,
                            Stream.concat(sources.stream(), Stream.of(source)).toList()));
        }
        int size = calls.size();
        boolean[][] before = new boolean[size][size];
        for (int pair = 0; pair < size * size; pair++) {
            before[pair / size][pair % size] = calls.get(pair / size).precedesInSession(calls.get(pair % size))
                    || sources.get(pair % size) == pair / size;
        }
        for (int via = 0; via < size; via++) {
            for (int pair = 0; pair < size * size; pair++) {
                before[pair / size][pair % size] |= before[pair / size][via] && before[via][pair % size];
            }
        }
        return IntStream.range(0, size)
                .noneMatch(read -> before[read][read]
                        || (calls.get(read).f().equals("read")
                                && IntStream.range(0, size)
                                        .anyMatch(write -> writes(calls.get(write), calls.get(read))
                                                && before[write][read]
                                                && (sources.get(read) < 0 || before[sources.get(read)][write]))));
    }

    private static boolean writes(Call write, Call read) {
        return write.f().equals("write") && Objects.equals(write.key(), read.key());
    }
}
