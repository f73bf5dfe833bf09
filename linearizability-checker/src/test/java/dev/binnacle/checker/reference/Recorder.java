package dev.binnacle.checker.reference;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Random;
import org.jspecify.annotations.Nullable;

/** Gives operations, in the order of their effects, clients and overlapping intervals. */
final class Recorder {
    private final Random random;
    private final boolean hasKeys;
    private final double lost;
    private final List<Call> calls = new ArrayList<>();
    private final long[] busyUntil;
    private long instant = 100;

    Recorder(Random random) {
        this.random = random;
        this.hasKeys = random.nextInt(3) == 0;
        this.lost = random.nextInt(3) * 0.15;
        this.busyUntil = new long[1 + random.nextInt(4)];
    }

    /** Returns one of two independent keys, or always nil. */
    @Nullable
    Object key() {
        return hasKeys ? pick("p", "p", "q") : null;
    }

    String outcome() {
        return random.nextDouble() < lost ? "info" : random.nextInt(10) == 0 ? "fail" : "ok";
    }

    void add(@Nullable Object key, String f, @Nullable Object argument, @Nullable Object result, String outcome) {
        int client = random.nextInt(busyUntil.length);
        instant = Math.max(instant, busyUntil[client]) + 2;
        long call = Math.max(busyUntil[client] + 1, instant - 1 - random.nextInt(6));
        busyUntil[client] = instant + 1 + random.nextInt(6);
        Call.Interval interval =
                new Call.Interval(client, 100 * call + calls.size(), 100 * busyUntil[client] + 50 + calls.size());
        calls.add(new Call(interval, key, f, argument, outcome.equals("ok") ? result : null, outcome));
    }

    List<Call> calls() {
        return calls.stream()
                .sorted(Comparator.comparingLong(call -> call.interval().call()))
                .toList();
    }

    @SafeVarargs
    final <T> T pick(T... choices) {
        return choices[random.nextInt(choices.length)];
    }
}
