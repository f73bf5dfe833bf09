package dev.binnacle.inspect;

import dev.binnacle.backend.bolt.BoltWriter;
import dev.binnacle.backend.file.OutputFile;
import dev.binnacle.backend.file.TableEntry;
import dev.binnacle.inspect.source.Source;
import dev.binnacle.inspect.source.StoredRecord;
import dev.binnacle.store.storage.EtcdRecordCodec;
import dev.binnacle.store.storage.StorageBackend.Table;
import java.io.IOException;
import java.nio.file.Path;
import java.security.DigestOutputStream;
import java.util.Arrays;
import java.util.Set;

/**
 * Writes a snapshot that shows everything but the values: keys, revisions, sizes and leases are the same. Every byte of
 * every value is replaced. Users, roles and the addresses of members are left out.
 */
final class RedactedSnapshot {
    private static final byte FILLER = 'x';
    private static final Set<Table> LEFT_OUT =
            Set.of(Table.AUTH, Table.AUTH_USERS, Table.AUTH_ROLES, Table.MEMBERS, Table.MEMBERS_REMOVED);

    private RedactedSnapshot() {}

    /** Replaces {@code file} when the snapshot is complete. */
    static void write(Source source, Path file) throws IOException {
        BoltWriter.Layout layout = copy(source, new BoltWriter());
        OutputFile.write(file, out -> {
            DigestOutputStream hashed = new DigestOutputStream(out, TableEntry.sha256());
            copy(source, new BoltWriter(hashed, layout));
            out.write(hashed.getMessageDigest().digest()); // snapshots end with the hash of all bytes before it
        });
    }

    private static BoltWriter.Layout copy(Source source, BoltWriter out) throws IOException {
        source.forEachEntry(EtcdRecordCodec.RECORDS, (revision, message) -> {
            StoredRecord.Slice value = StoredRecord.of(revision, message).slice();
            Arrays.fill(message, value.offset(), value.offset() + value.sizeBytes(), FILLER);
            out.put(revision, message);
        });
        out.endBucket(EtcdRecordCodec.RECORDS);
        for (Table table : Table.REPLICATED) {
            if (!LEFT_OUT.contains(table)) {
                source.forEachEntry(table.bucket(), out::put);
            }
            out.endBucket(table.bucket());
        }
        return out.finish();
    }
}
