package dev.binnacle.faults.client;

import static org.assertj.core.api.Assertions.assertThat;

import dev.binnacle.checker.etcd.EtcdRequest;
import dev.binnacle.checker.etcd.EtcdResponse;
import dev.binnacle.etcd.api.KVGrpc;
import dev.binnacle.etcd.api.PutRequest;
import dev.binnacle.etcd.api.PutResponse;
import dev.binnacle.etcd.api.RangeRequest;
import dev.binnacle.etcd.api.RangeResponse;
import dev.binnacle.etcd.api.ResponseHeader;
import dev.binnacle.local.FreePort;
import io.grpc.Server;
import io.grpc.Status;
import io.grpc.netty.NettyServerBuilder;
import io.grpc.stub.StreamObserver;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class MemberClientTest {
    private static final long TIMEOUT_MS = 20_000;
    private static final EtcdRequest PUT = EtcdRequest.single(new EtcdRequest.Put("key", "value", 0));
    private static final EtcdRequest GET = new EtcdRequest.Range("key", EtcdRequest.SINGLE, 7, 0, false);

    private final AtomicInteger calls = new AtomicInteger();
    private @Nullable Server server;

    /** Starts a server that returns this status for every put and every range. */
    private MemberClient clientOf(Status status) throws IOException {
        Server started = NettyServerBuilder.forAddress(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0))
                .addService(new KVGrpc.KVImplBase() {
                    @Override
                    public void put(PutRequest request, StreamObserver<PutResponse> responseObserver) {
                        calls.incrementAndGet();
                        if (status.isOk()) {
                            responseObserver.onNext(PutResponse.newBuilder()
                                    .setHeader(ResponseHeader.newBuilder()
                                            .setRevision(5)
                                            .setRaftTerm(3))
                                    .build());
                            responseObserver.onCompleted();
                        } else {
                            responseObserver.onError(status.asRuntimeException());
                        }
                    }

                    @Override
                    public void range(RangeRequest request, StreamObserver<RangeResponse> responseObserver) {
                        calls.incrementAndGet();
                        responseObserver.onError(status.asRuntimeException());
                    }
                })
                .build()
                .start();
        server = started;
        return new MemberClient(new Endpoint("127.0.0.1", started.getPort()));
    }

    private static EtcdResponse response(CallResult responseObserver) {
        return Objects.requireNonNull(responseObserver.response(), responseObserver.error());
    }

    @AfterEach
    void stop() {
        if (server != null) {
            server.shutdownNow();
        }
    }

    @Test
    void a_response_carries_its_revision_and_term() throws IOException {
        try (MemberClient client = clientOf(Status.OK)) {
            CallResult responseObserver = client.call(PUT, TIMEOUT_MS);

            assertThat(responseObserver.isOk()).isTrue();
            assertThat(response(responseObserver).revision()).isEqualTo(5);
            assertThat(responseObserver.term()).isEqualTo(3);
        }
    }

    @Test
    void a_failed_request_is_sent_once_and_never_again() throws IOException {
        try (MemberClient client = clientOf(Status.UNAVAILABLE.withDescription("etcdserver: leader changed"))) {
            CallResult responseObserver = client.call(PUT, TIMEOUT_MS);

            assertThat(responseObserver.outcome()).isEqualTo(CallResult.OutcomeKind.INFO);
            assertThat(calls).hasValue(1);
        }
    }

    @Test
    void a_failed_read_has_the_outcome_fail() throws IOException {
        try (MemberClient client = clientOf(Status.UNAVAILABLE.withDescription("etcdserver: request timed out"))) {
            assertThat(client.call(GET, TIMEOUT_MS).outcome()).isEqualTo(CallResult.OutcomeKind.FAIL);
        }
    }

    @Test
    void a_compacted_revision_error_is_a_response() throws IOException {
        try (MemberClient client = clientOf(
                Status.OUT_OF_RANGE.withDescription("etcdserver: mvcc: required revision has been compacted"))) {
            CallResult responseObserver = client.call(GET, TIMEOUT_MS);

            assertThat(responseObserver.outcome()).isEqualTo(CallResult.OutcomeKind.OK);
            assertThat(response(responseObserver).error()).isEqualTo("compacted");
        }
    }

    @Test
    void a_refused_connection_has_the_outcome_fail() throws IOException {
        try (MemberClient client = new MemberClient(new Endpoint("127.0.0.1", FreePort.next()))) {
            assertThat(client.call(PUT, TIMEOUT_MS).outcome()).isEqualTo(CallResult.OutcomeKind.FAIL);
        }
    }
}
