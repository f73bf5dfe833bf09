package dev.binnacle.checker.reference;

import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Tries every order of the operations on one object. A drain is a sequence of dequeues that ends with an empty one. */
final class LinearizabilityReference {
    private final String model;
    private final List<Call> calls;
    private final Set<List<Object>> visited = new HashSet<>();

    /** The argument of a dequeue that is a step of a drain. */
    record Step(int number, int count) {}

    private LinearizabilityReference(String model, List<Call> recorded) {
        this.model = model;
        int enqueues = (int)
                recorded.stream().filter(each -> each.f().equals("enqueue")).count();
        this.calls = recorded.stream()
                .filter(each -> !each.is("fail"))
                .flatMap(call -> steps(call, enqueues + 1))
                .toList();
    }

    /** Returns the steps of a drain, so many if it has no response, and any other operation as it is. */
    static Stream<Call> steps(Call call, int countWithoutResponse) {
        if (!call.f().equals("drain")) {
            return Stream.of(call);
        }
        List<?> elements = call.result() instanceof List<?> list ? list : List.of();
        int count = call.is("info") ? countWithoutResponse : elements.size() + 1;
        return IntStream.range(0, count)
                .mapToObj(number -> new Call(
                        call.interval(),
                        call.key(),
                        "dequeue",
                        new Step(number, count),
                        number < elements.size() ? elements.get(number) : null,
                        call.outcome()));
    }

    static boolean isEarlierStep(Call one, Call other) {
        return one.interval().equals(other.interval())
                && one.argument() instanceof Step first
                && other.argument() instanceof Step second
                && first.number < second.number;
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
                    .anyMatch(
                            other -> calls.get(other).returnedBefore(call) || isEarlierStep(calls.get(other), call))) {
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
