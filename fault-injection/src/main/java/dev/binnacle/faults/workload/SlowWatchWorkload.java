package dev.binnacle.faults.workload;

import dev.binnacle.checker.etcd.Watch;
import dev.binnacle.faults.client.PaddedValue;
import dev.binnacle.faults.client.SlowWatchStream;
import dev.binnacle.faults.recording.RecordedClient;
import java.util.concurrent.atomic.AtomicLong;

/**
 * A client with many watches on one stream, which reads nothing for some seconds. It adds watches all the while, from
 * recent revisions and from old ones. Then it reads: each watch must have all its events, or end with a compaction.
 */
final class SlowWatchWorkload implements Workload {
    private static final int WATCH_COUNT = 16;
    private static final long WATCH_INTERVAL_MS = 150;
    private static final int WRITES_PER_WATCH = 3;
    private static final int VALUE_BYTES = 4_000;
    private static final long READING_MS = 1_000;
    private static final int REVISIONS_BACK_MAX = 200;

    private final AtomicLong values = new AtomicLong();

    @Override
    public String name() {
        return "watch-slow";
    }

    @Override
    public boolean isPaced() {
        return false;
    }

    @Override
    public void step(RecordedClient client) {
        long now = EtcdRequests.revision(client.call(EtcdRequests.get(WatchWorkload.PROBE_KEY)));
        if (now == 0) {
            return;
        }
        long callNs = client.clock().nowNs();
        SlowWatchStream stream = SlowWatchStream.open(client.endpoint());
        for (int i = 0; i < WATCH_COUNT; i++) {
            long start = client.random().nextBoolean()
                    ? 0
                    : Math.max(client.oldestRevision(), now - client.random().nextInt(REVISIONS_BACK_MAX));
            stream.addWatch(client.api().firstKey(), client.api().endKey(), start);
            write(client);
            client.clock().waitMs(WATCH_INTERVAL_MS);
        }
        stream.startReading();
        client.clock().waitMs(READING_MS);
        for (Watch watch : stream.close()) {
            client.replaceClient(); // a client of the history has one operation at a time
            client.record(watch, callNs);
        }
        client.replaceClient();
    }

    /** The events of these writes fill the buffers of the stream, whatever the other workloads write. */
    private void write(RecordedClient client) {
        for (int i = 0; i < WRITES_PER_WATCH; i++) {
            String value = PaddedValue.of("w" + values.incrementAndGet(), VALUE_BYTES);
            client.call(EtcdRequests.put("watch-slow/" + i, value));
        }
    }
}
