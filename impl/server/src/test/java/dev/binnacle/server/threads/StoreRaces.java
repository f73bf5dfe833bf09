package dev.binnacle.server.threads;

import static dev.binnacle.server.threads.Clients.await;
import static dev.binnacle.server.threads.Clients.callbackOf;
import static dev.binnacle.server.threads.Clients.get;
import static dev.binnacle.server.threads.Clients.onNewThread;
import static dev.binnacle.server.threads.Clients.putOf;
import static dev.binnacle.server.threads.Clients.valueIn;
import static org.assertj.core.api.Assertions.assertThat;

import dev.binnacle.backend.BackendConfig;
import dev.binnacle.backend.RocksBackend;
import dev.binnacle.node.apply.StoreAgent;
import dev.binnacle.node.apply.StoreStateMachine;
import dev.binnacle.raft.Entry;
import dev.binnacle.raft.EntryKind;
import dev.binnacle.raft.Membership;
import dev.binnacle.raft.SnapshotMeta;
import dev.binnacle.raft.client.ReadGate;
import dev.binnacle.replication.apply.ApplyAgent;
import dev.binnacle.replication.apply.SlowApplyMonitor;
import dev.binnacle.replication.consensus.PendingProposals;
import dev.binnacle.replication.consensus.ProposalResult;
import dev.binnacle.replication.consensus.ReadRequest;
import dev.binnacle.replication.runtime.AgentRunner;
import dev.binnacle.replication.runtime.TaskQueue;
import dev.binnacle.replication.runtime.Timers;
import dev.binnacle.replication.runtime.WakeupSignal;
import dev.binnacle.replication.storage.ProposalHeader;
import dev.binnacle.replication.system.SystemClock;
import dev.binnacle.replication.system.ThreadScheduler;
import dev.binnacle.statemachine.metrics.MetricFactory;
import dev.binnacle.statemachine.request.ResponseCallback;
import dev.binnacle.statemachine.storage.CopyStream;
import dev.binnacle.statemachine.storage.ReceivedSnapshot;
import dev.binnacle.statemachine.storage.SnapshotReceiver;
import dev.binnacle.store.StoreResponse;
import dev.binnacle.store.command.Command;
import dev.binnacle.store.command.CommandCodec;
import dev.binnacle.store.mvcc.KeySpace;
import dev.binnacle.store.mvcc.StoreConfig;
import dev.binnacle.store.mvcc.View;
import io.prometheus.metrics.model.registry.PrometheusRegistry;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;

/**
 * The hand-offs from the consensus thread to the store thread, and from there to clients, on a real database. The
 * test takes the place of the consensus thread.
 */
final class StoreRaces {
    private static final BackendConfig COMMITS_AT_ONCE = new BackendConfig(0, 100, 3_600_000, 1 << 20, 1 << 20, 60_000);

    void a_linearizable_read_is_answered_with_every_committed_write(Path folder) {
        try (RunningStore store = new RunningStore(folder)) {
            for (String value : List.of("a", "b", "c")) {
                var _ = store.commit(putOf(value));

                View view = await("the answer to the read", store.readAtCommitIndex());

                assertThat(valueIn(get(view)))
                        .as("the value of a linearizable read")
                        .isEqualTo(value);
            }
        }
    }

    void a_client_can_read_every_write_whose_response_it_has(Path folder) {
        try (RunningStore store = new RunningStore(folder)) {
            for (String value : List.of("a", "b", "c")) {
                await("the response", store.commit(putOf(value)));

                assertThat(valueIn(get(store.agent.view())))
                        .as("the value after its response")
                        .isEqualTo(value);
            }
        }
    }

    void a_read_during_a_compaction_gets_its_revision_or_hears_that_it_is_compacted(Path folder) {
        try (RunningStore store = new RunningStore(folder)) {
            await("the response", store.commit(putOf("a")));
            await("the response", store.commit(putOf("b")));
            View old = store.agent.view();
            var reader = onNewThread(() -> readWhileHistoryIsRemoved(old));

            long revision = await("the response", store.commit(putOf("c"))).revision();
            await("the response", store.commit(new Command.Compact(revision)));
            store.onItsThread(agent -> agent.keySpace().compactStep(Integer.MAX_VALUE));

            await("the read", reader);
            assertThat(valueIn(get(old))).isEqualTo("COMPACTED");
        }
    }

