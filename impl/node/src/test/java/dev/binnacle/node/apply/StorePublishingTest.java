package dev.binnacle.node.apply;

import static org.assertj.core.api.Assertions.assertThat;

import dev.binnacle.node.BareNode;
import dev.binnacle.raft.Entry;
import dev.binnacle.raft.EntryKind;
import dev.binnacle.raft.client.ReadGate;
import dev.binnacle.replication.consensus.ReadRequest;
import dev.binnacle.replication.fake.Outcome;
import dev.binnacle.statemachine.request.RequestFailure;
import dev.binnacle.statemachine.storage.AppliedState;
import dev.binnacle.store.MvccKeyValue;
import dev.binnacle.store.Result;
import dev.binnacle.store.StoreResponse;
import dev.binnacle.store.command.Command;
import dev.binnacle.store.command.CommandCodec;
import dev.binnacle.store.command.TxnOp;
import dev.binnacle.store.mvcc.View;
import dev.binnacle.store.storage.MemoryBackend;
import dev.binnacle.store.storage.StorageBackend;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What the {@link StoreAgent} makes visible, and when. */
class StorePublishingTest {
    private final BareNode node = new BareNode("warning-apply-duration=100ms");
    private final StoreAgent store = node.context.store();
    private final List<String> seen = new ArrayList<>();

    @BeforeEach
    void observe() {
        store.addObserver(new StoreObserver() {
            @Override
            public void snapshotInstalled(View view) {
                seen.add("snapshot " + view.appliedIndex());
            }

            @Override
            public void published(View view, long appliedTerm) {
                seen.add("published " + view.appliedIndex());
            }
        });
    }

    private Outcome<AppliedState> read(long index) {
        return Outcome.of(callback -> node.replica
                .applier()
                .enqueueReads(
                        ReadGate.create().onConfirmedByFollower(index),
                        List.of(new ReadRequest(callback, node.replica.nextDeadlineNs()))));
    }

    private static Entry empty(long index) {
        return new Entry(index, 1, EntryKind.NOOP, new byte[0]);
    }

    @Test
    void a_batch_is_published_once_and_entries_that_the_database_has_are_skipped() {
        node.replica.applier().enqueueEntries(List.of(empty(1), empty(2)));
        node.replica.applier().enqueueEntries(List.of(empty(2), empty(3)));

        assertThat(node.replica.applier().doWork())
                .as("two tasks, and the watches")
                .isEqualTo(3);
        assertThat(node.replica.applier().doWork()).isZero();
        assertThat(seen).containsExactly("published 3");
    }

    @ParameterizedTest
    @CsvSource({"0, 1", "1, 2"})
    void responses_of_more_than_a_mebibyte_are_published_before_their_batch_ends(int excessBytes, int publishCount) {
        node.start();
        byte[] key = {1};
        int emptyBytes = (int) Result.sizeBytes(new MvccKeyValue(key, 2, 2, 1, new byte[0], 0));
        node.apply(new TxnOp.Put(key, new byte[(1 << 20) - emptyBytes + excessBytes], 0, false, false, false));
        seen.clear();

        for (Command command : List.of(new TxnOp.Put(key, key, 0, true, false, false), BareNode.putOf("other"))) {
            node.context.consensus().replicate(CommandCodec.encode(command), new Outcome<>());
        }
        node.commitProposals();

        assertThat(seen).hasSize(publishCount);
    }

    @Test
    void a_snapshot_is_shown_to_the_observers_and_then_serves_the_waiting_reads() {
        node.start();
        Outcome<AppliedState> waiting = read(30);
        MemoryBackend snapshot = new MemoryBackend();
        snapshot.markApplied(30, 1);

        node.install(snapshot);

        assertThat(seen).containsExactly("snapshot 30", "published 30");
        assertThat(waiting.value().index()).isEqualTo(30);
        assertThat(node.view().appliedIndex()).isEqualTo(30);
        assertThat(node.database.isClosed).isTrue();
    }

    @Test
    void a_batch_that_takes_longer_than_expected_is_counted() {
        node.start();
        store.addObserver(new StoreObserver() {
            @Override
            public void applied(Command command, StoreResponse response) {
                node.clock.skipMs(100);
            }
        });

        node.put(1);
        node.put(2);

        assertThat(node.metric("etcd_server_slow_apply_total")).isOne();
    }

    @Test
    void a_stalled_store_refuses_the_task_of_a_client() {
        node.fillStoreQueue();
        Outcome<Boolean> request = new Outcome<>();

        store.executeOrRefuse(request, agent -> seen.add("served"));
        node.start();

        assertThat(request.failure()).isEqualTo(RequestFailure.TOO_MANY_REQUESTS);
        assertThat(seen).isEmpty();
    }

    @Test
    void a_snapshot_needs_the_smaller_of_the_two_sizes_of_the_database() {
        node.database.statedSize = new StorageBackend.Size(700, 900);

        assertThat(store.backend().snapshotSizeBytes()).isEqualTo(700);
    }
}
