package dev.binnacle.backend;

import dev.binnacle.backend.RocksFiles.Family;
import dev.binnacle.backend.bolt.BoltWriter;
import dev.binnacle.backend.file.Revision;
import dev.binnacle.store.KeyValueSlice;
import dev.binnacle.store.storage.EtcdRecordCodec;
import dev.binnacle.store.storage.RecordHead;
import dev.binnacle.store.storage.StorageBackend.Table;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.Collections;
import java.util.Iterator;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;

/**
 * Encodes a state as a database file of etcd. It contains every bucket of a running etcd, including empty ones. It
 * names no version, because etcd 3.4 to 3.7 read the same layout, and each refuses a file that names a later release.
 */
final class EtcdDatabaseEncoder implements EncodedCopy.Encoder {
    private final ReadSnapshot state;
    private final BoltWriter out;
    private final boolean isMeasuring;
    private final RecordCursor records;
    private final Iterator<Table> tables = Table.REPLICATED.iterator();
    private Iterator<Map.Entry<byte[], byte[]>> entries = Collections.emptyIterator();
    private String bucket = EtcdRecordCodec.RECORDS;
    private boolean hasRecords = true;
    private boolean isFinished;

    private EtcdDatabaseEncoder(ReadSnapshot state, BoltWriter out, boolean isMeasuring) {
        this.state = state;
        this.out = out;
        this.isMeasuring = isMeasuring;
        this.records = state.records(isMeasuring ? Family.HEADS : Family.RECORDS);
    }

    EtcdDatabaseEncoder(ReadSnapshot state, BoltWriter.Layout layout, OutputStream target) throws IOException {
        this(state, new BoltWriter(target, layout), false);
    }

    /** Reads the state, without the values of its records, to find the size and the layout of its file. */
    static BoltWriter.Layout measure(ReadSnapshot state) throws IOException {
        BoltWriter measuring = new BoltWriter();
        try (EtcdDatabaseEncoder encoder = new EtcdDatabaseEncoder(state, measuring, true)) {
            long stepCount = 0;
            while (encoder.encodeEntry()) {
                state.checkNotCancelled(stepCount++);
            }
        }
        return measuring.finish();
    }

    @Override
    public boolean encodeNext() throws IOException {
        if (isFinished) {
            return false;
        }
        if (!encodeEntry()) {
            out.finish();
            isFinished = true;
        }
        return true;
    }

    /** Writes the next entry or the end of a bucket; returns false after the last bucket. */
    private boolean encodeEntry() throws IOException {
        if (hasRecords && records.next()) {
            encodeRecord();
            return true;
        }
        hasRecords = false;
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

    private void encodeRecord() throws IOException {
        if (isMeasuring) {
            putRecord(records.head(), value -> {});
        } else {
            KeyValueSlice record = records.recordInPlace();
            putRecord(RecordHead.of(record), value -> EtcdRecordCodec.putKeyValue(record, value));
        }
    }

    private void putRecord(RecordHead head, Consumer<ByteBuffer> valueWriter) throws IOException {
        Revision at = records.revision();
        out.put(
                EtcdRecordCodec.revisionKey(at.main(), at.sub(), head.isTombstone()),
                EtcdRecordCodec.keyValueSizeBytes(head),
                valueWriter);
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
                    EtcdRecordCodec.text("term"), number(state.appliedPosition().term()));
        }
        return found;
    }

    private static byte[] number(long value) {
        return ByteBuffer.allocate(Long.BYTES).putLong(value).array();
    }

    @Override
    public void close() {
        records.close();
    }
}
