package dev.binnacle.etcd.watch;

import static dev.binnacle.etcd.fixture.TestServer.utf8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import dev.binnacle.etcd.api.KVGrpc;
import dev.binnacle.etcd.api.WatchCancelRequest;
import dev.binnacle.etcd.api.WatchCreateRequest;
import dev.binnacle.etcd.api.WatchGrpc;
import dev.binnacle.etcd.api.WatchProgressRequest;
import dev.binnacle.etcd.api.WatchRequest;
import dev.binnacle.etcd.api.WatchResponse;
import dev.binnacle.etcd.fixture.SteppedCall;
import dev.binnacle.etcd.fixture.SteppedPool;
import dev.binnacle.etcd.fixture.SteppedServer;
import dev.binnacle.etcd.fixture.TestServer;
import dev.binnacle.etcd.memory.Share;
import dev.binnacle.statemachine.request.RequestFailure;
import dev.binnacle.store.Permission;
import dev.binnacle.store.mvcc.StoreConfig;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** When the Watch service reads a request, and when it refuses one. */
class WatchRequestTest {
    private static final String DENIED = "rpc error: code = PermissionDenied desc = etcdserver: permission denied";

    private final SteppedServer server = new SteppedServer();

    private static WatchRequest create(String key, String end, long startRevision) {
        return WatchRequest.newBuilder()
                .setCreateRequest(WatchCreateRequest.newBuilder()
                        .setKey(utf8(key))
                        .setRangeEnd(utf8(end))
                        .setStartRevision(startRevision))
                .build();
    }

    private SteppedCall<WatchRequest, WatchResponse> open() {
        return server.open(WatchGrpc.getWatchMethod());
    }

    @Test
    void a_stream_has_its_headers_before_any_request_and_ends_in_the_store_with_its_call() {
        SteppedCall<WatchRequest, WatchResponse> client = open();
        assertThat(client.hasHeaders()).isTrue();
        assertThat(server.member.openWatchStreams).hasValue(1);

        client.cancel();

        assertThat(server.member.openWatchStreams).hasValue(0);
    }

    /** The range from "b" to "a" is empty, and is refused. */
    @ParameterizedTest
    @CsvSource({"'', 0, 4", "'', 1, 1", "'', 3, 2", "'', 5, 4", "'', 9, 4", "a, 3, 2"})
    void the_header_of_a_creation_precedes_the_requested_events(String end, long startRevision, long revision) {
        for (int i = 0; i < 3; i++) {
            server.call(KVGrpc.getPutMethod(), TestServer.putRequest("b", "v"));
        }
        SteppedCall<WatchRequest, WatchResponse> client = open();

        client.send(create("b", end, startRevision));

        assertThat(client.responses().get(0).getHeader().getRevision()).isEqualTo(revision);
    }

    @Test
    void a_stream_with_many_requests_waits_for_its_next_turn() {
        SteppedPool store = new SteppedPool();
        server.member.watchRequestExecutor = store;
        SteppedCall<WatchRequest, WatchResponse> client = open();

        for (int i = 0; i <= WatchService.REQUESTS_PER_TURN; i++) {
            client.send(create("a", "", 0));
        }
        assertThat(client.responses()).hasSize(WatchService.REQUESTS_PER_TURN);
        server.step(store);

        assertThat(client.responses()).hasSize(WatchService.REQUESTS_PER_TURN + 1);
    }

    @Test
    void an_overloaded_store_takes_no_new_stream() {
        server.member.isStoreOverloaded = true;

        SteppedCall<WatchRequest, WatchResponse> client = open();
        client.receiveAll();

        assertThat(client.outcome()).isEqualTo("UNAVAILABLE: etcdserver: too many requests; try again");
        assertThat(server.member.openWatchStreams).hasValue(0);
    }

    @ParameterizedTest
    @CsvSource({"1008, false", "1009, true"})
    void both_ends_of_a_range_count_towards_the_memory(int endBytes, boolean isRefused) {
        long neededBytes = OpenWatches.STREAM_BYTES + OpenWatches.WATCH_BYTES + 41_008;
        var limits = TestServer.limitsWith(Share.WATCHES, neededBytes);
        var client = new SteppedServer(limits, StoreConfig.DEFAULT).open(WatchGrpc.getWatchMethod());

        client.send(create("a".repeat(40_000), "b".repeat(endBytes), 0));

        assertThat(client.responses()).extracting(WatchResponse::getCanceled).containsExactly(isRefused);
    }

