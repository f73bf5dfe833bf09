package dev.binnacle.system.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import dev.binnacle.cluster.EtcdClient;
import dev.binnacle.etcd.api.LeaseGrantRequest;
import dev.binnacle.etcd.api.LeaseGrpc;
import dev.binnacle.etcd.api.LeaseKeepAliveRequest;
import dev.binnacle.etcd.api.LeaseKeepAliveResponse;
import dev.binnacle.testing.server.RunningServer;
import io.grpc.stub.StreamObserver;
import java.io.IOException;
import java.nio.file.Path;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Clients of a follower notice a change of leader only as a pause. */
@Tag("full")
class LeaderChangeSystemTest {
    private static final long TTL_SECONDS = 60;
    private static final int SIGTERM_EXIT_CODE = 143;

    @TempDir
    Path directory = Path.of("set by JUnit");

    /** One stream that keeps one lease alive. The value of a response is its TTL; an error is sent as -1. */
    private static final class KeepAliveStream implements StreamObserver<LeaseKeepAliveResponse> {
        private final BlockingQueue<Long> ttls = new LinkedBlockingQueue<>();
        private final StreamObserver<LeaseKeepAliveRequest> requests;
        private final long leaseId;

        KeepAliveStream(EtcdClient client) {
            leaseId = LeaseGrpc.newBlockingStub(client.channel())
                    .leaseGrant(
                            LeaseGrantRequest.newBuilder().setTTL(TTL_SECONDS).build())
                    .getID();
            requests = LeaseGrpc.newStub(client.channel()).leaseKeepAlive(this);
        }

        long renew() throws InterruptedException {
            requests.onNext(LeaseKeepAliveRequest.newBuilder().setID(leaseId).build());
            Long ttl = ttls.poll(60, TimeUnit.SECONDS);
            return ttl == null ? 0 : ttl;
        }

        @Override
        public void onNext(LeaseKeepAliveResponse response) {
            ttls.add(response.getTTL());
        }

        @Override
        public void onError(Throwable error) {
            ttls.add(-1L);
        }

        @Override
        public void onCompleted() {
            ttls.add(-1L);
        }
    }

    @Test
    void a_leader_transfers_its_leadership_before_it_stops() throws IOException, InterruptedException {
        try (TestCluster cluster = new TestCluster(directory, 3).start()) {
            int leader = cluster.awaitLeader();
            EtcdClient follower = cluster.client((leader + 1) % 3);
            KeepAliveStream lease = new KeepAliveStream(follower);
            AtomicBoolean isStopped = new AtomicBoolean();
            CompletableFuture<Long> writes = CompletableFuture.supplyAsync(() -> {
                long lastRevision = 0;
                while (!isStopped.get()) {
                    lastRevision = follower.put("k", "v"); // throws if a write fails
                }
                return lastRevision;
            });
            assertThat(lease.renew()).isEqualTo(TTL_SECONDS);

            RunningServer stopping = cluster.server(leader);
            assertThat(stopping.terminate()).isEqualTo(SIGTERM_EXIT_CODE);
            cluster.markRemoved(leader);
            cluster.awaitLeader();
            assertThat(lease.renew()).isEqualTo(TTL_SECONDS);
            isStopped.set(true);

            assertThat(stopping.log()).contains("transferred leadership before stopping");
            assertThat(writes.join()).isPositive();
        }
    }

    @Test
    void keep_alive_streams_of_a_follower_survive_the_death_of_the_leader() throws IOException, InterruptedException {
        try (TestCluster cluster = new TestCluster(directory, 3).start()) {
            int leader = cluster.awaitLeader();
            KeepAliveStream lease = new KeepAliveStream(cluster.client((leader + 1) % 3));
            assertThat(lease.renew()).isEqualTo(TTL_SECONDS);

            cluster.kill(leader);

            assertThat(lease.renew()).isEqualTo(TTL_SECONDS);
        }
    }
}
