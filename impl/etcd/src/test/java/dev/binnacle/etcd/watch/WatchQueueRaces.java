package dev.binnacle.etcd.watch;

import static org.assertj.core.api.Assertions.assertThat;

import dev.binnacle.etcd.api.WatchGrpc;
import dev.binnacle.etcd.api.WatchRequest;
import dev.binnacle.etcd.api.WatchResponse;
import dev.binnacle.etcd.fixture.SteppedCall;
import dev.binnacle.etcd.fixture.SteppedServer;
import dev.binnacle.etcd.fixture.TestServer;
import dev.binnacle.etcd.memory.Share;
import dev.binnacle.store.Event;
import dev.binnacle.store.MvccKeyValue;
import dev.binnacle.store.mvcc.StoreConfig;
import dev.binnacle.store.watch.WatchResponse.Events;
import dev.binnacle.store.watch.WatchResponse.Progress;
import dev.binnacle.store.watch.WatchResponse.WatchedEvent;
import dev.binnacle.store.watch.WatchSink;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.LongStream;

/**
 * The queue of a watch stream, between the store thread and the event loop, which is the thread of the test. Only Fray
 * runs these tests; see {@code docs/internals/threads.md}. It switches no threads within the task queue of the stepped
 * event loop, which is not thread-safe otherwise.
 */
final class WatchQueueRaces {
    private static final int MEMORY_BYTES = 10_000;
    private static final int REVISION_COUNT = 12;

    private final SteppedServer server =
            new SteppedServer(TestServer.limitsWith(Share.EVENTS, MEMORY_BYTES), StoreConfig.DEFAULT);
    private long acceptedRevision; // owned by the store thread
    private int readyCountAtOffer; // owned by the store thread

    void a_client_gets_each_event_once_and_in_order_through_a_queue_that_is_often_full() {
        server.member.queuedCountMax = 1;
        SteppedCall<WatchRequest, WatchResponse> client = server.open(WatchGrpc.getWatchMethod());
        WatchSink queue = server.member.watchSink;
        // Here each response is a burst. After one wait in vain, the next 16 set no timer that could hide a race.
        for (long revision = -1; revision <= 0; revision++) {
            assertThat(queue.offer(eventOf(revision, 100))).isTrue();
            server.run();
        }
        server.advanceMs(1);

        while (acceptedRevision < REVISION_COUNT) {
            runBesideTheEventLoop(() -> offerUntilRefused(queue));

            assertThat(revisionsOf(client))
                    .as("the events")
                    .isEqualTo(
                            LongStream.rangeClosed(1, acceptedRevision).boxed().toList());
            assertThat(acceptedRevision == REVISION_COUNT || server.member.sinkReadyCount.get() > readyCountAtOffer)
                    .as("the store hears that the queue has room again")
                    .isTrue();
        }
    }

    /** With notifications, because a refused event also waits for memory, and the end of that wait tells the store. */
    void the_store_hears_of_the_room_if_the_queue_is_emptied_during_a_refusal() {
        server.member.queuedCountMax = 1;
        server.open(WatchGrpc.getWatchMethod());
        WatchSink queue = server.member.watchSink;
        Progress notification = new Progress(0, 1);

        for (int round = 0; round < REVISION_COUNT; round++) {
            assertThat(queue.offer(notification)).isTrue();
            int readyCount = server.member.sinkReadyCount.get();
            AtomicBoolean isAccepted = new AtomicBoolean();

            var store = onNewThread(() -> isAccepted.set(queue.offer(notification)));
            server.run();
            store.join();
            server.run();

            assertThat(isAccepted.get() || server.member.sinkReadyCount.get() > readyCount)
                    .as("the store hears that the queue has room again")
                    .isTrue();
        }
    }

    void a_stream_that_is_cancelled_during_an_offer_leaves_all_its_memory_to_the_next() {
        SteppedCall<WatchRequest, WatchResponse> client = server.open(WatchGrpc.getWatchMethod());
        WatchSink queue = server.member.watchSink;

        var store = onNewThread(() -> offerUntilRefused(queue));
        server.run();
        client.cancel();
        store.join();
        server.run();

        assertThat(server.reservedBytes()).as("all memory is free").isZero();
    }

    private void offerUntilRefused(WatchSink queue) {
        while (acceptedRevision < REVISION_COUNT) {
            readyCountAtOffer = server.member.sinkReadyCount.get();
            if (!queue.offer(eventOf(acceptedRevision + 1, 100))) {
                return;
            }
            acceptedRevision++;
        }
    }

    private void runBesideTheEventLoop(Runnable store) {
        CompletableFuture<Void> done = onNewThread(store);
        for (int round = 0; round < REVISION_COUNT && !done.isDone(); round++) {
            server.run();
        }
        done.join();
        server.run();
    }

    private static CompletableFuture<Void> onNewThread(Runnable task) {
        return CompletableFuture.runAsync(task, runnable -> new Thread(runnable, "store").start());
    }

    /** @param sizeBytes at least 100, which an event takes without its value */
    private static Events eventOf(long revision, int sizeBytes) {
        MvccKeyValue kv = new MvccKeyValue(new byte[0], revision, revision, 1, new byte[sizeBytes - 100], 0);
        return new Events(0, revision, List.of(new WatchedEvent(new Event(false, kv), null)));
    }

    private static List<Long> revisionsOf(SteppedCall<WatchRequest, WatchResponse> client) {
        return client.responses().stream()
                .flatMap(response -> response.getEventsList().stream())
                .map(event -> event.getKv().getModRevision())
                .filter(revision -> revision > 0)
                .toList();
    }
}
