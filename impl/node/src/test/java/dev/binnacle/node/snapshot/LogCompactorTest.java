package dev.binnacle.node.snapshot;

import static org.assertj.core.api.Assertions.assertThat;

import dev.binnacle.backend.BackendConfig;
import dev.binnacle.backend.RocksBackend;
import dev.binnacle.node.apply.SlowApplyMonitor;
import dev.binnacle.node.apply.StoreAgent;
import dev.binnacle.node.consensus.ConsensusInbox;
import dev.binnacle.node.consensus.PendingProposals;
import dev.binnacle.node.log.WalAgent;
import dev.binnacle.node.log.WalInbox;
import dev.binnacle.node.log.WalMetrics;
import dev.binnacle.node.runtime.ManualClock;
import dev.binnacle.node.runtime.TaskQueue;
import dev.binnacle.node.runtime.WakeupSignal;
import dev.binnacle.raft.Entry;
import dev.binnacle.raft.EntryKind;
import dev.binnacle.store.mvcc.KeySpace;
import dev.binnacle.store.mvcc.StoreConfig;
import dev.binnacle.wal.disk.FileSystemStorage;
import dev.binnacle.wal.format.WalIdentity;
import dev.binnacle.wal.log.PlainFileLog;
import dev.binnacle.wal.log.WalConfig;
import dev.binnacle.wal.log.WriteAheadLog;
import io.prometheus.metrics.model.registry.PrometheusRegistry;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The agents run on the test's thread. Each entry has a segment of its own. */
class LogCompactorTest {
    private static final int ENTRY_COUNT = 10;

    @TempDir
    Path directory;

    @ParameterizedTest
    @CsvSource({"true, 11", "false, 1"})
    void the_log_keeps_applied_entries_only_while_the_disk_has_room(boolean hasRoom, int segmentCount) {
        WalConfig config = new WalConfig(directory.resolve("wal"), new WalIdentity(1, 1), 1, WalConfig.BLOCK_BYTES_MIN);
        try (WriteAheadLog log = PlainFileLog.open(config, new FileSystemStorage());
                RocksBackend backend = RocksBackend.open(directory.resolve("kv"), BackendConfig.DEFAULT)) {
            PrometheusRegistry registry = new PrometheusRegistry();
            WakeupSignal signal = new WakeupSignal();
            StoreAgent store = new StoreAgent(
                    backend,
                    database -> KeySpace.open(database, new StoreConfig(1)),
                    new PendingProposals(1, 0, 16, 1 << 20),
                    new TaskQueue<>(16, signal),
                    new SlowApplyMonitor(registry, 1_000),
                    new ManualClock().timers());
            WalAgent wal = new WalAgent(
                    log,
                    log.recovered().hardState(),
                    new WalInbox(1 << 10, signal),
                    signal,
                    new WalMetrics(registry, new ManualClock()),
                    true);
            var policy = new LogCompactor.CompactionPolicy(
                    10_000, Long.MAX_VALUE, 5_000, () -> Long.MAX_VALUE, () -> hasRoom);
            LogCompactor compactor = new LogCompactor(
                    new ManualClock(), store, wal, new ConsensusInbox(16, signal), log.recovered(), policy);
            for (int index = 1; index <= ENTRY_COUNT; index++) {
                List<Entry> entries = List.of(new Entry(index, 1, EntryKind.NOOP, new byte[0]));
                log.append(null, entries);
                log.force();
                store.enqueueEntries(entries);
            }
            store.doWork();

            compactor.published(store.view(), 1);
            backend.flush(); // completes after the flush of the compactor
            wal.doWork();

            assertThat(log.segmentCount()).isEqualTo(segmentCount);
        }
    }
}
