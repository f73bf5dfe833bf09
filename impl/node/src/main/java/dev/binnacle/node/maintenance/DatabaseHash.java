package dev.binnacle.node.maintenance;

import dev.binnacle.store.storage.EtcdRecordCodec;
import dev.binnacle.store.storage.StorageBackend;
import dev.binnacle.store.storage.StorageBackend.Table;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.zip.CRC32C;

/**
 * The CRC-32C of the whole database as in etcd's {@code Maintenance.Hash}: bucket names in order, each followed by its
 * keys and values. The applied index is left out, because it differs between members.
 */
public final class DatabaseHash {
    private final CRC32C crc = new CRC32C();

    private DatabaseHash() {}

    public static int of(StorageBackend backend) {
        DatabaseHash hash = new DatabaseHash();
        SortedMap<String, Runnable> buckets = new TreeMap<>();
        buckets.put(EtcdRecordCodec.RECORDS, () -> hash.records(backend));
        for (Table table : Table.REPLICATED) {
            buckets.put(
                    table.bucket(),
                    () -> backend.forEach(table, (key, value) -> {
                        hash.add(key);
                        hash.add(value);
                    }));
        }
        buckets.forEach((name, bucket) -> {
            hash.add(EtcdRecordCodec.text(name));
            bucket.run();
        });
        return (int) hash.crc.getValue();
    }

    private void records(StorageBackend backend) {
        backend.scan(0, Long.MAX_VALUE, (main, sub, kv) -> {
            add(EtcdRecordCodec.revisionKey(main, sub, EtcdRecordCodec.isTombstone(kv)));
            add(EtcdRecordCodec.encodeKeyValue(kv));
            return true;
        });
    }

    private void add(byte[] bytes) {
        crc.update(bytes, 0, bytes.length);
    }
}
