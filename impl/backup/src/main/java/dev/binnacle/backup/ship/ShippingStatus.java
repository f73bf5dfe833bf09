package dev.binnacle.backup.ship;

import dev.binnacle.backup.format.BackupFile;
import dev.binnacle.backup.format.Point;
import dev.binnacle.backup.format.Timeline;
import dev.binnacle.statemachine.storage.BackendException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** How the backup is doing, for the log and for metrics. The {@link Shipper} writes it, and any thread reads it. */
public final class ShippingStatus {
    private static final Logger LOG = LoggerFactory.getLogger(ShippingStatus.class);
    /** The name of the metric of {@link #ageSeconds}. */
    public static final String AGE = "binnacle_backup_age_seconds";

    private static final long LOG_INTERVAL_MS = 60_000;
    private static final long NOT_FAILING = Long.MIN_VALUE;

    private final ShippingContext context;
    private final AtomicLong failureCount = new AtomicLong();
    private final AtomicLong gapCount = new AtomicLong();
    private volatile long revision;
    private volatile long unrestorableSinceMs;
    private volatile boolean isHeadRestorable;
    private volatile long verifiedMs;
    private volatile @Nullable RefusedTargetException refusal;
    private volatile long retentionFailsSinceMs = NOT_FAILING;
    private boolean isFailing;
    private boolean hasReportedClock;
    private long nextLogMs;

    ShippingStatus(ShippingContext context) {
        this.context = context;
        this.verifiedMs = context.clock().wallTimeMs();
        this.unrestorableSinceMs = context.nowMs();
        this.nextLogMs = context.nowMs();
    }

    /** Creates a metric that is read at each scrape. */
    public interface Metrics {
        void add(String name, String help, LongSupplier value);
    }

    public void register(Metrics gauges, Metrics counters) {
        gauges.add("binnacle_backup_revision", "Newest revision that the backup can restore.", this::revision);
        gauges.add(
                AGE,
                "Age of the oldest change that the backup cannot restore yet; 0 if there is none.",
                this::ageSeconds);
        gauges.add(
                "binnacle_backup_verified_age_seconds",
                "Age of the newest state that 'backup verify' has restored and compared.",
                this::verifiedAgeSeconds);
        gauges.add(
                "binnacle_backup_timeline_lost",
                "1 while the target lacks the timeline that this member has known, otherwise 0.",
                () -> isTimelineLost() ? 1 : 0);
        gauges.add(
                "binnacle_backup_key_missing",
                "1 while this member writes no backup because it lacks the key, otherwise 0.",
                () -> isRefused(RefusedTargetException.Reason.NO_KEY) ? 1 : 0);
        gauges.add(
                "binnacle_backup_retention_failing_seconds",
                "For how long merging or deleting old files has failed; 0 if it works.",
                this::retentionFailingSeconds);
        gauges.add(
                "binnacle_backup_clock_offset_seconds",
                "How far the clock of this member is ahead of that of the target, as of its last write.",
                () -> context.target().offsetMs() / 1000);
        counters.add("binnacle_backup_failures_total", "Failed attempts to write the backup.", this::failureCount);
        counters.add("binnacle_backup_gaps_total", "Gaps that this member has left in the backup.", this::gapCount);
    }

    /** The newest revision that can be restored, as far as this member knows; 0 for none. */
    public long revision() {
        return revision;
    }

    /** How long the oldest change has waited that cannot be restored yet; 0 if there is none. */
    public long ageSeconds() {
        long nowMs = context.nowMs();
        return (nowMs - (isHeadRestorable ? context.journal().oldestAtMs().orElse(nowMs) : unrestorableSinceMs)) / 1000;
    }

    public boolean isTimelineLost() {
        return isRefused(RefusedTargetException.Reason.LOST);
    }

    private boolean isRefused(RefusedTargetException.Reason reason) {
        return refusal().filter(each -> each.reason() == reason).isPresent();
    }

    /** At least 1 while it fails. */
    public long retentionFailingSeconds() {
        long sinceMs = retentionFailsSinceMs;
        return sinceMs == NOT_FAILING ? 0 : Math.max(1, (context.nowMs() - sinceMs) / 1000);
    }

