package dev.binnacle.checker.broker;

import dev.binnacle.checker.broker.Promise.Ordering;
import dev.binnacle.history.FailedCall;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;

/**
 * The messages that may have reached one queue or log. A message is confirmed if its send has succeeded. One that is
 * sent again, as after a timeout, has a copy for each send, and no place in any order.
 */
final class Sends {
    /** @param known the last send that has succeeded, or else the first */
    private record Copies(int first, int known, int count, int confirmedCount) {}

    private final Run run;
    private final Map<Object, Copies> copies;
    private final Map<Object, FailedCall> failures;
    private final List<Object> messages;

    Sends(Run run, Calls calls) {
        this.run = run;
        this.failures = calls.failedSends;
        this.copies = LinkedHashMap.newLinkedHashMap(calls.sends.size());
        for (Sighting send : calls.sends) {
            copies.merge(
                    send.message(),
                    new Copies(send.call(), send.call(), 1, run.isAnswered(send.call()) ? 1 : 0),
                    (before, next) -> new Copies(
                            before.first,
                            next.confirmedCount > 0 ? next.known : before.known,
                            before.count + 1,
                            before.confirmedCount + next.confirmedCount));
        }
        this.messages = List.copyOf(copies.keySet());
    }

    /** In the order of their sending. */
    List<Object> messages() {
        return messages;
    }

    private Copies copiesOf(Object message) {
        return Objects.requireNonNull(copies.get(message));
    }

    /** The call that has sent the message; of several, the last one that has succeeded. */
    int of(Object message) {
        return copiesOf(message).known;
    }

    int count(Object message) {
        return copiesOf(message).count;
    }

    int confirmedCount(Object message) {
        return copiesOf(message).confirmedCount;
    }

    boolean hasOnlyFailed(Object message) {
        return failures.containsKey(message) && !copies.containsKey(message);
    }

    /** Why this call cannot have returned this message, if that is so. */
    Optional<String> whyInvented(Object message, int delivery) {
        Copies sent = copies.get(message);
        if (sent != null) {
            return run.precedes(delivery, sent.first)
                    ? Optional.of("it was sent only later, by " + run.by(sent.first))
                    : Optional.empty();
        }
        FailedCall failure = failures.get(message);
        return Optional.of(
                failure == null
                        ? "nobody has sent it"
                        : "its send by " + run.history().clientName(failure) + " (line " + failure.line()
                                + ") is recorded as one without effect");
    }

    /**
     * Finds, for each confirmed message, the foremost of the messages that must follow it.
     *
     * @param among the messages to compare, in the order of their sending
     * @param positions of the messages that were delivered: a time or an offset
     * @return in the order of sending; a message that no delivered one must follow is left out
     */
    Map<Object, Object> foremostFollowers(Ordering ordering, List<Object> among, Map<Object, Long> positions) {
        if (ordering == Ordering.NONE) {
            return Map.of();
        }
        // For each group of senders and each time: the foremost of the messages that were sent from then on.
        Map<Integer, NavigableMap<Long, Object>> groups = new HashMap<>();
        LinkedHashMap<Object, Object> followers = new LinkedHashMap<>();
        for (Object message : among.reversed()) {
            if (count(message) > 1) {
                continue;
            }
            int send = of(message);
            NavigableMap<Long, Object> foremost = groups.computeIfAbsent(
                    ordering == Ordering.TOTAL ? 0 : run.history().client(send), _ -> new TreeMap<>());
            Map.Entry<Long, Object> follower = foremost.higherEntry(run.returnAt(send));
            if (follower != null) {
                followers.putFirst(message, follower.getValue());
            }
            long least = foremost.isEmpty()
                    ? Long.MAX_VALUE
                    : positions.getOrDefault(foremost.firstEntry().getValue(), Long.MAX_VALUE);
            if (positions.getOrDefault(message, Long.MAX_VALUE) < least) {
                foremost.put(run.callAt(send), message);
            }
        }
        return Collections.unmodifiableMap(followers);
    }
}
