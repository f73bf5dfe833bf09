package dev.binnacle.etcd.kv;

import static org.assertj.core.api.Assertions.assertThat;

import dev.binnacle.etcd.api.AuthGrpc;
import dev.binnacle.etcd.api.AuthRoleAddRequest;
import dev.binnacle.etcd.api.KVGrpc;
import dev.binnacle.etcd.api.LeaseGrantRequest;
import dev.binnacle.etcd.api.LeaseGrpc;
import dev.binnacle.etcd.fixture.SteppedCall;
import dev.binnacle.etcd.fixture.SteppedServer;
import dev.binnacle.etcd.fixture.TestServer;
import dev.binnacle.etcd.memory.ClientConnection;
import dev.binnacle.etcd.memory.Share;
import dev.binnacle.statemachine.request.RequestFailure;
import dev.binnacle.store.mvcc.StoreConfig;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** One connection sends more than the member completes. */
class WaitingRequestsTest {
    private static final int SHARE_BYTES = 1 << 20;

    private final SteppedServer server =
            new SteppedServer(TestServer.limitsWith(Share.WRITES, SHARE_BYTES), StoreConfig.DEFAULT);

    private SteppedCall<?, ?> put(int keyBytes) {
        return server.call(KVGrpc.getPutMethod(), TestServer.putRequest("k".repeat(keyBytes), ""));
    }

    private List<SteppedCall<?, ?>> fillShare(int keyBytes) {
        server.requests.isPaused = true;
        server.connection = new ClientConnection();
        List<SteppedCall<?, ?>> calls = new ArrayList<>();
        while (!server.memory.of(Share.WRITES).hasWaiters()) {
            calls.add(put(keyBytes));
        }
        return calls;
    }

    @Test
    void its_writes_wait_at_their_share_while_those_of_another_connection_pass() {
        List<SteppedCall<?, ?>> calls = fillShare(2_000);
        server.connection = null;

        SteppedCall<?, ?> other = put(2_000);

        assertThat(other.origin().connection().heldBytes(Share.WRITES)).isPositive();
        server.resume(server.requests);
        assertThat(calls).allMatch(call -> call.outcome().equals("OK"));
        assertThat(server.reservedBytes()).isZero();
    }

    @Test
    void the_quota_is_checked_again_after_a_wait() {
        SteppedCall<?, ?> waiting = fillShare(2_000).getLast();

        server.member.hasRoom = false;
        server.resume(server.requests);

        assertThat(waiting.outcome()).isEqualTo(SteppedServer.NO_SPACE);
        assertThat(server.reservedBytes()).isZero();
    }

    @Test
    void a_write_whose_client_leaves_during_its_wait_has_no_effect() {
        List<SteppedCall<?, ?>> calls = fillShare(2_000);

        calls.getLast().cancel();
        server.resume(server.requests);

        assertThat(server.member.view().revision()).isEqualTo(calls.size());
        assertThat(server.reservedBytes()).isZero();
    }

    @Test
    void a_command_that_the_log_has_refused_is_not_repeated_after_its_client_has_left() {
        server.member.injectedFailure = RequestFailure.TOO_MANY_REQUESTS;
        server.call(
                        LeaseGrpc.getLeaseGrantMethod(),
                        LeaseGrantRequest.newBuilder().setTTL(10).build())
                .cancel();

        server.member.injectedFailure = null;
        server.advanceMs(1_000);

        assertThat(server.member.view().leases()).isEmpty();
        assertThat(server.reservedBytes()).isZero();
    }

    @Test
    void a_client_that_fills_the_share_of_writes_still_gets_a_lease() {
        fillShare(1);

        var grant = server.call(
                LeaseGrpc.getLeaseGrantMethod(),
                LeaseGrantRequest.newBuilder().setTTL(10).build());
        server.resume(server.requests);

        assertThat(grant.outcome()).isEqualTo("OK");
    }

    @Test
    void commands_of_every_kind_count_in_that_share_even_after_their_clients_have_left() {
        AuthRoleAddRequest large = AuthRoleAddRequest.newBuilder()
                .setName("r".repeat(SHARE_BYTES / 4))
                .build();
        server.requests.isPaused = true;
        IntStream.range(0, 3)
                .forEach(number ->
                        server.call(AuthGrpc.getRoleAddMethod(), large).cancel());

        server.call(AuthGrpc.getRoleAddMethod(), large).cancel();

        assertThat(server.memory.of(Share.WRITES).usedBytes()).isGreaterThan(SHARE_BYTES * 3 / 4);
        assertThat(server.memory.of(Share.WAITING).usedBytes()).isGreaterThan(SHARE_BYTES / 4);
        server.resume(server.requests);
        assertThat(server.reservedBytes()).isZero();
    }
}
