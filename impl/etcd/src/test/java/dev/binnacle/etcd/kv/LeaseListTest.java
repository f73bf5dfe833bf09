package dev.binnacle.etcd.kv;

import static org.assertj.core.api.Assertions.assertThat;

import dev.binnacle.etcd.api.LeaseGrpc;
import dev.binnacle.etcd.api.LeaseLeasesRequest;
import dev.binnacle.etcd.api.LeaseTimeToLiveRequest;
import dev.binnacle.etcd.fixture.SteppedCall;
import dev.binnacle.etcd.fixture.SteppedServer;
import dev.binnacle.etcd.fixture.TestServer;
import dev.binnacle.etcd.memory.Share;
import dev.binnacle.store.command.Command;
import dev.binnacle.store.mvcc.StoreConfig;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The memory for responses holds one list of the 1,000 leases, or of the 1,000 keys of the first lease. */
class LeaseListTest {
    private SteppedServer server = serverWith(100_000);

    private static SteppedServer serverWith(long responseBytes) {
        var server = new SteppedServer(TestServer.limitsWith(Share.RESPONSES, responseBytes), StoreConfig.DEFAULT);
        for (int id = 1; id <= 1_000; id++) {
            server.apply(new Command.LeaseGrant(id, 60));
            server.put("key" + id, "", 1);
        }
        return server;
    }

    private SteppedCall<?, ?> list(boolean listsKeys) {
        LeaseTimeToLiveRequest keys =
                LeaseTimeToLiveRequest.newBuilder().setID(1).setKeys(true).build();
        return listsKeys
                ? server.call(LeaseGrpc.getLeaseTimeToLiveMethod(), keys)
                : server.call(LeaseGrpc.getLeaseLeasesMethod(), LeaseLeasesRequest.getDefaultInstance());
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void a_list_waits_for_its_memory_before_the_member_creates_it(boolean listsKeys) {
        server.requests.isPaused = true;
        SteppedCall<?, ?> first = list(listsKeys);
        SteppedCall<?, ?> second = list(listsKeys);
        assertThat(server.requests.waitingCount()).isOne();

        server.resume(server.requests);

        assertThat(second.responses()).hasSize(1).isEqualTo(first.responses());
        assertThat(server.reservedBytes()).isZero();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void no_long_list_is_created_for_a_client_that_has_gone(boolean listsKeys) {
        server = serverWith(1_000_000);
        server.put("k".repeat(100_000), "", 1);
        server.requests.isPaused = true;
        server.reads.isPaused = true;
        list(listsKeys).cancel();

        server.resume(server.reads);

        assertThat(server.requests.waitingCount()).isZero();
    }

    @ParameterizedTest
    @CsvSource({"1, 1", "100000, 0"})
    void only_a_short_list_of_keys_is_sent_without_the_pool(int keySizeBytes, int responseCount) {
        server = serverWith(1_000_000);
        server.reads.isPaused = true;
        server.requests.isPaused = true;
        SteppedCall<?, ?> call = list(true);
        server.put("k".repeat(keySizeBytes), "", 1);

        server.resume(server.requests);
        assertThat(call.responses()).hasSize(responseCount);

        server.resume(server.reads);
        assertThat(call.responses()).hasSize(1);
    }
}
