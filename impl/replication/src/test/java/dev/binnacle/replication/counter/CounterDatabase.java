package dev.binnacle.replication.counter;

import dev.binnacle.replication.onefile.Image;
import dev.binnacle.replication.onefile.ImageFiles;
import dev.binnacle.replication.onefile.ImageSnapshots;
import dev.binnacle.statemachine.storage.AppliedState;
import dev.binnacle.statemachine.storage.BackendException;
import dev.binnacle.statemachine.storage.CopyStream;
import dev.binnacle.statemachine.storage.DurableState;
import dev.binnacle.statemachine.storage.SnapshotReceiver;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/** Keeps a counter in memory, and replaces its one file at each flush. */
final class CounterDatabase implements DurableState {
    private final ImageFiles<CounterDatabase> files;
    private final ImageSnapshots.Receiver receiver = new ImageSnapshots.Receiver();
    private Image state;

    CounterDatabase(ImageFiles<CounterDatabase> files) {
        this.files = files;
        this.state = files.load();
    }

    long value() {
        return state.entries().isEmpty()
                ? 0
                : Long.parseLong(new String(state.entries().get(0), StandardCharsets.UTF_8));
    }

    void set(AppliedState applied, long value) {
        state = new Image(applied, List.of(Long.toString(value).getBytes(StandardCharsets.UTF_8)));
    }

    void takeReceived() {
        state = receiver.finished();
        files.store(state);
    }

    @Override
    public AppliedState applied() {
        return state.applied();
    }

    @Override
    public CompletableFuture<Long> flushAsync() {
        files.store(state);
        return CompletableFuture.completedFuture(state.applied().index());
    }

    /** Nothing runs in the background, so each failure is thrown to its caller. */
    @Override
    public CompletionStage<BackendException> failure() {
        return new CompletableFuture<>();
    }

    @Override
    public long snapshotSizeBytes() {
        return state.encode().length;
    }

    @Override
    public CompletableFuture<CopyStream> openSnapshot(byte[] header) {
        return CompletableFuture.completedFuture(new ImageSnapshots.Copy(state, header));
    }

    @Override
    public SnapshotReceiver snapshotReceiver() {
        return receiver;
    }

    @Override
    public boolean hasContents() {
        return value() > 0;
    }

    @Override
    public long contentHash() {
        return 2L * Objects.hash(state.applied().index(), state.applied().term(), value()) + 1;
    }

    @Override
    public void close() {
        files.store(state);
    }
}
