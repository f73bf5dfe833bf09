package dev.binnacle.history;

import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Finds the key, the argument and the result in the values of Jepsen's events. A call and its completion have one value
 * each, and either may repeat the other.
 *
 * <p>{@code jepsen.independent} writes each value as a tuple {@code [key value]}. A pair may also be an ordinary value.
 * It is a tuple if some operation has a pair that its function cannot take, such as a read of {@code [key nil]}.
 */
final class JepsenValues implements HistoryBuilder.ShapeChange {
    /** The functions that take a value and return nothing. */
    private static final Set<String> WRITES =
            Set.of("write", "w", "add", "enqueue", "push", "put", "append", "insert", "transfer", "set", "broadcast");

    /** The other functions that return nothing, so that their completion repeats the call. */
    private static final Set<String> WITHOUT_RESULT = Set.of(
            "cas",
            "compare-and-set",
            "remove",
            "release",
            "lock",
            "unlock",
            "inc",
            "increment",
            "dec",
            "decrement",
            "grant",
            "revoke",
            "keepalive",
            "expire");

    /** The functions that take nothing, so that a value in their call is the result, filled in afterwards. */
    private static final Set<String> WITHOUT_ARGUMENT =
            Set.of("read", "r", "get", "read-init", "dequeue", "drain", "acquire", "alive");

    private boolean isIndependent;

    /** Whether the function is known to return nothing but its success. */
    static boolean returnsNothing(String function) {
        return WRITES.contains(function) || WITHOUT_RESULT.contains(function) || function.equals("acquire");
    }

    static boolean takesValue(String function) {
        return WRITES.contains(function)
                || List.of("cas", "txn", "remove", "contains").contains(function);
    }

    static boolean returnsValue(String function) {
        return (WITHOUT_ARGUMENT.contains(function) && !function.equals("acquire"))
                || function.equals("contains")
                || function.equals("pop");
    }

    /** Notes the value of a call. */
    void noteCall(String function, Object value) {
        if (isIndependent || !(value instanceof List<?> pair) || pair.size() != 2) {
            return;
        }
        Object second = pair.get(1);
        boolean hasKey = !(pair.get(0) instanceof List) && pair.get(0) != Nil.NIL;
        isIndependent = switch (function) {
            case "txn" -> hasKey && second instanceof List;
            case "cas" -> hasKey && second instanceof List<?> change && change.size() == 2;
            case "acquire", "release", "alive", "inc", "increment", "dec", "decrement" -> hasKey || second == Nil.NIL;
            default ->
                pair.get(0) != Nil.NIL
                        && !WRITES.contains(function)
                        && (second == Nil.NIL || (hasKey && WITHOUT_ARGUMENT.contains(function) && hasNil(second)));
        };
    }

    /** Whether the value has a place for a result, as {@code [nil nil]} and {@code [[r x nil]]} do. */
    private static boolean hasNil(Object value) {
        boolean isFound = value == Nil.NIL;
        for (Object item : value instanceof List<?> items ? items : List.of()) {
            isFound |= hasNil(item);
        }
        return isFound;
    }

    /** Notes the value of a successful completion. */
    void noteResult(String function, Object value) {
        isIndependent |= value instanceof List<?> pair
                && pair.size() == 2
                && function.equals("contains")
                && pair.get(1) instanceof Boolean;
    }

    /** @throws IllegalArgumentException if an operation lacks the key that the others have, or changes its key */
    @Override
    @SuppressWarnings("ReferenceEquality") // a shape that stays as it is needs no copy
    public Shape change(Shape recorded) {
        Shape shape = isIndependent ? withKey(recorded) : recorded;
        String function = shape.function();
        Object argument = shape.argument();
        Object result = shape.result();
        if (WRITES.contains(function) || WITHOUT_RESULT.contains(function)) {
            argument = argument == Nil.NIL && WRITES.contains(function) ? result : argument;
            result = result.equals(argument) ? Nil.NIL : result;
        } else if (WITHOUT_ARGUMENT.contains(function) && !namesWhatItReads(shape)) {
            argument = Nil.NIL;
            result = function.equals("drain") && StateError.saysEmpty(result) ? List.of() : result;
        } else if (function.equals("pop") && argument.equals(result)) {
            argument = Nil.NIL; // any other one may mean something to a user's model, such as an end of a deque
        }
        return argument == shape.argument() && result == shape.result()
                ? shape
                : new Shape(function, shape.key(), argument, result, shape.outcome());
    }

    /** Whether the call names several registers, or a key that the result repeats beside the value. */
    private static boolean namesWhatItReads(Shape shape) {
        Object argument = shape.argument();
        if (argument instanceof Map<?, ?> called && shape.result() instanceof Map<?, ?> completed) {
            List<?> named = called.entrySet().stream()
                    .filter(each -> each.getValue() != Nil.NIL)
                    .toList();
            return !named.isEmpty()
                    && named.size() < completed.size()
                    && completed.entrySet().containsAll(named);
        }
        return (argument instanceof List && shape.function().equals("read"))
                || (argument != Nil.NIL
                        && shape.result() instanceof List<?> pair
                        && pair.size() == 2
                        && pair.get(0).equals(argument));
    }

    private static Shape withKey(Shape shape) {
        List<?> call = shape.argument() instanceof List<?> pair && pair.size() == 2 ? pair : null;
        List<?> completion = shape.result() instanceof List<?> pair && pair.size() == 2 ? pair : null;
        if (call != null) {
            if (completion != null && !completion.get(0).equals(call.get(0))) {
                throw new IllegalArgumentException(
                        OpenCalls.otherKey(shape.function(), call.get(0), completion.get(0)));
            }
            Object result = completion == null ? shape.result() : completion.get(1);
            return new Shape(shape.function(), call.get(0), call.get(1), result, shape.outcome());
        }
        if (completion != null && shape.argument() == Nil.NIL) {
            return new Shape(shape.function(), completion.get(0), Nil.NIL, completion.get(1), shape.outcome());
        }
        if (shape.argument() == Nil.NIL
                && shape.result() == Nil.NIL
                && shape.function().equals("read")) {
            return new Shape("read", Nil.NIL, Nil.NIL, Nil.NIL, shape.outcome());
        }
        throw new IllegalArgumentException(
                "'" + shape.call() + "' has no key, but other operations have values [key value]");
    }
}
