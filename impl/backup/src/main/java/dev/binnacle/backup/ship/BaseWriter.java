package dev.binnacle.backup.ship;

import dev.binnacle.backup.format.BackupFile;
import dev.binnacle.backup.format.FileKind;
import dev.binnacle.backup.format.IoFutures;
import dev.binnacle.backup.format.Point;
import dev.binnacle.store.FixedSizes;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Writes the bases of a timeline, one at a time. Only the thread of the {@link Shipper} calls it. */
final class BaseWriter {
    private static final Logger LOG = LoggerFactory.getLogger(BaseWriter.class);

    /**
     * Changes of this many parts, or of the size of the base if that is more, make a restore slow enough for a base.
     */
    private static final int PARTS_PER_BASE_MIN = 256;

    private static final long RETRY_MS_MIN = 1_000;
    private static final long RETRY_MS_MAX = 600_000;

    private final ShippingContext context;
    private final ChangeChain chain;
    private final Executor executor;
    private Phase phase = new Idle();
    private BackupFile.@Nullable Base base;
    private long baseAtMs; // on the monotonic clock, so that a wall clock that jumps causes no bases
    private long chainBytesAtBase;
    private long nextAttemptMs;
    private long retryMs = RETRY_MS_MIN;
    private long openedAtMs;
    private boolean isPostponed;

    private sealed interface Phase {}

    private record Idle() implements Phase {}

    private record Opening(CompletableFuture<BackupSource.Snapshot> snapshot) implements Phase {}

    private record Uploading(CompletableFuture<BackupFile.Base> base) implements Phase {}

    BaseWriter(ShippingContext context, ChangeChain chain, Executor executor) {
        this.context = context;
        this.chain = chain;
        this.executor = executor;
        this.nextAttemptMs = context.nowMs();
    }

    /** The newest base, if the head can be restored with it. */
    BackupFile.@Nullable Base usable() {
        BackupFile.Changes head = chain.head();
        return base != null && head != null && base.point().index() >= head.startIndex() ? base : null;
    }

    boolean isBusy() {
        return !(phase instanceof Idle);
    }

    /** Learns of the bases that other members have written. Returns false if the newest one is gone. */
    boolean find() throws IOException {
        List<BackupFile.Base> listed = new ArrayList<>();
        chain.folder().forEach(FileKind.BASES, base == null ? 0 : base.point().index(), listed::add);
        BackupFile.Base known = base;
        if (known != null && listed.stream().noneMatch(each -> each.name().equals(known.name()))) {
            base = null;
        }
        listed.forEach(this::adopt);
        return known == null || base != null;
    }

    /** Takes a base that is known to be in the target as the newest one, unless a newer one is known. */
    void adopt(BackupFile.Base other) {
        if (base == null
                || other.point().index() > base.point().index()
                || (other.point().index() == base.point().index()
                        && other.point().timeMs() > base.point().timeMs()
                        && other.point().timeMs() <= context.clock().wallTimeMs())) {
            setBase(
                    other,
                    context.nowMs()
                            - Math.abs(
                                    context.clock().wallTimeMs() - other.point().timeMs()));
        }
    }

    private void setBase(BackupFile.Base newest, long atMs) {
        base = newest;
        baseAtMs = atMs;
        chainBytesAtBase = chain.sizeBytes();
    }

    /** Makes the next base due, because the changes since the last one are not complete. */
    void replaceSoon() {
        baseAtMs = context.nowMs() - context.policy().idleBaseIntervalMs();
    }

    /** Begins a run of changes, with a base. Returns false while the state for it is being opened. */
    boolean startRun() throws IOException {
        if (phase instanceof Uploading) {
            cancel();
        }
        BackupSource.Snapshot snapshot = takeSnapshot();
        if (snapshot == null) {
            return false;
        }
        BackupFile.Changes head = chain.head();
        try {
            if (head != null && snapshot.point().index() <= head.point().index()) {
                snapshot.contents().close(); // it was opened for an ordinary base
                return false;
            }
            chain.startAt(snapshot.point());
        } catch (IOException | RuntimeException e) {
            snapshot.contents().close();
            delay();
            throw e;
        }
        upload(snapshot);
        return true;
    }

