package dev.binnacle.node.compaction;

import static org.assertj.core.api.Assertions.assertThat;

import dev.binnacle.etcd.rpc.MemberApi.WatchStreamHandle;
import dev.binnacle.node.BareNode;
import dev.binnacle.node.watch.Watches;
import dev.binnacle.store.KeyRange;
import dev.binnacle.store.command.Command;
import dev.binnacle.store.watch.WatchRequest;
import dev.binnacle.store.watch.WatchResponse;
import dev.binnacle.store.watch.WatchSink;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A watch lacks the revisions 2 to 9 when they are compacted. */
class CompactionAndWatchesTest implements WatchSink {
    private final BareNode node = new BareNode();
    private final RevisionCompactor compactor = new RevisionCompactor(node.context);
    private final Watches watches = new Watches(node.context);
    private final WatchStreamHandle stream = watches.open(this);
    private final List<WatchResponse> received = new ArrayList<>();
    private boolean isFull = true;
    private boolean isReading = true;
    private double room;

    @Override
    public boolean offer(WatchResponse response) {
        return response instanceof WatchResponse.Created || (!isFull && received.add(response));
    }

    @Override
    public boolean isReading() {
        return isReading;
    }

    private static WatchRequest watchFrom(long revision) {
        return new WatchRequest.Create(
                0, KeyRange.all(), revision, new WatchRequest.Options(true, false, false, false));
    }

    @BeforeEach
    void fallBehind() {
        compactor.limitWaitsBy(() -> room);
        node.start();
        stream.request(watchFrom(2));
        node.put(8);
    }

    private void readAfterMs(long delayMs) {
        node.clock.advanceMs(delayMs);
        isFull = false;
        stream.onSinkReady();
        node.clock.advanceMs(100);
        assertThat(node.context.store().keySpace().finishedCompactRevision()).isEqualTo(9);
    }

    @Test
    void a_reading_watch_gets_its_events_with_their_previous_values() {
        beginWaitWithRoom(5);

        readAfterMs(29_000);

        assertThat(received)
                .singleElement()
                .isInstanceOfSatisfying(
                        WatchResponse.Events.class,
                        response -> assertThat(response.events())
                                .hasSize(8)
                                .filteredOn(event -> event.previous() != null)
                                .hasSize(7));
    }

    @ParameterizedTest
    @CsvSource({"false, false, 100", "true, false, 30100", "true, true, 3100"})
    void the_wait_ends_when_the_client_pauses_or_its_time_is_over(boolean reads, boolean isPhysical, long delayMs) {
        beginWaitWithRoom(5);
        isReading = reads;
        if (isPhysical) {
            compactor.await(9, (isDone, failure) -> {});
        }

        readAfterMs(delayMs);

        assertThat(received).containsExactly(new WatchResponse.Canceled(0, 0, 9));
    }

    private void beginWaitWithRoom(double before) {
        room = before;
        node.apply(new Command.Compact(9));
        node.clock.advanceMs(1);
    }

    @ParameterizedTest
    @CsvSource({"0.9, 0.9", "0.9, 0.5", "5, 1.1"})
    void the_wait_goes_on_while_it_costs_little_of_the_room(double before, double after) {
        beginWaitWithRoom(before);
        room = after;

        readAfterMs(29_000);

        assertThat(received).singleElement().isInstanceOf(WatchResponse.Events.class);
    }

    @ParameterizedTest
    @CsvSource({"5, 1", "0.9, 0.45", "0, 0"})
    void the_wait_ends_when_it_has_used_half_of_a_small_room(double before, double after) {
        beginWaitWithRoom(before);
        room = after;

        readAfterMs(20);

        assertThat(received).containsExactly(new WatchResponse.Canceled(0, 0, 9));
    }

    @Test
    void a_new_watch_does_not_get_what_is_kept_for_another() {
        beginWaitWithRoom(5);
        watches.open(received::add).request(watchFrom(8));
        node.clock.advanceMs(100);

        assertThat(received).containsExactly(new WatchResponse.Created(0, 7), new WatchResponse.Canceled(0, 0, 9));
    }

    @ParameterizedTest
    @CsvSource({"29998, false", "29999, true"})
    void the_wait_ends_after_exactly_thirty_seconds(long delayMs, boolean isCanceled) {
        beginWaitWithRoom(5);

        readAfterMs(delayMs);

        assertThat(received)
                .singleElement()
                .isInstanceOf(isCanceled ? WatchResponse.Canceled.class : WatchResponse.Events.class);
    }
}
