package dev.binnacle.backup.journal;

import dev.binnacle.backup.format.EffectCodec;
import dev.binnacle.backup.format.EffectVisitor;
import dev.binnacle.backup.format.TableChange;
import dev.binnacle.statemachine.storage.DatabaseDamagedException;
import dev.binnacle.store.FixedSizes;
import dev.binnacle.store.MvccKeyValue;
import dev.binnacle.store.mvcc.KeySpace;
import dev.binnacle.store.mvcc.StoreConfig;
import dev.binnacle.store.storage.EtcdRecordCodec;
import dev.binnacle.store.storage.ForwardingBackend;
import dev.binnacle.store.storage.StorageBackend;
import dev.binnacle.store.storage.StorageBackend.Table;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A database that passes its changes to a {@link ChangeJournal}. It also stores the changes of tables that the journal
 * has, together with their log entry: after a crash the database may be ahead of the backup, and no entry is applied
 * twice.
 *
 * <p>Whoever applies entries to the database without this class must first clear {@link Table#BACKUP_JOURNAL}.
 */
public final class JournaledBackend implements ForwardingBackend {
    /** The key of the index after which the stored changes are complete. Every other key is the index of an entry. */
    private static final byte[] START = {0};

    private static final int DELETIONS_PER_ENTRY_MAX = 1000;

    private final StorageBackend database;
    private final ChangeJournal journal;
    private final List<TableChange> ofEntry = new ArrayList<>();
    private final Deque<Long> storedIndexes = new ArrayDeque<>();
    private long revision = 1;
    private boolean hasStoredStart;

    private JournaledBackend(StorageBackend database, ChangeJournal journal) {
        this.database = database;
        this.journal = journal;
        byte[] start = database.get(Table.BACKUP_JOURNAL, START);
        byte[] compaction = database.get(Table.META, EtcdRecordCodec.text(TableChange.COMPACTION));
        hasStoredStart = start != null;
        journal.reset(
                start == null ? database.appliedIndex() : ByteBuffer.wrap(start).getLong(),
                compaction == null ? 0 : EtcdRecordCodec.mainRevision(compaction),
                database);
        database.forEach(Table.BACKUP_JOURNAL, this::load);
    }

    private void load(byte[] key, byte[] value) {
        if (key.length != Long.BYTES) {
            return;
        }
        storedIndexes.add(ByteBuffer.wrap(key).getLong());
        try {
            EffectCodec.decode(Table.BACKUP_JOURNAL.bucket(), ByteBuffer.wrap(value), new EffectVisitor() {
                @Override
                public void onTableChange(TableChange change) {
                    journal.add(change);
                }
            });
        } catch (IOException e) {
            throw new DatabaseDamagedException(String.valueOf(e.getMessage()), e);
        }
    }

    /** Resets the journal to what the database has, and opens a key space whose changes go to both. */
    public static KeySpace openKeySpace(StorageBackend database, ChangeJournal journal, StoreConfig config) {
        JournaledBackend backend = new JournaledBackend(database, journal);
        KeySpace keySpace = KeySpace.open(backend, config);
        backend.revision = keySpace.view().revision();
        return keySpace;
    }

    @Override
    public StorageBackend delegate() {
        return database;
    }

    @Override
    public void append(long main, int sub, MvccKeyValue record) {
        database.append(main, sub, record);
        revision = main;
    }

    @Override
    public void remove(long main, int sub) {
        MvccKeyValue record = journal.needs(main) ? database.read(main, sub) : null;
        if (record != null) {
            journal.keep(sub, record);
        }
        database.remove(main, sub);
    }

    @Override
    public void put(Table table, byte[] key, byte[] value) {
        database.put(table, key, value);
        note(table, key, value);
    }

    @Override
    public void delete(Table table, byte[] key) {
        database.delete(table, key);
        note(table, key, null);
    }

    private void note(Table table, byte[] key, byte @Nullable [] value) {
        if (TableChange.isInChanges(table, key)) {
            ofEntry.add(new TableChange(0, 0, table, key, value));
        }
    }

    @Override
    public void markApplied(long index, long term) {
        if (!ofEntry.isEmpty()) {
            store(index);
        }
        if (!hasStoredStart || !storedIndexes.isEmpty()) {
            deleteReleased();
        }
        database.markApplied(index, term);
    }

    private void store(long index) {
        EffectCodec codec = new EffectCodec();
        for (TableChange noted : ofEntry) {
            TableChange change = new TableChange(index, revision, noted.table(), noted.key(), noted.value());
            journal.add(change);
            codec.onTableChange(change);
        }
        ofEntry.clear();
        byte[] encoded = new byte[codec.sizeBytes()];
        codec.take().get(encoded);
        database.put(Table.BACKUP_JOURNAL, bytesOf(index), encoded);
        storedIndexes.add(index);
    }

    private void deleteReleased() {
        long startIndex = journal.startIndex();
        int count = 0;
        for (;
                count < FixedSizes.choose(DELETIONS_PER_ENTRY_MAX, 2)
                        && !storedIndexes.isEmpty()
                        && storedIndexes.element() <= startIndex;
                count++) {
            database.delete(Table.BACKUP_JOURNAL, bytesOf(storedIndexes.remove()));
        }
        if (count > 0 || !hasStoredStart) {
            database.put(Table.BACKUP_JOURNAL, START, bytesOf(startIndex));
            hasStoredStart = true;
        }
    }

    private static byte[] bytesOf(long index) {
        return ByteBuffer.allocate(Long.BYTES).putLong(index).array();
    }
}
