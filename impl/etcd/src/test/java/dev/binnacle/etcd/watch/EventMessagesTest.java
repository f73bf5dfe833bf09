package dev.binnacle.etcd.watch;

import static org.assertj.core.api.Assertions.assertThat;

import dev.binnacle.store.Event;
import dev.binnacle.store.MvccKeyValue;
import dev.binnacle.store.watch.WatchResponse.WatchedEvent;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class EventMessagesTest {
    private final EventMessages messages = new EventMessages();

    private static WatchedEvent eventAt(long revision) {
        return new WatchedEvent(new Event(false, new MvccKeyValue(new byte[1], 1, revision, 1, new byte[1], 0)), null);
    }

    @Test
    void the_watchers_of_an_event_share_its_message() {
        WatchedEvent event = eventAt(2);

        long messageCount = IntStream.range(0, 1_000)
                .map(watcher -> System.identityHashCode(messages.of(event)))
                .distinct()
                .count();

        assertThat(messageCount).isLessThan(100); // each collection in between adds one
    }

    @Test
    void no_event_gets_the_message_of_another() {
        for (long revision = 1; revision <= 10_000; revision++) {
            assertThat(messages.of(eventAt(revision)).message().getKv().getModRevision())
                    .isEqualTo(revision);
        }
    }
}
