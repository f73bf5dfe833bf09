package dev.binnacle.backup.ship;

import dev.binnacle.backup.format.Point;
import dev.binnacle.backup.location.BackupTarget;
import java.io.IOException;
import java.util.List;
import java.util.function.Consumer;

/** A target whose clock is read with each write, as a second opinion on the clock of the member. Thread-safe. */
final class ClockedTarget implements BackupTarget {
    /** The clocks may differ this much. */
    static final long OFFSET_MS_MAX = 30_000;

    /** A slower write does not show when the target has read its clock. */
    private static final long WRITE_MS_MAX = 10_000;

    private static final long NOT_MEASURED = Long.MIN_VALUE;

    private final BackupTarget target;
    private final ShippingClock clock;
    private volatile long aheadOfMonotonicMs = NOT_MEASURED;

    ClockedTarget(BackupTarget target, ShippingClock clock) {
        this.target = target;
        this.clock = clock;
    }

    /** How far the clock of the member is ahead of that of the target; 0 if that is not known. */
    long offsetMs() {
        return offsetMs(clock.wallTimeMs(), clock.nowMs());
    }

    private long offsetMs(long wallMs, long monotonicMs) {
        long aheadMs = aheadOfMonotonicMs;
        return aheadMs == NOT_MEASURED ? 0 : wallMs - (monotonicMs + aheadMs);
    }

    boolean disagrees() {
        return Math.abs(offsetMs()) > OFFSET_MS_MAX;
    }

    /** Doubts the time of a point if the target had another. */
    Point check(Point point, long monotonicMs) {
        return Math.abs(offsetMs(point.timeMs(), monotonicMs)) > OFFSET_MS_MAX
                ? point.with(Point.Timing.DOUBTED)
                : point;
    }

    /** The same for a point that has got its time a short while ago. */
    Point check(Point point) {
        return disagrees() ? point.with(Point.Timing.DOUBTED) : point;
    }

    @Override
    public long put(String name, byte[] bytes) throws IOException {
        long startMs = clock.nowMs();
        long timeMs = target.put(name, bytes);
        long endMs = clock.nowMs();
        if (timeMs != UNKNOWN_TIME && endMs - startMs <= WRITE_MS_MAX) {
            aheadOfMonotonicMs = timeMs - endMs;
        }
        return timeMs;
    }

    @Override
    public String url() {
        return target.url();
    }

    @Override
    public boolean isBilled() {
        return target.isBilled();
    }

    @Override
    public byte[] get(String name) throws IOException {
        return target.get(name);
    }

    @Override
    public void list(String folder, String startAfter, NameVisitor visitor) throws IOException {
        target.list(folder, startAfter, visitor);
    }

    @Override
    public void listInAnyOrder(String folder, Consumer<String> visitor) throws IOException {
        target.listInAnyOrder(folder, visitor);
    }

    @Override
    public List<String> topFolders(String start) throws IOException {
        return target.topFolders(start);
    }

    @Override
    public void delete(List<String> names) throws IOException {
        target.delete(names);
    }
}
