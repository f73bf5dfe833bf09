package dev.binnacle.datadir.disk;

import dev.binnacle.backend.DataFileReader;
import dev.binnacle.backend.bolt.BoltReader;
import dev.binnacle.backend.bolt.BucketSource;
import dev.binnacle.backend.bolt.EtcdFormat;
import dev.binnacle.replication.config.StartException;
import dev.binnacle.statemachine.file.DirectoryLock;
import dev.binnacle.statemachine.storage.BackendException;
import dev.binnacle.wal.format.WalException;
import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * The data of a stopped member as the buckets of etcd. Its files stay as they are. Exceptions describe it as "it".
 *
 * @param sizeBytes of the database on disk
 * @param release frees what the buckets need
 */
public record StoppedData(BucketSource buckets, long sizeBytes, Closeable release) implements BucketSource {
    /**
     * Has every write that the member may have acknowledged.
     *
     * @param scratchParent gets a working copy of the database, if the log has entries that the database lacks
     * @throws UnusableLogException if only {@link #withoutLog} can read the files
     */
    public static StoppedData open(StoppedFiles files, Path scratchParent) throws IOException {
        Closeable lock = lock(files);
        try {
            return files.hasLaterEntries() ? ofCopy(files, scratchParent, lock) : ofDatabase(files, lock);
        } catch (StartException | BackendException | WalException e) {
            lock.close();
            throw new IOException(e.getMessage(), e);
        } catch (IOException | RuntimeException e) {
            lock.close();
            throw e;
        }
    }

    /** Has only the database, which lacks the last writes of a member that was killed. */
    public static StoppedData withoutLog(StoppedFiles files) throws IOException {
        return ofDatabase(files, () -> {});
    }

    /** The readers of the files of etcd take their own lock. */
    private static Closeable lock(StoppedFiles files) throws IOException {
        if (files.isOfEtcd()) {
            return () -> {};
        }
        DataFileReader.lockMember(files.database()).close();
        Path log = files.log();
        return DirectoryLock.tryShared(log)
                .orElseThrow(() -> new IOException("a member is running on the log in " + log));
    }

    private static StoppedData ofDatabase(StoppedFiles files, Closeable release) throws IOException {
        if (!files.isOfEtcd()) {
            if (!Files.exists(files.database()) || !DataFileReader.accepts(files.database())) {
                throw new IOException("there is no database in " + files.database());
            }
            DataFileReader database = DataFileReader.open(files.database());
            return new StoppedData(database, database.sizeBytes(), release);
        }
        long sizeBytes = Files.size(files.database());
        BoltReader database = new BoltReader(files.database(), sizeBytes);
        try {
            EtcdFormat.requireKnown(database);
            return new StoppedData(database, sizeBytes, release);
        } catch (IOException | RuntimeException e) {
            database.close();
            throw e;
        }
    }

    private static StoppedData ofCopy(StoppedFiles files, Path scratchParent, Closeable lock) throws IOException {
        ScratchFolder scratch = new ScratchFolder(scratchParent);
        try {
            StoppedMember.copyOf(files, scratch.path()).close();
            DataFileReader copy = DataFileReader.open(StoppedMember.databaseIn(scratch.path()));
            return new StoppedData(copy, files.isOfEtcd() ? Files.size(files.database()) : copy.sizeBytes(), () -> {
                try (lock) {
                    scratch.close();
                }
            });
        } catch (IOException | RuntimeException e) {
            scratch.close();
            throw e;
        }
    }

    @Override
    public void forEach(String bucket, Visitor visitor) throws IOException {
        buckets.forEach(bucket, visitor);
    }

    @Override
    public void close() throws IOException {
        try (release) {
            buckets.close();
        }
    }
}
