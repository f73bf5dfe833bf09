package dev.binnacle.faults.client;

import static org.assertj.core.api.Assertions.assertThat;

import dev.binnacle.etcd.api.Event;
import dev.binnacle.etcd.api.KeyValue;
import dev.binnacle.etcd.api.ResponseHeader;
import dev.binnacle.etcd.api.WatchResponse;
import org.junit.jupiter.api.Test;

class WatchRecorderTest {
    private static final long STORE_REVISION = 9;

    private static WatchResponse responseWithEventAt(long revision) {
        return WatchResponse.newBuilder()
                .setHeader(ResponseHeader.newBuilder().setRevision(STORE_REVISION))
                .addEvents(Event.newBuilder().setKv(KeyValue.newBuilder().setModRevision(revision)))
                .build();
    }

    /**
     * Without this, the last revisions were missing in the history, and the checker could not find out which writes had
     * caused them (seeds 2018 and 2020).
     */
    @Test
    void await_returns_when_the_last_batch_of_a_catching_up_watch_arrived() {
        WatchRecorder recorder = new WatchRecorder("a", "z", 0);

        recorder.onNext(responseWithEventAt(4));
        boolean isCompleteAfterFirst = recorder.await(STORE_REVISION, 0);
        recorder.onNext(responseWithEventAt(STORE_REVISION));

        assertThat(isCompleteAfterFirst).isFalse();
        assertThat(recorder.await(STORE_REVISION, 0)).isTrue();
    }

    @Test
    void progress_of_the_whole_stream_counts_for_a_watch_only_after_its_creation_is_confirmed() {
        WatchRecorder recorder = new WatchRecorder("a", "z", 0);
        WatchResponse progress = WatchResponse.newBuilder()
                .setHeader(ResponseHeader.newBuilder().setRevision(STORE_REVISION))
                .setWatchId(-1)
                .build();

        recorder.onNext(progress);
        recorder.onNext(WatchResponse.newBuilder().setCreated(true).build());
        recorder.onNext(responseWithEventAt(STORE_REVISION));
        recorder.onNext(progress);

        assertThat(recorder.close()).map(response -> response.isProgress()).containsExactly(false, true);
    }

    @Test
    void progress_that_names_the_watch_counts_even_before_its_creation_is_confirmed() {
        WatchRecorder recorder = new WatchRecorder("a", "z", 0);

        recorder.onNext(WatchResponse.newBuilder()
                .setHeader(ResponseHeader.newBuilder().setRevision(STORE_REVISION))
                .build());

        assertThat(recorder.close()).map(response -> response.isProgress()).containsExactly(true);
    }
}
