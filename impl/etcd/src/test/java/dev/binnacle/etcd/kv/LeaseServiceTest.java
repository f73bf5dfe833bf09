package dev.binnacle.etcd.kv;

import static dev.binnacle.etcd.fixture.TestServer.errorOf;
import static dev.binnacle.etcd.fixture.TestServer.utf8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.binnacle.etcd.api.LeaseGrantRequest;
import dev.binnacle.etcd.api.LeaseGrantResponse;
import dev.binnacle.etcd.api.LeaseGrpc;
import dev.binnacle.etcd.api.LeaseKeepAliveRequest;
import dev.binnacle.etcd.api.LeaseKeepAliveResponse;
import dev.binnacle.etcd.api.LeaseLeasesRequest;
import dev.binnacle.etcd.api.LeaseRevokeRequest;
import dev.binnacle.etcd.api.LeaseStatus;
import dev.binnacle.etcd.api.LeaseTimeToLiveRequest;
import dev.binnacle.etcd.api.LeaseTimeToLiveResponse;
import dev.binnacle.etcd.fixture.TestServer;
import dev.binnacle.statemachine.request.RequestFailure;
import io.grpc.stub.StreamObserver;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingDeque;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.stream.LongStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class LeaseServiceTest {
    private final TestServer server = new TestServer();

    @AfterEach
    void close() {
        server.close();
    }

    private LeaseGrantResponse grant(long id, long ttl) {
        return server.lease()
                .leaseGrant(LeaseGrantRequest.newBuilder().setID(id).setTTL(ttl).build());
    }

    private LeaseTimeToLiveResponse timeToLive(long id) {
        return server.lease()
                .leaseTimeToLive(LeaseTimeToLiveRequest.newBuilder()
                        .setID(id)
                        .setKeys(true)
                        .build());
    }

    @Test
    void short_ttls_are_raised_to_the_minimum_and_missing_ids_are_chosen() {
        assertThat(grant(5, -3).getTTL()).isEqualTo(2);
        assertThat(grant(6, 60).getTTL()).isEqualTo(60);
        assertThat(grant(0, 60).getID()).isPositive();
        assertThat(grant(7, 60).getHeader().getRevision()).isEqualTo(1);
    }

    @Test
    void time_to_live_has_the_remaining_seconds_and_the_keys() {
        grant(5, 60);
        server.kv().put(TestServer.putRequest("k", "v").toBuilder().setLease(5).build());
        server.member.advanceSeconds(20);

        LeaseTimeToLiveResponse left = timeToLive(5);

        assertThat(left.getTTL()).isEqualTo(40);
        assertThat(left.getGrantedTTL()).isEqualTo(60);
        assertThat(left.getKeysList()).containsExactly(utf8("k"));
        assertThat(left.getHeader().getRevision()).isEqualTo(2);
        assertThat(timeToLive(6).getTTL()).isEqualTo(-1);
    }

    @Test
    void keys_are_deleted_with_their_lease() {
        grant(5, 60);
        grant(6, 60);
        server.kv().put(TestServer.putRequest("a", "v").toBuilder().setLease(5).build());
        server.kv().put(TestServer.putRequest("b", "v").toBuilder().setLease(6).build());

        assertThat(server.lease()
                        .leaseRevoke(LeaseRevokeRequest.newBuilder().setID(5).build())
                        .getHeader()
                        .getRevision())
                .isEqualTo(4);
        assertThat(server.lease()
                        .leaseLeases(LeaseLeasesRequest.getDefaultInstance())
                        .getLeasesList())
                .containsExactly(LeaseStatus.newBuilder().setID(6).build());
        server.member.advanceSeconds(61);
        assertThat(server.kv().range(TestServer.rangeRequest("a")).getCount()).isZero();
        assertThat(server.kv().range(TestServer.rangeRequest("b")).getCount()).isZero();
    }

    @Test
    void leases_are_listed_in_the_order_of_their_ends() {
        grant(5, 50);
        grant(6, 20);
        grant(7, 90);
        grant(8, 30);

        assertThat(server.lease()
                        .leaseLeases(LeaseLeasesRequest.getDefaultInstance())
                        .getLeasesList())
                .extracting(LeaseStatus::getID)
                .containsExactly(6L, 8L, 5L, 7L);
    }

    @Test
    void keep_alives_are_answered_in_order_and_unknown_leases_with_zero() throws InterruptedException {
        grant(5, 60);
        grant(6, 90);
        KeepAliveClient client = new KeepAliveClient();
        client.renew(5, 99, 6);
        server.put("k", "v");

        assertThat(client.next().getTTL()).isEqualTo(60);
        LeaseKeepAliveResponse unknown = client.next();
        assertThat(unknown.getID()).isEqualTo(99);
        assertThat(unknown.getTTL()).isZero();
        assertThat(client.next().getTTL()).isEqualTo(90);
        client.requests.onCompleted();
        assertThat(client.ended.take()).isEqualTo("OK");
    }

    @Test
    void keep_alives_of_a_stream_run_concurrently_up_to_a_limit_and_keep_their_order() throws InterruptedException {
        LinkedBlockingDeque<Runnable> renewals = new LinkedBlockingDeque<>();
        server.member.keepAliveExecutor = renewals::push;
        KeepAliveClient client = new KeepAliveClient();
        long[] ids = LongStream.rangeClosed(1, 1000).toArray();
        server.put("connects", "");

        client.renew(ids);
        client.requests.onCompleted();
        server.put("follows the keep-alives on the connection", "");
        server.put("follows their delivery", "");
        assertThat(renewals).hasSize(KeepAliveStream.PENDING_COUNT_MAX);
        server.member.keepAliveExecutor = Runnable::run;
        renewals.forEach(Runnable::run); // the newest first

        for (long id : ids) {
            assertThat(client.next().getID()).isEqualTo(id);
        }
        assertThat(client.ended.take()).isEqualTo("OK");
    }

    @Test
    void a_keep_alive_stream_ends_when_the_member_fails() throws InterruptedException {
        KeepAliveClient client = new KeepAliveClient();
        server.member.injectedFailure = RequestFailure.NO_LEADER;
        client.renew(5);

        assertThat(client.ended.take()).isEqualTo("UNAVAILABLE: etcdserver: no leader");
        assertThat(errorOf(() -> timeToLive(5))).isEqualTo("UNAVAILABLE: etcdserver: no leader");
    }

    private final class KeepAliveClient implements StreamObserver<LeaseKeepAliveResponse> {
        private final BlockingQueue<LeaseKeepAliveResponse> responses = new LinkedBlockingQueue<>();
        private final BlockingQueue<String> ended = new LinkedBlockingQueue<>();
        private final StreamObserver<LeaseKeepAliveRequest> requests =
                LeaseGrpc.newStub(server.channel).leaseKeepAlive(this);

        void renew(long... ids) {
            for (long id : ids) {
                requests.onNext(LeaseKeepAliveRequest.newBuilder().setID(id).build());
            }
        }

        LeaseKeepAliveResponse next() throws InterruptedException {
            return responses.take();
        }

        @Override
        public void onNext(LeaseKeepAliveResponse response) {
            responses.add(response);
        }

        @Override
        public void onError(Throwable error) {
            ended.add(String.valueOf(error.getMessage()));
        }

        @Override
        public void onCompleted() {
            ended.add("OK");
        }
    }
}
