package dev.binnacle.checker.benchmark;

import dev.binnacle.history.Nil;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** A correct system for each model. It chooses one call after the other, and executes it. */
final class CorrectSystems {
    private static final Object NIL = Nil.NIL;
    private static final int ACTIVE_KEYS = 8;
    private static final int CALLS_PER_KEY = 50;
    private static final int READS_OF_A_SET = 20;
    private static final int ACCOUNTS = 8;
    private static final int ENTRIES_PER_FETCH = 10;

    /** @param completed the value of its completion */
    record Call(String function, Object called, Object completed) {
        Call(String function, Object value) {
            this(function, value, value);
        }
    }

    private final String model;
    private final int size;
    private final Random random;
    private final Map<Object, Object> registers = new HashMap<>();
    private final Map<Object, List<Object>> lists = new HashMap<>();
    private final Deque<Object> elements = new ArrayDeque<>();
    private final Set<Object> set = new LinkedHashSet<>();
    private final long[] balances = new long[ACCOUNTS];
    private long number; // a count, a version, a token or an offset
    private long step;

    CorrectSystems(String model, int size, Random random) {
        this.model = model;
        this.size = size;
        this.random = random;
        balances[0] = 100;
    }

    Call next() {
        step++;
        boolean reads = random.nextBoolean() || step == size;
        return switch (model) {
            case "register", "causal" -> register(reads, step);
            case "cas-register" -> random.nextInt(3) > 0 ? register(reads, random.nextLong(5)) : cas();
            case "versioned-register" -> versioned(reads);
            case "key-value" -> text(reads);
            case "multi-register", "list-append" -> transaction();
            case "long-fork" -> fork();
            case "set", "set-full" -> set();
            case "counter", "eventual-counter" -> counter(reads);
            case "monotonic" -> reads ? new Call("read", NIL, number) : new Call("inc", NIL, ++number);
            case "queue", "unordered-queue", "total-queue", "broker-queue" -> queue(reads);
            case "stack" -> reads ? new Call("pop", NIL, orNil(elements.pollLast())) : insert("push");
            case "mutex" -> new Call(step % 2 == 1 ? "acquire" : "release", NIL);
            case "fenced-lock" -> step % 2 == 1 ? new Call("acquire", NIL, ++number) : new Call("release", number);
            case "lease" -> lease();
            case "bank" -> bank(reads);
            case "broker-log", "kafka" -> log(random.nextInt(3) == 0 || step > size - ENTRIES_PER_FETCH);
            default -> throw new IllegalArgumentException(model);
        };
    }

    private static Object orNil(@Nullable Object value) {
        return value == null ? NIL : value;
    }

    private long key() {
        return step / CALLS_PER_KEY + random.nextInt(ACTIVE_KEYS);
    }

    private Call register(boolean reads, long value) {
        if (reads) {
            return new Call("read", NIL, orNil(registers.get(NIL)));
        }
        registers.put(NIL, value);
        return new Call("write", value);
    }

    private Call cas() {
        Object next = random.nextLong(5);
        return new Call("cas", List.of(orNil(registers.put(NIL, next)), next));
    }

    private Call versioned(boolean reads) {
        if (reads && number > 0) {
            return new Call("read", NIL, List.of(number, number % 5));
        }
        number++;
        return new Call("write", List.of(NIL, number % 5), List.of(number, number % 5));
    }

    private Call text(boolean reads) {
        long key = key();
        if (reads) {
            return new Call("get", List.of(key, NIL), List.of(key, registers.getOrDefault(key, "")));
        }
        registers.merge(key, " " + step, (before, added) -> before.toString() + added);
        return new Call("append", List.of(key, " " + step));
    }

    private Call transaction() {
        List<Object> called = new ArrayList<>();
        List<Object> completed = new ArrayList<>();
        boolean isList = model.equals("list-append");
        for (int left = 1 + random.nextInt(4); left > 0; left--) {
            long key = key();
            List<Object> values = lists.computeIfAbsent(key, _ -> new ArrayList<>());
            if (random.nextBoolean()) {
                called.add(List.of("r", key, NIL));
                completed.add(
                        List.of("r", key, values.isEmpty() ? NIL : isList ? List.copyOf(values) : values.getLast()));
            } else {
                values.add(++number);
                called.add(List.of(isList ? "append" : "w", key, number));
                completed.add(called.getLast());
            }
        }
        return new Call("txn", called, completed);
    }

    /** Each pair of keys gets two writes, among four reads of both. */
    private Call fork() {
        long first = step / 6 * 2;
        if (step % 3 == 1) {
            long key = first + step % 6 / 3;
            registers.put(key, 1L);
            return new Call("txn", List.of(List.of("w", key, 1L)));
        }
        return new Call(
                "txn",
                List.of(List.of("r", first, NIL), List.of("r", first + 1, NIL)),
                List.of(
                        List.of("r", first, orNil(registers.get(first))),
                        List.of("r", first + 1, orNil(registers.get(first + 1)))));
    }

    private Call set() {
        if (step == size || (model.equals("set-full") && step % (size / READS_OF_A_SET) == 0)) {
            return new Call("read", NIL, List.copyOf(set));
        }
        set.add(step);
        return new Call("add", step);
    }

    private Call counter(boolean reads) {
        number += reads ? 0 : 1;
        return reads ? new Call("read", NIL, number) : new Call("add", 1L);
    }

    private Call queue(boolean reads) {
        if (step == size) {
            return new Call("drain", NIL, List.copyOf(elements));
        }
        return reads ? new Call("dequeue", NIL, orNil(elements.pollFirst())) : insert("enqueue");
    }

    private Call insert(String function) {
        elements.add(step);
        return new Call(function, step);
    }

    private Call lease() {
        long key = (step - 1) / 4;
        return switch ((int) (step % 4)) {
            case 1 -> new Call("grant", List.of(key, NIL));
            case 0 -> new Call("revoke", List.of(key, NIL));
            default -> new Call("alive", List.of(key, NIL), List.of(key, true));
        };
    }

    private Call bank(boolean reads) {
        if (reads) {
            return new Call(
                    "read",
                    NIL,
                    IntStream.range(0, ACCOUNTS)
                            .mapToObj(each -> balances[each])
                            .toList());
        }
        int from = random.nextInt(ACCOUNTS);
        int to = random.nextInt(ACCOUNTS);
        long amount = Math.min(5, balances[from]);
        balances[from] -= amount;
        balances[to] += amount;
        return new Call("transfer", Map.of("from", from, "to", to, "amount", amount));
    }

    /** Each fetch goes on after the last one. */
    private Call log(boolean reads) {
        List<Object> log = lists.computeIfAbsent(NIL, _ -> new ArrayList<>());
        boolean isKafka = model.equals("kafka");
        if (!reads) {
            long offset = log.size();
            log.add(List.of(offset, step));
            return isKafka
                    ? new Call(
                            "send", List.of(List.of("send", "k", step)), List.of(List.of("send", "k", log.getLast())))
                    : new Call("send", step, offset);
        }
        long from = number;
        number = step == size ? log.size() : Math.min(log.size(), from + ENTRIES_PER_FETCH);
        List<Object> entries = List.copyOf(log.subList((int) from, (int) number));
        return isKafka
                ? new Call("poll", List.of(List.of("poll")), List.of(List.of("poll", Map.of("k", entries))))
                : new Call("fetch", from, entries);
    }
}
