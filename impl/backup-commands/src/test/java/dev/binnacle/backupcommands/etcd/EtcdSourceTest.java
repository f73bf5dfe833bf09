package dev.binnacle.backupcommands.etcd;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import dev.binnacle.backup.journal.ChangeJournal;
import dev.binnacle.backup.ship.ShippingClock;
import dev.binnacle.etcd.api.KVGrpc;
import dev.binnacle.etcd.api.RangeRequest;
import dev.binnacle.etcd.api.RangeResponse;
import dev.binnacle.etcd.api.ResponseHeader;
import dev.binnacle.inspect.source.ClusterClient;
import io.grpc.Server;
import io.grpc.Status;
import io.grpc.netty.NettyServerBuilder;
import io.grpc.stub.StreamObserver;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The start of {@code backup run}, with members whose first reads fail. */
class EtcdSourceTest {
    private static final long CLUSTER_ID = 7;
    private static final Status TIMEOUT = Status.DEADLINE_EXCEEDED;
    private static final Status REFUSAL = Status.PERMISSION_DENIED.withDescription("etcdserver: permission denied");

    private final List<Server> servers = new ArrayList<>();
    private final List<String> endpoints = new ArrayList<>();

    /** A member of an empty cluster, which answers when its failures are used up. */
    private static final class Member extends KVGrpc.KVImplBase {
        private final Queue<Status> failures;

        Member(List<Status> failures) {
            this.failures = new ConcurrentLinkedQueue<>(failures);
        }

        @Override
        public void range(RangeRequest request, StreamObserver<RangeResponse> response) {
            Status failure = failures.poll();
            if (failure != null) {
                response.onError(failure.asRuntimeException());
                return;
            }
            response.onNext(RangeResponse.newBuilder()
                    .setHeader(
                            ResponseHeader.newBuilder().setClusterId(CLUSTER_ID).setRevision(1))
                    .build());
            response.onCompleted();
        }
    }

    private String startMember(Status... failures) throws IOException {
        Server server = NettyServerBuilder.forAddress(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0))
                .addService(new Member(List.of(failures)))
                .build()
                .start();
        servers.add(server);
        String endpoint = "127.0.0.1:" + server.getPort();
        endpoints.add(endpoint);
        return endpoint;
    }

    private long readClusterId() throws IOException {
        try (EtcdSource source = EtcdSource.connect(
                new ClusterClient(endpoints, null, "", "", "", 60_000),
                new ChangeJournal(1 << 20),
                new ShippingClock(() -> 0, () -> 0),
                false,
                Runnable::run)) {
            return source.identity().clusterId();
        }
    }

    @AfterEach
    void stopMembers() {
        servers.forEach(Server::shutdownNow);
    }

    @Test
    void two_timeouts_do_not_end_the_start() throws IOException {
        startMember(TIMEOUT, TIMEOUT);

        assertThat(readClusterId()).isEqualTo(CLUSTER_ID);
    }

    @Test
    void an_endpoint_is_tried_again_after_its_timeout_although_the_others_refuse() throws IOException {
        startMember(TIMEOUT);
        startMember(REFUSAL, REFUSAL);

        assertThat(readClusterId()).isEqualTo(CLUSTER_ID);
    }

    @Test
    @Tag("full")
    void the_third_timeout_ends_the_start_and_each_endpoint_is_named_once() throws IOException {
        String first = startMember(TIMEOUT, TIMEOUT, TIMEOUT);
        String second = startMember(TIMEOUT, TIMEOUT, TIMEOUT);
        String reason = ": no answer in time: has the cluster a leader, and is it overloaded?";

        assertThatIOException()
                .isThrownBy(this::readClusterId)
                .withMessage("cannot read the cluster: " + first + reason + "; " + second + reason);
    }

    @Test
    void a_refusal_ends_the_start_at_once() throws IOException {
        startMember(REFUSAL);

        assertThatIOException()
                .isThrownBy(this::readClusterId)
                .withMessageContaining("needs a user with the role root");
    }
}
