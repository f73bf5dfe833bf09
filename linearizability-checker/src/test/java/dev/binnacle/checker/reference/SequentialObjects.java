package dev.binnacle.checker.reference;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** What each object does when operations come one at a time. */
final class SequentialObjects {
    static final String REFUSED = "refused";

    /** A function of every object that returns its state. */
    static final String OBSERVE = "observe";

    private static final long TOKEN_MAX = 20;

    /** One thing that an operation may do. An operation that cannot happen in a state has none. */
    record Effect(@Nullable Object state, @Nullable Object result) {}

    private SequentialObjects() {}

    static @Nullable Object initial(String model) {
        return switch (model) {
            case "key-value" -> "";
            case "set" -> Set.of();
            case "counter" -> 0L;
            case "queue", "unordered-queue" -> List.of();
            case "mutex" -> false;
            case "fenced-lock" -> List.of(0L, 0L, 0L); // the holder, the greatest token issued, the greatest one seen
            case "lease" -> "new";
            case "versioned-register" -> Arrays.asList(0L, null);
            default -> null;
        };
    }

    @SuppressWarnings("NullAway") // each model has its type of state and argument
    static List<Effect> run(String model, @Nullable Object state, String f, @Nullable Object value) {
        if (f.equals(OBSERVE)) {
            return one(state, model.equals("unordered-queue") ? counts((List<?>) state) : state);
        }
        if (model.equals("versioned-register")) {
            return versioned((List<?>) state, f, value == null ? null : ((List<?>) value).get(1));
        }
        return switch (model.equals("fenced-lock")
                ? "fenced " + f
                : model.equals("counter") && f.equals("add") ? "plus" : f) {
            case "read", "get" -> one(state, state);
            case "write", "put" -> one(value, null);
            case "cas" ->
                Objects.equals(state, ((List<?>) value).get(0))
                        ? one(((List<?>) value).get(1), null)
                        : one(state, REFUSED);
            case "append" -> one("" + state + value, null);
            case "add" ->
                one(Stream.concat(((Set<?>) state).stream(), Stream.of(value)).collect(Collectors.toSet()), null);
            case "remove" ->
                one(
                        ((Set<?>) state)
                                .stream()
                                        .filter(each -> !Objects.equals(each, value))
                                        .collect(Collectors.toSet()),
                        null);
            case "contains" -> one(state, new HashSet<>((Set<?>) state).contains(value));
            case "plus" -> one((Long) state + (Long) value, null);
            case "increment" -> one((Long) state + 1, null);
            case "decrement" -> one((Long) state - 1, null);
            case "enqueue" ->
                one(Stream.concat(((List<?>) state).stream(), Stream.of(value)).toList(), null);
            case "dequeue" -> dequeue((List<?>) state, model.equals("queue"));
            case "acquire", "release" -> state.equals(f.equals("release")) ? one(f.equals("acquire"), null) : List.of();
            case "grant" -> state.equals("new") ? one("alive", null) : one(state, REFUSED);
            case "revoke" -> state.equals("alive") ? one("gone", null) : one(state, REFUSED);
            case "keepalive" -> one(state, state.equals("alive") ? null : REFUSED);
            case "alive" -> one(state, state.equals("alive"));
            default ->
                fenced(
                        ((List<?>) state).stream().mapToLong(Long.class::cast).toArray(),
                        f,
                        value == null ? 0 : (Long) value);
        };
    }

    private static Map<Object, Long> counts(List<?> elements) {
        return elements.stream().collect(Collectors.groupingBy(each -> each, Collectors.counting()));
    }

    private static List<Effect> versioned(List<?> state, String f, @Nullable Object value) {
        long next = (Long) state.get(0) + 1;
        if (f.equals("read")) {
            return one(state, next == 1 ? null : state);
        }
        Effect plain = run("cas-register", state.get(1), f, value).get(0);
        return REFUSED.equals(plain.result)
                ? one(state, REFUSED)
                : one(Arrays.asList(next, plain.state), Arrays.asList(next, value));
    }

    private static List<Effect> dequeue(List<?> elements, boolean isOrdered) {
        List<Effect> effects = new ArrayList<>(elements.isEmpty() ? one(elements, null) : List.of());
        for (int index = 0; index < elements.size() && (index == 0 || !isOrdered); index++) {
            List<?> rest = new ArrayList<>(elements);
            effects.add(new Effect(rest, rest.remove(index)));
        }
        return effects;
    }

    private static List<Effect> fenced(long[] lock, String f, long token) {
        return switch (f) {
            case "acquire" ->
                LongStream.rangeClosed(lock[1] + 1, lock[0] == 0 ? TOKEN_MAX : 0)
                        .mapToObj(next -> new Effect(List.of(next, next, lock[2]), next))
                        .toList();
            case "release" -> one(List.of(lock[0] == token ? 0 : lock[0], lock[1], lock[2]), null);
            default -> one(List.of(lock[0], lock[1], Math.max(lock[2], token)), token < lock[2] ? REFUSED : null);
        };
    }

    private static List<Effect> one(@Nullable Object state, @Nullable Object result) {
        return List.of(new Effect(state, result));
    }
}