    @Test
    void while_the_store_is_overloaded_a_request_is_read_when_the_previous_one_is_handled() {
        SteppedPool store = new SteppedPool();
        server.member.watchRequestExecutor = store;
        SteppedCall<WatchRequest, WatchResponse> client = open();
        server.member.isStoreOverloaded = true;

        client.send(create("a", "", 0));
        client.send(create("b", "", 0));
        client.send(create("c", "", 0));
        assertThat(client.responses()).hasSize(1);
        server.member.isStoreOverloaded = false;
        server.step(store);

        assertThat(client.responses()).hasSize(3);
        assertThat(store.waitingCount()).isZero();
    }

    @Test
    void each_kind_of_request_is_followed_by_the_next() {
        SteppedCall<WatchRequest, WatchResponse> client = open();

        client.send(create("a", "", 0));
        client.send(WatchRequest.getDefaultInstance());
        client.send(WatchRequest.newBuilder()
                .setProgressRequest(WatchProgressRequest.getDefaultInstance())
                .build());
        client.send(WatchRequest.newBuilder()
                .setCancelRequest(WatchCancelRequest.getDefaultInstance())
                .build());

        assertThat(client.responses())
                .extracting(WatchResponse::getWatchId, WatchResponse::getCreated, WatchResponse::getCanceled)
                .containsExactly(tuple(0L, true, false), tuple(-1L, false, false), tuple(0L, false, true));
    }

    @Test
    void a_watch_needs_the_permission_to_read_its_keys_and_an_empty_key_is_the_lowest() {
        server.logInWith(Permission.Kind.READ, "\0", "b");
        SteppedCall<WatchRequest, WatchResponse> client = open();

        client.send(create("", "b", 0));
        client.send(create("a", "", 0));
        client.send(create("b", "", 0));
        client.send(create("", "c", 0));

        assertThat(client.responses())
                .extracting(WatchResponse::getCancelReason)
                .containsExactly("", "", DENIED, DENIED);
    }

    @Test
    void a_negative_revision_is_reported_before_a_missing_permission() {
        server.logInWith(Permission.Kind.READ, "a", "");
        SteppedCall<WatchRequest, WatchResponse> client = open();

        client.send(create("b", "", -1));

        assertThat(client.responses())
                .extracting(WatchResponse::getCancelReason)
                .containsExactly("etcdserver: mvcc: required revision has been compacted");
    }

    @Test
    void an_invalid_token_refuses_the_watch_and_not_the_stream() {
        server.logInWith(Permission.Kind.READ, "a", "");
        server.token = "unknown";
        SteppedCall<WatchRequest, WatchResponse> client = open();

        client.send(create("a", "", 0));

        assertThat(client.responses().get(0).getCancelReason()).endsWith("invalid auth token");
        assertThat(client.outcome()).isEqualTo("open");
    }

    private static WatchRequest cancel(long watchId) {
        return WatchRequest.newBuilder()
                .setCancelRequest(WatchCancelRequest.newBuilder().setWatchId(watchId))
                .build();
    }

    @Test
    void an_allowed_watch_does_not_wait_for_the_leader() {
        server.logInWith(Permission.Kind.READ, "a", "");
        server.requests.isPaused = true;
        SteppedCall<WatchRequest, WatchResponse> client = open();

        client.send(create("a", "", 0));

        assertThat(client.responses()).singleElement().matches(each -> each.getCreated() && !each.getCanceled());
    }

    @Test
    void a_token_from_a_later_state_waits_for_it_even_if_authentication_is_still_off() {
        server.token = "later.999";
        server.requests.isPaused = true;
        SteppedCall<WatchRequest, WatchResponse> client = open();

        client.send(create("a", "", 0));

        assertThat(client.responses()).isEmpty();
    }

    @Test
    void requests_that_arrive_during_a_wait_for_the_leader_share_the_next_one_and_keep_their_order() {
        server.logInWith(Permission.Kind.READ, "a", "");
        server.requests.isPaused = true;
        SteppedCall<WatchRequest, WatchResponse> client = open();
        for (int i = 0; i < 200; i++) {
            client.send(create(i < 100 ? "b" : "a", "", 0));
        }
        client.send(cancel(99));
        assertThat(client.responses()).isEmpty();

        server.step(server.requests);
        assertThat(client.responses()).hasSize(1);
        server.step(server.requests);

        assertThat(client.responses()).hasSize(201).last().matches(WatchResponse::getCanceled);
    }

    @Test
    void a_token_that_cannot_be_judged_yet_ends_the_stream_so_that_the_client_asks_again() {
        server.logInWith(Permission.Kind.READ, "a", "");
        server.token = "later.999";
        server.member.injectedFailure = RequestFailure.TIMEOUT_WITHOUT_LEADER;
        SteppedCall<WatchRequest, WatchResponse> client = open();

        client.send(create("a", "", 0));

        assertThat(client.responses()).isEmpty();
        assertThat(client.outcome()).startsWith("UNAVAILABLE");
    }
}
