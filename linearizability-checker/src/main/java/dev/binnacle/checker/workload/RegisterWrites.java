package dev.binnacle.checker.workload;

import dev.binnacle.checker.model.MicroOperation;
import dev.binnacle.checker.model.Values;
import dev.binnacle.history.History;
import dev.binnacle.history.Nil;
import dev.binnacle.history.Outcome;
import dev.binnacle.history.Shape;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * The values that the workload {@code monotonic} may have written. They are unknown if the history has no writes, or a
 * change that does not name its value, such as an increment. A register without a name has the key nil.
 */
final class RegisterWrites {
    private static final List<String> WRITES = List.of("write", "w", "put");

    private final Map<Object, Set<Object>> byRegister = new HashMap<>();

    RegisterWrites(History history, int[] operations) {
        for (int operation : operations) {
            Optional<List<MicroOperation>> writes = writesOf(history.shape(operation))
                    .filter(all -> all.stream().allMatch(write -> write.value() instanceof Long));
            if (writes.isEmpty()) {
                byRegister.clear();
                return;
            }
            writes.get()
                    .forEach(write -> byRegister
                            .computeIfAbsent(write.key(), key -> new HashSet<>())
                            .add(write.value()));
        }
    }

    /** Whether all writes of the register are known. A write without a name says nothing about those with one. */
    boolean areKnown(Object register) {
        return !byRegister.isEmpty() && byRegister.containsKey(Nil.NIL) == (register == Nil.NIL);
    }

    Set<Object> valuesOf(Object register) {
        return byRegister.getOrDefault(register, Set.of());
    }

    /** Returns empty if the operation may have written values that it does not name. */
    private static Optional<List<MicroOperation>> writesOf(Shape shape) {
        if (shape.outcome() == Outcome.REFUSED || MonotonicCheck.READS.contains(shape.function())) {
            return Optional.of(List.of());
        }
        if (shape.function().equals("txn")) {
            return writeSteps(shape);
        }
        if (!WRITES.contains(shape.function())) {
            return Optional.empty();
        }
        Object argument = Values.canonical(shape.argument());
        if (argument instanceof Map<?, ?> registers) {
            return Optional.of(registers.entrySet().stream()
                    .map(each -> new MicroOperation(false, each.getKey(), each.getValue()))
                    .toList());
        }
        return argument instanceof List
                ? writeSteps(shape)
                : Optional.of(List.of(new MicroOperation(false, Nil.NIL, argument)));
    }

    private static Optional<List<MicroOperation>> writeSteps(Shape shape) {
        try {
            return Optional.of(MicroOperation.of(shape, false).stream()
                    .filter(step -> !step.isRead())
                    .toList());
        } catch (IllegalArgumentException noSteps) {
            return Optional.empty(); // the workload takes any argument
        }
    }
}
