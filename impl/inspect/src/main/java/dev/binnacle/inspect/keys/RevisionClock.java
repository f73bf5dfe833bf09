package dev.binnacle.inspect.keys;

import dev.binnacle.inspect.kubernetes.LastWrite;
import dev.binnacle.inspect.source.StoredRecord;
import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.Optional;
import java.util.function.LongFunction;

/**
 * Estimates when a revision was written. etcd stores no times, but objects of Kubernetes do: a revision is at least as
 * late as every time in an earlier one.
 */
public final class RevisionClock {
    private static final int SAMPLES_MAX = 1 << 16;

    private final long[] revisions = new long[SAMPLES_MAX];
    private final long[] times = new long[SAMPLES_MAX];
    private int count;
    /** Smallest distance of two samples; it grows when the memory is full. */
    private long intervalSeconds = 1;

    private final LongFunction<Optional<Instant>> recorded;

    public RevisionClock() {
        this(revision -> Optional.empty());
    }

    /** @param recorded exact times, which come before the estimates */
    public RevisionClock(LongFunction<Optional<Instant>> recorded) {
        this.recorded = recorded;
    }

    /** Adds the time of a record, if it has one. Records must be added in the order of their revisions. */
    public void add(StoredRecord record) {
        add(record.main(), LastWrite.epochSeconds(record.slice()));
    }

    void add(long revision, long epochSeconds) {
        if (epochSeconds <= 0 || (count > 0 && epochSeconds < times[count - 1] + intervalSeconds)) {
            return;
        }
        if (count == SAMPLES_MAX) {
            for (int index = 0; index < SAMPLES_MAX / 2; index++) {
                revisions[index] = revisions[2 * index];
                times[index] = times[2 * index];
            }
            count = SAMPLES_MAX / 2;
            intervalSeconds *= 2;
        }
        revisions[count] = revision;
        times[count++] = epochSeconds;
    }

    /** When the revision was written, to about a minute in a busy cluster; empty if no object has a timestamp. */
    public Optional<Instant> timeOf(long revision) {
        int index = Arrays.binarySearch(revisions, 0, count, revision);
        int last = index >= 0 ? index : -index - 2;
        return recorded.apply(revision)
                .or(() -> last < 0 ? Optional.empty() : Optional.of(Instant.ofEpochSecond(times[last])));
    }

    /** The first revision of the last {@code duration} before the newest time; empty if no object has a timestamp. */
    public Optional<Long> revisionBefore(Duration duration) {
        if (count == 0) {
            return Optional.empty();
        }
        long start = times[count - 1] - duration.toSeconds();
        int index = Arrays.binarySearch(times, 0, count, start);
        return Optional.of(revisions[index >= 0 ? index : -index - 1]);
    }
}
