package dev.binnacle.backend;

import dev.binnacle.backend.bolt.BoltWriter;
import dev.binnacle.store.storage.EtcdRecordCodec;
import dev.binnacle.store.storage.LentRecord;
import dev.binnacle.store.storage.StorageBackend.Table;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.Collections;
import java.util.Iterator;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.IntConsumer;
import java.util.stream.IntStream;

/**
 * Encodes a state as a database file of etcd. It contains every bucket of a running etcd, including empty ones. It
 * names no version, because etcd 3.4 to 3.7 read the same layout, and each refuses a file that names a later release.
 */
final class EtcdDatabaseEncoder implements EncodedCopy.Encoder {
    private final BoltWriter out;
    private final RecordCursor records;
    private final Tables tables;
    private boolean hasRecords = true;
    private boolean isFinished;

    EtcdDatabaseEncoder(ReadSnapshot state, BoltWriter.Layout layout, OutputStream target) throws IOException {
        this.out = new BoltWriter(target, layout);
        this.tables = new Tables(state, out);
        this.records = state.records();
    }

    /** Reads the state, without the values of its records, to find the size and the layout of its file. */
    static BoltWriter.Layout measure(ReadSnapshot state) throws IOException {
        BoltWriter measuring = new BoltWriter();
        state.readHeads(EtcdDatabaseEncoder::sizesOf, sizes -> measureRecords(sizes, measuring));
        Tables tables = new Tables(state, measuring);
        while (tables.encodeNext()) {
            // only their sizes count
        }
        return measuring.finish();
    }

    /** The size of the message of each record, with all bits inverted for a tombstone. */
    private static int[] sizesOf(RecordCursor heads, IntConsumer progress) {
        IntStream.Builder sizes = IntStream.builder();
        while (heads.next()) {
            LentRecord head = heads.lentHead();
            int sizeBytes = EtcdRecordCodec.keyValueSizeBytes(head);
            sizes.add(head.isTombstone() ? ~sizeBytes : sizeBytes);
            progress.accept(head.keySizeBytes());
        }
        return sizes.build().toArray();
    }

    private static void measureRecords(int[] sizes, BoltWriter measuring) {
        try {
            for (int size : sizes) {
                measuring.put(
                        EtcdRecordCodec.revisionKeySizeBytes(size < 0),
                        size < 0 ? ~size : size,
                        (target, offset) -> offset);
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e); // but this writer has no file
        }
    }

    @Override
    public boolean encodeNext() throws IOException {
        if (isFinished) {
            return false;
        }
        hasRecords = hasRecords && records.next();
        if (hasRecords) {
            encodeRecord(records.revision().sub(), records.lentRecord());
        } else if (!tables.encodeNext()) {
            out.finish();
            isFinished = true;
        }
        return true;
    }

    private void encodeRecord(int sub, LentRecord record) throws IOException {
        boolean isTombstone = record.isTombstone();
        out.put(
                EtcdRecordCodec.revisionKeySizeBytes(isTombstone),
                EtcdRecordCodec.keyValueSizeBytes(record),
                (target, offset) -> {
                    int keyEnd = EtcdRecordCodec.putRevisionKey(record.modRevision(), sub, isTombstone, target, offset);
                    return EtcdRecordCodec.putKeyValue(record, target, keyEnd);
                });
    }

    @Override
    public void close() {
        records.close();
    }

    /** All that follows the last record. */
    private static final class Tables {
        private final ReadSnapshot state;
        private final BoltWriter out;
        private final Iterator<Table> tables = Table.REPLICATED.iterator();
        private Iterator<Map.Entry<byte[], byte[]>> entries = Collections.emptyIterator();
        private String bucket = EtcdRecordCodec.RECORDS;

        Tables(ReadSnapshot state, BoltWriter out) {
            this.state = state;
            this.out = out;
        }

        /** Writes the next entry or the end of a bucket; returns false after the last bucket. */
        boolean encodeNext() throws IOException {
            if (entries.hasNext()) {
                Map.Entry<byte[], byte[]> entry = entries.next();
                out.put(entry.getKey(), entry.getValue());
                return true;
            }
            out.endBucket(bucket);
            if (!tables.hasNext()) {
                return false;
            }
            Table table = tables.next();
            bucket = table.bucket();
            entries = entriesOf(table).entrySet().iterator();
            return true;
        }

        private Map<byte[], byte[]> entriesOf(Table table) {
            Map<byte[], byte[]> found = new TreeMap<>(Arrays::compareUnsigned);
            if (table != Table.CLUSTER) {
                state.entries(table).forEach(entry -> found.put(entry.key(), entry.value()));
            }
            if (table == Table.META) {
                found.put(
                        EtcdRecordCodec.text("consistent_index"),
                        number(state.appliedPosition().index()));
                found.put(
                        EtcdRecordCodec.text("term"),
                        number(state.appliedPosition().term()));
            }
            return found;
        }

        private static byte[] number(long value) {
            return ByteBuffer.allocate(Long.BYTES).putLong(value).array();
        }
    }
}
