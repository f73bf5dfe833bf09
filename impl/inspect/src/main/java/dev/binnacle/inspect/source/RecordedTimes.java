package dev.binnacle.inspect.source;

import dev.binnacle.backup.format.Point;
import java.time.Instant;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;

/**
 * When revisions were written, as a continuous backup has recorded it: to the second, or coarser for a long history.
 */
public final class RecordedTimes {
    private static final int SAMPLES_MAX = 1 << 17;

    /** The last revision of each interval, and its second. */
    private final NavigableMap<Long, Long> seconds = new TreeMap<>();

    private long intervalSeconds = 1;

    /** In the order of the revisions. */
    void add(Point point) {
        long second = Math.floorDiv(point.timeMs(), 1000);
        Map.Entry<Long, Long> last = seconds.lastEntry();
        if (last != null && point.revision() <= last.getKey()) {
            return;
        }
        if (last != null && seconds.size() > 1 && last.getValue() / intervalSeconds == second / intervalSeconds) {
            seconds.remove(last.getKey());
        }
        seconds.put(point.revision(), second);
        if (seconds.size() > SAMPLES_MAX) {
            intervalSeconds *= 2;
            long[] position = {0};
            seconds.tailMap(seconds.firstKey(), false).keySet().removeIf(revision -> position[0]++ % 2 == 0);
        }
    }

    /** Empty for other sources, and for the history within the base. Known after the records were visited. */
    public Optional<Instant> timeOf(long revision) {
        Map.Entry<Long, Long> sample = seconds.ceilingEntry(revision);
        return sample == null || revision < seconds.firstKey()
                ? Optional.empty()
                : Optional.of(Instant.ofEpochSecond(sample.getValue()));
    }
}
