package dev.binnacle.checker;

import dev.binnacle.checker.search.Progress;
import dev.binnacle.checker.search.Reductions;
import java.time.Duration;
import java.util.Map;

/**
 * What a history is checked against, and the limits of the check. Start with {@link #defaults} and use the methods that
 * begin with {@code with}; the components are the form in which the search reads them. An option that cannot apply to a
 * history makes the check throw {@link IllegalArgumentException}.
 *
 * @param timeLimitNs see {@link #withTimeLimit}
 * @param frontierBytesMax see {@link #withMemoryLimitBytes}
 * @param reductions the optimizations of the search; only the checker's own tests disable some
 * @param progress receives the number of processed events
 */
public record CheckOptions(
        long timeLimitNs,
        long frontierBytesMax,
        int threads,
        Reductions reductions,
        Progress progress,
        Expectation expectation) {
    private static final long SECOND_NS = 1_000_000_000L;

    public CheckOptions {
        if (threads < 1 || timeLimitNs < 0 || frontierBytesMax < 0) {
            throw new IllegalArgumentException(
                    "the limits must not be negative, and there must be at least one thread");
        }
    }

    /** Options for the model that the history implies. */
    public CheckOptions(
            long timeLimitNs, long frontierBytesMax, int threads, Reductions reductions, Progress progress) {
        this(timeLimitNs, frontierBytesMax, threads, reductions, progress, Expectation.INFERRED);
    }

    /** Returns the defaults: one minute, a third of the heap, one thread, and the model that the history implies. */
    public static CheckOptions defaults() {
        return new CheckOptions(
                60 * SECOND_NS, Runtime.getRuntime().maxMemory() / 3, 1, Reductions.all(), Progress.NONE);
    }

    /** Limits the duration of the check, after which the verdict is {@link Verdict#UNDECIDED}. */
    public CheckOptions withTimeLimit(Duration limit) {
        long limitNs = limit.compareTo(Duration.ofNanos(Long.MAX_VALUE)) > 0 ? Long.MAX_VALUE : limit.toNanos();
        return new CheckOptions(limitNs, frontierBytesMax, threads, reductions, progress, expectation);
    }

    /** Limits the memory that the search takes in addition to the history. */
    public CheckOptions withMemoryLimitBytes(long bytes) {
        return new CheckOptions(timeLimitNs, bytes, threads, reductions, progress, expectation);
    }

    public CheckOptions withThreads(int count) {
        return new CheckOptions(timeLimitNs, frontierBytesMax, count, reductions, progress, expectation);
    }

    public CheckOptions withReductions(Reductions on) {
        return new CheckOptions(timeLimitNs, frontierBytesMax, threads, on, progress, expectation);
    }

    public CheckOptions withProgress(Progress listener) {
        return new CheckOptions(timeLimitNs, frontierBytesMax, threads, reductions, listener, expectation);
    }

    private CheckOptions withExpectation(Expectation other) {
        return new CheckOptions(timeLimitNs, frontierBytesMax, threads, reductions, progress, other);
    }

    /** Names the model instead of inferring it; {@code binnacle check --models} lists them. */
    public CheckOptions withModel(String model) {
        return withExpectation(new Expectation(
                model,
                expectation.initial(),
                expectation.consistency(),
                expectation.countsReadsOfNil(),
                expectation.renamedFunctions()));
    }

    /** Names the value that registers start with. */
    public CheckOptions withInitial(Object initial) {
        return withExpectation(new Expectation(
                expectation.model(),
                initial,
                expectation.consistency(),
                expectation.countsReadsOfNil(),
                expectation.renamedFunctions()));
    }

    /** Names the consistency model that the history must satisfy, for example {@code snapshot-isolation}. */
    public CheckOptions withConsistency(String consistency) {
        return withExpectation(new Expectation(
                expectation.model(),
                expectation.initial(),
                consistency,
                expectation.countsReadsOfNil(),
                expectation.renamedFunctions()));
    }

    /**
     * Makes a read of nil in a history of Jepsen differ from the initial value. By default it stands for that value
     * until the register is written.
     */
    public CheckOptions withReadsOfNilCounted() {
        return withExpectation(new Expectation(
                expectation.model(),
                expectation.initial(),
                expectation.consistency(),
                true,
                expectation.renamedFunctions()));
    }

    /**
     * Gives functions, or steps of transactions, the names that the model has for them.
     *
     * @param newNames by the name in the history, for example {@code Map.of("fetch", "read")}
     */
    public CheckOptions withRenamedFunctions(Map<String, String> newNames) {
        return withExpectation(new Expectation(
                expectation.model(),
                expectation.initial(),
                expectation.consistency(),
                expectation.countsReadsOfNil(),
                newNames));
    }
}
