package dev.binnacle.backup.ship;

import dev.binnacle.backup.format.BackupFile;
import dev.binnacle.backup.format.FileKind;
import dev.binnacle.backup.format.IoFutures;
import dev.binnacle.backup.format.TimelineFolder;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import org.jspecify.annotations.Nullable;

/**
 * Merges and deletes old files, one job at a time and beside the shipping of changes, which a failure here does not
 * stop. Only the thread of the {@link Shipper} calls it.
 */
final class Housekeeping {
    private static final long RETENTION_INTERVAL_MS_MAX = 2 * 3_600_000;

    /** A member that is started with a wrong clock and soon stopped again deletes nothing. */
    private static final long FIRST_RETENTION_MS_MAX = 30_000;

    private static final long RETRY_MS_MIN = 2_000;
    private static final long RETRY_MS_MAX = 600_000;
    private static final int HASHES_PER_THINNING = 30;

    /** A verification that has just listed the hashes still finds the one that it wants. */
    private static final int NEWEST_HASH_COUNT = 5;

    private final ShippingContext context;
    private final TimelineFolder folder;
    private final ChangeMerger merger;
    private final ShippingStatus status;
    private final Executor executor;
    private final Retention retention;
    private final Map<Job, Long> notBeforeMs = new EnumMap<>(Job.class);
    private final Set<Job> failing = EnumSet.noneOf(Job.class);
    private @Nullable Running running;
    private int hashCount;
    private long thinnedIndex; // owned by the running job

    /** In the order of their urgency. */
    private enum Job {
        RETENTION,
        THIN_HASHES,
        MERGE
    }

    /** @param result the index before which changes are missing, or 0 */
    private record Running(Job job, CompletableFuture<Long> result) {}

    Housekeeping(
            ShippingContext context,
            TimelineFolder folder,
            ChangeMerger merger,
            ShippingStatus status,
            Executor executor) {
        this.context = context;
        this.folder = folder;
        this.merger = merger;
        this.status = status;
        this.executor = executor;
        this.retention = new Retention(context);
        notBeforeMs.put(Job.RETENTION, context.nowMs() + Math.min(FIRST_RETENTION_MS_MAX, retentionIntervalMs()));
    }

    private long retentionIntervalMs() {
        return Math.min(
                RETENTION_INTERVAL_MS_MAX, context.policy().retention().window().toMillis() / 4);
    }

    void onHash() {
        hashCount++;
    }

    /**
     * Takes the result of a finished job, and begins the next one that is due if {@code isWriter}.
     *
     * @return the index before which the target was seen to lack changes, or 0
     */
    long advance(boolean isWriter, TimelineChooser chooser) {
        long missingBefore = running != null && running.result.isDone() ? finish(running) : 0;
        if (!isWriter && running == null && !failing.isEmpty()) {
            failing.clear();
            status.onRetentionSuccess(); // it is up to another member now
        }
        for (Job job : Job.values()) {
            if (isWriter && running == null && isDue(job)) {
                List<TimelineFolder> timelines = chooser.all();
                Set<String> ownNames = chooser.ownNames();
                running = new Running(job, IoFutures.start(() -> run(job, timelines, ownNames), executor));
            }
        }
        return missingBefore;
    }

    private boolean isDue(Job job) {
        return context.nowMs() >= notBeforeMs.getOrDefault(job, Long.MIN_VALUE)
                && switch (job) {
                    case RETENTION -> true;
                    case THIN_HASHES -> hashCount >= HASHES_PER_THINNING;
                    case MERGE -> merger.isDue();
                };
    }

    private long run(Job job, List<TimelineFolder> timelines, Set<String> ownNames) throws IOException {
        if (job == Job.MERGE) {
            return merger.merge();
        }
        if (job == Job.RETENTION) {
            retention.apply(timelines, ownNames, folder);
        }
        thinHashes();
        return 0;
    }

    private long finish(Running finished) {
        running = null;
        try {
            long missingBefore = IoFutures.await(finished.result);
            if (finished.job == Job.RETENTION) {
                notBeforeMs.put(Job.RETENTION, context.nowMs() + retentionIntervalMs());
            }
            hashCount = finished.job == Job.MERGE ? hashCount : 0;
            Set<Job> done =
                    finished.job == Job.RETENTION ? Set.of(Job.RETENTION, Job.THIN_HASHES) : Set.of(finished.job);
            if (failing.removeAll(done) && failing.isEmpty()) {
                status.onRetentionSuccess();
            }
            return missingBefore;
        } catch (IOException | RuntimeException e) {
            failing.add(finished.job);
            status.onRetentionFailure(e);
            long retryMs = Math.max(RETRY_MS_MIN, Math.min(RETRY_MS_MAX, 1000 * status.retentionFailingSeconds()));
            notBeforeMs.put(finished.job, context.nowMs() + retryMs);
            return 0;
        }
    }

    /** A verification needs only the last hash of each base. */
    private void thinHashes() throws IOException {
        Deletion deletion = new Deletion(folder);
        Deque<BackupFile.Hash> newest = new ArrayDeque<>();
        folder.forEach(FileKind.HASHES, thinnedIndex, hash -> {
            newest.add(hash);
            if (newest.size() > NEWEST_HASH_COUNT) {
                BackupFile.Hash old = newest.remove();
                if (old.baseIndex() == newest.element().baseIndex()) {
                    deletion.add(old.name());
                }
            }
            return true;
        });
        deletion.flush();
        thinnedIndex =
                newest.isEmpty() ? thinnedIndex : newest.element().point().index();
    }
}
