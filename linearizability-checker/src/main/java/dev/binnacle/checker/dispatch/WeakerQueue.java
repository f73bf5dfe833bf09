package dev.binnacle.checker.dispatch;

import dev.binnacle.checker.CheckOptions;
import dev.binnacle.checker.broker.Brokers;
import dev.binnacle.history.History;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The hint at the strongest model under which a queue passes that was taken for a FIFO queue, and does not pass as one.
 * Like the rest of an explanation, it is computed when it is first needed.
 */
final class WeakerQueue implements Supplier<List<String>> {
    private static final long TIME_NS_MAX = 5_000_000_000L;

    private final History history;
    private final CheckOptions options;
    private @Nullable List<String> sentences;

    WeakerQueue(History history, CheckOptions options) {
        this.history = history;
        this.options = options.withRenamedFunctions(Map.of())
                .withConsistency("")
                .withTimeLimit(Duration.ofNanos(Math.min(TIME_NS_MAX, options.timeLimitNs())));
    }

    @Override
    public synchronized List<String> get() {
        List<String> known = sentences;
        if (known == null) {
            known = passes("unordered-queue")
                    ? hint("unordered-queue, which allows any order")
                    : passes(Brokers.TOTAL_QUEUE)
                            ? hint(Brokers.TOTAL_QUEUE + ", which asks only that each confirmed element comes out")
                            : List.of();
            sentences = known;
        }
        return known;
    }

    private boolean passes(String model) {
        try {
            return new MethodChoice(history, options.withModel(model))
                    .reportWithoutHint()
                    .isValid();
        } catch (IllegalArgumentException nothingToJudge) {
            return false;
        }
    }

    private static List<String> hint(String model) {
        return List.of("The model of a FIFO queue was inferred. The history passes with --model " + model + ".");
    }
}
