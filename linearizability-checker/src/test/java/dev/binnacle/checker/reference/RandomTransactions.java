package dev.binnacle.checker.reference;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** A database with weak isolation: a read may come from an old state, from a failed transaction, or be corrupted. */
final class RandomTransactions {
    private final Random random;
    private final Recorder recorder;
    private final boolean isList;
    private final @Nullable Object initial;
    private final boolean repeatsValues;
    private final int fault;
    private final Map<String, List<Map<String, Object>>> states = new HashMap<>(); // by independent key
    private long lastValue;

    private RandomTransactions(Random random, boolean isList, @Nullable Object initial) {
        this.random = random;
        this.recorder = new Recorder(random);
        this.isList = isList;
        this.initial = isList ? List.of() : initial;
        this.repeatsValues = random.nextInt(4) == 0;
        this.fault = random.nextInt(5);
    }

    static List<Call> generate(Random random, boolean isList, @Nullable Object initial) {
        RandomTransactions database = new RandomTransactions(random, isList, initial);
        for (int count = 2 + random.nextInt(4); count > 0; count--) {
            database.addTransaction();
        }
        return database.recorder.calls();
    }

    private void addTransaction() {
        Object independent = recorder.key();
        List<Map<String, Object>> past =
                states.computeIfAbsent("" + independent, each -> new ArrayList<>(List.of(Map.of())));
        Map<String, Object> latest = new HashMap<>(past.getLast());
        Map<String, Object> view = new HashMap<>(past.get(random.nextInt(past.size())));
        List<Object> argument = new ArrayList<>();
        List<Object> result = new ArrayList<>();
        for (int count = 1 + random.nextInt(4); count > 0; count--) {
            String key = recorder.pick("x", "x", "y", "y", "z");
            if (random.nextBoolean()) {
                Object value = (fault >= 2 && random.nextBoolean() ? past.get(random.nextInt(past.size())) : view)
                        .getOrDefault(key, initial);
                argument.add(Arrays.asList("r", key, null));
                result.add(Arrays.asList("r", key, fault >= 3 && random.nextInt(3) == 0 ? corrupt(value) : value));
            } else {
                Long value = repeatsValues ? random.nextInt(3) : ++lastValue;
                Object written = repeatsValues && !isList && random.nextInt(6) == 0 ? null : value;
                argument.add(Arrays.asList(isList ? "append" : "w", key, written));
                result.add(argument.getLast());
                Stream.of(view, latest)
                        .forEach(state -> state.put(
                                key,
                                state.getOrDefault(key, initial) instanceof List<?> list
                                        ? Stream.concat(list.stream(), Stream.of(value))
                                                .toList()
                                        : written));
            }
        }
        String outcome = recorder.outcome();
        if (outcome.equals("ok") || ((outcome.equals("info") || fault >= 2) && random.nextBoolean())) {
            past.add(fault == 1 && random.nextBoolean() ? view : latest);
        }
        recorder.add(independent, "txn", argument, result, outcome);
    }

    private @Nullable Object corrupt(@Nullable Object value) {
        long other = random.nextInt((int) lastValue + 3);
        if (!(value instanceof List<?> list)) {
            return other == 0 ? null : other;
        }
        List<Object> changed = new ArrayList<>(list);
        if (list.isEmpty() || random.nextInt(3) == 0) {
            changed.add(other);
        } else if (random.nextBoolean()) {
            changed.remove(random.nextInt(list.size()));
        } else {
            Collections.shuffle(changed, random);
        }
        return changed.isEmpty() ? null : changed;
    }
}
