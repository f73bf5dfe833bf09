package dev.binnacle.replication.apply;

import static org.assertj.core.api.Assertions.assertThat;

import dev.binnacle.raft.Entry;
import dev.binnacle.raft.EntryKind;
import dev.binnacle.raft.client.ReadGate;
import dev.binnacle.replication.consensus.PendingProposals;
import dev.binnacle.replication.consensus.ReadRequest;
import dev.binnacle.replication.fake.FakeStateMachine;
import dev.binnacle.replication.runtime.ManualClock;
import dev.binnacle.replication.runtime.TaskQueue;
import dev.binnacle.replication.runtime.WaitingList;
import dev.binnacle.replication.runtime.WakeupSignal;
import dev.binnacle.statemachine.request.RequestFailure;
import dev.binnacle.statemachine.request.ResponseCallback;
import dev.binnacle.statemachine.storage.AppliedState;
import io.prometheus.metrics.model.registry.PrometheusRegistry;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** The agent runs only when the test calls it, so it is stalled at all other times. */
class ApplyAgentTest {
    private static final int QUEUED_COUNT_MAX = 4;

    private final ManualClock clock = new ManualClock();
    private final List<Object> results = new ArrayList<>();
    private final FakeStateMachine machine = new FakeStateMachine();
    private final ApplyAgent<Long> applier = new ApplyAgent<>(
            machine.database,
            machine,
            new PendingProposals<>(1, 0, 16),
            new TaskQueue<>(QUEUED_COUNT_MAX, new WakeupSignal()),
            new SlowApplyMonitor(new PrometheusRegistry(), 1_000),
            clock.timers());

    private void commit(long index) {
        applier.enqueueEntries(List.of(new Entry(index, 1, EntryKind.NOOP, new byte[0])));
    }

    private void read(long index) {
        ResponseCallback<AppliedState> callback =
                (applied, failure) -> results.add(applied == null ? failure : applied.index());
        applier.enqueueReads(
                ReadGate.create().onConfirmedByFollower(index),
                List.of(new ReadRequest(
                        callback, clock.nowNs() + Duration.ofSeconds(7).toNanos())));
    }

    @Test
    void a_stalled_store_refuses_clients_but_takes_committed_entries_without_waiting() {
        for (int index = 1; index <= 10 * QUEUED_COUNT_MAX; index++) {
            commit(index);
        }
        assertThat(applier.tryExecute(() -> results.add("served"))).isFalse();

        applier.doWork();

        assertThat(results).isEmpty();
        assertThat(applier.appliedIndex()).isEqualTo(10 * QUEUED_COUNT_MAX);
        assertThat(applier.isQueueFull()).isFalse();
    }

    @Test
    void a_read_times_out_while_the_store_is_stalled() {
        commit(1);
        read(1);

        clock.advance(Duration.ofMillis(6_999));
        assertThat(results).isEmpty();
        clock.advance(WaitingList.CHECK_INTERVAL);
        applier.doWork();

        assertThat(results).containsExactly(RequestFailure.TIMEOUT);
    }

    @Test
    void only_a_limited_number_of_reads_waits_for_the_store() {
        for (int index = 1; index <= QUEUED_COUNT_MAX + 1; index++) {
            read(index);
        }
        commit(1);
        commit(2);
        applier.doWork();

        assertThat(results).containsExactly(RequestFailure.TOO_MANY_REQUESTS, 2L, 2L);
    }

    @Test
    void a_timer_of_a_stalled_store_runs_once_and_sees_all_applied_entries() {
        commit(1);
        applier.timers()
                .every(
                        Duration.ofSeconds(1),
                        () -> results.add(applier.applied().index()));

        clock.advance(Duration.ofMinutes(1));
        applier.doWork();

        assertThat(results).containsExactly(1L);
    }

    @Test
    void a_read_of_an_applied_index_is_served_also_while_too_many_others_wait() {
        for (int i = 0; i < QUEUED_COUNT_MAX; i++) {
            read(1);
        }

        read(0);

        assertThat(results).containsExactly(0L);
    }

    @Test
    void a_store_that_stops_fails_the_waiting_reads_and_closes_its_database() {
        read(1);

        applier.onClose();

        assertThat(results).containsExactly(RequestFailure.STOPPED);
        assertThat(machine.database.isClosed).isTrue();
    }
}
