package dev.binnacle.simulation.machine;

import dev.binnacle.backend.DecodedSnapshot;
import dev.binnacle.backend.DurableBackend;
import dev.binnacle.backend.StateCopy;
import dev.binnacle.backup.format.TableChange;
import dev.binnacle.statemachine.storage.BackendException;
import dev.binnacle.statemachine.storage.CopyStream;
import dev.binnacle.statemachine.storage.ReceivedSnapshot;
import dev.binnacle.statemachine.storage.SnapshotReceiver;
import dev.binnacle.store.MvccKeyValue;
import dev.binnacle.store.storage.ForwardingBackend;
import dev.binnacle.store.storage.MemoryBackend;
import dev.binnacle.store.storage.StorageBackend;
import dev.binnacle.store.storage.StorageBackend.Table;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.LongConsumer;

/** Stands in for the native storage engine: a database in memory that becomes durable late, and can fail. */
final class SimulatedBackend implements DurableBackend, ForwardingBackend {
    private final SimulatedDatabase database;
    private final MemoryBackend contents;
    private final Surroundings surroundings;
    private final CompletableFuture<BackendException> failure;
    private final Set<CopyStream> openCopies;
    private LongConsumer commitObserver = durationNs -> {};
    private boolean isFlushScheduled;
    private boolean isClosed;

    // of the entry that is being applied
    private final List<MvccKeyValue> records = new ArrayList<>();
    private final List<Long> endedLeases = new ArrayList<>();
    private final List<TableChange> tableChanges = new ArrayList<>();
    private long digest;

    /** The process and the disk. */
    interface Surroundings {
        /** Runs a task on the thread of the engine. */
        void later(long delayMs, Runnable task);

        boolean isAlive();

        /** Whether a copy cannot be read or stored this time. */
        boolean failsRequest();

        int nextFlushMs();

        void onApplied(AppliedWrites writes);
    }

    SimulatedBackend(SimulatedDatabase database, Surroundings surroundings) {
        this(database, surroundings, new CompletableFuture<>(), new HashSet<>());
    }

    private SimulatedBackend(
            SimulatedDatabase database,
            Surroundings surroundings,
            CompletableFuture<BackendException> failure,
            Set<CopyStream> openCopies) {
        this.database = database;
        this.contents = database.contents();
        this.surroundings = surroundings;
        this.failure = failure;
        this.openCopies = openCopies;
        // As the check in the background finds it.
        database.onDamage(() -> surroundings.later(surroundings.nextFlushMs(), () -> {
            if (!isClosed) {
                failure.complete(SimulatedDatabase.damageReport());
            }
        }));
    }

    // ---- writes

    @Override
    public void append(long main, int sub, MvccKeyValue record) {
        contents.append(main, sub, record);
        records.add(record);
        addToDigest(record.key(), record.value());
        digest = 31 * digest + main + 7 * record.version() + 11 * record.createRevision() + 13 * record.lease();
    }

    @Override
    public void put(Table table, byte[] key, byte[] value) {
        contents.put(table, key, value);
        tableChanges.add(new TableChange(0, 0, table, key, value));
        if (table != Table.META && table != Table.BACKUP_JOURNAL) { // members finish a compaction at different entries
            addToDigest(key, value);
        }
    }

    @Override
    public void delete(Table table, byte[] key) {
        contents.delete(table, key);
        tableChanges.add(new TableChange(0, 0, table, key, null));
        if (table != Table.BACKUP_JOURNAL) {
            addToDigest(key, key);
        }
        if (table == Table.LEASE && key.length == Long.BYTES) {
            endedLeases.add(ByteBuffer.wrap(key).getLong());
        }
    }

    private void addToDigest(byte[] key, byte[] value) {
        digest = 31 * (31 * digest + Arrays.hashCode(key)) + Arrays.hashCode(value);
    }

    @Override
    public void markApplied(long index, long term) {
        boolean isNewEntry = index > contents.appliedIndex();
        contents.markApplied(index, term);
        if (isNewEntry) {
            surroundings.onApplied(new AppliedWrites(
                    index, term, digest, List.copyOf(records), List.copyOf(endedLeases), List.copyOf(tableChanges)));
        }
        digest = 0;
        records.clear();
        endedLeases.clear();
        tableChanges.clear();
        if (!isFlushScheduled) {
            isFlushScheduled = true;
            surroundings.later(surroundings.nextFlushMs(), () -> {
                isFlushScheduled = false;
                flush();
            });
        }
    }

    // ---- reads

    @Override
    public StorageBackend delegate() {
        return contents;
    }

    @Override
    public int openReadCount() {
        return openCopies.size();
    }

    // ---- durability

    @Override
    public long flushedIndex() {
        return contents.flushedIndex();
    }

    @Override
    public void flush() {
        if (!isClosed && surroundings.isAlive()) {
            contents.flush();
            commitObserver.accept(0);
        }
    }

    @Override
    public CompletableFuture<Long> flushAsync() {
        CompletableFuture<Long> flushed = new CompletableFuture<>();
        surroundings.later(0, () -> {
            if (isClosed) {
                flushed.completeExceptionally(new BackendException("the database is closed", null));
            } else {
                flush();
                flushed.complete(flushedIndex());
            }
        });
        return flushed;
    }

    @Override
    public CompletableFuture<Void> defragment() {
        return flushAsync().thenRun(() -> {
            if (surroundings.failsRequest()) {
                throw new UncheckedIOException(new IOException("No space left on device"));
            }
        });
    }

    @Override
    public void observeCommits(LongConsumer observer) {
        commitObserver = observer;
    }

    @Override
    public CompletionStage<BackendException> failure() {
        return failure;
    }

    @Override
    public void close() {
        flush();
        isClosed = true;
    }

    // ---- copies

    @Override
    public CompletableFuture<CopyStream> openSnapshot(byte[] membership) {
        CopyStream copy =
                SimulatedSnapshots.copyOf(contents, membership, surroundings::failsRequest, openCopies::remove);
        return flushAsync().thenApply(flushedIndex -> {
            openCopies.add(copy);
            return copy;
        });
    }

    @Override
    public CompletableFuture<StateCopy> openState() {
        return openSnapshot(new byte[0]).thenApply(DecodedSnapshot::new);
    }

    /** The bytes are not in etcd's format: that belongs to the engine. */
    @Override
    public CompletableFuture<CopyStream> openEtcdDatabase() {
        return openSnapshot(new byte[0]);
    }

    @Override
    public SnapshotReceiver snapshotReceiver() {
        return new SimulatedSnapshots.Receiver(surroundings::failsRequest);
    }

    @Override
    public DurableBackend replaceWith(ReceivedSnapshot snapshot) {
        isClosed = true;
        database.replace(((SimulatedSnapshots.Received) snapshot).contents());
        SimulatedBackend replacement = new SimulatedBackend(database, surroundings, failure, openCopies);
        replacement.observeCommits(commitObserver);
        return replacement;
    }
}
