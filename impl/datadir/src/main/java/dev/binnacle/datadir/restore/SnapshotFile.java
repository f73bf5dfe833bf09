package dev.binnacle.datadir.restore;

import dev.binnacle.backend.DataFileReader;
import dev.binnacle.backend.bolt.BoltReader;
import dev.binnacle.backend.bolt.BucketSource;
import dev.binnacle.backend.file.OutputFile;
import dev.binnacle.backend.file.TableEntry;
import dev.binnacle.datadir.migration.EtcdDatabase;
import dev.binnacle.replication.config.StartException;
import dev.binnacle.statemachine.storage.CopyStream;
import dev.binnacle.store.storage.StorageBackend;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.DigestOutputStream;
import java.security.MessageDigest;
import java.util.Arrays;

/** A file of {@code etcdctl snapshot save}: a database of etcd and its SHA-256 hash. Or a copy of a database file. */
public record SnapshotFile(Path file, boolean skipsHashCheck) implements SnapshotRestore.Contents {
    private static final int HASH_BYTES = 32;

    /** A database has whole pages; with a hash at its end, the size is not a multiple of this. */
    private static final int PAGE_BYTES_MIN = 512;

    /** The file appears whole or not at all, and only its owner may read it. */
    public static void write(CopyStream database, Path file) throws IOException {
        OutputFile.write(file, out -> {
            DigestOutputStream hashed = new DigestOutputStream(out, TableEntry.sha256());
            database.transferTo(hashed);
            out.write(hashed.getMessageDigest().digest());
        });
    }

    public static void requireAbsent(Path file) throws StartException {
        if (Files.exists(file)) {
            throw new StartException(file + " exists; choose another file, or delete it");
        }
    }

    @Override
    public SnapshotRestore.Copied copyTo(StorageBackend database) throws IOException {
        return copy(open(), database);
    }

    /** Closes {@code source}. */
    static SnapshotRestore.Copied copy(BucketSource source, StorageBackend database) throws IOException {
        try (EtcdDatabase snapshot = new EtcdDatabase(source)) {
            snapshot.requireKnownFormat();
            EtcdDatabase.CopiedRecords copied = snapshot.copyTo(database);
            // After an earlier restore, no record need have the current revision.
            long revision = Math.max(copied.lastRevision(), snapshot.compactRevision());
            return new SnapshotRestore.Copied(
                    copied.count(), revision, snapshot.appliedIndex(), snapshot.appliedTerm());
        }
    }

    private BucketSource open() throws IOException {
        if (Files.isDirectory(file)) {
            throw new IOException("it is a directory, but neither the data dir nor the database of a member");
        }
        return DataFileReader.accepts(file) ? DataFileReader.open(file) : new BoltReader(file, databaseSizeBytes());
    }

    /** The size of the file without the hash at its end. Checks the hash. */
    private long databaseSizeBytes() throws IOException {
        long sizeBytes = Files.size(file);
        if (sizeBytes % PAGE_BYTES_MIN != HASH_BYTES) {
            if (!skipsHashCheck) {
                throw new IOException(
                        "it has no hash at its end: either it is incomplete, or it was copied from a data dir"
                                + " and needs --skip-hash-check");
            }
            return sizeBytes;
        }
        if (!skipsHashCheck) {
            checkHash(sizeBytes - HASH_BYTES);
        }
        return sizeBytes - HASH_BYTES;
    }

    private void checkHash(long databaseSizeBytes) throws IOException {
        try (InputStream in = Files.newInputStream(file)) {
            MessageDigest hash = TableEntry.sha256();
            byte[] buffer = new byte[1 << 16];
            long remaining = databaseSizeBytes;
            while (remaining > 0) {
                int count = in.readNBytes(buffer, 0, (int) Math.min(buffer.length, remaining));
                hash.update(buffer, 0, count);
                remaining -= count;
            }
            if (!Arrays.equals(hash.digest(), in.readNBytes(HASH_BYTES))) {
                throw new IOException("it is damaged: its hash is wrong; use another copy");
            }
        }
    }
}
