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
import dev.binnacle.store.mvcc.StoreConfig;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** One connection sends more than the member completes. */
class WaitingRequestsTest {
    private static final int SHARE_BYTES = 1 << 20;

    private final SteppedServer server =
            new SteppedServer(TestServer.limitsWith(Share.WRITES, SHARE_BYTES), StoreConfig.DEFAULT);

    private SteppedCall<?, ?> call(boolean isWrite, int keyBytes) {
        String key = "k".repeat(keyBytes);
        return isWrite
                ? server.call(KVGrpc.getPutMethod(), TestServer.putRequest(key, ""))
                : server.call(KVGrpc.getRangeMethod(), TestServer.rangeRequest(key));
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void it_is_refused_at_its_share_while_another_connection_is_served(boolean isWrite) {
        server.requests.isPaused = true;
        server.connection = new ClientConnection();
        IntStream.range(0, SHARE_BYTES / 2_000).forEach(number -> call(isWrite, 2_000));

        assertThat(call(isWrite, 2_000).outcome()).isEqualTo(SteppedServer.TOO_MANY_REQUESTS);
        server.connection = null;
        SteppedCall<?, ?> other = call(isWrite, 2_000);
        server.resume(server.requests);

        assertThat(other.outcome()).isEqualTo("OK");
        assertThat(server.reservedBytes()).isZero();
    }

    @Test
    void a_client_that_fills_the_share_of_writes_still_gets_a_lease() {
        server.requests.isPaused = true;
        server.connection = new ClientConnection();
        IntStream.range(0, SHARE_BYTES / 200).forEach(number -> call(true, 1));
        assertThat(call(true, 1).outcome()).isEqualTo(SteppedServer.TOO_MANY_REQUESTS);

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

        assertThat(server.call(AuthGrpc.getRoleAddMethod(), large).outcome())
                .isEqualTo(SteppedServer.TOO_MANY_REQUESTS);
        server.resume(server.requests);
        assertThat(server.reservedBytes()).isZero();
    }
}
