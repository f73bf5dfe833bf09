package dev.binnacle.etcd.watch;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import dev.binnacle.etcd.api.WatchCancelRequest;
import dev.binnacle.etcd.api.WatchCreateRequest;
import dev.binnacle.etcd.api.WatchGrpc;
import dev.binnacle.etcd.api.WatchRequest;
import dev.binnacle.etcd.api.WatchResponse;
import dev.binnacle.etcd.fixture.SteppedCall;
import dev.binnacle.etcd.fixture.SteppedServer;
import dev.binnacle.store.Permission;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What the headers of a stream tell a client that has to watch again. The first write is revision 2. */
class ResumingTest {
    private final SteppedServer server = new SteppedServer();
    private final SteppedCall<WatchRequest, WatchResponse> stream = server.open(WatchGrpc.getWatchMethod());

    private static WatchCreateRequest.Builder watchOf(String key, long startRevision) {
        return WatchCreateRequest.newBuilder()
                .setKey(ByteString.copyFromUtf8(key))
                .setStartRevision(startRevision);
    }

    private static WatchRequest create(WatchCreateRequest.Builder watch) {
        return WatchRequest.newBuilder().setCreateRequest(watch).build();
    }

    private void put(String key, int count) {
        for (int i = 0; i < count; i++) {
            server.put(key, "v");
        }
    }

    private static List<String> headersOf(SteppedCall<WatchRequest, WatchResponse> call) {
        return call.responses().stream()
                .map(response -> kindOf(response) + " " + response.getWatchId() + " at "
                        + response.getHeader().getRevision())
                .toList();
    }

    private static String kindOf(WatchResponse response) {
        if (response.getCanceled() || response.getCreated()) {
            return response.getCanceled() ? "canceled" : "created";
        }
        return response.getEventsCount() > 0 ? "events" : "progress";
    }

    @Test
    void the_answer_to_a_watch_without_events_names_the_revision_of_the_store() {
        put("quiet", 1);
        put("other", 500);

        stream.send(create(watchOf("quiet", 3)));

        assertThat(headersOf(stream)).containsExactly("created 0 at 502");
    }

    @Test
    void the_answer_to_a_watch_with_events_names_the_revision_before_the_first() {
        put("other", 500);
        put("quiet", 1);
        put("other", 5);

        stream.send(create(watchOf("quiet", 2)));

        assertThat(headersOf(stream)).containsExactly("created 0 at 501", "events 0 at 507");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void an_answer_names_the_revision_before_the_first_event_that_the_filter_lets_pass(boolean isDeleted) {
        put("busy", 3_000);
        if (isDeleted) {
            server.delete("busy");
        }

        stream.send(create(watchOf("busy", 2).addFilters(WatchCreateRequest.FilterType.NOPUT)));
        stream.send(WatchRequest.newBuilder()
                .setCancelRequest(WatchCancelRequest.getDefaultInstance())
                .build());

        assertThat(headersOf(stream)).startsWith("created 0 at 3001").hasSize(isDeleted ? 3 : 2);
    }

    @Test
    void a_full_response_names_the_revision_before_the_next_event() {
        server.put("large", "v".repeat(600_000));
        put("large/dropped", 1);
        server.delete("large/dropped");
        put("large", 1);

        stream.send(create(watchOf("large", 2)));

        assertThat(headersOf(stream)).containsExactly("created 0 at 1", "events 0 at 4", "events 0 at 5");
    }

    @Test
    void all_watches_of_a_stream_that_ends_for_lack_of_a_login_resume_after_a_compaction() {
        stream.send(create(watchOf("a", 0)));
        stream.send(create(watchOf("a/quiet", 0)));
        server.logInWith(Permission.Kind.READ, "a", "b");
        put("other", 3);
        server.compact();

        put("a", 1);

        assertThat(headersOf(stream)).endsWith("progress 0 at 4", "progress 1 at 5");
        assertThat(stream.outcome()).startsWith("UNAVAILABLE");
        assertThat(headersOf(server.call(WatchGrpc.getWatchMethod(), create(watchOf("a", 5)))))
                .containsExactly("created 0 at 4", "events 0 at 5");
    }

    @Test
    void a_stream_that_ends_for_lack_of_a_login_has_no_progress_that_its_watches_do_not_need() {
        stream.send(create(watchOf("a", 0)));
        stream.send(create(watchOf("a/quiet", 0)));
        server.logInWith(Permission.Kind.READ, "a", "b");
        put("other", 3);

        put("a", 1);

        assertThat(stream.outcome()).startsWith("UNAVAILABLE");
        assertThat(headersOf(stream)).containsExactly("created 0 at 1", "created 1 at 1");
    }

    @Test
    void a_stopping_member_sends_progress_to_a_watch_that_has_asked_for_it_or_would_be_lost_without_it() {
        stream.send(create(watchOf("compacted", 0)));
        stream.send(create(watchOf("recent", 0)));
        put("other", 2);
        put("recent", 1);
        server.compact();
        stream.send(create(watchOf("asks", 0).setProgressNotify(true)));
        stream.send(create(watchOf("future", 100).setProgressNotify(true)));
        put("other", 1);

        server.services.endStreams();
        server.run();

        assertThat(headersOf(stream)).endsWith("created 3 at 4", "progress 0 at 5", "progress 2 at 5");
    }

    @ParameterizedTest
    @ValueSource(ints = {2, 500})
    void the_last_progress_stays_before_the_events_that_the_client_has_not_got(int unsentCount) {
        stream.send(create(watchOf("busy", 0).setProgressNotify(true)));
        stream.send(create(watchOf("quiet", 0).setProgressNotify(true)));
        put("other", 1);
        stream.receive(0);
        put("busy", unsentCount);

        server.services.endStreams();
        server.run();

        assertThat(headersOf(stream)).endsWith("progress 0 at 2", "progress 1 at " + (2 + unsentCount));
        assertThat(server.reservedBytes()).isZero();
    }

    @Test
    void the_last_progress_stays_before_the_events_that_the_store_has_not_read_yet() {
        stream.send(create(watchOf("busy", 0)));
        stream.send(create(watchOf("late", 0).setProgressNotify(true)));
        stream.receive(0);
        put("busy", 500);
        put("late", 1);

        server.services.endStreams();
        server.run();

        assertThat(headersOf(stream)).endsWith("progress 1 at 501");
    }
}
