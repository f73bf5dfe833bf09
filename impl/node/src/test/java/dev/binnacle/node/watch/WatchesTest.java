package dev.binnacle.node.watch;

import static org.assertj.core.api.Assertions.assertThat;

import dev.binnacle.etcd.rpc.MemberApi;
import dev.binnacle.node.BareNode;
import dev.binnacle.node.ServingNode;
import dev.binnacle.node.fake.FakeEnvironment;
import dev.binnacle.store.KeyRange;
import dev.binnacle.store.mvcc.KeySpace;
import dev.binnacle.store.mvcc.StoreConfig;
import dev.binnacle.store.storage.MemoryBackend;
import dev.binnacle.store.watch.WatchRequest;
import dev.binnacle.store.watch.WatchResponse;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class WatchesTest {
    private final BareNode node = new BareNode("watch-progress-notify-interval=1s");
    private final List<WatchResponse> responses = new ArrayList<>();
    private boolean hasRoom = true;
    private final MemberApi.WatchStreamHandle stream =
            ServingNode.start(node).member().openWatchStream(response -> hasRoom && responses.add(response));

    private void watchFrom(long revision) {
        var options = new WatchRequest.Options(false, true, false, false);
        stream.request(new WatchRequest.Create(7, KeyRange.all(), revision, options));
    }

    private List<Long> revisionsOfEvents() {
        node.clock.settle();
        return responses.stream()
                .filter(WatchResponse.Events.class::isInstance)
                .flatMap(response -> ((WatchResponse.Events) response).events().stream())
                .map(watched -> watched.event().kv().modRevision())
                .toList();
    }

    @Test
    void a_watch_of_an_idle_store_gets_its_history_and_then_each_change() {
        node.put(2);

        watchFrom(2);
        assertThat(revisionsOfEvents()).containsExactly(2L, 3L);

        node.put(1);
        assertThat(revisionsOfEvents()).containsExactly(2L, 3L, 4L);
    }

    @Test
    void a_slow_client_gets_what_it_has_missed_each_time_it_has_room_again() {
        watchFrom(0);
        node.clock.settle();

        for (long revision = 2; revision <= 3; revision++) {
            hasRoom = false;
            node.put(1);
            hasRoom = true;
            assertThat(revisionsOfEvents()).doesNotContain(revision);
            stream.onSinkReady();
            assertThat(revisionsOfEvents()).endsWith(revision);
        }
    }

    @Test
    void repeated_reports_of_room_do_not_fill_the_queue_of_the_store() {
        for (int i = 0; i < FakeEnvironment.QUEUED_COUNT_MAX; i++) {
            stream.onSinkReady();
        }

        assertThat(node.context.store().isQueueFull()).isFalse();
    }

    @Test
    void a_stream_goes_on_when_an_overloaded_store_has_handled_its_requests() {
        List<WatchResponse> before = new ArrayList<>();
        node.fillStoreQueue();

        watchFrom(0);
        stream.whenReady(() -> before.addAll(responses));
        node.clock.settle();

        assertThat(before).containsExactly(new WatchResponse.Created(7, 1));
    }

    @Test
    void a_closed_stream_gets_nothing_more() {
        watchFrom(0);

        stream.close();
        stream.request(new WatchRequest.Progress());
        node.put(1);

        assertThat(responses).containsExactly(new WatchResponse.Created(7, 1));
    }

    @Test
    void an_idle_watch_gets_progress_after_each_interval() {
        watchFrom(0);

        node.clock.advanceMs(999);
        assertThat(responses).hasSize(1);
        node.clock.advanceMs(1_001);
        assertThat(responses).endsWith(new WatchResponse.Progress(7, 1), new WatchResponse.Progress(7, 1));
    }

    @Test
    void a_watch_gets_the_changes_that_a_snapshot_brings() {
        watchFrom(0);
        MemoryBackend snapshot = new MemoryBackend();
        KeySpace.open(snapshot, StoreConfig.DEFAULT).apply(50, 1, BareNode.putOf("key"));

        node.install(snapshot);

        assertThat(revisionsOfEvents()).containsExactly(2L);
    }
}
