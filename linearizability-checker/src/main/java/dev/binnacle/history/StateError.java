package dev.binnacle.history;

import java.util.List;
import java.util.Locale;
import java.util.Optional;

/**
 * The error of a failed call in a history of Jepsen, if it says something about the state. Such a call stays in the
 * history, with the outcome {@link Outcome#REFUSED} and this as its result.
 *
 * <p>Maelstrom's other errors say only that the call did not happen: node-not-found, not-supported,
 * temporarily-unavailable, malformed-request, abort and txn-conflict. Its timeout and crash leave even that open.
 */
public enum StateError {
    /** Maelstrom's error 20, and {@code :not-found} in Jepsen's tutorial. */
    ABSENT,
    /** Maelstrom's error 21. */
    PRESENT,
    /** Maelstrom's error 22: a {@code cas} found another value. */
    MISMATCH,
    /** A {@code dequeue} or {@code pop} found no element. */
    EMPTY,
    /**
     * A {@code cas} failed without an error, or a removal without one that is known. Some tests record a mismatch or an
     * empty queue so, and others any failure.
     */
    UNNAMED;

    private static final List<String> EMPTY_NAMES = List.of("empty", "exhausted", "queue-empty", "empty-queue");

    /** Parts of the errors that speak of the network or the server, and not of a queue. */
    private static final List<String> TROUBLE = List.of(
            "timeout",
            "timed",
            "connect",
            "closed",
            "refused",
            "reset",
            "socket",
            "network",
            "partition",
            "unavailable",
            "unreachable",
            "down",
            "leader",
            "primary",
            "quorum",
            "session",
            "crash",
            "abort",
            "conflict",
            "interrupt",
            "node-not-found",
            "not-supported",
            "malformed");

    /** Returns how an error begins, in one spelling. */
    static String name(Object error) {
        Object first = error instanceof List<?> list && !list.isEmpty() ? list.getFirst() : error;
        return first.toString()
                .strip()
                .toLowerCase(Locale.ROOT)
                .replace('_', '-')
                .replace(":", "");
    }

    /** Whether tests use this value to say that a queue has no more elements. */
    static boolean saysEmpty(Object value) {
        return value instanceof String && EMPTY_NAMES.contains(name(value));
    }

    static boolean isRemoval(String function) {
        return function.equals("dequeue") || function.equals("pop");
    }

    private static Optional<StateError> ofRemoval(Object error) {
        String name = name(error);
        if (EMPTY_NAMES.contains(name)) {
            return Optional.of(EMPTY);
        }
        boolean isOtherCode =
                error instanceof List<?> list && !list.isEmpty() && list.getFirst() instanceof Long code && code != 20;
        return isOtherCode || TROUBLE.stream().anyMatch(name::contains) ? Optional.empty() : Optional.of(UNNAMED);
    }

    /** @param error a name, or a list that begins with a name or with a code of Maelstrom; nil if there is none */
    static Optional<StateError> of(String function, Object error) {
        if (isRemoval(function)) {
            return ofRemoval(error);
        }
        boolean isCas = function.equals("cas") || function.equals("compare-and-set");
        boolean isWrite = isCas || function.equals("write") || function.equals("put");
        boolean isRead = function.equals("read") || function.equals("get") || function.equals("r");
        return Optional.ofNullable(
                switch (error instanceof Long ? "" : name(error)) {
                    case "20", "key-does-not-exist", "not-found", "key-not-found" -> isRead || isWrite ? ABSENT : null;
                    case "21", "key-already-exists" -> isWrite ? PRESENT : null;
                    case "22", "precondition-failed", "value-mismatch" -> isCas ? MISMATCH : null;
                    case "nil" -> isCas ? UNNAMED : null;
                    default -> null;
                });
    }
}
