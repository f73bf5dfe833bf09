package dev.binnacle.faults.bench;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.binnacle.etcd.api.KVGrpc;
import dev.binnacle.etcd.api.PutRequest;
import dev.binnacle.etcd.api.PutResponse;
import dev.binnacle.etcd.api.RangeRequest;
import dev.binnacle.etcd.api.RangeResponse;
import io.grpc.Server;
import io.grpc.Status;
import io.grpc.netty.NettyServerBuilder;
import io.grpc.stub.StreamObserver;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Runs the driver, which implements HTTP/2 itself, against a real gRPC server. */
class LoadDriverTest {
    private static final long MEASURE_NS = 1_000_000_000L;

    private final KeyValueService keys = new KeyValueService();
    private Server server = NettyServerBuilder.forPort(0).build();

    @BeforeEach
    void startServer() throws IOException {
        server = NettyServerBuilder.forAddress(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0))
                .addService(keys)
                .build()
                .start();
        // The first requests load the classes of the server, which can take longer than a measurement.
        run(new LoadDriver.LoadOptions(
                address(), PreparedRequest.puts(256), 1, new LoadDriver.LoadModel(0, 1_000_000), 0, 3_000));
        keys.responseCount.set(0);
    }

    /** Waits for the last responses however slow the machine is. */
    private static LoadResult run(LoadDriver.LoadOptions options) throws IOException {
        return LoadDriver.run(options, 60 * MEASURE_NS);
    }

    @AfterEach
    void stopServer() {
        server.shutdownNow();
    }

    @Test
    void a_closed_loop_of_puts_succeeds() throws IOException {
        LoadResult result = run(plan(PreparedRequest.puts(256), 4, new LoadDriver.LoadModel(5, 0)));

        assertThat(result.ok()).isPositive();
        assertThat(result.failed()).isZero();
        assertThat(result.totalOk()).isEqualTo(keys.responseCount.get());
        assertThat(result.latenciesUs().getTotalCount()).isEqualTo(result.ok());
        assertThat(keys.receivedKeys).contains("bench000", "bench007").allMatch(key -> key.matches("bench\\d{3}"));
        assertThat(keys.valueBytes).containsExactly(256);
    }

    @Test
    void an_open_loop_offers_its_rate_and_no_more() throws IOException {
        LoadResult result = run(plan(PreparedRequest.ranges(), 3, new LoadDriver.LoadModel(0, 300)));

        assertThat(result.latenciesUs().getTotalCount()).as("300 per second").isEqualTo(300);
        assertThat(result.failed()).isZero();
    }

    /** The time is over before the driver sends the first request, as after a pause of its process. */
    @Test
    void requests_that_became_due_during_a_pause_are_sent() throws IOException {
        LoadDriver.LoadModel model = new LoadDriver.LoadModel(0, 1_000_000);

        LoadResult result = run(new LoadDriver.LoadOptions(address(), PreparedRequest.ranges(), 1, model, 0, 3_000));

        assertThat(keys.responseCount.get()).isEqualTo(3);
        assertThat(result.failed()).isZero();
    }

    @Test
    @Tag("full")
    void an_unanswered_request_fails_and_its_latency_lasts_to_the_end() throws IOException {
        keys.isSilent = true;

        LoadResult result = LoadDriver.run(plan(PreparedRequest.puts(10), 2, new LoadDriver.LoadModel(0, 300)));

        assertThat(result.ok()).isZero();
        assertThat(result.failed()).isEqualTo(300);
        assertThat(result.latenciesUs().getMinValue())
                .as("the wait for late responses")
                .isGreaterThan(900_000);
    }

    @Test
    void an_error_response_counts_as_failed() throws IOException {
        keys.isFailing = true;

        LoadResult result = run(plan(PreparedRequest.puts(10), 1, new LoadDriver.LoadModel(1, 0)));

        assertThat(result.ok()).isZero();
        assertThat(result.failed()).isPositive();
    }

    @Test
    void a_closed_connection_aborts_the_measurement() {
        LoadDriver.LoadOptions plan = plan(PreparedRequest.ranges(), 1, new LoadDriver.LoadModel(1, 0));
        server.shutdownNow();

        assertThatThrownBy(() -> run(plan)).isInstanceOf(IOException.class);
    }

    private LoadDriver.LoadOptions plan(PreparedRequest preparedRequest, int connections, LoadDriver.LoadModel model) {
        return new LoadDriver.LoadOptions(address(), preparedRequest, connections, model, 0, MEASURE_NS);
    }

    private InetSocketAddress address() {
        return new InetSocketAddress(InetAddress.getLoopbackAddress(), server.getPort());
    }

    private static final class KeyValueService extends KVGrpc.KVImplBase {
        private final Set<String> receivedKeys = ConcurrentHashMap.newKeySet();
        private final Set<Integer> valueBytes = ConcurrentHashMap.newKeySet();
        private final AtomicLong responseCount = new AtomicLong();
        private volatile boolean isSilent;
        private volatile boolean isFailing;

        @Override
        public void put(PutRequest request, StreamObserver<PutResponse> response) {
            receivedKeys.add(request.getKey().toStringUtf8());
            valueBytes.add(request.getValue().size());
            respond(response, PutResponse.getDefaultInstance());
        }

        @Override
        public void range(RangeRequest request, StreamObserver<RangeResponse> response) {
            receivedKeys.add(request.getKey().toStringUtf8());
            respond(response, RangeResponse.getDefaultInstance());
        }

        private <T> void respond(StreamObserver<T> responseObserver, T response) {
            if (isFailing) {
                responseObserver.onError(
                        Status.UNAVAILABLE.withDescription("not now").asRuntimeException());
            } else if (!isSilent) {
                responseCount.incrementAndGet();
                responseObserver.onNext(response);
                responseObserver.onCompleted();
            }
        }
    }
}
