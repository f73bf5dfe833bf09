package dev.binnacle.backup.ship;

import dev.binnacle.backup.format.Point;
import dev.binnacle.backup.journal.ChangeJournal;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;

/**
 * Gives points their time. A member that has restarted, or was cut off, applies changes later than its cluster did. So
 * a time is exact only if a linearizable read has recently confirmed that the member has all changes. Thread-safe.
 */
public final class PointRecorder {
    /** How often {@link #check} must be called, on a thread that never waits for the target. */
    public static final Duration CHECK_INTERVAL = Duration.ofMillis(500);

    private static final long CONFIRMED_FOR_MS = 2_000;

    private final ChangeJournal journal;
    private final ShippingClock clock;
    private volatile long confirmedUntilMs;
    private volatile boolean isConfirmedLeader;
    private volatile boolean isReading;

    public PointRecorder(ChangeJournal journal, ShippingClock clock) {
        this.journal = journal;
        this.clock = clock;
        this.confirmedUntilMs = clock.nowMs();
    }

    /** Whether the journal is known to lack no more than the changes of the last seconds. */
    public boolean isCurrent() {
        return clock.nowMs() < confirmedUntilMs;
    }

    /** A state that the member has now. */
    public Point pointOf(long index, long revision) {
        return new Point(index, revision, clock.wallTimeMs(), isCurrent() ? Point.Timing.EXACT : Point.Timing.LATE);
    }

    /** Adds a state that the member has just reached to the journal. */
    public Point record(long index, long revision) {
        Point point = pointOf(index, revision);
        journal.add(point, clock.nowMs());
        return point;
    }

    /** The journal has all changes that the cluster had made at this time of the monotonic clock. */
    public void confirm(long monotonicMs) {
        confirmedUntilMs = monotonicMs + CONFIRMED_FOR_MS;
    }

    /** Confirms by a read. A leader needs only one, because no member is ahead of it while it leads. */
    public void check(BackupSource member) {
        isConfirmedLeader &= member.isLeader() && isCurrent(); // a process that was paused may have been replaced
        if (isConfirmedLeader) {
            confirm(clock.nowMs());
        } else if (!isReading) {
            isReading = true;
            long startMs = clock.nowMs();
            CompletableFuture<Long> read = member.readIndex();
            var _ = read.whenComplete((index, failure) -> {
                if (failure == null) {
                    isConfirmedLeader = member.isLeader();
                    confirm(isConfirmedLeader ? clock.nowMs() : startMs);
                }
                isReading = false;
            });
        }
    }
}
