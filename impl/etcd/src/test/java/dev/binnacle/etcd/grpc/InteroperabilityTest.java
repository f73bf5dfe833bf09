package dev.binnacle.etcd.grpc;

import static dev.binnacle.etcd.fixture.TestServer.errorOf;
import static dev.binnacle.etcd.fixture.TestServer.putRequest;
import static dev.binnacle.etcd.fixture.TestServer.rangeRequest;
import static dev.binnacle.etcd.fixture.TestServer.utf8;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.Empty;
import com.google.protobuf.UnknownFieldSet;
import dev.binnacle.etcd.api.KVGrpc;
import dev.binnacle.etcd.api.LeaseGrantRequest;
import dev.binnacle.etcd.api.LeaseGrpc;
import dev.binnacle.etcd.api.LeaseKeepAliveRequest;
import dev.binnacle.etcd.api.MemberListRequest;
import dev.binnacle.etcd.api.RangeRequest;
import dev.binnacle.etcd.api.RangeResponse;
import dev.binnacle.etcd.api.WatchCreateRequest;
import dev.binnacle.etcd.api.WatchGrpc;
import dev.binnacle.etcd.api.WatchRequest;
import dev.binnacle.etcd.fixture.TestServer;
import dev.binnacle.etcd.monitoring.HealthService;
import io.grpc.CallOptions;
import io.grpc.ClientCall;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.Status;
import io.grpc.stub.ClientCalls;
import io.grpc.stub.MetadataUtils;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * The cases of gRPC's interoperability tests, under their names, with etcd's methods and with grpc-java's client as the
 * judge. Those about credentials of Google's cloud, load balancing and metadata that a server echoes do not apply.
 */
class InteroperabilityTest {
    private static final int LARGE_BYTES = 271_828;
    private static final List<Integer> STREAMED_BYTES = List.of(31_415, 9, 2_653, 58_979);

    private final TestServer server = new TestServer();

    @AfterEach
    void close() {
        server.close();
    }

    /** One call, whose messages the test sends and awaits one by one. */
    private final class Call<Q, R> extends ClientCall.Listener<R> {
        private final ClientCall<Q, R> call;
        private final BlockingQueue<R> responses = new LinkedBlockingQueue<>();
        private final CompletableFuture<Metadata> headers = new CompletableFuture<>();
        private final CompletableFuture<Status> status = new CompletableFuture<>();

        Call(MethodDescriptor<Q, R> method, CallOptions options) {
            call = server.channel.newCall(method, options);
            call.start(this, new Metadata());
            call.request(Integer.MAX_VALUE);
        }

        Call(MethodDescriptor<Q, R> method) {
            this(method, CallOptions.DEFAULT);
        }

        @Override
        public void onHeaders(Metadata received) {
            headers.complete(received);
        }

        @Override
        public void onMessage(R response) {
            responses.add(response);
        }

        @Override
        public void onClose(Status received, Metadata trailers) {
            status.complete(received);
        }

        R next() throws InterruptedException {
            return Objects.requireNonNull(responses.poll(1, TimeUnit.MINUTES), "no response");
        }

        Status end() {
            return status.orTimeout(1, TimeUnit.MINUTES).join();
        }

        @Nullable
        String encoding() {
            return headers.join().get(Metadata.Key.of("grpc-encoding", Metadata.ASCII_STRING_MARSHALLER));
        }
    }

    private static WatchRequest watchOf(String key) {
        return WatchRequest.newBuilder()
                .setCreateRequest(WatchCreateRequest.newBuilder().setKey(utf8(key)))
                .build();
    }

    private LeaseKeepAliveRequest renewalOfNewLease() {
        long id = server.lease()
                .leaseGrant(LeaseGrantRequest.newBuilder().setTTL(600).build())
                .getID();
        return LeaseKeepAliveRequest.newBuilder().setID(id).build();
    }

    private void assertWatchStreamIsClosed() throws InterruptedException {
        assertThat(server.member.watchStreamClosed.await(1, TimeUnit.MINUTES)).isTrue();
    }

