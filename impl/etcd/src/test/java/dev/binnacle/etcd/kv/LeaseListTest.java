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
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The memory for responses holds one list of the 1,000 leases, or of the 1,000 keys of the first lease. */
class LeaseListTest {
    private final SteppedServer server =
            new SteppedServer(TestServer.limitsWith(Share.RESPONSES, 100_000), StoreConfig.DEFAULT);

    @BeforeEach
    void fill() {
        for (int id = 1; id <= 1_000; id++) {
            server.apply(new Command.LeaseGrant(id, 60));
            server.put("key" + id, "", 1);
        }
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
    void no_list_is_created_for_a_client_that_has_gone(boolean listsKeys) {
        server.requests.isPaused = true;
        server.reads.isPaused = true;
        list(listsKeys).cancel();

        server.resume(server.reads);

        assertThat(server.requests.waitingCount()).isZero();
    }
}
