package dev.binnacle.backup.ship;

import dev.binnacle.backup.format.BackupFile;
import dev.binnacle.backup.format.FileKind;
import dev.binnacle.backup.format.Point;
import dev.binnacle.backup.format.TimelineFolder;
import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.Executor;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps a backup up to date. Each member has one, and one thread calls {@link #round} again and again. That thread may
 * wait for the target as long as it likes: the store never waits for it.
 *
 * <p>The leader writes a file each second. The others follow the files in the target, and one of them writes in its
 * place when none has come for some seconds. The members need not agree on that; see {@link ChangeChain}.
 */
public final class Shipper {
    private static final Logger LOG = LoggerFactory.getLogger(Shipper.class);

    private static final long ROUND_MS = 1_000;
    private static final long QUICK_ROUND_MS = 200;
    private static final long SURVEY_MS = 10_000;

    /** After this time without progress, a member that does not write looks for new files, and then writes itself. */
    private static final long FOLLOW_MS = 1_500;

    private static final long TAKE_OVER_MS = 3_000;

    /** A member that lacks the next changes leaves the others this long to write them. */
    private static final long GAP_MS = 7_000;

    private final ShippingContext context;
    private final Executor slowExecutor;
    private final TimelineChooser chooser;
    private final ShippingStatus status;
    private final long takeOverMs;
    private @Nullable Current current;
    private long nextSurveyMs;
    private long progressMs; // since then, changes have waited for a target that answers
    private boolean hasWrittenHead;
    private boolean hasTakenOver;
    private boolean isAhead;

    private record Current(ChangeChain chain, SlowWork slowWork) {}

    /**
     * @param slowExecutor for bases, hashes and retention
     * @param random must be thread-safe, and secure if the files are encrypted
     */
    public Shipper(
            BackupSource source,
            ShippingSetup setup,
            ShippingClock clock,
            Executor slowExecutor,
            RandomGenerator random) {
        this.context = new ShippingContext(source, setup, clock, random);
        this.slowExecutor = slowExecutor;
        this.chooser = new TimelineChooser(context);
        this.status = new ShippingStatus(context);
        this.takeOverMs = TAKE_OVER_MS + random.nextInt((int) ROUND_MS);
        this.nextSurveyMs = clock.nowMs();
        this.progressMs = nextSurveyMs;
    }

    public ShippingStatus status() {
        return status;
    }

    /** Does what is due, and returns the time until the next round. It throws nothing: no backup may end a member. */
    public Duration round() {
        return round(false);
    }

    /** Writes what the target lacks, without waiting for another member. */
    public void lastRound() {
        round(true);
    }

    /** Ends the upload of a base. */
    public void close() {
        setTimeline(null);
    }

    private Duration round(boolean isLast) {
        long startMs = context.nowMs();
        long intervalMs = ROUND_MS;
        try {
            Point newest = context.source().isReady() ? context.journal().newest() : null;
            intervalMs = newest == null ? awaitData() : work(newest, isLast);
            status.setHead(restorableHead());
            status.onSuccess();
        } catch (IOException | RuntimeException e) {
            hasWrittenHead = false;
            status.setHead(restorableHead());
            status.onFailure(e);
        }
        return Duration.ofMillis(Math.max(0, intervalMs - (context.nowMs() - startMs)));
    }

    private long awaitData() {
        progressMs = context.nowMs();
        return QUICK_ROUND_MS;
    }

    private @Nullable Point restorableHead() {
        BackupFile.Changes head = current == null || !current.slowWork.hasBase() ? null : current.chain.head();
        return head == null ? null : head.point();
    }

    private boolean isWriter() {
        return hasTakenOver || context.source().isLeader();
    }

    private long stalledMs() {
        return context.nowMs() - progressMs;
    }

    private long work(Point newest, boolean isLast) throws IOException {
        if (current == null || context.nowMs() >= nextSurveyMs) {
            survey(newest);
        }
        if (current == null) {
            if (!isLast && (isWriter() || stalledMs() >= GAP_MS + takeOverMs)) {
                chooser.create();
                hasTakenOver = !context.source().isLeader();
                return 0;
            }
            return ROUND_MS;
        }
        SlowWork slowWork = current.slowWork;
        slowWork.deleteOldFiles(isWriter(), chooser.all());
        ChangeChain chain = current.chain;
        if (!follow(chain, newest, isLast)) {
            return ROUND_MS;
        }
        BackupFile.Changes head = chain.head();
        if (head == null || !context.source().continueAfter(head.point())) {
            return isLast ? ROUND_MS : startRun(chain, slowWork, newest);
        }
        boolean hasMore = false;
        if ((isWriter() || isLast) && newest.index() > head.point().index()) {
            hasMore = chain.shipNext(newest);
            hasWrittenHead = true;
            progressMs = context.nowMs();
        }
        slowWork.advance(isWriter() && !isLast, newest);
        return hasMore ? 0 : slowWork.hasBase() || !slowWork.isWaiting() ? ROUND_MS : QUICK_ROUND_MS;
    }

    /** Reads what else may have changed in the target. */
    private void survey(Point newest) throws IOException {
        TimelineFolder folder;
        try {
            folder = chooser.find().orElse(null);
        } catch (ForeignBackupException e) {
            setTimeline(null);
            throw e;
        } catch (IOException e) {
            progressMs = context.nowMs();
            throw e;
        }
        setTimeline(folder);
        if (current != null && folder != null) {
            current.slowWork.findBase();
            status.setVerifications(folder.timeline(), folder.list(FileKind.VERIFICATIONS), newest);
        }
        hasWrittenHead = false;
        nextSurveyMs = context.nowMs() + (restorableHead() == null ? ROUND_MS : SURVEY_MS);
    }

    private void setTimeline(@Nullable TimelineFolder folder) {
        if (current != null && !current.chain.folder().equals(folder)) {
            current.slowWork.cancel();
            current = null;
            progressMs = context.nowMs();
        }
        if (current == null && folder != null) {
            ChangeChain chain = new ChangeChain(context, folder);
            current = new Current(chain, new SlowWork(context, chain, slowExecutor));
            progressMs = context.nowMs();
        }
    }

    /** Finds the head, unless it is known well enough. Returns false if this member must write nothing now. */
    private boolean follow(ChangeChain chain, Point newest, boolean isLast) throws IOException {
        BackupFile.Changes head = chain.head();
        if (head != null && head.point().index() >= newest.index() && !isAhead) {
            progressMs = context.nowMs();
            return true;
        }
        if (!isLast
                && head != null
                && !isAhead
                && (isWriter() ? hasWrittenHead && !hasTakenOver : stalledMs() < FOLLOW_MS)) {
            return true;
        }
        long stalledSinceMs = progressMs;
        progressMs = context.nowMs(); // the time in which the target fails does not count
        ChangeChain.Relation relation = chain.follow(newest);
        isAhead = relation == ChangeChain.Relation.AHEAD;
        if (relation == ChangeChain.Relation.FORKED) {
            LOG.atWarn()
                    .addKeyValue("timeline", chain.folder().timeline().number())
                    .log("the backup has changes that this cluster lacks, so its timeline is not continued");
            chooser.onFork(chain.folder().timeline());
            setTimeline(null);
            return false;
        }
        if (relation == ChangeChain.Relation.UNCHANGED) {
            progressMs = stalledSinceMs;
            hasTakenOver = !context.source().isLeader() && (hasTakenOver || stalledMs() >= takeOverMs);
        } else {
            hasTakenOver = false;
        }
        return !isAhead;
    }

    private long startRun(ChangeChain chain, SlowWork slowWork, Point newest) throws IOException {
        hasWrittenHead = false;
        BackupFile.Changes before = chain.head();
        long patienceMs = before == null ? 0 : GAP_MS + (hasTakenOver ? takeOverMs : 0);
        if (!isWriter() || stalledMs() < patienceMs) {
            return ROUND_MS;
        }
        if (slowWork.startRun()) {
            progressMs = context.nowMs();
            if (before != null) {
                status.onGap(before.point(), newest);
            }
        }
        return slowWork.isWaiting() ? QUICK_ROUND_MS : ROUND_MS;
    }
}
