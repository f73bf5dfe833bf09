package dev.binnacle.etcd.watch;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import dev.binnacle.etcd.api.WatchResponse;
import dev.binnacle.etcd.fixture.SteppedServer;
import dev.binnacle.etcd.grpc.SharedEvent;
import dev.binnacle.etcd.service.ResponseMapper;
import dev.binnacle.store.Event;
import dev.binnacle.store.MvccKeyValue;
import dev.binnacle.store.watch.WatchResponse.Canceled;
import dev.binnacle.store.watch.WatchResponse.Events;
import dev.binnacle.store.watch.WatchResponse.WatchedEvent;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class WatchResponseMapperTest {
    private final ResponseMapper headers = new ResponseMapper(new SteppedServer().member);

    private static Events events(int count) {
        List<WatchedEvent> events = new ArrayList<>();
        for (int i = 0; i < count; i++) {
            MvccKeyValue kv = new MvccKeyValue(new byte[] {(byte) i}, 2, 2, 1, new byte[50], 0);
            events.add(new WatchedEvent(new Event(false, kv), null));
        }
        return new Events(7, 2, events);
    }

    private List<WatchResponse> map(
            dev.binnacle.store.watch.WatchResponse response, boolean usesFragments, int fragmentBytesMax) {
        List<WatchResponse> messages = new ArrayList<>();
        new WatchResponseMapper(headers, fragmentBytesMax)
                .send(
                        response,
                        usesFragments,
                        (head, events) -> messages.add(head.toBuilder()
                                .addAllEvents(events.stream()
                                        .map(SharedEvent::message)
                                        .toList())
                                .build()));
        return messages;
    }

    private WatchResponse whole(int eventCount) {
        return map(events(eventCount), false, 1).get(0);
    }

    @Test
    void a_response_is_split_from_the_size_of_the_limit_on() {
        int sizeBytes = whole(2).getSerializedSize();

        assertThat(map(events(2), true, sizeBytes + 1)).containsExactly(whole(2));
        assertThat(map(events(2), true, sizeBytes))
                .extracting(WatchResponse::getEventsCount, WatchResponse::getFragment)
                .containsExactly(tuple(1, true), tuple(1, false));
    }

    @Test
    void each_fragment_has_as_many_events_as_stay_below_the_limit() {
        int sizeBytes = whole(3).toBuilder().setFragment(true).build().getSerializedSize();

        assertThat(map(events(7), true, sizeBytes + 1))
                .extracting(WatchResponse::getEventsCount)
                .containsExactly(3, 3, 1);
        assertThat(map(events(7), true, sizeBytes))
                .extracting(WatchResponse::getEventsCount)
                .containsExactly(2, 2, 2, 1);
    }

    @Test
    void events_above_the_limit_are_sent_one_by_one_in_their_order() {
        List<WatchResponse> fragments = map(events(3), true, 1);

        assertThat(fragments).extracting(WatchResponse::getWatchId).containsExactly(7L, 7L, 7L);
        assertThat(fragments).extracting(fragment -> fragment.getEvents(0)).isEqualTo(whole(3).getEventsList());
        assertThat(map(events(1), true, 1)).containsExactly(whole(1));
    }

    @Test
    void all_fragments_have_the_header_of_the_whole_response() {
        List<WatchedEvent> events = new ArrayList<>();
        for (long revision : new long[] {3, 3, 5, 7, 7}) {
            events.add(new WatchedEvent(
                    new Event(false, new MvccKeyValue(new byte[1], 2, revision, 1, new byte[0], 0)), null));
        }

        assertThat(map(new Events(7, 9, events), true, 1))
                .extracting(fragment -> fragment.getHeader().getRevision())
                .containsExactly(9L, 9L, 9L, 9L, 9L);
    }

    @Test
    void only_a_watch_that_is_cancelled_for_its_size_gets_a_reason() {
        WatchResponse oversized = map(new Canceled(7, 4, 5), false, 1).get(0);
        WatchResponse compacted = map(new Canceled(7, 0, 5), false, 1).get(0);

        assertThat(oversized.getCancelReason()).contains("too large for the member's heap");
        assertThat(compacted.getCancelReason()).isEmpty();
        assertThat(List.of(oversized, compacted))
                .extracting(WatchResponse::getCanceled, WatchResponse::getCompactRevision)
                .containsOnly(tuple(true, 5L));
    }
}
