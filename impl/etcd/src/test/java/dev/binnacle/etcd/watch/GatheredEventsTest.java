package dev.binnacle.etcd.watch;

import static org.assertj.core.api.Assertions.assertThat;

import dev.binnacle.etcd.api.WatchCreateRequest;
import dev.binnacle.etcd.api.WatchGrpc;
import dev.binnacle.etcd.api.WatchProgressRequest;
import dev.binnacle.etcd.api.WatchRequest;
import dev.binnacle.etcd.api.WatchResponse;
import dev.binnacle.etcd.fixture.SteppedCall;
import dev.binnacle.etcd.fixture.SteppedServer;
import dev.binnacle.etcd.fixture.TestServer;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class GatheredEventsTest {
    private final SteppedServer server = new SteppedServer();
    private final SteppedCall<WatchRequest, WatchResponse> client = server.open(WatchGrpc.getWatchMethod());
    private int seenCount;

    private void watch(int count) {
        for (int i = 0; i < count; i++) {
            client.send(WatchRequest.newBuilder()
                    .setCreateRequest(WatchCreateRequest.newBuilder().setKey(TestServer.utf8("k")))
                    .build());
        }
        news();
    }

    /** The revisions of the events in each response since the last call. */
    private List<List<Long>> news() {
        List<WatchResponse> all = client.responses();
        List<WatchResponse> unseen = all.subList(seenCount, all.size());
        seenCount = all.size();
        return unseen.stream()
                .map(response -> response.getEventsList().stream()
                        .map(event -> event.getKv().getModRevision())
                        .toList())
                .toList();
    }

    private void burst() {
        watch(200);
        server.put("k", "");
        assertThat(news()).hasSize(200).containsOnly(List.of(2L));
    }

    @Test
    void a_stream_with_few_watches_gets_each_revision_at_once_and_by_itself() {
        watch(127);

        for (long revision = 2; revision <= 4; revision++) {
            server.put("k", "");
            assertThat(news()).hasSize(127).containsOnly(List.of(revision));
        }
    }

    @Test
    void after_a_burst_each_watch_gets_the_events_of_the_next_milliseconds_in_one_response() {
        burst();
        server.put("k", "");
        server.put("k", "");
        server.advanceMs(7);
        assertThat(news()).isEmpty();

        server.advanceMs(1);

        assertThat(news()).hasSize(200).containsOnly(List.of(3L, 4L));
        assertThat(client.responses().getLast().getHeader().getRevision()).isEqualTo(4);
    }

    @Test
    void a_client_that_writes_only_when_it_has_all_events_waits_ever_more_rarely() {
        watch(128);
        List<Integer> waits = new ArrayList<>();

        for (int write = 0; write < 100; write++) {
            server.put("k", "");
            if (news().isEmpty()) {
                waits.add(write);
                server.advanceMs(20);
                assertThat(news()).hasSize(128);
            }
        }

        assertThat(waits).containsExactly(1, 18, 99);
    }

    @Test
    void a_stream_with_few_watches_that_is_behind_gets_all_events_in_the_order_of_their_revisions() {
        watch(2);
        client.receive(0);
        server.put("k", "");
        server.put("k", "");

        client.receiveAll();

        assertThat(news()).containsExactly(List.of(2L), List.of(2L), List.of(3L), List.of(3L));
    }

    @Test
    void no_event_waits_after_a_quiet_time() {
        burst();
        server.advanceMs(8);

        server.put("k", "");

        assertThat(news()).hasSize(200).containsOnly(List.of(3L));
    }

    @Test
    void the_answer_to_a_request_does_not_wait_and_follows_all_earlier_events() {
        burst();
        server.put("k", "");

        client.send(WatchRequest.newBuilder()
                .setProgressRequest(WatchProgressRequest.getDefaultInstance())
                .build());

        List<List<Long>> news = news();
        assertThat(news.subList(0, 200)).containsOnly(List.of(3L));
        assertThat(news.subList(200, news.size())).containsExactly(List.of());
    }

    @Test
    void events_that_fill_the_memory_of_their_stream_do_not_wait() {
        burst();

        server.put("k", "v".repeat(3_000));

        assertThat(news()).isNotEmpty().containsOnly(List.of(3L));
    }

    @Test
    void a_stream_that_ends_frees_what_it_has_gathered() {
        burst();
        server.put("k", "");

        client.cancel();

        assertThat(server.reservedBytes()).isZero();
        assertThat(server.gauge("etcd_debugging_mvcc_pending_events_total")).isZero();
    }
}
