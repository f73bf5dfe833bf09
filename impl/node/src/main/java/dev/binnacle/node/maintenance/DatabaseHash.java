package dev.binnacle.node.maintenance;

import dev.binnacle.backend.StateCopy;
import dev.binnacle.store.MvccKeyValue;
import dev.binnacle.store.storage.EtcdRecordCodec;
import dev.binnacle.store.storage.StorageBackend.Table;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.zip.CRC32C;

/**
 * The CRC-32C of the whole database as in etcd's {@code Maintenance.Hash}: bucket names in order, each followed by its
 * keys and values. The applied index is left out, because it differs between members.
 */
final class DatabaseHash implements StateCopy.Visitor {
    private static final int ZEROS_BYTES = 1 << 16;

    // The tables are small, and are kept because a copy has another order than the hash.
    private final SortedMap<String, ByteArrayOutputStream> tables = new TreeMap<>();
    private final CRC32C fromRecords = new CRC32C();
    private long fromRecordsBytes;

    private DatabaseHash() {
        Table.REPLICATED.forEach(table -> bytesOf(table).writeBytes(EtcdRecordCodec.text(table.bucket())));
        add(EtcdRecordCodec.text(EtcdRecordCodec.RECORDS));
    }

    /** Reads the whole copy, and closes it. */
    static int of(StateCopy copy) throws IOException {
        try (copy) {
            DatabaseHash hash = new DatabaseHash();
            boolean hasMore = true;
            while (hasMore) {
                hasMore = copy.readNext(hash);
            }
            return hash.finish();
        }
    }

    @Override
    public void onRecord(int sub, MvccKeyValue record) {
        add(EtcdRecordCodec.revisionKey(record.modRevision(), sub, EtcdRecordCodec.isTombstone(record)));
        add(EtcdRecordCodec.encodeKeyValue(record));
    }

    @Override
    public void onEntry(Table table, byte[] key, byte[] value) {
        bytesOf(table).writeBytes(key);
        bytesOf(table).writeBytes(value);
    }

    private ByteArrayOutputStream bytesOf(Table table) {
        return tables.computeIfAbsent(table.bucket(), name -> new ByteArrayOutputStream());
    }

    private void add(byte[] bytes) {
        fromRecords.update(bytes);
        fromRecordsBytes += bytes.length;
    }

    /**
     * Puts the tables whose names come first before the records. A CRC is linear: with as many zeros Z as B has bytes,
     * crc(A B) = crc(A Z) xor crc(Z) xor crc(B).
     */
    private int finish() {
        tables.tailMap(EtcdRecordCodec.RECORDS).values().forEach(table -> add(table.toByteArray()));
        CRC32C beforeRecords = new CRC32C();
        tables.headMap(EtcdRecordCodec.RECORDS).values().forEach(table -> beforeRecords.update(table.toByteArray()));
        return (int) (withZeros(beforeRecords) ^ withZeros(new CRC32C()) ^ fromRecords.getValue());
    }

    private long withZeros(CRC32C crc) {
        byte[] zeros = new byte[ZEROS_BYTES];
        for (long restBytes = fromRecordsBytes; restBytes > 0; restBytes -= zeros.length) {
            crc.update(zeros, 0, (int) Math.min(restBytes, zeros.length));
        }
        return crc.getValue();
    }
}