    private void upload(BackupSource.Snapshot snapshot) {
        phase = new Uploading(BaseUpload.start(context, chain.folder(), snapshot, executor));
    }

    private BackupSource.@Nullable Snapshot takeSnapshot() throws IOException {
        if (phase instanceof Idle && context.nowMs() >= nextAttemptMs) {
            phase = new Opening(context.source().openSnapshot());
            openedAtMs = context.nowMs();
        }
        if (!(phase instanceof Opening opening) || !opening.snapshot.isDone()) {
            return null;
        }
        BackupSource.Snapshot snapshot = finish(opening.snapshot);
        return new BackupSource.Snapshot(context.target().check(snapshot.point()), snapshot.contents());
    }

    /**
     * Takes the result of finished work, and begins a base that is due if {@code mayBegin}.
     *
     * @return whether a base was finished
     */
    boolean advance(boolean mayBegin, Point newest) throws IOException {
        if (phase instanceof Uploading uploading) {
            if (uploading.base.isDone()) {
                onWritten(finish(uploading.base));
                return true;
            }
        } else if (phase instanceof Opening || (mayBegin && needsBase(newest))) {
            BackupSource.Snapshot snapshot = takeSnapshot();
            if (snapshot != null) {
                uploadOrPostpone(snapshot);
            }
        }
        return false;
    }

    /**
     * The name of a base cannot say that its time is late. So a base from a leader that was paused and replaced would
     * pair an old state with a new time, and a restore would take that for a clock that was set back. A backup without
     * a usable base cannot be restored at all, so it takes any state.
     */
    private void uploadOrPostpone(BackupSource.Snapshot snapshot) {
        isPostponed = snapshot.point().timing() == Point.Timing.LATE && usable() != null;
        if (isPostponed) {
            snapshot.contents().close();
            LOG.info("the next base of the backup waits until this member knows that it has all changes");
        } else {
            upload(snapshot);
        }
    }

    private boolean needsBase(Point newest) throws IOException {
        boolean isWaiting = isPostponed && usable() != null && !context.source().isCurrent();
        if (isWaiting || context.nowMs() < nextAttemptMs || !isDue(newest)) {
            return false;
        }
        find();
        return isDue(newest);
    }

    private boolean isDue(Point newest) {
        BackupFile.Base last = usable();
        ShippingPolicy policy = context.policy();
        long ageMs = context.nowMs() - baseAtMs;
        if (last == null || ageMs >= policy.idleBaseIntervalMs()) {
            return true;
        }
        long changesBytesMax =
                Math.max((long) FixedSizes.choose(PARTS_PER_BASE_MIN, 4) * policy.partBytes(), last.sizeBytes());
        return newest.index() > last.point().index()
                && (ageMs >= policy.baseInterval().toMillis()
                        || chain.sizeBytes() - chainBytesAtBase >= changesBytesMax);
    }

    private void onWritten(BackupFile.Base written) {
        setBase(written, openedAtMs);
        retryMs = RETRY_MS_MIN;
        LOG.atInfo()
                .addKeyValue("revision", written.point().revision())
                .addKeyValue("size-bytes", written.sizeBytes())
                .addKeyValue("took", (context.nowMs() - openedAtMs) + "ms")
                .log("wrote a base of the backup");
    }

    private <T> T finish(CompletableFuture<T> finished) throws IOException {
        phase = new Idle();
        if (finished.isCompletedExceptionally()) {
            delay();
        }
        return IoFutures.await(finished);
    }

    /** The longer an attempt takes, the less often it is made. */
    private void delay() {
        nextAttemptMs = context.nowMs() + retryMs;
        retryMs = Math.min(RETRY_MS_MAX, Math.max(retryMs, 4 * (context.nowMs() - openedAtMs)));
    }

    void cancel() {
        switch (phase) {
            case Uploading uploading -> uploading.base.cancel(false);
            case Opening opening -> {
                var _ = opening.snapshot.thenAccept(
                        snapshot -> snapshot.contents().close());
            }
            case Idle _ -> {}
        }
        phase = new Idle();
    }
}
