package dev.binnacle.faults.neighbour;

import com.google.protobuf.ByteString;
import dev.binnacle.etcd.api.KVGrpc;
import dev.binnacle.etcd.api.LeaseGrantRequest;
import dev.binnacle.etcd.api.LeaseKeepAliveRequest;
import dev.binnacle.etcd.api.LeaseKeepAliveResponse;
import dev.binnacle.etcd.api.RangeRequest;
import dev.binnacle.etcd.api.WatchRequest;
import dev.binnacle.etcd.api.WatchResponse;
import dev.binnacle.faults.client.CallResult.OutcomeKind;
import dev.binnacle.faults.client.Endpoint;
import dev.binnacle.faults.client.MemberClient;
import dev.binnacle.faults.recording.OperationStatistics;
import dev.binnacle.harness.nemesis.RunClock;
import dev.binnacle.reports.run.TimeInterval;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.grpc.stub.StreamObserver;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Stays with one member, and keeps one watch and one lease. In each round it puts a small value, waits for its event,
 * lists its one key, and renews the lease. One thread runs the rounds.
 */
final class WellBehavedClient implements AutoCloseable {
    /** The time to live of the lease, and how long the client tries a request. */
    static final long PATIENCE_SECONDS = 10;

    private static final long PATIENCE_MS = 1_000 * PATIENCE_SECONDS;
    private static final long RETRY_MS = 20;

    /** A busy client sends so many further reads ten times a second. */
    static final int BURST_COUNT = 100;

    private static final long BURST_INTERVAL_MS = 100;

    /** More than it sends within its patience, so this limit never spares a member that falls behind. */
    private static final int OPEN_READS_MAX = 12_000;

    private static final ByteString VALUE = ByteString.copyFromUtf8("small");

    private final String member;
    private final MemberClient client;
    private final RunClock clock;
    private final OperationStatistics statistics;
    private final boolean hasLease;
    private final KeyRequests requests;
    private @Nullable ResponseQueue<WatchResponse> watch;
    private long lease;
    private long keyRevision;
    private ServiceRecord record = new ServiceRecord("");

    /** @param hasLease false for a store of Kubernetes, which never renews one */
    WellBehavedClient(
            String member, Endpoint endpoint, RunClock clock, OperationStatistics statistics, boolean hasLease) {
        this.member = member;
        this.client = new MemberClient(endpoint);
        this.clock = clock;
        this.statistics = statistics;
        this.hasLease = hasLease;
        this.requests = new KeyRequests("well-behaved-" + member);
    }

    /**
     * Sends reads on the same connection until {@code isOver}, whether or not earlier ones are answered. If the member
     * takes them too slowly, the requests of the rounds wait behind them.
     */
    void stayBusy(BooleanSupplier isOver) {
        Semaphore room = new Semaphore(OPEN_READS_MAX);
        RangeRequest read = requests.list().setSerializable(true).build();
        var stub = KVGrpc.newFutureStub(client.kv(PATIENCE_MS).getChannel());
        do {
            for (int count = 0; count < BURST_COUNT && room.tryAcquire(); count++) {
                stub.range(read).addListener(room::release, Runnable::run);
            }
            clock.waitMs(BURST_INTERVAL_MS);
        } while (!isOver.getAsBoolean() && !Thread.currentThread().isInterrupted());
    }

    /** It replaces a lost watch or lease, so that the next neighbour is judged by itself. */
    void runRound(ServiceRecord roundRecord) {
        record = roundRecord;
        if (watch == null) {
            attempt("a new watch", this::openWatch);
        }
        if (hasLease && lease == 0) {
            attempt(
                    "a new lease",
                    () -> lease = client.lease(PATIENCE_MS)
                            .leaseGrant(LeaseGrantRequest.newBuilder()
                                    .setTTL(PATIENCE_SECONDS)
                                    .build())
                            .getID());
        }
        long previousRevision = keyRevision;
        attempt("a put", this::put);
        checkWatch(keyRevision != previousRevision);
        attempt("a read", () -> client.kv(PATIENCE_MS).range(requests.list().build()));
        if (lease != 0) {
            attempt("a renewal", this::renew);
        }
    }

