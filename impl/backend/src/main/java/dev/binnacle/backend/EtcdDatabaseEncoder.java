package dev.binnacle.backend;

import dev.binnacle.backend.bolt.BoltWriter;
import dev.binnacle.backend.file.KeyValueCodec;
import dev.binnacle.backend.file.Revision;
import dev.binnacle.store.MvccKeyValue;
import dev.binnacle.store.storage.EtcdRecordCodec;
import dev.binnacle.store.storage.StorageBackend.Table;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.Collections;
import java.util.Iterator;
import java.util.Map;
import java.util.TreeMap;

/**
 * Encodes a state as a database file of etcd. It contains every bucket of a running etcd, including empty ones. It
 * names no version, because etcd 3.4 to 3.7 read the same layout, and each refuses a file that names a later release.
 */
final class EtcdDatabaseEncoder implements EncodedCopy.Encoder {
    private final ReadSnapshot state;
    private final BoltWriter out;
    private final RecordCursor records;
    private final Iterator<Table> tables = Table.REPLICATED.iterator();
    private Iterator<Map.Entry<byte[], byte[]>> entries = Collections.emptyIterator();
    private String bucket = EtcdRecordCodec.RECORDS;
    private boolean hasRecords = true;
    private boolean isFinished;

    private EtcdDatabaseEncoder(ReadSnapshot state, BoltWriter out) {
        this.state = state;
        this.out = out;
        this.records = state.records();
    }

    EtcdDatabaseEncoder(ReadSnapshot state, BoltWriter.Layout layout, OutputStream target) throws IOException {
        this(state, new BoltWriter(target, layout));
    }

    /** Reads the whole state to find the size and the layout of its file. */
    static BoltWriter.Layout measure(ReadSnapshot state) throws IOException {
        BoltWriter measuring = new BoltWriter();
        try (EtcdDatabaseEncoder encoder = new EtcdDatabaseEncoder(state, measuring)) {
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
            Revision at = records.revision();
            MvccKeyValue record = KeyValueCodec.decode(at, records.stored());
            out.put(
                    EtcdRecordCodec.revisionKey(at.main(), at.sub(), EtcdRecordCodec.isTombstone(record)),
                    EtcdRecordCodec.encodeKeyValue(record));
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
