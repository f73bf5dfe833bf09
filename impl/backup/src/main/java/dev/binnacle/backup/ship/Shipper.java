package dev.binnacle.backup.ship;

import dev.binnacle.backup.format.BackupFile;
import dev.binnacle.backup.format.FileKind;
import dev.binnacle.backup.format.IoFutures;
import dev.binnacle.backup.format.Point;
import dev.binnacle.backup.format.TimelineFolder;
import dev.binnacle.store.Invariant;
import java.io.IOException;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps a backup up to date. Each member has one, and one thread calls {@link #round} again and again. That thread may
 * wait for the target as long as it likes: the store never waits for it.
 *
 * <p>The leader writes a file in each interval. The others ask it how far it has come, and one of them writes in its
 * place when the target gets no file for some intervals. The members need not agree on that; see {@link ChangeChain}.
 * {@link ShippingState} has the states, and only {@link #become} changes them.
 */
public final class Shipper {
    private static final Logger LOG = LoggerFactory.getLogger(Shipper.class);

    private static final long ROUND_MS = 1_000;
    private static final long QUICK_ROUND_MS = 200;
    private static final long ASK_INTERVAL_MS = 10_000;

    private final ShippingContext context;
    private final Executor slowExecutor;
    private final TimelineChooser chooser;
    private final SurveySchedule surveys;
    private final ShippingStatus status;
    private final StallTimer stall;
    private final long intervalMs;

    /** After this time without progress, a member that does not lead looks at the target, and then writes itself. */
    private final long takeOverMs;

    /** A member that lacks the next changes leaves the others this long to write them. */
    private final long gapMs;

    private ShippingState state = ShippingState.SEARCHING;
    private @Nullable TimelineWriter timeline; // null only while searching or refused
    private @Nullable CompletableFuture<byte[]> question;
    private @Nullable CompletableFuture<Boolean> keyQuestion;
    private volatile byte[] report = {};
    private long nextFileMs;
    private long nextQuestionMs;

    /**
     * @param slowExecutor for bases, hashes, merging and retention
     * @param random must be thread-safe, and secure if the files are encrypted
     */
    public Shipper(
            BackupSource source,
            ShippingSetup setup,
            ShippingClock clock,
            Executor slowExecutor,
            RandomGenerator random) {
        this.context = new ShippingContext(source, setup, clock, random, new ClockedTarget(setup.target(), clock));
        this.slowExecutor = slowExecutor;
        this.chooser = new TimelineChooser(context);
        this.surveys = new SurveySchedule(context);
        this.status = new ShippingStatus(context);
        this.intervalMs = setup.policy().interval().toMillis();
        long patienceMs = 2 * Math.max(ROUND_MS, intervalMs) + ROUND_MS;
        this.takeOverMs = patienceMs + random.nextInt((int) ROUND_MS);
        this.gapMs = 2 * patienceMs + ROUND_MS;
        this.stall = new StallTimer(clock::nowMs);
        this.nextFileMs = clock.nowMs();
        this.nextQuestionMs = nextFileMs;
    }

    public ShippingStatus status() {
        return status;
    }

    /** The answer to {@link BackupSource#askLeader}. Any thread may call this. */
    public byte[] report() {
        return report;
    }

    /** Does what is due, and returns the time until the next round. It throws nothing: no backup may end a member. */
    public Duration round() {
        return round(false);
    }

    /** Writes what the target lacks, without waiting for another member. */
    public void lastRound() {
        round(true);
    }

    /** The store has got another history, so the next round begins another timeline. */
    public void leaveTimeline() {
        if (timeline != null) {
            LOG.atWarn()
                    .addKeyValue("timeline", timeline.folder().timeline().number())
                    .log("the backup has changes that this cluster lacks, so its timeline is not continued");
            chooser.onFork(timeline.folder().timeline());
        }
        become(ShippingState.SEARCHING);
        surveys.requestNow();
    }

    /** Ends the upload of a base. */
    public void close() {
        become(ShippingState.SEARCHING);
    }

    private void become(ShippingState next) {
        Invariant.check(
                state.mayBecome(next), "the shipper makes only the listed moves", state.ordinal(), next.ordinal());
        if (timeline != null && !next.hasTimeline()) {
            timeline.bases().cancel();
            timeline = null;
            stall.reset();
        }
        if (timeline != null && next == ShippingState.FOLLOWING && state != next) {
            timeline.onRoleChange();
        }
        state = next;
    }

    private Duration round(boolean isLast) {
        long startMs = context.nowMs();
        long pauseMs = ROUND_MS;
        try {
            Point newest = context.source().isReady() ? context.journal().newest() : null;
            pauseMs = newest == null ? awaitData() : work(newest, isLast);
            publish();
            if (state != ShippingState.REFUSED) {
                status.onSuccess();
            }
        } catch (IOException | RuntimeException e) {
            if (e instanceof RefusedTargetException) {
                become(ShippingState.REFUSED);
            } else if (state == ShippingState.WRITING) {
                become(ShippingState.CHECKING); // the file may have arrived, or another member may write now
            }
            surveys.onFailure(state == ShippingState.REFUSED);
            publish();
            status.onFailure(e);
        }
        return Duration.ofMillis(Math.max(0, pauseMs - (context.nowMs() - startMs)));
    }

    private long awaitData() {
        stall.reset();
        return QUICK_ROUND_MS;
    }

    private void publish() {
        BackupFile.Changes head = timeline == null ? null : timeline.restorableHead();
        BackupFile.Base base = timeline == null ? null : timeline.bases().usable();
        status.setHead(head == null ? null : head.point());
        report = timeline == null || head == null || base == null || state != ShippingState.WRITING
                ? new byte[0]
                : new LeaderReport(timeline.folder().timeline().name(), head, base, status.verifiedMs()).encode();
    }

    private boolean isWriter() {
        return context.source().isLeader() || state == ShippingState.STANDING_IN;
    }

    /** A target that fails may also have failed for the other members, so they get their whole time again. */
    private <T> T readTarget(IoFutures.Task<T> read) throws IOException {
        try {
            return read.run();
        } catch (IOException | RuntimeException e) {
            stall.reset();
            throw e;
        }
    }

    private long work(Point newest, boolean isLast) throws IOException {
        boolean isLeader = context.source().isLeader();
        if (isLeader && (state == ShippingState.FOLLOWING || state == ShippingState.STANDING_IN)) {
            become(ShippingState.CHECKING);
            surveys.requestNow();
        } else if (!isLeader && state == ShippingState.WRITING) {
            become(ShippingState.FOLLOWING);
        }
        boolean hasAsked = !isLeader && listenToLeader(newest);
        boolean isSurveyDue = state == ShippingState.SEARCHING
                || surveys.isDue(isWriter(), timeline != null && timeline.restorableHead() != null, newest);
        if (isSurveyDue) {
            survey(newest);
        }
        TimelineWriter current = timeline;
        if (current == null) {
            return state == ShippingState.SEARCHING && !isLast ? createTimeline() : ROUND_MS;
        }
        current.keepHouse(isWriter() && !isLast);
        if (isLast || (isSurveyDue && state != ShippingState.FOLLOWING) || needsCheck(current, newest)) {
            check(current, newest);
        }
        if (state == ShippingState.BEHIND || state == ShippingState.SEARCHING) {
            return ROUND_MS;
        }
        long pauseMs = isLast ? finish(current, newest) : write(current, newest);
        return hasAsked ? Math.min(pauseMs, QUICK_ROUND_MS) : pauseMs;
    }

    private long createTimeline() throws IOException {
        if (!context.source().isLeader() && stall.elapsedMs() < gapMs + takeOverMs) {
            return ROUND_MS;
        }
        if (!context.setup().key().encrypts() && !maySkipEncryption()) {
            return QUICK_ROUND_MS;
        }
        chooser.create();
        return 0;
    }

    /** An empty target does not tell that the backup is meant to be encrypted. False until the others have answered. */
    private boolean maySkipEncryption() throws RefusedTargetException {
        CompletableFuture<Boolean> answer =
                keyQuestion == null ? context.source().askPeersForKey() : keyQuestion;
        boolean isDone = answer.isDone();
        keyQuestion = isDone ? null : answer;
        if (isDone && answer.join()) {
            throw TimelineChooser.lackOfKey("another member encrypts the backup");
        }
        return isDone;
    }

    /** Reads what else may have changed in the target. */
    private void survey(Point newest) throws IOException {
        surveys.onSurvey(newest);
        if (timeline == null) {
            // The first request is as slow for the leader, so it is no reason to begin a timeline in its place.
            stall.pause();
        }
        Optional<TimelineFolder> folder = readTarget(chooser::find);
        stall.resume();
        if (timeline == null || !folder.equals(Optional.of(timeline.folder()))) {
            become(ShippingState.SEARCHING);
        }
        if (folder.isEmpty()) {
            return;
        }
        if (timeline == null) {
            timeline = new TimelineWriter(context, folder.get(), chooser, status, slowExecutor);
            stall.reset();
            become(ShippingState.CHECKING);
        }
        if (chooser.lacksDescription(folder.get())) {
            timeline.onDescriptionMissing();
        }
        if (!timeline.bases().find() && isWriter()) {
            status.onLoss("its newest base");
        }
        status.setVerifications(folder.get().timeline(), folder.get().list(FileKind.VERIFICATIONS), newest);
    }

    /** Takes the answer of the leader, and asks again if changes wait. Returns whether it has asked. */
    private boolean listenToLeader(Point newest) throws IOException {
        CompletableFuture<byte[]> asked = question;
        boolean asks = asked == null
                && (context.nowMs() >= nextQuestionMs
                        || context.journal().oldestAtMs().isPresent());
        if (asks) {
            asked = context.source().askLeader();
            nextQuestionMs = context.nowMs() + ASK_INTERVAL_MS;
        }
        question = asked != null && !asked.isDone() && context.nowMs() < nextQuestionMs ? asked : null;
        if (asked != null && asked.isDone() && !asked.isCompletedExceptionally() && timeline != null) {
            Optional<LeaderReport> answer = LeaderReport.decode(asked.join());
            if (answer.isPresent()) {
                follow(timeline, answer.get(), newest);
            }
        }
        return asks && question != null;
    }

    private void follow(TimelineWriter current, LeaderReport leader, Point newest) throws IOException {
        if (!leader.timeline().equals(current.folder().timeline().name())) {
            surveys.requestSoon();
            return;
        }
        ChangeChain.Relation relation = current.chain().follow(leader.head(), newest);
        BackupFile.Changes head = current.chain().head();
        if (relation == ChangeChain.Relation.FORKED
                || (head != null && head.point().index() > leader.head().point().index())) {
            return;
        }
        current.bases().adopt(leader.base());
        status.setVerifiedMs(leader.verifiedMs());
        if (relation != ChangeChain.Relation.UNCHANGED) {
            stall.reset();
        }
        become(ShippingState.FOLLOWING);
    }

    /** Whether the head is not known well enough for what this member does next. */
    private boolean needsCheck(TimelineWriter current, Point newest) {
        BackupFile.Changes head = current.chain().head();
        boolean hasChanges = head == null || head.point().index() < newest.index();
        if (!hasChanges && state != ShippingState.BEHIND) {
            stall.reset();
        }
        return switch (state) {
            case WRITING -> false;
            case FOLLOWING -> hasChanges && (head == null || stall.elapsedMs() >= takeOverMs);
            case STANDING_IN -> hasChanges && context.nowMs() >= nextFileMs;
            default -> true;
        };
    }

    /** Finds the head in the target, and with it the next state. */
    private void check(TimelineWriter current, Point newest) throws IOException {
        ChangeChain.Relation relation = readTarget(() -> current.chain().follow(newest));
        boolean isUnchanged = relation == ChangeChain.Relation.UNCHANGED;
        if (!isUnchanged) {
            stall.reset();
        }
        if (relation == ChangeChain.Relation.SHRUNK) {
            surveys.requestNow();
            become(ShippingState.SEARCHING); // it may have lost the whole timeline
            throw new IOException("the target has lost its newest changes; check what deletes its files");
        }
        if (relation == ChangeChain.Relation.FORKED) {
            leaveTimeline();
        } else if (relation == ChangeChain.Relation.AHEAD) {
            become(ShippingState.BEHIND);
        } else {
            boolean standsIn = isUnchanged && (state == ShippingState.STANDING_IN || stall.elapsedMs() >= takeOverMs);
            become(
                    context.source().isLeader()
                            ? ShippingState.WRITING
                            : standsIn ? ShippingState.STANDING_IN : ShippingState.FOLLOWING);
        }
    }

    private long write(TimelineWriter current, Point newest) throws IOException {
        if (isWriter()) {
            current.describeIfDue();
        }
        BackupFile.Changes head = current.chain().head();
        if (head == null || !context.source().continueAfter(head.point())) {
            return isWriter() ? startRun(current, newest) : ROUND_MS;
        }
        boolean hasMore = false;
        if (isWriter()
                && newest.index() > head.point().index()
                && (context.nowMs() >= nextFileMs || context.journal().isHalfFull())) {
            long startMs = context.nowMs();
            hasMore = current.chain().shipNext(newest);
            nextFileMs = hasMore ? startMs : startMs + intervalMs - intervalMs / 20;
            stall.reset();
        }
        current.advance(isWriter(), newest);
        if (current.restorableHead() != null) {
            chooser.remember(current.folder());
        }
        return hasMore ? 0 : current.isStarting() ? QUICK_ROUND_MS : Math.min(ROUND_MS, intervalMs);
    }

    /** Begins the first run of changes, or the next one after a gap, unless another member has the missing changes. */
    private long startRun(TimelineWriter current, Point newest) throws IOException {
        BackupFile.Changes before = current.chain().head();
        long patienceMs = before == null ? 0 : gapMs + (state == ShippingState.STANDING_IN ? takeOverMs : 0);
        if (state == ShippingState.WRITING) {
            become(ShippingState.WITHOUT_CHANGES);
        }
        if (stall.elapsedMs() >= patienceMs && current.bases().startRun()) {
            stall.reset();
            if (before != null) {
                status.onGap(before.point(), newest);
            }
        }
        return current.bases().isBusy() ? QUICK_ROUND_MS : ROUND_MS;
    }

    private long finish(TimelineWriter current, Point newest) throws IOException {
        BackupFile.Changes head = current.chain().head();
        if (head != null && context.source().continueAfter(head.point())) {
            boolean hasMore = newest.index() > head.point().index();
            if (hasMore) {
                current.describeIfDue();
            }
            while (hasMore) {
                hasMore = current.chain().shipNext(newest) && context.journal().oldestIndex() <= newest.index();
            }
            current.advance(false, newest);
            if (isWriter()) {
                current.writeHeartbeat();
            }
        }
        return 0;
    }
}
