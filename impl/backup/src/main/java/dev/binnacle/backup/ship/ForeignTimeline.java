package dev.binnacle.backup.ship;

import dev.binnacle.backup.format.BackupFile;
import dev.binnacle.backup.format.FileKind;
import dev.binnacle.backup.format.Heartbeat;
import dev.binnacle.backup.format.Point;
import dev.binnacle.backup.format.TimelineFolder;
import java.io.IOException;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Finds out whether another cluster still writes to its timeline. The longer it has not, the rarer it is read. */
final class ForeignTimeline {
    /** A timeline is in use if its last file is this new, or for a minute after it was seen to grow. */
    private static final long RECENT_MS = 5_000;

    private static final long IN_USE_MS = 60_000;
    private static final long CHECK_INTERVAL_MS_MAX = 3_600_000;

    private final ShippingContext context;
    private final TimelineFolder folder;
    private @Nullable Set<Long> writers;
    private @Nullable Activity seen;
    private long changedAtMs;
    private long nextCheckMs;
    private long inUseUntilMs;

    private record Activity(Optional<Point> head, Optional<Heartbeat> heartbeat) {}

    ForeignTimeline(ShippingContext context, TimelineFolder folder) {
        this.context = context;
        this.folder = folder;
        this.changedAtMs = context.nowMs();
        this.nextCheckMs = changedAtMs;
        this.inUseUntilMs = changedAtMs;
    }

    /** As they were at the first call. */
    Set<Long> writers() throws IOException {
        if (writers == null) {
            writers = folder.writers();
        }
        return writers;
    }

    /** @throws RefusedTargetException if a cluster writes to it */
    void requireUnused() throws IOException {
        if (context.nowMs() >= nextCheckMs) {
            read();
        }
        boolean isRecent = seen != null
                && seen.head.isPresent()
                && Math.abs(context.clock().wallTimeMs() - seen.head.get().timeMs()) < RECENT_MS;
        if (isRecent || context.nowMs() < inUseUntilMs) {
            throw new RefusedTargetException(
                    RefusedTargetException.Reason.FOREIGN,
                    "another cluster is writing to timeline "
                            + folder.timeline().number() + " of "
                            + context.target().url() + "; stop that cluster, or give each its own URL");
        }
    }

    private void read() throws IOException {
        Activity before = seen;
        Optional<Point> head = before == null || before.head.isEmpty()
                ? folder.newestChanges().map(BackupFile::point)
                : folder.last(FileKind.CHANGES, before.head.get().index() + 1)
                        .map(BackupFile::point)
                        .or(before::head);
        Optional<Heartbeat> heartbeat = folder.readHeartbeat();
        seen = new Activity(head, heartbeat);
        long nowMs = context.nowMs();
        if (before != null && (!head.equals(before.head) || (heartbeat.isPresent() && !seen.equals(before)))) {
            // An idle cluster shows itself only with its heartbeats, and a busy one with each file.
            long pauseMs =
                    head.equals(before.head) ? 2 * heartbeat.orElseThrow().intervalMs() : 0;
            changedAtMs = nowMs;
            inUseUntilMs = Math.max(inUseUntilMs, nowMs + Math.max(IN_USE_MS, pauseMs));
        }
        nextCheckMs = nowMs + Math.min(CHECK_INTERVAL_MS_MAX, (nowMs - changedAtMs) / 20);
    }
}
