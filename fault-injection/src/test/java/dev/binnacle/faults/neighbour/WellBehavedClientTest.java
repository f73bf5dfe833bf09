package dev.binnacle.faults.neighbour;

import static org.assertj.core.api.Assertions.assertThat;

import dev.binnacle.etcd.api.KVGrpc;
import dev.binnacle.etcd.api.LeaseGrantResponse;
import dev.binnacle.etcd.api.LeaseGrpc;
import dev.binnacle.etcd.api.LeaseKeepAliveResponse;
import dev.binnacle.etcd.api.RangeResponse;
import dev.binnacle.etcd.api.ResponseHeader;
import dev.binnacle.etcd.api.TxnResponse;
import dev.binnacle.etcd.api.WatchGrpc;
import dev.binnacle.etcd.api.WatchResponse;
import dev.binnacle.faults.client.Endpoint;
import dev.binnacle.faults.recording.OperationStatistics;
import dev.binnacle.harness.nemesis.RunClock;
import dev.binnacle.reports.run.RunVerdict;
import dev.binnacle.reports.run.ValidatorResult;
import io.grpc.MethodDescriptor;
import io.grpc.Server;
import io.grpc.ServerServiceDefinition;
import io.grpc.Status;
import io.grpc.netty.NettyServerBuilder;
import io.grpc.stub.ServerCalls;
import io.grpc.stub.StreamObserver;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** One round at a store that either is full, or confirms the put and ends the watch. */
class WellBehavedClientTest {
    private volatile long leftSeconds = 10;
    private volatile boolean confirmsPuts;
    private volatile @Nullable CountDownLatch unansweredReads;

    private static <Q, R> ServerServiceDefinition.Builder with(
            ServerServiceDefinition.Builder service,
            MethodDescriptor<Q, R> method,
            Consumer<StreamObserver<R>> respond) {
        return service.addMethod(method, ServerCalls.asyncBidiStreamingCall(responses -> new StreamObserver<Q>() {
            @Override
            public void onNext(Q request) {
                respond.accept(responses);
            }

            @Override
            public void onError(Throwable failure) {}

            @Override
            public void onCompleted() {}
        }));
    }

    private static <R> void complete(StreamObserver<R> responses, R response) {
        responses.onNext(response);
        responses.onCompleted();
    }

    private Server startStore() throws IOException {
        var keys = ServerServiceDefinition.builder(KVGrpc.SERVICE_NAME);
        with(keys, KVGrpc.getRangeMethod(), out -> {
            CountDownLatch unanswered = unansweredReads;
            if (unanswered == null) {
                complete(out, RangeResponse.getDefaultInstance());
            } else {
                unanswered.countDown();
            }
        });
        with(keys, KVGrpc.getTxnMethod(), out -> {
            if (confirmsPuts) {
                complete(
                        out,
                        TxnResponse.newBuilder()
                                .setSucceeded(true)
                                .setHeader(ResponseHeader.newBuilder().setRevision(2))
                                .build());
            } else {
                out.onError(Status.RESOURCE_EXHAUSTED
                        .withDescription("etcdserver: mvcc: database space exceeded")
                        .asException());
            }
        });
        var leases = ServerServiceDefinition.builder(LeaseGrpc.SERVICE_NAME);
        with(
                leases,
                LeaseGrpc.getLeaseGrantMethod(),
                out -> complete(out, LeaseGrantResponse.newBuilder().setID(7).build()));
        with(
                leases,
                LeaseGrpc.getLeaseKeepAliveMethod(),
                out -> complete(
                        out,
                        LeaseKeepAliveResponse.newBuilder().setTTL(leftSeconds).build()));
        var watches = with(ServerServiceDefinition.builder(WatchGrpc.SERVICE_NAME), WatchGrpc.getWatchMethod(), out -> {
            out.onNext(WatchResponse.newBuilder().setCreated(true).build());
            if (confirmsPuts) {
                out.onCompleted();
            }
        });
        return NettyServerBuilder.forAddress(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0))
                .addService(keys.build())
                .addService(leases.build())
                .addService(watches.build())
                .build()
                .start();
    }

    private ValidatorResult runRound() throws IOException {
        Server store = startStore();
        ServiceRecord record = new ServiceRecord("round");
        try (var client = new WellBehavedClient(
                "n1", new Endpoint("127.0.0.1", store.getPort()), new RunClock(), new OperationStatistics(), true)) {
            client.runRound(record);
        } finally {
            store.shutdownNow();
        }
        return record.result(1, List.of());
    }

    @Test
    void a_full_store_passes_and_its_refusals_are_reported() throws IOException {
        ValidatorResult result = runRound();

        assertThat(result.verdict()).isEqualTo(RunVerdict.VALID);
        assertThat(result.details()).singleElement().asString().startsWith("The store was full");
    }

    @Test
    @Timeout(60)
    void a_busy_client_goes_on_reading_although_it_gets_no_answer() throws IOException {
        CountDownLatch unanswered = new CountDownLatch(3 * WellBehavedClient.BURST_COUNT);
        unansweredReads = unanswered;
        Server store = startStore();
        try (var client = new WellBehavedClient(
                "n1", new Endpoint("127.0.0.1", store.getPort()), new RunClock(), new OperationStatistics(), true)) {
            client.stayBusy(() -> unanswered.getCount() == 0);
        } finally {
            store.shutdownNow();
        }

        assertThat(unanswered.getCount()).isZero();
    }

    @Test
    void an_expired_lease_is_a_violation() throws IOException {
        leftSeconds = 0;

        assertThat(runRound().summary()).isEqualTo("The client of n1 has lost its lease.");
    }

    @Test
    void a_watch_that_ends_before_the_event_of_a_put_is_a_violation() throws IOException {
        confirmsPuts = true;

        assertThat(runRound().summary()).startsWith("The client of n1 has lost its watch");
    }
}
