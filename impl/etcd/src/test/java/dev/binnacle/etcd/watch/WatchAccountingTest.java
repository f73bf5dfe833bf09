package dev.binnacle.etcd.watch;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import dev.binnacle.statemachine.metrics.MetricFactory;
import dev.binnacle.store.watch.WatchResponse;
import io.prometheus.metrics.model.registry.PrometheusRegistry;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

/** The exact amounts that {@link OpenWatches} takes and returns. */
class WatchAccountingTest {
    private static final int STREAM_BYTES = OpenWatches.STREAM_BYTES;
    private static final int WATCH_BYTES = OpenWatches.WATCH_BYTES;

    private final AtomicLong freeBytes = new AtomicLong(100_000);
    private final WatchMetrics metrics = new WatchMetrics(new MetricFactory(new PrometheusRegistry()));

    private OpenWatches open() {
        return requireNonNull(OpenWatches.tryOpen(freeBytes, metrics));
    }

    @Test
    void a_stream_may_take_the_last_byte() {
        freeBytes.set(STREAM_BYTES - 1);
        assertThat(OpenWatches.tryOpen(freeBytes, metrics)).isNull();
        assertThat(freeBytes).hasValue(STREAM_BYTES - 1);

        freeBytes.set(STREAM_BYTES);
        assertThat(OpenWatches.tryOpen(freeBytes, metrics)).isNotNull();
        assertThat(freeBytes).hasValue(0);
    }

    @Test
    void a_watch_leaves_an_eighth_of_what_its_stream_holds_to_others() {
        OpenWatches watches = open();
        freeBytes.set(STREAM_BYTES / 8 + WATCH_BYTES + 10);

        assertThat(watches.tryRequest(false, 11)).isFalse();
        assertThat(watches.tryRequest(false, 10)).isTrue();

        assertThat(freeBytes).hasValue(STREAM_BYTES / 8);
    }

    @Test
    void each_watch_returns_its_own_memory_once() {
        OpenWatches watches = open();
        assertThat(watches.tryRequest(false, 1)).isTrue();
        assertThat(watches.tryRequest(false, 1_000_000)).isFalse();
        assertThat(watches.tryRequest(false, 20)).isTrue();
        WatchResponse refused = new WatchResponse.Refused(-1, 1, WatchResponse.InvalidWatch.EMPTY_RANGE);

        watches.onResponse(new WatchResponse.Created(5, 1));
        watches.onResponse(refused);
        watches.onResponse(refused);
        assertThat(freeBytes).hasValue(100_000 - STREAM_BYTES - WATCH_BYTES - 1);
        watches.onResponse(new WatchResponse.Canceled(5, 1, 0));
        watches.onResponse(new WatchResponse.Canceled(5, 1, 0));
        assertThat(freeBytes).hasValue(100_000 - STREAM_BYTES);
        watches.close();

        assertThat(freeBytes).hasValue(100_000);
    }

    @Test
    void a_closed_stream_holds_nothing_whatever_comes_late() {
        OpenWatches watches = open();
        assertThat(watches.tryRequest(false, 1)).isTrue();
        watches.onResponse(new WatchResponse.Created(5, 1));

        watches.close();
        watches.onResponse(new WatchResponse.Canceled(5, 1, 0));

        assertThat(watches.tryRequest(false, 1)).isFalse();
        assertThat(freeBytes).hasValue(100_000);
    }

    @Test
    void a_watch_wants_fragments_if_its_request_did() {
        OpenWatches watches = open();
        assertThat(watches.tryRequest(true, 1)).isTrue();
        assertThat(watches.tryRequest(false, 1)).isTrue();

        watches.onResponse(new WatchResponse.Created(5, 1));
        watches.onResponse(new WatchResponse.Created(6, 1));

        assertThat(List.of(5L, 6L, 7L)).map(watches::wantsFragments).containsExactly(true, false, false);
    }
}