    private void attempt(String request, Runnable call) {
        long startNs = clock.nowNs();
        while (!Thread.currentThread().isInterrupted()) {
            try {
                call.run();
                count(request, startNs, OutcomeKind.OK);
                return;
            } catch (StatusRuntimeException e) {
                String reason = String.valueOf(e.getMessage());
                if (reason.contains("database space exceeded")) {
                    record.foundNoSpace();
                    count(request, startNs, OutcomeKind.FAIL);
                    return;
                } else if (clock.nowNs() - startNs >= TimeUnit.SECONDS.toNanos(PATIENCE_SECONDS)) {
                    record.lost(member + " did not serve " + request + " within " + PATIENCE_SECONDS + " s: " + reason);
                    count(request, startNs, OutcomeKind.INFO);
                    return;
                }
                record.failed(reason);
                clock.waitMs(RETRY_MS);
            }
        }
    }

    private void count(String request, long startNs, OutcomeKind outcome) {
        long nowNs = clock.nowNs();
        statistics.count(record.name(), record.name(), new TimeInterval(startNs, nowNs), outcome);
        if (outcome == OutcomeKind.OK) {
            record.served(request + " at " + member, nowNs - startNs);
        }
    }

    private void openWatch() {
        ResponseQueue<WatchResponse> responses = new ResponseQueue<>();
        client.watchStub()
                .watch(responses)
                .onNext(WatchRequest.newBuilder()
                        .setCreateRequest(requests.watch())
                        .build());
        requireOpen(responses.take());
        watch = responses;
    }

    private static WatchResponse requireOpen(WatchResponse response) {
        if (response.getCanceled()) {
            throw Status.ABORTED
                    .withDescription("the watch was cancelled: " + response.getCancelReason())
                    .asRuntimeException();
        }
        return response;
    }

    /** If the condition fails, an earlier attempt has had its effect. */
    private void put() {
        ByteString key = requests.key("key");
        keyRevision = KeyRequests.revisionAfter(
                client.kv(PATIENCE_MS).txn(KeyRequests.ifUnchanged(key, keyRevision, KeyRequests.put(key, VALUE, 0))));
    }

    /** Without a put, as in a full store, the watch must still be open. */
    private void checkWatch(boolean expectsEvent) {
        ResponseQueue<WatchResponse> responses = watch;
        long startNs = clock.nowNs();
        try {
            while (responses != null && (expectsEvent || responses.hasNext())) {
                if (requireOpen(responses.take()).getEventsList().stream()
                        .anyMatch(event -> event.getKv().getModRevision() >= keyRevision)) {
                    count("an event", startNs, OutcomeKind.OK);
                    return;
                }
            }
        } catch (StatusRuntimeException e) {
            record.lost("The client of " + member + " has lost its watch: " + e.getMessage());
            count("an event", startNs, OutcomeKind.INFO);
            watch = null;
        }
    }

    private void renew() {
        ResponseQueue<LeaseKeepAliveResponse> responses = new ResponseQueue<>();
        StreamObserver<LeaseKeepAliveRequest> stream =
                client.leaseStreamStub(PATIENCE_MS).leaseKeepAlive(responses);
        stream.onNext(LeaseKeepAliveRequest.newBuilder().setID(lease).build());
        long leftSeconds = responses.take().getTTL();
        stream.onCompleted();
        if (leftSeconds <= 0) {
            record.lost("The client of " + member + " has lost its lease.");
            lease = 0;
        }
    }

    @Override
    public void close() {
        client.close();
    }

    /** The responses of a stream, and then its end. A round causes one response. */
    private static final class ResponseQueue<R> implements StreamObserver<R> {
        private final BlockingQueue<Supplier<R>> arrived = new LinkedBlockingQueue<>();

        boolean hasNext() {
            return !arrived.isEmpty();
        }

        /** @throws StatusRuntimeException if the stream has ended, or stays silent */
        R take() {
            try {
                return Optional.ofNullable(arrived.poll(PATIENCE_SECONDS, TimeUnit.SECONDS))
                        .orElseThrow(() -> Status.DEADLINE_EXCEEDED
                                .withDescription("no response within " + PATIENCE_SECONDS + " s")
                                .asRuntimeException())
                        .get();
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                throw Status.CANCELLED.withCause(e).asRuntimeException();
            }
        }

        @Override
        public void onNext(R response) {
            arrived.add(() -> response);
        }

        @Override
        public void onError(Throwable failure) {
            arrived.add(() -> {
                throw Status.fromThrowable(failure).asRuntimeException();
            });
        }

        @Override
        public void onCompleted() {
            onError(Status.UNAVAILABLE
                    .withDescription("the member has ended the stream")
                    .asRuntimeException());
        }
    }
}
