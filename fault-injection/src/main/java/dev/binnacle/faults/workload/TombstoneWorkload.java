package dev.binnacle.faults.workload;

import dev.binnacle.checker.etcd.EtcdRequest;
import dev.binnacle.faults.recording.RecordedClient;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Deletes a key, compacts to that revision, and pauses. Then it writes again and watches from the compacted revision:
 * the write must get a later revision, and the watch must receive the deletion.
 */
final class TombstoneWorkload implements Workload {
    private static final long PAUSE_MS = 500;
    private static final long WATCH_MS = 1_000;
    private static final int WRITE_ATTEMPTS_MAX = 100;

    private final AtomicLong values = new AtomicLong();

    @Override
    public String name() {
        return "tombstone";
    }

    @Override
    public boolean isPaced() {
        return false;
    }

    /** A single client, so that there are no other compactions. */
    @Override
    public int clientCount(int memberCount) {
        return 1;
    }

    @Override
    public void step(RecordedClient client) {
        String value = "t" + values.incrementAndGet();
        String key = "tombstone/" + value;
        client.call(EtcdRequests.put(key, value));
        long deleted = EtcdRequests.revision(client.call(EtcdRequests.delete(key)));
        if (deleted == 0 || !client.call(new EtcdRequest.Compact(deleted)).isOk()) {
            return;
        }
        client.clock().waitMs(PAUSE_MS); // compaction runs in the background
        long written = 0;
        for (int i = 0;
                written == 0
                        && i < WRITE_ATTEMPTS_MAX
                        && !Thread.currentThread().isInterrupted();
                i++) {
            written = EtcdRequests.revision(client.call(EtcdRequests.put("tombstone/later", value + "." + i)));
        }
        if (written > 0) {
            WatchWorkload.watchRevisions(client, deleted, written, WATCH_MS);
        }
    }
}
