package dev.binnacle.backup.read;

import dev.binnacle.backup.format.Heartbeat;
import dev.binnacle.backup.format.TimelineFolder;
import java.io.IOException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/** Tells whether a cluster still writes a backup. A busy one adds changes, and an idle one renews its heartbeat. */
public final class Liveness {
    /** Covers a restart of the cluster, and clocks that differ. */
    private static final long SILENCE_MS_MAX = 3_600_000;

    /** @param pauseMs after which the next sign is due */
    private record Sign(long timeMs, long pauseMs) {}

    private Liveness() {}

    /**
     * Returns a sentence that says since when the backup is silent, or nothing if it is being written or has no files.
     *
     * @param nowMs by the clock of this machine
     */
    public static Optional<String> silence(Catalog catalog, long nowMs) throws IOException {
        List<Sign> signs = signsOf(catalog);
        if (signs.isEmpty()) {
            return Optional.empty();
        }
        // A time in the future is of a wrong clock. It would keep a dead backup alive until that time has come.
        Optional<Sign> last = signs.stream()
                .filter(sign -> sign.timeMs <= nowMs + SILENCE_MS_MAX)
                .max(Comparator.comparingLong(sign -> sign.timeMs + sign.pauseMs));
        String now = "it is " + Instant.ofEpochMilli(nowMs) + " on this machine";
        if (last.isEmpty()) {
            return Optional.of(
                    "the backup was written at " + Instant.ofEpochMilli(signs.get(0).timeMs) + ", but " + now);
        }
        return last.filter(sign -> nowMs > sign.timeMs + sign.pauseMs + SILENCE_MS_MAX)
                .map(sign -> "no cluster has written to the backup since " + Instant.ofEpochMilli(sign.timeMs)
                        + ", and " + now);
    }

    private static List<Sign> signsOf(Catalog catalog) throws IOException {
        List<Sign> signs = new ArrayList<>();
        for (TimelineFolder folder : catalog.timelines()) {
            Optional<Heartbeat> heartbeat = folder.readHeartbeat();
            long pauseMs = heartbeat.map(Heartbeat::intervalMs).orElse(0L);
            heartbeat.ifPresent(alive -> signs.add(new Sign(alive.point().timeMs(), pauseMs)));
            catalog.runsOf(folder).stream()
                    .filter(Run::isRestorable)
                    .reduce((earlier, later) -> later)
                    .ifPresent(run -> signs.add(new Sign(run.last().timeMs(), pauseMs)));
        }
        return signs;
    }
}
