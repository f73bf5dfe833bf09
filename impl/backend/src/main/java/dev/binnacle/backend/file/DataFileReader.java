package dev.binnacle.backend.file;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.binnacle.backend.bolt.BucketSource;
import dev.binnacle.store.MvccKeyValue;
import dev.binnacle.store.storage.EtcdRecordCodec;
import dev.binnacle.store.storage.StorageBackend.Table;
import java.io.Closeable;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.channels.OverlappingFileLockException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Arrays;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import org.agrona.concurrent.UnsafeBuffer;
import org.jspecify.annotations.Nullable;

/**
 * Reads the data file of a stopped member as the buckets of etcd, to restore a cluster from it. Verifies the checksums
 * of all entries. The file is not changed.
 */
public final class DataFileReader implements BucketSource {
    public static final String LOCK_FILE = "LOCK";
    public static final String RECORDS = "records";
    public static final String STATE = "state";

    private final LmdbPages pages;
    private final Closeable lock;

    private DataFileReader(LmdbPages pages, Closeable lock) {
        this.pages = pages;
        this.lock = lock;
    }

    /** Whether {@code path} may be a data file, as opposed to a snapshot in etcd's format. */
    public static boolean accepts(Path path) throws IOException {
        return LmdbPages.isLmdbFile(path);
    }

    /** @throws IOException if the file is damaged, or the member that it belongs to is running */
    public static DataFileReader open(Path path) throws IOException {
        if (Files.isDirectory(path)) {
            return open(path.resolve("data.mdb"));
        }
        Closeable lock = lockMember(path.resolveSibling(""));
        try {
            return new DataFileReader(new LmdbPages(path), lock);
        } catch (IOException | RuntimeException e) {
            lock.close();
            throw e;
        }
    }

    /** Keeps the member from starting while its file is read. */
    public static Closeable lockMember(Path directory) throws IOException {
        Path file = directory.resolve(LOCK_FILE);
        if (!Files.isWritable(file)) {
            return () -> {};
        }
        FileChannel channel = FileChannel.open(file, StandardOpenOption.WRITE);
        if (!isFree(channel)) {
            channel.close();
            throw new IOException("its member is running: use 'etcdctl snapshot save', or stop the member first");
        }
        return channel;
    }

    private static boolean isFree(FileChannel channel) throws IOException {
        try {
            FileLock acquired = channel.tryLock();
            return acquired != null;
        } catch (OverlappingFileLockException e) {
            return false;
        }
    }

    /** The name of the tree that stores {@code table}. */
    public static String treeOf(Table table) {
        return table.name().toLowerCase(Locale.ROOT);
    }

    @Override
    public void forEach(String bucket, Visitor visitor) throws IOException {
        if (bucket.equals(EtcdRecordCodec.RECORDS)) {
            records(visitor);
            return;
        }
        for (Table table : Table.values()) {
            if (table.bucket().equals(bucket)) {
                for (Map.Entry<byte[], byte[]> entry : entries(table).entrySet()) {
                    visitor.visit(entry.getKey(), entry.getValue());
                }
            }
        }
    }

    private void records(Visitor visitor) throws IOException {
        RecordBuffer record = new RecordBuffer();
        UnsafeBuffer key = new UnsafeBuffer(0, 0);
        UnsafeBuffer slice = new UnsafeBuffer(0, 0);
        int[] missingSliceCount = {0};
        pages.forEach(RECORDS, (keyBytes, value) -> {
            if (keyBytes.length != RecordBuffer.DATABASE_KEY_SIZE_BYTES) {
                throw LmdbPages.damaged("a record has a key of " + keyBytes.length + " bytes");
            }
            key.wrap(keyBytes);
            slice.wrap(value);
            if (missingSliceCount[0] == 0) {
                record.clear(RecordKey.main(key));
                missingSliceCount[0] = RecordBuffer.sliceCount(slice);
            }
            if (!record.add(slice)) {
                throw damagedRecord(key);
            }
            missingSliceCount[0]--;
            if (missingSliceCount[0] <= 0) {
                missingSliceCount[0] = 0;
                visit(record, key, visitor);
            }
        });
    }

    private static void visit(RecordBuffer buffer, UnsafeBuffer key, Visitor visitor) throws IOException {
        if (!buffer.isValid(RecordKey.sub(key))) {
            throw damagedRecord(key);
        }
        MvccKeyValue record = buffer.record();
        visitor.visit(
                EtcdRecordCodec.revisionKey(
                        RecordKey.main(key), RecordKey.sub(key), EtcdRecordCodec.isTombstone(record)),
                EtcdRecordCodec.encodeKeyValue(record));
    }

    private static IOException damagedRecord(UnsafeBuffer key) {
        return LmdbPages.damaged("the checksum of the record at revision " + RecordKey.main(key) + " does not match");
    }

    private Map<byte[], byte[]> entries(Table table) throws IOException {
        Map<byte[], byte[]> entries = new TreeMap<>(Arrays::compareUnsigned);
        pages.forEach(treeOf(table), (key, value) -> {
            TableEntry entry = TableEntry.decode(new UnsafeBuffer(value));
            if (entry == null) {
                throw LmdbPages.damaged("the checksum of an entry in table " + table + " does not match");
            }
            entries.put(entry.key(), entry.value());
        });
        if (table == Table.META) {
            pages.forEach(STATE, (key, value) -> {
                if (Arrays.equals(key, AppliedPositionCodec.KEY)) {
                    addPosition(entries, AppliedPositionCodec.decode(new UnsafeBuffer(value)));
                }
            });
        }
        return entries;
    }

    private static void addPosition(Map<byte[], byte[]> meta, @Nullable AppliedPosition applied) throws IOException {
        if (applied == null) {
            throw LmdbPages.damaged("the checksum of the applied index does not match");
        }
        meta.put("consistent_index".getBytes(UTF_8), number(applied.index()));
        meta.put("term".getBytes(UTF_8), number(applied.term()));
    }

    private static byte[] number(long value) {
        return ByteBuffer.allocate(Long.BYTES).putLong(value).array();
    }

    @Override
    public void close() throws IOException {
        pages.close();
        lock.close();
    }
}
