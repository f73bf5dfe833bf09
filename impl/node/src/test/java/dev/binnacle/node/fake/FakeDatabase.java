package dev.binnacle.node.fake;

import dev.binnacle.backend.BackendException;
import dev.binnacle.backend.CopyStream;
import dev.binnacle.backend.DurableBackend;
import dev.binnacle.backend.ReceivedSnapshot;
import dev.binnacle.backend.SnapshotReceiver;
import dev.binnacle.backend.StateCopy;
import dev.binnacle.backend.file.AppliedPosition;
import dev.binnacle.store.MvccKeyValue;
import dev.binnacle.store.storage.MemoryBackend;
import dev.binnacle.store.storage.StorageBackend.Size;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.LongConsumer;
import org.jspecify.annotations.Nullable;

/** A database in memory. A test decides when its work in the background ends, and whether that fails. */
public final class FakeDatabase implements DurableBackend {
    public final MemoryBackend contents;
    public final FakeReceiver receiver = new FakeReceiver();
    public final List<FakeCopy> copies = new ArrayList<>();
    public @Nullable Size statedSize;
    public Runnable onRemove = () -> {};
    public int flushCount;
    public int defragmentCount;
    public int stateCopyCount;
    public int closedStateCopyCount;
    public boolean isClosed;

    private final CompletableFuture<BackendException> failure = new CompletableFuture<>();
    private CompletableFuture<Boolean> background = CompletableFuture.completedFuture(true);

    public FakeDatabase(MemoryBackend contents) {
        this.contents = contents;
    }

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
    public void append(long main, int sub, MvccKeyValue record) {
        contents.append(main, sub, record);
    }

    @Override
    public void remove(long main, int sub) {
        onRemove.run();
        contents.remove(main, sub);
    }

    @Override
    public void put(Table table, byte[] key, byte[] value) {
        contents.put(table, key, value);
    }

    @Override
    public void delete(Table table, byte[] key) {
        contents.delete(table, key);
    }

    @Override
    public void markApplied(long index, long term) {
        contents.markApplied(index, term);
    }

    @Override
    public long appliedIndex() {
        return contents.appliedIndex();
    }

    @Override
    public long appliedTerm() {
        return contents.appliedTerm();
    }

    @Override
    public @Nullable MvccKeyValue read(long main, int sub) {
        return contents.read(main, sub);
    }

    @Override
    public void scan(long fromMain, long throughMain, RecordVisitor visitor) {
        contents.scan(fromMain, throughMain, visitor);
    }

    @Override
    public byte @Nullable [] get(Table table, byte[] key) {
        return contents.get(table, key);
    }

    @Override
    public void forEach(Table table, EntryVisitor visitor) {
        contents.forEach(table, visitor);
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
    public CompletableFuture<Long> flushAsync() {
        flush();
        return background.thenApply(done -> flushedIndex());
    }

    @Override
    public CompletionStage<BackendException> failure() {
        return failure;
    }

    @Override
    public CompletableFuture<CopyStream> openSnapshot(byte[] membership) {
        FakeCopy copy = new FakeCopy(new AppliedPosition(appliedIndex(), appliedTerm(), 0), membership);
        copies.add(copy);
        return background.thenApply(done -> copy);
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
        return background.thenApply(done -> new RecordsCopy(records, () -> closedStateCopyCount++));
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
    public SnapshotReceiver snapshotReceiver() {
        return receiver;
    }

    @Override
    public DurableBackend replaceWith(ReceivedSnapshot snapshot) {
        return new FakeDatabase(((FakeReceiver.Received) snapshot).contents());
    }

    @Override
    public CompletableFuture<Void> defragment() {
        defragmentCount++;
        return background.thenAccept(done -> {});
    }

    @Override
    public void observeCommits(LongConsumer observer) {}

    @Override
    public int openReadCount() {
        return 0;
    }

    @Override
    public void close() {
        isClosed = true;
    }
}
