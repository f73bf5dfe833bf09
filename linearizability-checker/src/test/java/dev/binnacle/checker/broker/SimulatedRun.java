package dev.binnacle.checker.broker;

import dev.binnacle.history.History;
import dev.binnacle.history.HistoryBuilder;
import dev.binnacle.history.HistorySource;
import dev.binnacle.history.Outcome;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Optional;
import java.util.Queue;
import java.util.SplittableRandom;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Records overlapping calls under virtual time. A call without an answer takes effect at once, later, or never. */
final class SimulatedRun {
    static final int CLIENTS = 4;
    static final int STEPS = 600;
    private static final int UNANSWERED_PERCENT = 3;

    final SplittableRandom random;
    private final HistoryBuilder builder = new HistoryBuilder();
    private final Queue<Supplier<?>> lateEffects = new ArrayDeque<>();
    private final int[] sessions = new int[CLIENTS];
    private final long[] freeAtNs = new long[CLIENTS];
    private int sessionCount;
    private long nowNs;
    private boolean isFinal;

    SimulatedRun(long seed) {
        this.random = new SplittableRandom(seed);
        Arrays.setAll(sessions, _ -> sessionCount++);
    }

    boolean happens(int percent) {
        return random.nextInt(100) < percent;
    }

    /** Returns the result if the client gets one. */
    <R> Optional<R> call(int client, String function, @Nullable Object argument, Supplier<@Nullable R> effect) {
        if (!lateEffects.isEmpty() && happens(10)) {
            var _ = lateEffects.remove().get();
        }
        long callNs = Math.max(freeAtNs[client] + 1, nowNs - random.nextInt(30));
        nowNs = Math.max(nowNs, callNs) + 10;
        freeAtNs[client] = nowNs + random.nextInt(30);
        if (!isFinal && happens(UNANSWERED_PERCENT)) {
            builder.add(sessions[client], callNs, 0, Script.shape(function, argument, null, Outcome.UNKNOWN));
            sessions[client] = sessionCount++;
            if (random.nextBoolean()) {
                var _ = effect.get();
            } else if (random.nextBoolean()) {
                lateEffects.add(effect);
            }
            return Optional.empty();
        }
        R result = effect.get();
        int call = builder.add(
                sessions[client], callNs, freeAtNs[client], Script.shape(function, argument, result, Outcome.OK));
        if (isFinal) {
            builder.markFinal(call);
        }
        return Optional.ofNullable(result);
    }

    /** From now on, each call is answered, and the clients have new sessions. */
    void beginDrain() {
        isFinal = true;
        lateEffects.clear();
        nowNs += 100;
        Arrays.setAll(sessions, _ -> sessionCount++);
    }

    History history() {
        return builder.build(HistorySource.of("simulated", "test"));
    }
}
