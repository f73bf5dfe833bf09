package dev.binnacle.inspect;

import dev.binnacle.backend.bolt.BoltWriter;
import dev.binnacle.backend.file.DurableFiles;
import dev.binnacle.inspect.source.Source;
import dev.binnacle.inspect.source.StoredRecord;
import dev.binnacle.store.storage.EtcdRecordCodec;
import dev.binnacle.store.storage.StorageBackend.Table;
import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.security.DigestOutputStream;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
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
        Path unfinished = file.toAbsolutePath().resolveSibling(file.getFileName() + ".part");
        BoltWriter.Layout layout = copy(source, new BoltWriter());
        try {
            try (OutputStream out = new BufferedOutputStream(DurableFiles.newPrivateFile(unfinished))) {
                DigestOutputStream hashed = new DigestOutputStream(out, MessageDigest.getInstance("SHA-256"));
                copy(source, new BoltWriter(hashed, layout));
                out.write(hashed.getMessageDigest().digest()); // snapshots end with the hash of all bytes before it
            }
            Files.move(unfinished, file.toAbsolutePath(), StandardCopyOption.REPLACE_EXISTING);
        } catch (NoSuchAlgorithmException e) {
            throw new AssertionError("every Java platform has SHA-256", e);
        } finally {
            Files.deleteIfExists(unfinished);
        }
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
