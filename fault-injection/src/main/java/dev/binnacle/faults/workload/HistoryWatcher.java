package dev.binnacle.faults.workload;

import dev.binnacle.checker.etcd.Watch;
import dev.binnacle.faults.client.WatchRecorder;
import dev.binnacle.faults.recording.RecordedClient;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Watches all keys from the first revision on every member during the whole run, since revisions may be compacted
 * later. The events show which writes with unknown outcome took effect, and when. Without them, histories with many
 * such writes could not be checked in reasonable time.
 *
 * <p>Where the store promises that this loses nothing, each watch resumes after the newest header of the last one.
 */
public final class HistoryWatcher implements Workload {
    private static final long WATCH_MS = 3_000;
    private static final long RETRY_PAUSE_MS = 100;

    private final Map<RecordedClient, Long> nextRevision = new ConcurrentHashMap<>();

    @Override
    public String name() {
        return "history-watcher";
    }

    @Override
    public boolean isPaced() {
        return false;
    }

    @Override
    public int clientCount(int memberCount) {
        return memberCount;
    }

    @Override
    public void step(RecordedClient client) {
        long revision = nextRevision.getOrDefault(client, client.oldestRevision());
        long callNs = client.clock().nowNs();
        WatchRecorder stream = WatchRecorder.open(
                client.connection(), client.api().firstKey(), client.api().endKey(), revision);
        client.setWatchOfHistory(stream);
        stream.await(Long.MAX_VALUE, WATCH_MS);
        List<Watch.Response> responses = new ArrayList<>(stream.close());
        boolean resumesFromHeaders = client.api().hasResumableHeaders();
        if (resumesFromHeaders && stream.createdRevision() >= Math.max(2, revision)) {
            responses.add(0, new Watch.Response(stream.createdRevision(), List.of(), true, 0));
        }
        client.record(new Watch(client.api().firstKey(), client.api().endKey(), revision, true, responses), callNs);
        for (Watch.Response response : responses) {
            revision = Math.max(revision, response.compacted());
            revision = resumesFromHeaders ? Math.max(revision, response.revision() + 1) : revision;
            for (Watch.Event event : response.events()) {
                revision = Math.max(revision, event.keyValue().mod() + 1);
            }
        }
        nextRevision.put(client, revision);
        if (responses.isEmpty()) {
            client.connection().resetConnectBackoff();
            client.clock().waitMs(RETRY_PAUSE_MS);
        }
        client.replaceClient();
    }
}
