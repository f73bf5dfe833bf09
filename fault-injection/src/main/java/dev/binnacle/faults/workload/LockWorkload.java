package dev.binnacle.faults.workload;

import dev.binnacle.checker.etcd.EtcdRequest;
import dev.binnacle.checker.etcd.EtcdRequest.Put;
import dev.binnacle.checker.etcd.EtcdRequest.Txn;
import dev.binnacle.checker.etcd.KeyValue;
import dev.binnacle.faults.client.CallResult;
import dev.binnacle.faults.recording.RecordedClient;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Clients acquire a lock, which is a key with a lease, and increment a counter while they hold it. Sometimes a client
 * pauses for longer than its lease, as during a long garbage collection, and continues although it has lost the lock.
 * With fencing, the write depends on the revision of the lock and fails. Without fencing, an increment is lost on any
 * store (Kleppmann, "How to do distributed locking", 2016).
 */
final class LockWorkload implements Workload {
    private static final long TTL_S = 2;
    private static final long PAUSE_MS = 4_500;
    private static final int PAUSE_PERCENT = 20;

    private final boolean isFenced;
    private final String lockKey;
    private final String counterKey;
    private final Map<Long, String> holderByCount =
            new ConcurrentHashMap<>(); // by count: the holder whose write was confirmed
    private final List<String> violations = Collections.synchronizedList(new ArrayList<>());

    LockWorkload(boolean isFenced) {
        this.isFenced = isFenced;
        this.lockKey = name() + "/holder";
        this.counterKey = name() + "/count";
    }

    @Override
    public String name() {
        return isFenced ? "lock" : "lock-unfenced";
    }

    @Override
    public boolean isPaced() {
        return false;
    }

    @Override
    public boolean hasOwnCheck() {
        return true;
    }

    @Override
    public long checkCount() {
        return holderByCount.size();
    }

    @Override
    public List<String> violations() {
        return List.copyOf(violations);
    }

    @Override
    public void step(RecordedClient client) {
        long lease = 1 + (client.random().nextLong() >>> 2);
        if (!client.grant(lease, TTL_S).isOk()) {
            return;
        }
        String holder = Long.toHexString(lease);
        CallResult lockResult = client.call(new Txn(
                List.of(EtcdRequests.createRevisionEquals(lockKey, 0)),
                List.of(new Put(lockKey, holder, lease)),
                List.of(EtcdRequests.getStep(lockKey))));
        if (EtcdRequests.succeeded(lockResult)) {
            incrementCounter(client, holder, EtcdRequests.revision(lockResult));
        } else {
            client.clock().waitMs(100);
        }
        client.call(new EtcdRequest.Revoke(lease));
    }

    private void incrementCounter(RecordedClient client, String holder, long lockRevision) {
        CallResult readResult = client.call(EtcdRequests.get(counterKey));
        if (!readResult.isOk()) {
            return;
        }
        Optional<KeyValue> existing = EtcdRequests.first(readResult);
        long next = existing.map(each -> Long.parseLong(each.value())).orElse(0L) + 1;
        if (client.random().nextInt(100) < PAUSE_PERCENT) {
            client.clock().waitMs(PAUSE_MS);
        }
        String value = Long.toString(next);
        CallResult writeResult = client.call(
                isFenced
                        ? new Txn(
                                List.of(EtcdRequests.createRevisionEquals(lockKey, lockRevision)),
                                List.of(EtcdRequests.putStep(counterKey, value)),
                                List.of(EtcdRequests.getStep(lockKey)))
                        : EtcdRequests.put(counterKey, value));
        if (EtcdRequests.succeeded(writeResult)) {
            String previousHolder = holderByCount.put(next, holder);
            if (previousHolder != null) {
                violations.add("two holders of " + lockKey + " both incremented the counter from " + (next - 1) + " to "
                        + next + ": " + previousHolder + " and " + holder + "; one increment is lost");
            }
        }
    }
}
