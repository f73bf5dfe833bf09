package dev.binnacle.node.fake;

import dev.binnacle.backend.DurableBackend;
import dev.binnacle.backend.StateCopy;
import dev.binnacle.replication.fake.FakeState;
import dev.binnacle.statemachine.storage.CopyStream;
import dev.binnacle.statemachine.storage.LogPosition;
import dev.binnacle.statemachine.storage.ReceivedSnapshot;
import dev.binnacle.store.MvccKeyValue;
import dev.binnacle.store.storage.ForwardingBackend;
import dev.binnacle.store.storage.MemoryBackend;
import dev.binnacle.store.storage.StorageBackend;
import dev.binnacle.store.storage.StorageBackend.Size;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.LongConsumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** The database of the store, in memory. */
public final class FakeDatabase extends FakeState implements DurableBackend, ForwardingBackend {
    public final MemoryBackend contents;
    public @Nullable Size statedSize;
    public Runnable onScan = () -> {};
    public Runnable onRemove = () -> {};
    public int defragmentCount;
    public int stateCopyCount;
    public int closedStateCopyCount;

    /** A whole database from the leader. */
    public record Received(MemoryBackend contents) implements ReceivedSnapshot {
        @Override
        public LogPosition applied() {
            return new LogPosition(contents.appliedIndex(), contents.appliedTerm());
        }
    }

    public FakeDatabase(MemoryBackend contents) {
        this.contents = contents;
    }

    @Override
    public StorageBackend delegate() {
        return contents;
    }

    @Override
    public void remove(long main, int sub) {
        onRemove.run();
        contents.remove(main, sub);
    }

    @Override
    public long contentHash() {
        onScan.run();
        return DurableBackend.super.contentHash();
    }

    @Override
    public <V extends PartVisitor> void scanInParts(long throughMain, Supplier<V> visitors, Consumer<V> inOrder) {
        onScan.run();
        contents.scanInParts(throughMain, visitors, inOrder);
    }

    @Override
    public Size size() {
        return statedSize == null ? contents.size() : statedSize;
    }

    @Override
    public long flushedIndex() {
        return appliedIndex();
    }

    @Override
    public void flush() {
        flushCount++;
    }

    @Override
    public CompletableFuture<CopyStream> openEtcdDatabase() {
        return openSnapshot(new byte[0]);
    }

    /** The copy has the records, and no tables. */
    @Override
    public CompletableFuture<StateCopy> openState() {
        stateCopyCount++;
        List<MvccKeyValue> records = new ArrayList<>();
        scan(0, Long.MAX_VALUE, (main, sub, record) -> records.add(record));
        return background().thenApply(done -> new RecordsCopy(records, () -> closedStateCopyCount++));
    }

    private record RecordsCopy(List<MvccKeyValue> records, Runnable onClose) implements StateCopy {
        @Override
        public boolean readNext(Visitor visitor) throws IOException {
            for (MvccKeyValue record : records) {
                visitor.onRecord(0, record);
            }
            return false;
        }

        @Override
        public void close() {
            onClose.run();
        }
    }

    @Override
    public DurableBackend replaceWith(ReceivedSnapshot snapshot) {
        return new FakeDatabase(((Received) snapshot).contents());
    }

    @Override
    public CompletableFuture<Void> defragment() {
        defragmentCount++;
        return background().thenAccept(done -> {});
    }

    @Override
    public void observeCommits(LongConsumer observer) {}

    @Override
    public int openReadCount() {
        return 0;
    }
}
