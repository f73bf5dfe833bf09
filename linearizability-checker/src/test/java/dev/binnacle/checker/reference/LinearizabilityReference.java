package dev.binnacle.checker.reference;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** Tries every order of the operations on one object. A drain is a sequence of dequeues that ends with an empty one. */
final class LinearizabilityReference {
    private final String model;
    private final List<Call> calls = new ArrayList<>();
    private final BitSet followsPrevious = new BitSet();
    private final Set<List<Object>> visited = new HashSet<>();

    private LinearizabilityReference(String model, List<Call> recorded) {
        this.model = model;
        for (Call call : recorded.stream().filter(each -> !each.is("fail")).toList()) {
            if (!call.f().equals("drain")) {
                calls.add(call);
                continue;
            }
            List<Object> results = new ArrayList<>(
                    call.result() instanceof List<?> elements
                            ? elements
                            : recorded.stream()
                                    .filter(each -> each.f().equals("enqueue"))
                                    .toList());
            results.add(null);
            followsPrevious.set(calls.size() + 1, calls.size() + results.size());
            results.forEach(result ->
                    calls.add(new Call(call.interval(), call.key(), "dequeue", null, result, call.outcome())));
        }
    }

    static boolean isLinearizable(String model, @Nullable Object initial, List<Call> calls) {
        return Call.byKey(calls).stream()
                .allMatch(ofKey -> new LinearizabilityReference(model, ofKey).search(initial, 0));
    }

    private boolean search(@Nullable Object state, long done) {
        List<Integer> rest = IntStream.range(0, calls.size())
                .filter(index -> (done >> index & 1) == 0)
                .boxed()
                .toList();
        if (rest.stream().allMatch(index -> calls.get(index).is("info"))) {
            return true;
        }
        for (int index : visited.add(Arrays.asList(state, done)) ? rest : List.<Integer>of()) {
            Call call = calls.get(index);
            if (rest.stream()
                    .anyMatch(other -> calls.get(other).returnedBefore(call)
                            || (other == index - 1 && followsPrevious.get(index)))) {
                continue;
            }
            for (SequentialObjects.Effect effect : SequentialObjects.run(model, state, call.f(), call.argument())) {
                boolean fits = call.is("info")
                        || Objects.equals(
                                effect.result(), call.is("refused") ? SequentialObjects.REFUSED : call.result());
                if (fits && search(effect.state(), done | 1L << index)) {
                    return true;
                }
            }
        }
        return false;
    }
}
