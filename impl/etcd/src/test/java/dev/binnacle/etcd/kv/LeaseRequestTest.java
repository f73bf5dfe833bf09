package dev.binnacle.etcd.kv;

import static dev.binnacle.etcd.fixture.TestServer.utf8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.binnacle.etcd.api.LeaseGrantRequest;
import dev.binnacle.etcd.api.LeaseGrantResponse;
import dev.binnacle.etcd.api.LeaseGrpc;
import dev.binnacle.etcd.api.LeaseLeasesRequest;
import dev.binnacle.etcd.api.LeaseLeasesResponse;
import dev.binnacle.etcd.api.LeaseTimeToLiveRequest;
import dev.binnacle.etcd.api.LeaseTimeToLiveResponse;
import dev.binnacle.etcd.fixture.SteppedCall;
import dev.binnacle.etcd.fixture.SteppedServer;
import dev.binnacle.store.Permission;
import java.util.PrimitiveIterator;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

/** What the Lease service checks before it passes a request on. */
class LeaseRequestTest {
    private final SteppedServer server = new SteppedServer();

    private SteppedCall<LeaseGrantRequest, LeaseGrantResponse> grant(long leaseId, long ttlSeconds) {
        return server.call(
                LeaseGrpc.getLeaseGrantMethod(),
                LeaseGrantRequest.newBuilder().setID(leaseId).setTTL(ttlSeconds).build());
    }

    private SteppedCall<LeaseTimeToLiveRequest, LeaseTimeToLiveResponse> timeToLive(long leaseId, boolean wantsKeys) {
        return server.call(
                LeaseGrpc.getLeaseTimeToLiveMethod(),
                LeaseTimeToLiveRequest.newBuilder()
                        .setID(leaseId)
                        .setKeys(wantsKeys)
                        .build());
    }

    private SteppedCall<LeaseLeasesRequest, LeaseLeasesResponse> list() {
        return server.call(LeaseGrpc.getLeaseLeasesMethod(), LeaseLeasesRequest.getDefaultInstance());
    }

    @Test
    void a_lease_needs_room_for_64_bytes() {
        server.member.roomBytes = 63;
        assertThat(grant(1, 10).outcome()).isEqualTo(SteppedServer.NO_SPACE);

        server.member.roomBytes = 64;
        assertThat(grant(1, 10).response().getID()).isOne();
    }

    @Test
    void a_ttl_has_a_limit() {
        assertThat(grant(1, 9_000_000_001L).outcome()).endsWith("too large lease TTL");
        assertThat(grant(1, 9_000_000_000L).response().getTTL()).isEqualTo(9_000_000_000L);
    }

    @Test
    void a_chosen_id_is_positive() {
        PrimitiveIterator.OfLong numbers =
                LongStream.of(0, Long.MIN_VALUE, Long.MIN_VALUE + 5).iterator();

        assertThat(LeaseService.randomId(numbers::nextLong)).isEqualTo(5);
    }

    @Test
    void keys_and_the_list_of_leases_need_the_permission_to_read_all_attached_keys() {
        grant(1, 10);
        grant(2, 10);
        server.put("own", "", 1);
        server.logInWith(Permission.Kind.READ, "own", "");
        assertThat(list().response().getLeasesCount()).isEqualTo(2);
        server.put("other", "", 2);

        assertThat(timeToLive(1, true).response().getKeysList()).containsExactly(utf8("own"));
        assertThat(timeToLive(2, false).response().getGrantedTTL()).isEqualTo(10);
        assertThat(timeToLive(3, true).response().getTTL()).isEqualTo(-1);
        assertThat(timeToLive(2, true).outcome()).isEqualTo(SteppedServer.PERMISSION_DENIED);
        assertThat(list().outcome()).isEqualTo(SteppedServer.PERMISSION_DENIED);
    }
}
