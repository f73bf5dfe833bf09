package dev.binnacle.backend;

import dev.binnacle.backend.bolt.BucketSource;
import dev.binnacle.backend.file.AppliedPosition;
import dev.binnacle.backend.file.KeyValueCodec;
import dev.binnacle.backend.file.Revision;
import dev.binnacle.backend.file.TableEntry;
import dev.binnacle.backend.lmdb.LmdbFile;
import dev.binnacle.backend.snapshot.TreeDecoder;
import dev.binnacle.statemachine.file.DirectoryLock;
import dev.binnacle.statemachine.file.DurableFiles;
import dev.binnacle.statemachine.storage.BackendException;
import dev.binnacle.statemachine.storage.DatabaseDamagedException;
import dev.binnacle.store.MvccKeyValue;
import dev.binnacle.store.storage.EtcdRecordCodec;
import dev.binnacle.store.storage.StorageBackend.Table;
import java.io.Closeable;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Map;
import java.util.TreeMap;

/**
 * Reads the database of a stopped member, in either format, as the buckets of etcd. Verifies the checksums of all
 * entries. The files are not changed. Exceptions describe the database as "it".
 */
public final class DataFileReader implements BucketSource {
    private final Contents contents;
    private final Closeable lock;
    private final long sizeBytes;

    private interface Contents extends Closeable {
        AppliedPosition applied() throws IOException;

        void readRecords(TreeDecoder.Target target) throws IOException;

        void readTable(Table table, TreeDecoder.Target target) throws IOException;
    }

    private DataFileReader(Contents contents, Closeable lock, long sizeBytes) {
        this.contents = contents;
        this.lock = lock;
        this.sizeBytes = sizeBytes;
    }

    /** Whether {@code path} may be the database of a member, as opposed to a snapshot in etcd's format. */
    public static boolean accepts(Path path) throws IOException {
        return Files.isDirectory(path) ? Files.exists(dataFileOf(path)) : LmdbFile.accepts(path);
    }

    private static Path dataFileOf(Path path) {
        boolean isParent = Files.isDirectory(path) && !path.endsWith(DatabaseDirectory.DATA_FILE);
        return isParent ? path.resolve(DatabaseDirectory.DATA_FILE) : path;
    }

    /**
     * @param path the directory {@code member/kv}, its entry {@code data.mdb}, or a copy of such a file of format 1
     * @throws IOException if the database is damaged, or the member that it belongs to is running
     */
    public static DataFileReader open(Path path) throws IOException {
        Path dataFile = dataFileOf(path);
        Path directory = dataFile.toAbsolutePath().resolveSibling("");
        Closeable lock = lockMember(directory);
        try {
            if (!Files.isDirectory(dataFile)) {
                long sizeBytes = Files.size(dataFile);
                return new DataFileReader(new LmdbContents(new LmdbFile(dataFile)), lock, sizeBytes);
            }
            Path newest = new DatabaseDirectory(directory, DurableFiles.DISK)
                    .newest()
                    .orElseThrow(() -> new IOException("it is only a note; the database is the whole directory kv"));
            RocksFiles files = new RocksFiles(newest, BackendConfig.DEFAULT, RocksFiles.Mode.READ);
            try {
                long sizeBytes = files.fileBytes();
                return new DataFileReader(new RocksContents(new ReadSnapshot(files, () -> false)), lock, sizeBytes);
            } finally {
                files.release();
            }
        } catch (IOException | BackendException e) {
            lock.close();
            throw e instanceof IOException checked ? checked : new IOException(e.getMessage(), e);
        }
    }

    /** Keeps the member of the database {@code directory} from starting, unless the directory is only a copy. */
    public static Closeable lockMember(Path directory) throws IOException {
        return DirectoryLock.tryShared(directory)
                .orElseThrow(() -> new IOException(
                        "its member is running: use 'etcdctl snapshot save', or stop the member first"));
    }

    /** The size of the database on disk. */
    public long sizeBytes() {
        return sizeBytes;
    }

    @Override
    public void forEach(String bucket, Visitor visitor) throws IOException {
        BucketWriter writer = new BucketWriter(visitor);
        try {
            if (bucket.equals(EtcdRecordCodec.RECORDS)) {
                contents.readRecords(writer);
            }
            for (Table table : Table.REPLICATED) {
                if (table.bucket().equals(bucket)) {
                    contents.readTable(table, writer);
                }
            }
        } catch (DatabaseDamagedException e) {
            throw new IOException(e.getMessage(), e);
        }
        if (bucket.equals(Table.META.bucket())) {
            AppliedPosition applied = contents.applied();
            writer.entries.put(EtcdRecordCodec.text("consistent_index"), number(applied.index()));
            writer.entries.put(EtcdRecordCodec.text("term"), number(applied.term()));
        }
        for (Map.Entry<byte[], byte[]> entry : writer.entries.entrySet()) {
            visitor.visit(entry.getKey(), entry.getValue());
        }
    }

    private static byte[] number(long value) {
        return ByteBuffer.allocate(Long.BYTES).putLong(value).array();
    }

    @Override
    public void close() throws IOException {
        try (lock) {
            contents.close();
        }
    }

    /** Passes records on at once, and collects table entries to sort them. */
    private static final class BucketWriter implements TreeDecoder.Target {
        private final Map<byte[], byte[]> entries = new TreeMap<>(Arrays::compareUnsigned);
        private final Visitor visitor;

        BucketWriter(Visitor visitor) {
            this.visitor = visitor;
        }

        @Override
        public void addRecord(Revision at, byte[] stored) throws IOException {
            MvccKeyValue record = KeyValueCodec.decode(at, stored);
            visitor.visit(
                    EtcdRecordCodec.revisionKey(at.main(), at.sub(), EtcdRecordCodec.isTombstone(record)),
                    EtcdRecordCodec.encodeKeyValue(record));
        }

        @Override
        public void addEntry(Table table, TableEntry entry) {
            entries.put(entry.key(), entry.value());
        }
    }

    private record LmdbContents(LmdbFile file) implements Contents {
        @Override
        public AppliedPosition applied() throws IOException {
            return file.applied();
        }

        @Override
        public void readRecords(TreeDecoder.Target target) throws IOException {
            file.readRecords(target);
        }

        @Override
        public void readTable(Table table, TreeDecoder.Target target) throws IOException {
            file.readTable(table, target);
        }

        @Override
        public void close() throws IOException {
            file.close();
        }
    }

    private record RocksContents(ReadSnapshot state) implements Contents {
        @Override
        public AppliedPosition applied() {
            return state.appliedPosition();
        }

        @Override
        public void readRecords(TreeDecoder.Target target) throws IOException {
            try (RecordCursor records = state.records()) {
                while (records.next()) {
                    target.addRecord(records.revision(), records.stored());
                }
            }
        }

        @Override
        public void readTable(Table table, TreeDecoder.Target target) throws IOException {
            for (TableEntry entry : state.entries(table)) {
                target.addEntry(table, entry);
            }
        }

        @Override
        public void close() {
            state.close();
        }
    }
}
