package dev.binnacle.backup.read;

import dev.binnacle.backup.format.EffectVisitor;
import dev.binnacle.backup.format.TableChange;
import dev.binnacle.store.FixedSizes;
import dev.binnacle.store.MvccKeyValue;
import dev.binnacle.store.storage.StorageBackend;

/** Fills an empty database with effects. Compacted records stay, and the key space removes them when it is opened. */
public final class StateBuilder implements EffectVisitor {
    private static final int WRITES_PER_COMMIT = 1000;

    private final StorageBackend database;
    private long recordCount;
    private long writeCount;

    public StateBuilder(StorageBackend database) {
        this.database = database;
    }

    @Override
    public void onRecord(int sub, MvccKeyValue record) {
        database.append(record.modRevision(), sub, record);
        recordCount++;
        onWrite();
    }

    @Override
    public void onTableChange(TableChange change) {
        byte[] value = change.value();
        if (value == null) {
            database.delete(change.table(), change.key());
        } else {
            database.put(change.table(), change.key(), value);
        }
        onWrite();
    }

    private void onWrite() {
        if (++writeCount % FixedSizes.choose(WRITES_PER_COMMIT, 2) == 0) {
            database.markApplied(0, 0);
        }
    }

    public long recordCount() {
        return recordCount;
    }
}