    @Test
    void empty_unary() {
        assertThat(server.cluster()
                        .memberList(MemberListRequest.getDefaultInstance())
                        .hasHeader())
                .isTrue();
    }

    @ParameterizedTest
    @ValueSource(strings = {"identity", "gzip"})
    void large_unary_and_client_and_server_compressed_unary(String encoding) throws InterruptedException {
        String value = "v".repeat(LARGE_BYTES);
        server.kv().withCompression(encoding).put(putRequest("k", value));

        var range = new Call<>(KVGrpc.getRangeMethod(), CallOptions.DEFAULT.withCompression(encoding));
        range.call.sendMessage(rangeRequest("k"));
        range.call.halfClose();

        assertThat(range.next().getKvs(0).getValue()).isEqualTo(utf8(value));
        assertThat(range.end().isOk()).isTrue();
        assertThat(range.encoding()).isEqualTo(encoding.equals("gzip") ? "gzip" : null);
    }

    @Test
    void concurrent_large_unary() throws Exception {
        server.put("k", "v".repeat(LARGE_BYTES));
        var stub = KVGrpc.newFutureStub(server.channel);
        List<Future<RangeResponse>> calls = new ArrayList<>();
        for (int count = 0; count < 100; count++) {
            calls.add(stub.range(rangeRequest("k")));
        }

        for (Future<RangeResponse> call : calls) {
            assertThat(call.get(1, TimeUnit.MINUTES).getKvs(0).getValue().size())
                    .isEqualTo(LARGE_BYTES);
        }
    }

    /** Every second message is compressed, if the call has an encoding. They exceed the window of their stream. */
    @ParameterizedTest
    @ValueSource(strings = {"identity", "gzip"})
    void client_streaming_and_client_compressed_streaming(String encoding) {
        UnknownFieldSet padding = UnknownFieldSet.newBuilder()
                .addField(
                        99,
                        UnknownFieldSet.Field.newBuilder()
                                .addLengthDelimited(utf8("p".repeat(27_182)))
                                .build())
                .build();
        LeaseKeepAliveRequest renewal =
                renewalOfNewLease().toBuilder().setUnknownFields(padding).build();
        var stream = new Call<>(LeaseGrpc.getLeaseKeepAliveMethod(), CallOptions.DEFAULT.withCompression(encoding));

        for (int count = 0; count < 400; count++) {
            stream.call.setMessageCompression(count % 2 == 0);
            stream.call.sendMessage(renewal);
        }
        stream.call.halfClose();

        assertThat(stream.end().isOk()).isTrue();
        assertThat(stream.responses).hasSize(400).allMatch(response -> response.getTTL() == 600);
    }

    @ParameterizedTest
    @ValueSource(strings = {"identity", "gzip"})
    void server_streaming_and_server_compressed_streaming(String encoding) {
        for (int key = 0; key < 40; key++) {
            server.put("k" + (10 + key), "v".repeat(STREAMED_BYTES.get(key % 4)));
        }
        RangeRequest all = rangeRequest("k").toBuilder().setRangeEnd(utf8("l")).build();
        var stream = new Call<>(KVGrpc.getRangeStreamMethod(), CallOptions.DEFAULT.withCompression(encoding));

        stream.call.sendMessage(all);
        stream.call.halfClose();

        assertThat(stream.end().isOk()).isTrue();
        assertThat(stream.responses).hasSizeGreaterThan(1);
        assertThat(stream.responses.stream().flatMap(chunk -> chunk.getRangeResponse().getKvsList().stream()))
                .containsExactlyElementsOf(server.kv().range(all).getKvsList());
    }

    @ParameterizedTest
    @ValueSource(strings = {"identity", "gzip"})
    void ping_pong(String encoding) throws InterruptedException {
        var stream = new Call<>(WatchGrpc.getWatchMethod(), CallOptions.DEFAULT.withCompression(encoding));

        for (int sizeBytes : STREAMED_BYTES) {
            stream.call.sendMessage(watchOf("k" + sizeBytes));
            assertThat(stream.next().getCreated()).isTrue();
            server.put("k" + sizeBytes, "v".repeat(sizeBytes));
            assertThat(stream.next().getEvents(0).getKv().getValue()).isEqualTo(utf8("v".repeat(sizeBytes)));
        }
    }

