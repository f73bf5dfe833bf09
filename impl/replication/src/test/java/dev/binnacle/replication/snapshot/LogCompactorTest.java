package dev.binnacle.replication.snapshot;

import static org.assertj.core.api.Assertions.assertThat;

import dev.binnacle.raft.Entry;
import dev.binnacle.raft.EntryKind;
import dev.binnacle.replication.apply.ApplyAgent;
import dev.binnacle.replication.apply.SlowApplyMonitor;
import dev.binnacle.replication.consensus.ConsensusInbox;
import dev.binnacle.replication.consensus.PendingProposals;
import dev.binnacle.replication.fake.FakeStateMachine;
import dev.binnacle.replication.log.WalAgent;
import dev.binnacle.replication.log.WalInbox;
import dev.binnacle.replication.log.WalMetrics;
import dev.binnacle.replication.runtime.ManualClock;
import dev.binnacle.replication.runtime.TaskQueue;
import dev.binnacle.replication.runtime.WakeupSignal;
import dev.binnacle.wal.disk.FileSystemStorage;
import dev.binnacle.wal.format.WalIdentity;
import dev.binnacle.wal.log.PlainFileLog;
import dev.binnacle.wal.log.WalConfig;
import dev.binnacle.wal.log.WriteAheadLog;
import io.prometheus.metrics.model.registry.PrometheusRegistry;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The agents run on the test's thread. Each entry has a segment of its own. */
class LogCompactorTest {
    private static final int ENTRY_COUNT = 10;

    @TempDir
    Path directory;

    @ParameterizedTest
    @CsvSource({"true, true, 11", "false, true, 1", "false, false, 11"})
    void the_log_keeps_applied_entries_only_while_the_disk_has_room_or_their_marks_are_not_saved(
            boolean hasRoom, boolean areMarksSaved, int segmentCount) {
        WalConfig config = new WalConfig(directory.resolve("wal"), new WalIdentity(1, 1), 1, WalConfig.BLOCK_BYTES_MIN);
        try (WriteAheadLog log = PlainFileLog.open(config, new FileSystemStorage())) {
            FakeStateMachine machine = new FakeStateMachine();
            PrometheusRegistry registry = new PrometheusRegistry();
            WakeupSignal signal = new WakeupSignal();
            ApplyAgent<Long> applier = new ApplyAgent<>(
                    machine.database,
                    machine,
                    new PendingProposals<>(1, 0, 16),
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
                    10_000,
                    Long.MAX_VALUE,
                    5_000,
                    () -> Long.MAX_VALUE,
                    () -> hasRoom,
                    term -> CompletableFuture.completedFuture(areMarksSaved));
            LogCompactor compactor = new LogCompactor(
                    new ManualClock(), applier, wal, new ConsensusInbox(16, signal), log.recovered(), policy);
            for (int index = 1; index <= ENTRY_COUNT; index++) {
                List<Entry> entries = List.of(new Entry(index, 1, EntryKind.NOOP, new byte[0]));
                log.append(null, entries);
                log.force();
                applier.enqueueEntries(entries);
            }
            applier.doWork();

            compactor.published(applier.applied());

            wal.doWork();

            assertThat(log.segmentCount()).isEqualTo(segmentCount);
        }
    }
}
