package dev.binnacle.checker.reference;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Tries every order of the operations on all registers that keeps the order of each client. */
final class SequentialReference {
    private SequentialReference() {}

    static boolean isSequential(List<Call> calls) {
        return search(calls.stream().filter(call -> !call.is("fail")).toList(), Map.of());
    }

    private static boolean search(List<Call> rest, Map<String, @Nullable Object> registers) {
        return rest.stream().allMatch(call -> call.is("info"))
                || rest.stream().anyMatch(next -> {
                    SequentialObjects.Effect effect = SequentialObjects.run(
                                    "cas-register", registers.get("" + next.key()), next.f(), next.argument())
                            .get(0);
                    Map<String, @Nullable Object> after = new HashMap<>(registers);
                    after.put("" + next.key(), effect.state());
                    return rest.stream().noneMatch(other -> other.precedesInSession(next))
                            && (next.is("info")
                                    || Objects.equals(
                                            effect.result(),
                                            next.is("refused") ? SequentialObjects.REFUSED : next.result()))
                            && search(
                                    rest.stream()
                                            .filter(other -> !other.equals(next))
                                            .toList(),
                                    after);
                });
    }
}
