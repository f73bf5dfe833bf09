package dev.binnacle.faults.map;

import com.google.protobuf.ByteString;
import dev.binnacle.etcd.api.Compare;
import dev.binnacle.etcd.api.PutRequest;
import dev.binnacle.etcd.api.RangeRequest;
import dev.binnacle.etcd.api.RequestOp;
import dev.binnacle.etcd.api.TxnRequest;
import dev.binnacle.faults.client.MemberClient;
import dev.binnacle.faults.cluster.CampaignCluster;
import io.grpc.StatusRuntimeException;
import java.time.Duration;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;

/** The requests of the trials. All have the forms that an API server sends, so that every store understands them. */
final class CellClients implements AutoCloseable {
    /** Longer than a store with default flags lets a request wait, so that the store decides. */
    static final long CALL_TIMEOUT_MS = 30_000;

    static final int VALUE_BYTES = 250_000;
    private static final long ATTEMPT_INTERVAL_MS = 100;
    private static final int ATTEMPTS_IN_FLIGHT_MAX = 100;

    private final CampaignCluster cluster;
    private final AtomicLong lastKey = new AtomicLong();
    private final ExecutorService threads = Executors.newCachedThreadPool();

    CellClients(CampaignCluster cluster) {
        this.cluster = cluster;
    }

    /** Creates a new key. Its value cannot be compressed. */
    void create(MemberClient client, int valueBytes) {
        long number = lastKey.incrementAndGet();
        ByteString key = ByteString.copyFromUtf8("/registry/map/" + number);
        byte[] value = new byte[valueBytes];
        new Random(number).nextBytes(value);
        client.kv(CALL_TIMEOUT_MS)
                .txn(TxnRequest.newBuilder()
                        .addCompare(Compare.newBuilder()
                                .setKey(key)
                                .setTarget(Compare.CompareTarget.MOD)
                                .setModRevision(0))
                        .addSuccess(RequestOp.newBuilder()
                                .setRequestPut(
                                        PutRequest.newBuilder().setKey(key).setValue(ByteString.copyFrom(value))))
                        .build());
    }

    /** Returns whether one of the members confirms a small write in time. */
    boolean awaitWrite(List<String> members, Duration limit) throws InterruptedException {
        return awaitSuccess(members, limit, client -> create(client, 1));
    }

    /** Returns whether the member answers a linearizable read in time. */
    boolean awaitRead(String member, Duration limit) throws InterruptedException {
        RangeRequest read = RangeRequest.newBuilder()
                .setKey(ByteString.copyFromUtf8("/registry/map/"))
                .build();
        return awaitSuccess(
                List.of(member), limit, client -> client.kv(CALL_TIMEOUT_MS).range(read));
    }

    /**
     * Sends a request to the members in turn until it succeeds. It does not wait for earlier attempts, because a store
     * may hold a lost request for many seconds, while it would serve a new one.
     */
    boolean awaitSuccess(List<String> members, Duration limit, Consumer<MemberClient> request)
            throws InterruptedException {
        CountDownLatch success = new CountDownLatch(1);
        Semaphore inFlight = new Semaphore(ATTEMPTS_IN_FLIGHT_MAX);
        long endNs = System.nanoTime() + limit.toNanos();
        for (int attempt = 0; System.nanoTime() - endNs < 0; attempt++) {
            String member = members.get(attempt % members.size());
            if (inFlight.tryAcquire()) {
                send(member, client -> {
                    try {
                        request.accept(client);
                        success.countDown();
                    } finally {
                        inFlight.release();
                    }
                });
            }
            if (success.await(ATTEMPT_INTERVAL_MS, TimeUnit.MILLISECONDS)) {
                return true;
            }
        }
        return false;
    }

    /** Sends this many large writes at once, and returns when each is confirmed or has failed. */
    void writeAtOnce(String member, int count) throws InterruptedException {
        CountDownLatch ended = new CountDownLatch(count);
        for (int i = 0; i < count; i++) {
            send(member, client -> {
                try {
                    create(client, VALUE_BYTES);
                } finally {
                    ended.countDown();
                }
            });
        }
        ended.await();
    }

    /** Runs a request on a thread of its own. A failure is no error here: the callers look for successes. */
    void send(String member, Consumer<MemberClient> request) {
        MemberClient client = cluster.client(member);
        threads.execute(() -> {
            try {
                request.accept(client);
            } catch (StatusRuntimeException e) {
                client.resetConnectBackoff();
            }
        });
    }

    @Override
    public void close() {
        threads.shutdownNow();
    }
}
