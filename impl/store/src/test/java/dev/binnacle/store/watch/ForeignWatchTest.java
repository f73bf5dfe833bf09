package dev.binnacle.store.watch;

import static org.assertj.core.api.Assertions.assertThat;

import dev.binnacle.store.KeyRange;
import dev.binnacle.store.mvcc.KeySpace;
import dev.binnacle.store.mvcc.StoreConfig;
import dev.binnacle.store.storage.MemoryBackend;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Watches of future revisions in an empty store, whose revision is 1. */
class ForeignWatchTest {
    private static final long FROM_CLOCK = 6_380_000_000_000L;

    private final KeySpace store = KeySpace.open(new MemoryBackend(), new StoreConfig(1 << 20));
    private final WatchHub hub = new WatchHub(store.view(), () -> 0);
    private final List<WatchResponse> received = new ArrayList<>();
    private final WatchHub.Stream stream = hub.open(received::add);

    private void watchFrom(long revision) {
        var options = new WatchRequest.Options(false, false, false, false);
        stream.request(
                new WatchRequest.Create(0, KeyRange.single(new byte[] {'a'}), revision, options, _ -> true),
                store.view());
        received.clear();
    }

    @Test
    void only_the_watch_that_is_far_ahead_of_the_cluster_ends_as_compacted() {
        watchFrom(1_000);
        watchFrom(FROM_CLOCK);

        hub.endForeignWatches(hub.farStarts(), 1);

        assertThat(received).containsExactly(new WatchResponse.Canceled(1, 0, 1, false, true));
        assertThat(hub.farStarts()).isEmpty();
    }

    @Test
    void a_watch_stays_if_only_this_member_is_behind() {
        watchFrom(FROM_CLOCK + 1);

        hub.endForeignWatches(hub.farStarts(), FROM_CLOCK);

        assertThat(received).isEmpty();
    }
}
