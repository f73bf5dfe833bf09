package dev.binnacle.checker.reference;

import java.util.Collection;
import java.util.List;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * An operation as a test recorded it. {@code null} is nil, and no two times are equal.
 *
 * @param outcome {@code ok}, {@code refused}, {@code fail} or {@code info}
 */
record Call(
        Interval interval,
        @Nullable Object key,
        String f,
        @Nullable Object argument,
        @Nullable Object result,
        String outcome) {
    record Interval(int client, long call, long end) {}

    boolean is(String name) {
        return outcome.equals(name);
    }

    boolean returnedBefore(Call other) {
        return !is("info") && interval.end < other.interval.call;
    }

    /** Whether the other operation is a later one of the same client. */
    boolean precedesInSession(Call other) {
        return interval.client == other.interval.client && returnedBefore(other);
    }

    static Collection<List<Call>> byKey(List<Call> calls) {
        return calls.stream()
                .collect(Collectors.groupingBy(call -> String.valueOf(call.key)))
                .values();
    }
}
