package dev.binnacle.backupcommands.etcd;

import dev.binnacle.backend.StateCopy;
import dev.binnacle.backup.format.TableChange;
import dev.binnacle.datadir.migration.EtcdDatabase;
import dev.binnacle.inspect.source.Source;
import dev.binnacle.store.storage.EtcdRecordCodec;
import dev.binnacle.store.storage.StorageBackend.Table;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.util.HashSet;
import java.util.Set;

/** A downloaded snapshot of etcd. Its reader cannot pause, so it is one piece. Closing it deletes the file. */
final class EtcdSnapshot implements StateCopy {
    private final Source source;

    EtcdSnapshot(Source source) {
        this.source = source;
    }

    /** Reads the whole file, and checks its hash. */
    long revision() throws IOException {
        source.forEachEntry(EtcdRecordCodec.RECORDS, (key, value) -> {});
        return source.revision();
    }

    Set<Long> leases() throws IOException {
        Set<Long> ids = new HashSet<>();
        source.forEachEntry(
                Table.LEASE.bucket(),
                (key, value) -> ids.add(ByteBuffer.wrap(key).getLong()));
        return ids;
    }

    @Override
    public boolean readNext(Visitor visitor) throws IOException {
        source.forEachEntry(
                EtcdRecordCodec.RECORDS,
                (key, value) -> visitor.onRecord(EtcdDatabase.subRevisionOf(key), EtcdDatabase.recordOf(key, value)));
        for (Table table : TableChange.TABLES) {
            source.forEachEntry(table.bucket(), (key, value) -> visitor.onEntry(table, key, value));
        }
        return false;
    }

    @Override
    public void close() {
        try {
            source.close();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
