package dev.binnacle.etcd.concurrency;

import static dev.binnacle.etcd.fixture.TestServer.utf8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.binnacle.etcd.ServerConfig;
import dev.binnacle.etcd.api.ElectionGrpc;
import dev.binnacle.etcd.api.LeaderRequest;
import dev.binnacle.etcd.api.LeaderResponse;
import dev.binnacle.etcd.fixture.SteppedCall;
import dev.binnacle.etcd.fixture.SteppedServer;
import dev.binnacle.statemachine.request.RequestFailure;
import dev.binnacle.store.Permission;
import dev.binnacle.store.mvcc.StoreConfig;
import java.util.List;
import org.junit.jupiter.api.Test;

class ElectionObserverTest {
    private static final LeaderRequest REQUEST =
            LeaderRequest.newBuilder().setName(utf8("e")).build();

    private final SteppedServer server = new SteppedServer(ServerConfig.ServerLimits.DEFAULT, new StoreConfig(10_000));

    private SteppedCall<LeaderRequest, LeaderResponse> observe(int receivableCount) {
        return server.call(ElectionGrpc.getObserveMethod(), REQUEST, receivableCount);
    }

    private SteppedCall<LeaderRequest, LeaderResponse> observe() {
        return observe(Integer.MAX_VALUE);
    }

    private static List<String> values(SteppedCall<LeaderRequest, LeaderResponse> call) {
        return call.responses().stream()
                .map(response -> response.getKv().getValue().toStringUtf8())
                .toList();
    }

    @Test
    void an_observer_follows_the_oldest_key_with_one_watch_at_a_time() {
        SteppedCall<LeaderRequest, LeaderResponse> call = observe();

        server.put("e/2", "first");
        server.put("e/1", "second");
        server.put("e/2", "proclaimed");
        server.put("e/2", "again");
        server.delete("e/2");
        server.delete("e/1");
        server.put("e/3", "third");

        assertThat(values(call)).containsExactly("first", "proclaimed", "again", "second", "third");
        assertThat(call.responses())
                .extracting(response -> response.getHeader().getRevision())
                .containsExactly(2L, 4L, 5L, 6L, 8L);
        assertThat(server.member.openWatchStreams).hasValue(1);
        call.cancel();
        assertThat(server.member.openWatchStreams).hasValue(0);
    }

    @Test
    void a_client_that_does_not_read_gets_one_further_response_and_the_rest_later() {
        server.put("e/1", "a");
        SteppedCall<LeaderRequest, LeaderResponse> call = observe(1);

        server.put("e/1", "b");
        server.put("e/1", "c");
        server.put("e/1", "d");
        assertThat(values(call)).containsExactly("a", "b");
        call.receiveAll();

        assertThat(values(call)).containsExactly("a", "b", "c", "d");
    }

    @Test
    void the_next_leader_is_read_once_when_the_client_is_ready() {
        server.put("e/1", "a");
        server.put("e/2", "b");
        SteppedCall<LeaderRequest, LeaderResponse> call = observe(1);

        server.delete("e/1");
        assertThat(values(call)).containsExactly("a");
        call.receiveAll();
        call.receiveAll();

        assertThat(values(call)).containsExactly("a", "b");
    }

    @Test
    void a_client_that_has_missed_compacted_values_gets_the_newest() {
        server.put("e/1", "a");
        SteppedCall<LeaderRequest, LeaderResponse> call = observe(1);
        List.of("b", "c", "d", "e").forEach(value -> server.put("e/1", value));

        server.compact();
        call.receiveAll();

        assertThat(values(call)).containsExactly("a", "b", "e");
    }

    @Test
    void an_observer_that_is_cancelled_during_its_read_opens_no_watch() {
        server.reads.isPaused = true;

        observe().cancel();
        server.resume(server.reads);

        assertThat(server.member.openWatchStreams).hasValue(0);
    }

    @Test
    void a_failure_of_the_member_ends_the_stream() {
        server.member.injectedFailure = RequestFailure.TIMEOUT;

        assertThat(observe().outcome()).isEqualTo(SteppedServer.TIMED_OUT);
    }

    @Test
    void a_full_pool_ends_the_stream() {
        server.reads.isFull = true;

        assertThat(observe().outcome()).isEqualTo(SteppedServer.TOO_MANY_REQUESTS);
    }

    @Test
    void a_refused_read_ends_the_stream() {
        server.put("e/1", "v".repeat(10_000));

        assertThat(observe().outcome()).contains("its response is too large");
    }

    @Test
    void the_leader_is_shown_only_to_those_who_may_read_all_candidates() {
        server.put("e/1", "a");
        server.logInWith(Permission.Kind.READ, "e/1", "");

        assertThat(observe().outcome()).isEqualTo(SteppedServer.PERMISSION_DENIED);
        assertThat(server.call(ElectionGrpc.getLeaderMethod(), REQUEST).outcome())
                .isEqualTo(SteppedServer.PERMISSION_DENIED);
    }
}
