package dev.binnacle.replication.fake;

import dev.binnacle.statemachine.storage.AppliedState;
import java.util.concurrent.CompletableFuture;

/** The database of a {@link FakeStateMachine}. It has only a position and the members. */
public final class MemoryState extends FakeState {
    public AppliedState contents = AppliedState.EMPTY;
    public long statedSizeBytes;
    /** How many applied entries a flush leaves out, against the contract. */
    public int unflushedCount;

    @Override
    public AppliedState applied() {
        return contents;
    }

    @Override
    public CompletableFuture<Long> flushAsync() {
        return super.flushAsync().thenApply(index -> index - unflushedCount);
    }

    @Override
    public long snapshotSizeBytes() {
        return statedSizeBytes;
    }

    @Override
    public boolean hasContents() {
        return false;
    }

    @Override
    public long contentHash() {
        return 1 + contents.index();
    }
}