    /** The age of the newest verified point; without one, that of the timeline. */
    public long verifiedAgeSeconds() {
        return secondsSince(verifiedMs);
    }

    private long secondsSince(long timeMs) {
        return Math.max(0, context.clock().wallTimeMs() - timeMs) / 1000;
    }

    public long failureCount() {
        return failureCount.get();
    }

    public long gapCount() {
        return gapCount.get();
    }

    /** Why nothing is written, if the target belongs to another cluster, has lost the timeline, or needs a key. */
    public Optional<RefusedTargetException> refusal() {
        return Optional.ofNullable(refusal);
    }

    /** @param head null if it cannot be restored */
    void setHead(@Nullable Point head) {
        if (head != null) {
            revision = head.revision();
        } else if (isHeadRestorable) { // the store may have been idle until now
            unrestorableSinceMs = context.journal().oldestAtMs().orElse(context.nowMs());
        }
        isHeadRestorable = head != null;
    }

    /** A store that has not changed since a verification was verified as it was at that time. */
    void setVerifications(Timeline timeline, List<BackupFile.Verification> verifications, Point newest) {
        verifiedMs = verifications.stream()
                .mapToLong(each -> each.point().index() >= newest.index()
                        ? each.verifiedAtMs()
                        : each.point().timeMs())
                .max()
                .orElse(timeline.isDescribed() ? timeline.createdAtMs() : verifiedMs);
    }

    long verifiedMs() {
        return verifiedMs;
    }

    void setVerifiedMs(long timeMs) {
        verifiedMs = timeMs;
    }

    /** @param files what the target should have, and has not */
    void onLoss(String files) {
        gapCount.incrementAndGet();
        LOG.atError()
                .addKeyValue("url", context.target().url())
                .log(
                        "the target of the backup has lost {}, so it gets a new base; check what deletes its files",
                        files);
    }

    void onRetentionSuccess() {
        retentionFailsSinceMs = NOT_FAILING;
    }

    void onRetentionFailure(Exception cause) {
        if (retentionFailsSinceMs == NOT_FAILING) {
            retentionFailsSinceMs = context.nowMs();
        }
        failureCount.incrementAndGet();
        (retentionFailingSeconds() > 1 ? LOG.atError() : LOG.atWarn())
                .addKeyValue("url", context.target().url())
                .setCause(cause instanceof IOException ? null : cause)
                .log("cannot merge or delete old files of the backup, and will try again: {}", cause.getMessage());
    }

    void onGap(Point before, Point after) {
        gapCount.incrementAndGet();
        LOG.atWarn()
                .addKeyValue("url", context.target().url())
                .addKeyValue("after-revision", before.revision())
                .addKeyValue("before-revision", after.revision())
                .log("the backup has a gap: no member had these changes any more, so it goes on with a new base");
    }

    void onSuccess() {
        refusal = null;
        if (context.target().disagrees() && !hasReportedClock) {
            LOG.atWarn()
                    .addKeyValue("url", context.target().url())
                    .addKeyValue("ahead-seconds", context.target().offsetMs() / 1000)
                    .log("the clocks of this member and of the backup's target disagree, so no restore can choose these"
                            + " changes by their time; set the clock that is wrong");
        }
        hasReportedClock = context.target().disagrees();
        if (isFailing && isHeadRestorable) {
            isFailing = false;
            LOG.atInfo().addKeyValue("url", context.target().url()).log("the backup works again");
        }
    }

    void onFailure(Exception cause) {
        failureCount.incrementAndGet();
        boolean wasRefused = refusal != null;
        refusal = cause instanceof RefusedTargetException refused ? refused : null;
        revision = isTimelineLost() ? 0 : revision;
        if (context.nowMs() >= nextLogMs || (refusal != null && !wasRefused)) {
            isFailing = true;
            nextLogMs = context.nowMs() + LOG_INTERVAL_MS;
            boolean isExpected = cause instanceof IOException
                    || cause instanceof UncheckedIOException
                    || cause instanceof BackendException;
            (refusal != null ? LOG.atError() : LOG.atWarn())
                    .addKeyValue("url", context.target().url())
                    .setCause(isExpected ? null : cause)
                    .log("cannot write the backup, and will try again: {}", cause.getMessage());
        }
    }
}
