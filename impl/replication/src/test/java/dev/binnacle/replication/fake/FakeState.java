package dev.binnacle.replication.fake;

import dev.binnacle.statemachine.storage.BackendException;
import dev.binnacle.statemachine.storage.CopyStream;
import dev.binnacle.statemachine.storage.DurableState;
import dev.binnacle.statemachine.storage.LogPosition;
import dev.binnacle.statemachine.storage.SnapshotReceiver;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/** A database without its contents. A test decides when its work in the background ends, and whether that fails. */
public abstract class FakeState implements DurableState {
    public final FakeReceiver receiver = new FakeReceiver();
    public final List<FakeCopy> copies = new ArrayList<>();
    public int flushCount;
    public boolean isClosed;
    private final CompletableFuture<BackendException> failure = new CompletableFuture<>();
    private CompletableFuture<Boolean> background = CompletableFuture.completedFuture(true);

    /** Flushes, copies and defragmentations do not end until {@link #work}. */
    public void hold() {
        background = new CompletableFuture<>();
    }

    /** Flushes, copies and defragmentations fail until {@link #work}. */
    public void refuse() {
        background = CompletableFuture.failedFuture(new IOException("No space left on device"));
    }

    public void work() {
        CompletableFuture<Boolean> held = background;
        background = CompletableFuture.completedFuture(true);
        held.complete(true);
    }

    /** Reports a failure after which nothing can be written. */
    public void breakDown(BackendException cause) {
        failure.complete(cause);
    }

    @Override
    public CompletableFuture<Long> flushAsync() {
        flushCount++;
        return background.thenApply(done -> applied().index());
    }

    @Override
    public CompletionStage<BackendException> failure() {
        return failure;
    }

    @Override
    public CompletableFuture<CopyStream> openSnapshot(byte[] membership) {
        FakeCopy copy =
                new FakeCopy(new LogPosition(applied().index(), applied().term()), membership);
        copies.add(copy);
        return background.thenApply(done -> copy);
    }

    @Override
    public SnapshotReceiver snapshotReceiver() {
        return receiver;
    }

    @Override
    public void close() {
        isClosed = true;
    }

    /** Completes when work in the background may end. */
    protected final CompletableFuture<Boolean> background() {
        return background;
    }
}
