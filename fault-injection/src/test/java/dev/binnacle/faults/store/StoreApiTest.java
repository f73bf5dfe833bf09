package dev.binnacle.faults.store;

import static org.assertj.core.api.Assertions.assertThat;

import dev.binnacle.checker.etcd.KeyValue;
import dev.binnacle.checker.etcd.Watch;
import java.util.List;
import org.junit.jupiter.api.Test;

class StoreApiTest {
    private static Watch.Response eventAt(long revision, long headerRevision) {
        Watch.Event event = new Watch.Event(true, new KeyValue("a", "v", 2, revision, 1, 0), null, null);
        return new Watch.Response(headerRevision, List.of(event), false, 0);
    }

    @Test
    void a_header_beyond_its_events_is_a_promise_of_binnacle_but_not_of_etcd() {
        Watch watch = new Watch("a", "z", 2, false, List.of(eventAt(2, 9), eventAt(9, 9)));

        assertThat(StoreApi.ETCD.judged(watch)).isEqualTo(watch);
        assertThat(StoreApi.BINNACLE.judged(watch).responses())
                .containsExactly(eventAt(2, 9), new Watch.Response(9, List.of(), true, 0), eventAt(9, 9));
    }
}
