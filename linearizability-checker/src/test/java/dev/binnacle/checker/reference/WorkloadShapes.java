package dev.binnacle.checker.reference;

import java.util.Comparator;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The functions and values that each workload takes, as the manual and {@code --models} state them. */
final class WorkloadShapes {
    private WorkloadShapes() {}

    static List<String> functions(String workload) {
        return switch (workload) {
            case "bank" -> List.of("read", "transfer");
            case "set-full" -> List.of("read", "add", "broadcast");
            case "eventual-counter" -> List.of("read", "add");
            default -> List.of("read", "write");
        };
    }

    /**
     * Returns the operations that may have happened, in the order of their calls.
     *
     * @throws RuntimeException if one of them does not fit the workload
     */
    static List<Call> requireFit(String workload, List<Call> calls) {
        return calls.stream()
                .filter(call -> !call.is("fail"))
                .sorted(Comparator.comparingLong(call -> call.interval().call()))
                .map(call -> requireFit(workload, call))
                .toList();
    }

    private static Call requireFit(String workload, Call call) {
        boolean isRead = call.f().equals("read");
        Object result = call.result();
        boolean fits = functions(workload).contains(call.f())
                && switch (workload) {
                    case "eventual-counter" -> isRead ? isNumber(result) : call.argument() instanceof Long;
                    case "monotonic" ->
                        !isRead
                                || WorkloadReference.steps(call).values().stream()
                                        .allMatch(WorkloadShapes::isNumber);
                    default -> true;
                };
        if (isRead
                && result instanceof List
                && call.argument() instanceof List
                && !workload.equals("bank")
                && !workload.equals("set-full")) {
            fits &= RecordsReference.withoutValuesRead(result)
                    .equals(RecordsReference.withoutValuesRead(call.argument()));
        }
        if (!fits) {
            throw new IllegalArgumentException(call + " does not fit " + workload);
        }
        return call;
    }

    private static boolean isNumber(@Nullable Object value) {
        return value == null || value instanceof Long;
    }
}
