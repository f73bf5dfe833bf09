package dev.binnacle.node.maintenance;

import static org.assertj.core.api.Assertions.assertThat;

import dev.binnacle.backend.BackendConfig;
import dev.binnacle.backend.RocksBackend;
import dev.binnacle.store.Alarm;
import dev.binnacle.store.KeyRange;
import dev.binnacle.store.command.Command;
import dev.binnacle.store.command.TxnOp;
import dev.binnacle.store.mvcc.KeySpace;
import dev.binnacle.store.mvcc.StoreConfig;
import dev.binnacle.store.storage.EtcdRecordCodec;
import dev.binnacle.store.storage.StorageBackend;
import dev.binnacle.store.storage.StorageBackend.Table;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.zip.CRC32C;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class DatabaseHashTest {
    @Test
    void the_hash_of_a_copy_is_the_checksum_of_all_buckets_in_the_order_of_their_names(@TempDir Path directory)
            throws IOException {
        try (RocksBackend backend = RocksBackend.open(directory, BackendConfig.DEFAULT)) {
            KeySpace store = KeySpace.open(backend, StoreConfig.DEFAULT);
            List<Command> commands = List.of(
                    new Command.LeaseGrant(7, 60),
                    new TxnOp.Put(new byte[] {1}, new byte[200_000], 7, false, false, false),
                    new TxnOp.DeleteRange(KeyRange.all(), false),
                    new Command.Compact(2),
                    new Command.SetClusterVersion("3.7.0"),
                    new Command.AlarmChange(true, new Alarm(1, Alarm.Kind.NOSPACE)));
            commands.forEach(command -> assertThat(store.apply(store.appliedIndex() + 1, 1, command))
                    .isNotNull());

            assertThat(DatabaseHash.of(backend.openState().join())).isEqualTo(checksumOf(backend));
        }
    }

    private static int checksumOf(StorageBackend backend) {
        CRC32C crc = new CRC32C();
        SortedMap<String, Runnable> buckets = new TreeMap<>();
        buckets.put(
                EtcdRecordCodec.RECORDS,
                () -> backend.scan(0, Long.MAX_VALUE, (main, sub, record) -> {
                    crc.update(EtcdRecordCodec.revisionKey(main, sub, EtcdRecordCodec.isTombstone(record)));
                    crc.update(EtcdRecordCodec.encodeKeyValue(record));
                    return true;
                }));
        for (Table table : Table.REPLICATED) {
            buckets.put(
                    table.bucket(),
                    () -> backend.forEach(table, (key, value) -> {
                        crc.update(key);
                        crc.update(value);
                    }));
        }
        buckets.forEach((name, bucket) -> {
            crc.update(EtcdRecordCodec.text(name));
            bucket.run();
        });
        return (int) crc.getValue();
    }
}
