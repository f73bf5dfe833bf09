package dev.binnacle.system.e2e;

import dev.binnacle.cluster.EtcdClient;
import dev.binnacle.etcd.api.RangeResponse;
import dev.binnacle.testing.server.Poll;
import io.grpc.StatusRuntimeException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;

/** Clients that write each key once, and record which writes were acknowledged. */
final class WriteLoad {
    static final String PREFIX = "load/";
    private static final long SLOW_PAUSE_NS = TimeUnit.MILLISECONDS.toNanos(100);

    private final TestCluster cluster;
    private final Map<String, Long> acknowledged = new ConcurrentHashMap<>();
    private final AtomicLong lastAckNs = new AtomicLong(System.nanoTime());
    private final List<Thread> writers = new ArrayList<>();
    private volatile boolean isStopped;
    private volatile boolean isSlow;

    WriteLoad(TestCluster cluster, int writerCount) {
        this.cluster = cluster;
        for (int i = 0; i < writerCount; i++) {
            int number = i;
            writers.add(Thread.ofVirtual().name("writer-" + number).start(() -> write(number)));
        }
    }

    private void write(int number) {
        EtcdClient[] clients = new EtcdClient[cluster.size()];
        for (int i = 0; i < clients.length; i++) {
            clients[i] = new EtcdClient(cluster.clientPort(i));
        }
        int at = number % clients.length;
        for (long sequence = 0; !isStopped; sequence++) {
            if (isSlow) {
                LockSupport.parkNanos(SLOW_PAUSE_NS);
            }
            String key = PREFIX + number + "/" + sequence;
            try {
                long revision = clients[at].put(key, key);
                acknowledged.put(key, revision);
                lastAckNs.set(System.nanoTime());
            } catch (StatusRuntimeException e) {
                // The write may have succeeded, so it is not repeated. The next key goes to the next member.
                at = (at + 1) % clients.length;
                clients[at].reconnect();
                LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(5));
            }
        }
        for (EtcdClient client : clients) {
            client.close();
        }
    }

    /** Writes slowly while members start, whose JVMs need the processors. Returns when the load is full again. */
    void slowlyDuring(Runnable start) {
        isSlow = true;
        start.run();
        isSlow = false;
        awaitAcks(20 * writers.size());
    }

    int acknowledgedCount() {
        return acknowledged.size();
    }

    /** Waits until another write is acknowledged; returns how long that took. */
    long awaitNextAckMs() {
        long nowNs = System.nanoTime();
        long ackNs = Poll.await("a write to be acknowledged", () -> {
            long last = lastAckNs.get();
            return last - nowNs > 0 ? last : null;
        });
        return TimeUnit.NANOSECONDS.toMillis(ackNs - nowNs);
    }

    /** Waits until {@code count} more writes are acknowledged. */
    void awaitAcks(int count) {
        int wanted = acknowledgedCount() + count;
        Poll.await(count + " writes to be acknowledged", () -> acknowledgedCount() >= wanted ? true : null);
    }

    /** Stops the writers. */
    void stop() throws InterruptedException {
        isStopped = true;
        for (Thread writer : writers) {
            writer.join();
        }
    }

    /** Acknowledged writes that are missing or have another revision than was acknowledged. */
    List<String> missingWrites(EtcdClient client) {
        Map<String, Long> found = new ConcurrentHashMap<>();
        RangeResponse all = client.getPrefix(PREFIX);
        all.getKvsList().forEach(kv -> found.put(kv.getKey().toStringUtf8(), kv.getModRevision()));
        return acknowledged.entrySet().stream()
                .filter(each -> !each.getValue().equals(found.get(each.getKey())))
                .map(each -> each + " found " + found.get(each.getKey()))
                .toList();
    }
}
