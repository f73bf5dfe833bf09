package dev.binnacle.faults.bench;

import dev.binnacle.faults.delay.AddedTime;
import dev.binnacle.faults.delay.LinkDelay;
import dev.binnacle.faults.delay.SyncDelay;
import dev.binnacle.reports.run.Metric;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;

/** Measures the delays of a cluster. On busy cores they are longer than those that were asked for. */
final class DelayMeter {
    private final Delays delays;
    private final LinkDelay links;
    private final Supplier<List<Long>> pids;
    private final Map<Long, AddedTime> earlierSyncs = new HashMap<>();
    private AddedTime earlierLinks = AddedTime.NONE;

    DelayMeter(Delays delays, LinkDelay links, Supplier<List<Long>> pids) {
        this.delays = delays;
        this.links = links;
        this.pids = pids;
    }

    void restart() {
        earlierLinks = links.added();
        if (delays.syncUs() > 0) {
            pids.get().forEach(pid -> earlierSyncs.put(pid, SyncDelay.addedTo(pid)));
        }
    }

    /** The means since the start of the cluster or the last {@link #restart}; 0 if there was nothing to delay. */
    Map<Metric, Double> metrics() {
        Map<Metric, Double> metrics = new EnumMap<>(Metric.class);
        if (delays.roundTripUs() > 0) {
            metrics.put(
                    Metric.ADDED_ROUND_TRIP_US,
                    2 * links.added().since(earlierLinks).meanUs());
        }
        if (delays.syncUs() > 0) {
            AddedTime syncs = pids.get().stream()
                    .map(pid -> SyncDelay.addedTo(pid).since(earlierSyncs.getOrDefault(pid, AddedTime.NONE)))
                    .filter(added -> added.count() > 0)
                    .reduce(AddedTime.NONE, AddedTime::plus);
            metrics.put(Metric.ADDED_SYNC_US, syncs.meanUs());
        }
        return metrics;
    }
}
