package dev.binnacle.faults.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import dev.binnacle.etcd.api.ClusterGrpc;
import dev.binnacle.etcd.api.Member;
import dev.binnacle.etcd.api.MemberListRequest;
import dev.binnacle.etcd.api.MemberListResponse;
import dev.binnacle.etcd.api.MemberPromoteRequest;
import dev.binnacle.etcd.api.MemberPromoteResponse;
import dev.binnacle.faults.injection.MembershipClient;
import io.grpc.Server;
import io.grpc.Status;
import io.grpc.netty.NettyServerBuilder;
import io.grpc.stub.StreamObserver;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Recovery must promote a learner that an aborted fault left behind, since a learner does not serve requests (seeds
 * 1005 and 1061 on a busy machine).
 */
class LeftoverLearnerTest {
    @Test
    void a_leftover_learner_is_promoted_once_it_has_caught_up(@TempDir Path directory) throws Exception {
        LearnerService service = new LearnerService();
        Server server = NettyServerBuilder.forAddress(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0))
                .addService(service)
                .build()
                .start();
        CampaignClusterConfig plan = new CampaignClusterConfig(1, 500, false, false, directory.resolve("logs"));
        SystemUnderTest system = new SystemUnderTest("stand-in", "1", List.of(), List.of(), List.of(), Map.of());

        try (CampaignCluster cluster =
                new CampaignCluster(system, new IdleProcessBackend(server.getPort()), plan, directory)) {
            cluster.start();
            new MembershipClient(cluster).promoteLearners(java.util.Set.of());
        } finally {
            server.shutdownNow();
        }

        assertThat(service.isVoter).isTrue();
        assertThat(service.failuresLeft).isZero();
    }

    /** Rejects the first promotions, as for a learner that is not in sync. */
    private static final class LearnerService extends ClusterGrpc.ClusterImplBase {
        private static final long ID = 7;
        private volatile int failuresLeft = 2;
        private volatile boolean isVoter;

        @Override
        public void memberList(MemberListRequest request, StreamObserver<MemberListResponse> responseObserver) {
            responseObserver.onNext(MemberListResponse.newBuilder()
                    .addMembers(Member.newBuilder().setID(ID).setName("n4").setIsLearner(!isVoter))
                    .build());
            responseObserver.onCompleted();
        }

        @Override
        public synchronized void memberPromote(
                MemberPromoteRequest request, StreamObserver<MemberPromoteResponse> responseObserver) {
            if (failuresLeft > 0) {
                failuresLeft--;
                responseObserver.onError(Status.FAILED_PRECONDITION.asRuntimeException());
                return;
            }
            isVoter = request.getID() == ID;
            responseObserver.onNext(MemberPromoteResponse.getDefaultInstance());
            responseObserver.onCompleted();
        }
    }
}