    @Test
    void empty_stream() {
        var stream = new Call<>(LeaseGrpc.getLeaseKeepAliveMethod());

        stream.call.halfClose();

        assertThat(stream.end().isOk()).isTrue();
        assertThat(stream.responses).isEmpty();
    }

    @Test
    void custom_metadata() {
        Metadata headers = new Metadata();
        headers.put(Metadata.Key.of("own", Metadata.ASCII_STRING_MARSHALLER), "text");
        headers.put(Metadata.Key.of("own-bin", Metadata.BINARY_BYTE_MARSHALLER), new byte[] {-85, 0, 10});
        var stub = server.kv().withInterceptors(MetadataUtils.newAttachHeadersInterceptor(headers));

        assertThat(stub.put(putRequest("k", "v")).getHeader().getRevision()).isEqualTo(2);
    }

    @Test
    void status_code_and_message() {
        assertThat(errorOf(() -> server.put("", "v"))).isEqualTo("INVALID_ARGUMENT: etcdserver: key is not provided");

        var stream = new Call<>(KVGrpc.getRangeStreamMethod());
        stream.call.sendMessage(rangeRequest(""));
        stream.call.halfClose();
        assertThat(stream.end().getDescription()).isEqualTo("etcdserver: key is not provided");
    }

    private String errorOfMethod(String name) {
        var method =
                HealthService.LIST_METHOD.toBuilder().setFullMethodName(name).build();
        return errorOf(() ->
                ClientCalls.blockingUnaryCall(server.channel, method, CallOptions.DEFAULT, Empty.getDefaultInstance()));
    }

    /** The path of a request is the only text of a client that a status repeats. */
    @Test
    void special_status_message() {
        assertThat(errorOfMethod("100%41 é /Get")).isEqualTo("UNIMPLEMENTED: unknown service 100%41 é ");
        assertThat(errorOfMethod("%".repeat(2_000) + "/Get")).endsWith("%".repeat(2_000));
    }

    @Test
    void unimplemented_method_and_unimplemented_service() {
        assertThat(errorOfMethod("etcdserverpb.KV/Guess"))
                .isEqualTo("UNIMPLEMENTED: unknown method Guess for service etcdserverpb.KV");
        assertThat(errorOfMethod("etcdserverpb.Oracle/Guess"))
                .isEqualTo("UNIMPLEMENTED: unknown service etcdserverpb.Oracle");
    }

    @Test
    void cancel_after_begin() throws InterruptedException {
        var stream = new Call<>(WatchGrpc.getWatchMethod());
        stream.headers.join();

        stream.call.cancel("no longer needed", null);

        assertThat(stream.end().getCode()).isEqualTo(Status.Code.CANCELLED);
        assertWatchStreamIsClosed();
    }

    @Test
    void cancel_after_first_response() throws InterruptedException {
        var stream = new Call<>(WatchGrpc.getWatchMethod());
        stream.call.sendMessage(watchOf("k"));
        stream.next();

        stream.call.cancel("no longer needed", null);

        assertThat(stream.end().getCode()).isEqualTo(Status.Code.CANCELLED);
        assertWatchStreamIsClosed();
    }

    @Test
    void timeout_on_sleeping_server() {
        server.put("k", "connects");
        var stream = new Call<>(
                WatchGrpc.getWatchMethod(), CallOptions.DEFAULT.withDeadlineAfter(100, TimeUnit.MILLISECONDS));

        stream.call.sendMessage(watchOf("k"));

        assertThat(stream.end().getCode()).isEqualTo(Status.Code.DEADLINE_EXCEEDED);
    }

    @Test
    void a_method_with_one_request_refuses_a_second() {
        var stream = new Call<>(KVGrpc.getRangeStreamMethod().toBuilder()
                .setType(MethodDescriptor.MethodType.BIDI_STREAMING)
                .build());

        stream.call.sendMessage(rangeRequest("a"));
        stream.call.sendMessage(rangeRequest("b"));

        assertThat(stream.end().getDescription()).contains("received a second one");
    }
}
