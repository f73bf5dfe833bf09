package dev.binnacle.replication;

import dev.binnacle.replication.config.StartException;
import dev.binnacle.replication.runtime.Clock;
import dev.binnacle.replication.runtime.Worker;
import dev.binnacle.replication.storage.DataLostException;
import dev.binnacle.statemachine.storage.BackendException;
import dev.binnacle.wal.format.WalException;
import java.io.IOException;
import java.time.Duration;
import java.util.OptionalLong;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Function;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Runs the steps of a {@link Member} on its worker. It repeats those that fail for a cause that may pass. */
final class Steps {
    private static final Logger LOG = LoggerFactory.getLogger(Member.class);
    private static final Duration RETRY = Duration.ofSeconds(1);

    /** An error of the disk that lasts longer ends the process, so that its supervisor shows it. */
    private static final Duration FAILING_MAX = Duration.ofSeconds(15);

    private final Worker worker;
    private final Clock clock;
    private final BooleanSupplier isRunning;
    private final Function<IOException, Exception> explanation;
    private final Consumer<Throwable> onFailure;
    private long cancelCount;

    Steps(
            Worker worker,
            Clock clock,
            BooleanSupplier isRunning,
            Function<IOException, Exception> explanation,
            Consumer<Throwable> onFailure) {
        this.worker = worker;
        this.clock = clock;
        this.isRunning = isRunning;
        this.explanation = explanation;
        this.onFailure = onFailure;
    }

    interface Step<T> {
        void run(T result) throws IOException, StartException;
    }

    interface FirstStep {
        void run() throws IOException, StartException;
    }

    /** No step that waits now will run. */
    void cancel() {
        cancelCount++;
    }

    <T> void then(CompletionStage<T> previous, Step<T> next) {
        long current = cancelCount;
        var _ = previous.whenComplete((result, failure) -> worker.execute(() -> {
            if (current == cancelCount && failure == null) {
                attempt(() -> next.run(result));
            } else if (current == cancelCount) {
                boolean isWrapped = failure instanceof CompletionException && failure.getCause() != null;
                onFailure.accept(isWrapped ? failure.getCause() : failure);
            }
        }));
    }

    /** Runs {@code next} after a second. */
    void soon(FirstStep next) {
        then(worker.sleep(RETRY), slept -> next.run());
    }

    /** An error that proves no damage changes no file. Each step is repeated until such an error has passed. */
    void attempt(FirstStep step) {
        attempt(step, OptionalLong.empty());
    }

    private void attempt(FirstStep step, OptionalLong deadlineNs) {
        try {
            step.run();
        } catch (IOException | StartException | RuntimeException e) {
            Exception failure = e instanceof IOException ofFile ? explanation.apply(ofFile) : e;
            long untilNs = deadlineNs.orElse(clock.nowNs() + FAILING_MAX.toNanos());
            if (!mayPass(e) || clock.nowNs() - untilNs >= 0) {
                onFailure.accept(failure);
                return;
            } else if (deadlineNs.isEmpty()) {
                LOG.error("{}; trying again for {} s", failure.getMessage(), FAILING_MAX.toSeconds());
            }
            soon(() -> attempt(step, OptionalLong.of(untilNs)));
        }
    }

    private boolean mayPass(Exception failure) {
        boolean isOfDisk = failure instanceof WalException log
                ? log.reason() == WalException.Reason.DISK_FAILED || log.reason() == WalException.Reason.DISK_FULL
                : failure instanceof BackendException;
        boolean isLoss = DataLostException.of(failure).isPresent();
        return failure instanceof IOException || (isOfDisk && !isLoss && !isRunning.getAsBoolean());
    }
}