    void a_read_during_the_installation_of_a_snapshot_gets_its_revision_or_hears_that_it_is_compacted(Path folder)
            throws IOException {
        try (RunningStore store = new RunningStore(folder.resolve("follower"));
                SnapshotReceiver receiver = store.agent.backend().snapshotReceiver()) {
            await("the response", store.commit(putOf("a")));
            await("the response", store.commit(putOf("b")));
            await("the flush", store.agent.backend().flushAsync());
            receiver.storeChunk(0, snapshotOfCompactedLeader(folder.resolve("leader")));
            ReceivedSnapshot snapshot = receiver.finish();
            View old = store.agent.view();
            var reader = onNewThread(() -> readWhileHistoryIsRemoved(old));

            store.onItsThread(
                    agent -> store.applier.installSnapshot(snapshot, new SnapshotMeta(4, 1, Membership.EMPTY)));

            await("the read", reader);
            assertThat(valueIn(get(old)))
                    .as("a read that has waited in a queue")
                    .isIn("b", "COMPACTED");
            assertThat(valueIn(get(store.agent.view()))).isEqualTo("c");
        }
    }

    /** @param view has the values a and b */
    private static void readWhileHistoryIsRemoved(View view) {
        for (int round = 0; round < 6; round++) {
            assertThat(valueIn(get(view))).isIn("b", "COMPACTED");
            List<Long> revisions = new ArrayList<>();
            if (view.scanChanges(2, view.revision(), (main, sub, record) -> revisions.add(main))) {
                assertThat(revisions).as("a history that is called complete").containsExactly(2L, 3L);
            }
        }
    }

    private static byte[] snapshotOfCompactedLeader(Path folder) throws IOException {
        try (RocksBackend backend = RocksBackend.open(folder, COMMITS_AT_ONCE)) {
            KeySpace keys = KeySpace.open(backend, StoreConfig.DEFAULT);
            for (Command command : List.of(putOf("a"), putOf("b"), putOf("c"), new Command.Compact(4))) {
                keys.apply(keys.appliedIndex() + 1, 1, command);
            }
            keys.compactStep(Integer.MAX_VALUE);
            try (CopyStream copy = backend.openSnapshot(new byte[0]).join()) {
                return copy.readAllBytes();
            }
        }
    }

    /** No timer fires, so no timeout can answer a request that the threads have forgotten. */
    private static final class RunningStore implements AutoCloseable {
        private static final long MEMBER_ID = 1;

        private final PendingProposals<StoreResponse> pending = new PendingProposals<>(MEMBER_ID, 0, 8);
        private final CompletableFuture<Void> failure = new CompletableFuture<>();
        private final ApplyAgent<StoreResponse> applier;
        private final StoreAgent agent;
        private final AgentRunner thread;
        private long commitIndex;

        RunningStore(Path folder) {
            WakeupSignal signal = new WakeupSignal();
            RocksBackend database = RocksBackend.open(folder, COMMITS_AT_ONCE);
            StoreStateMachine machine = new StoreStateMachine(
                    database,
                    backend -> KeySpace.open(backend, StoreConfig.DEFAULT),
                    new SystemClock(),
                    new MetricFactory(new PrometheusRegistry()));
            applier = new ApplyAgent<>(
                    database,
                    machine,
                    pending,
                    new TaskQueue<>(8, signal),
                    new SlowApplyMonitor(new PrometheusRegistry(), 60_000),
                    new Timers(new SystemClock(), (delay, task) -> {}));
            agent = new StoreAgent(applier, machine);
            thread = new ThreadScheduler().newRunner("store", signal, failure::completeExceptionally, applier);
            thread.start();
        }

        CompletableFuture<StoreResponse> commit(Command command) {
            CompletableFuture<ProposalResult<StoreResponse>> response = new CompletableFuture<>();
            long sequence = pending.register(callbackOf(response), 0);
            byte[] payload = ProposalHeader.prepend(MEMBER_ID, sequence, CommandCodec.encode(command));
            applier.enqueueEntries(List.of(new Entry(++commitIndex, 1, EntryKind.COMMAND, payload)));
            return response.thenApply(result -> Objects.requireNonNull(result.value()));
        }

        CompletableFuture<View> readAtCommitIndex() {
            CompletableFuture<View> view = new CompletableFuture<>();
            ResponseCallback<View> callback = callbackOf(view);
            applier.enqueueReads(
                    ReadGate.create().onConfirmedByFollower(commitIndex),
                    List.of(new ReadRequest(
                            (applied, refusal) -> callback.accept(applied == null ? null : agent.view(), refusal), 0)));
            return view;
        }

        void onItsThread(StoreAgent.StoreTask task) {
            CompletableFuture<Boolean> done = new CompletableFuture<>();
            agent.execute(own -> {
                task.run(own);
                done.complete(true);
            });
            await("the end of the task", done);
        }

        @Override
        public void close() {
            await("the stop", thread.stop());
            failure.getNow(null);
        }
    }
}
