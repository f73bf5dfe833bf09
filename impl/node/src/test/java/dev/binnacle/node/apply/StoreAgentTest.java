package dev.binnacle.node.apply;

import static org.assertj.core.api.Assertions.assertThat;

import dev.binnacle.backend.BackendConfig;
import dev.binnacle.backend.RocksBackend;
import dev.binnacle.node.consensus.PendingProposals;
import dev.binnacle.node.consensus.ReadRequest;
import dev.binnacle.node.runtime.ManualClock;
import dev.binnacle.node.runtime.TaskQueue;
import dev.binnacle.node.runtime.WaitingList;
import dev.binnacle.node.runtime.WakeupSignal;
import dev.binnacle.raft.Entry;
import dev.binnacle.raft.EntryKind;
import dev.binnacle.store.mvcc.KeySpace;
import dev.binnacle.store.mvcc.StoreConfig;
import dev.binnacle.store.mvcc.View;
import dev.binnacle.store.request.RequestFailure;
import dev.binnacle.store.request.ResponseCallback;
import io.prometheus.metrics.model.registry.PrometheusRegistry;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The store runs only when the test calls it, so it is stalled at all other times. */
class StoreAgentTest {
    private static final int QUEUED_COUNT_MAX = 4;

    private final ManualClock clock = new ManualClock();
    private final List<Object> results = new ArrayList<>();
    private StoreAgent store;

    @BeforeEach
    void open(@TempDir Path directory) {
        store = new StoreAgent(
                RocksBackend.open(directory, BackendConfig.DEFAULT),
                database -> KeySpace.open(database, new StoreConfig(1)),
                new PendingProposals(1, 0, 16, 1 << 20),
                new TaskQueue<>(QUEUED_COUNT_MAX, new WakeupSignal()),
                new SlowApplyMonitor(new PrometheusRegistry(), 1_000),
                clock.timers());
    }

    @AfterEach
    void close() {
        store.onClose();
    }

    private void commit(long index) {
        store.enqueueEntries(List.of(new Entry(index, 1, EntryKind.NOOP, new byte[0])));
    }

    private void read(long index) {
        ResponseCallback<View> callback = (view, failure) -> results.add(view == null ? failure : view.appliedIndex());
        store.enqueueReads(
                index,
                List.of(new ReadRequest(
                        callback, clock.nowNs() + Duration.ofSeconds(7).toNanos())));
    }

    @Test
    void a_stalled_store_refuses_clients_but_takes_committed_entries_without_waiting() {
        for (int index = 1; index <= 10 * QUEUED_COUNT_MAX; index++) {
            commit(index);
        }
        store.executeOrRefuse((value, failure) -> results.add(failure), agent -> results.add("served"));

        store.doWork();

        assertThat(results).containsExactly(RequestFailure.TOO_MANY_REQUESTS);
        assertThat(store.appliedIndex()).isEqualTo(10 * QUEUED_COUNT_MAX);
        assertThat(store.isQueueFull()).isFalse();
    }

    @Test
    void a_read_times_out_while_the_store_is_stalled() {
        commit(1);
        read(1);

        clock.advance(Duration.ofMillis(6_999));
        assertThat(results).isEmpty();
        clock.advance(WaitingList.CHECK_INTERVAL);
        store.doWork();

        assertThat(results).containsExactly(RequestFailure.TIMEOUT);
    }

    @Test
    void only_a_limited_number_of_reads_waits_for_the_store() {
        for (int index = 1; index <= QUEUED_COUNT_MAX + 1; index++) {
            read(index);
        }
        commit(1);
        commit(2);
        store.doWork();

        assertThat(results).containsExactly(RequestFailure.TOO_MANY_REQUESTS, 2L, 2L);
    }

    @Test
    void a_timer_of_a_stalled_store_runs_once_and_sees_all_applied_entries() {
        commit(1);
        store.timers()
                .every(Duration.ofSeconds(1), () -> results.add(store.view().appliedIndex()));

        clock.advance(Duration.ofMinutes(1));
        store.doWork();

        assertThat(results).containsExactly(1L);
    }
}
