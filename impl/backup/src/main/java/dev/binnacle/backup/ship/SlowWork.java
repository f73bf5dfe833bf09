package dev.binnacle.backup.ship;

import dev.binnacle.backup.format.BackupFile;
import dev.binnacle.backup.format.FileKind;
import dev.binnacle.backup.format.Point;
import dev.binnacle.backup.format.StateHash;
import dev.binnacle.backup.format.TimelineFolder;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.Executor;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * What may take minutes, and so runs beside the shipping of changes, one thing at a time: bases, hashes and retention.
 * Only the thread of the {@link Shipper} calls it.
 */
final class SlowWork {
    private static final Logger LOG = LoggerFactory.getLogger(SlowWork.class);

    /** Changes of this size, or of that of the base if it is larger, make a restore slow enough for a new base. */
    private static final long CHANGES_PER_BASE_BYTES_MIN = 1L << 30;

    /** Hashes read a megabyte of the store a second, on average. */
    private static final long HASHED_BYTES_PER_MS = 1_000;

    private static final long HASH_INTERVAL_MS_MIN = 3_000;
    private static final long RETENTION_INTERVAL_MS_MAX = 600_000;
    private static final long RETRY_MS_MIN = 1_000;
    private static final long RETRY_MS_MAX = 600_000;

    private final ShippingContext context;
    private final ChangeChain chain;
    private final Executor executor;
    private BackupFile.@Nullable Base base;
    private long chainBytesAtBase;
    private long hashedIndex;
    private long nextBaseMs;
    private long nextHashMs;
    private long nextRetentionMs;
    private long retryMs = RETRY_MS_MIN;
    private long openedAtMs;

    // At most one of these is in progress, but a run of changes does not wait for a hash or for retention.
    private @Nullable CompletableFuture<BackupSource.Snapshot> opening;
    private @Nullable CompletableFuture<BackupFile.Base> upload;
    private @Nullable CompletableFuture<Optional<StateHash>> hashing;
    private @Nullable CompletableFuture<?> deleting;

    SlowWork(ShippingContext context, ChangeChain chain, Executor executor) {
        this.context = context;
        this.chain = chain;
        this.executor = executor;
        nextBaseMs = context.nowMs();
        nextHashMs = nextBaseMs;
        nextRetentionMs = nextBaseMs;
    }

    /** Learns of the bases that other members have written, and of those that are gone. */
    void findBase() throws IOException {
        List<BackupFile.Base> bases = chain.folder().list(FileKind.BASES);
        setBase(bases.isEmpty() ? null : bases.get(bases.size() - 1));
    }

    private void setBase(BackupFile.@Nullable Base newest) {
        if (base != null && !base.equals(newest)) {
            chainBytesAtBase = chain.sizeBytes();
        }
        base = newest;
    }

    /** Whether the head can be restored. */
    boolean hasBase() {
        BackupFile.Changes head = chain.head();
        return base != null && head != null && base.point().index() >= head.startIndex();
    }

    boolean isWaiting() {
        return opening != null || upload != null || hashing != null;
    }

    /** Begins a run of changes, with a base. Returns false while the state for it is being opened. */
    boolean startRun() throws IOException {
        if (upload != null) {
            upload.cancel(false);
            upload = null;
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
            delayBase();
            throw e;
        }
        upload = BaseUpload.start(context, chain.folder(), snapshot, executor);
        return true;
    }

    private BackupSource.@Nullable Snapshot takeSnapshot() throws IOException {
        if (opening == null && context.nowMs() >= nextBaseMs) {
            opening = context.source().openSnapshot();
            openedAtMs = context.nowMs();
        }
        CompletableFuture<BackupSource.Snapshot> opened = opening;
        if (opened == null || !opened.isDone()) {
            return null;
        }
        opening = null;
        return resultOfBase(opened);
    }

    /** Takes the results of finished work, and begins what is due if {@code isWriter}. */
    void advance(boolean isWriter, Point newest) throws IOException {
        if (upload != null && upload.isDone()) {
            finishBase(upload);
        }
        if (hashing != null && hashing.isDone()) {
            writeHash(hashing);
        }
        boolean isBusy = upload != null || (hashing != null && !hashing.isDone()) || deleting != null;
        if (opening != null || (isWriter && !isBusy && needsBase(newest))) {
            BackupSource.Snapshot snapshot = takeSnapshot();
            upload = snapshot == null ? null : BaseUpload.start(context, chain.folder(), snapshot, executor);
        } else if (isWriter
                && !isBusy
                && hashing == null
                && hasBase()
                && newest.index() > hashedIndex
                && context.nowMs() >= nextHashMs) {
            long intervalMs = context.source().sizeBytes() / HASHED_BYTES_PER_MS;
            nextHashMs = context.nowMs() + Math.max(HASH_INTERVAL_MS_MIN, intervalMs);
            hashing = run(context.source()::hash);
        }
    }

    private boolean needsBase(Point newest) throws IOException {
        if (context.nowMs() < nextBaseMs || !isBaseDue(newest)) {
            return false;
        }
        findBase();
        return isBaseDue(newest);
    }

    private boolean isBaseDue(Point newest) {
        if (base == null || !hasBase()) {
            return true;
        }
        long ageMs = Math.abs(context.clock().wallTimeMs() - base.point().timeMs());
        long changesBytes = chain.sizeBytes() - chainBytesAtBase;
        return newest.index() > base.point().index()
                && (ageMs >= context.policy().baseInterval().toMillis()
                        || changesBytes >= Math.max(CHANGES_PER_BASE_BYTES_MIN, base.sizeBytes()));
    }

    private void finishBase(CompletableFuture<BackupFile.Base> finished) throws IOException {
        upload = null;
        BackupFile.Base written = resultOfBase(finished);
        setBase(written);
        retryMs = RETRY_MS_MIN;
        hashedIndex = 0;
        nextHashMs = context.nowMs();
        LOG.atInfo()
                .addKeyValue("revision", written.point().revision())
                .addKeyValue("size-bytes", written.sizeBytes())
                .addKeyValue("took", (context.nowMs() - openedAtMs) + "ms")
                .log("wrote a base of the backup");
    }

    private <T> T resultOfBase(CompletableFuture<T> finished) throws IOException {
        if (finished.isCompletedExceptionally()) {
            delayBase();
        }
        return resultOf(finished);
    }

    /** The longer an attempt takes, the less often it is made. */
    private void delayBase() {
        nextBaseMs = context.nowMs() + retryMs;
        retryMs = Math.min(RETRY_MS_MAX, Math.max(retryMs, 4 * (context.nowMs() - openedAtMs)));
    }

    /** A hash comes after the changes through its point, so that it shows when the last of them are missing. */
    private void writeHash(CompletableFuture<Optional<StateHash>> finished) throws IOException {
        hashing = null;
        Optional<StateHash> hash = resultOf(finished);
        BackupFile.Changes head = chain.head();
        if (hash.isEmpty()
                || head == null
                || base == null
                || !hasBase()
                || hash.get().point().index() < base.point().index()) {
            return;
        }
        hashing = finished;
        if (hash.get().point().index() <= head.point().index()) {
            chain.folder().writeHash(hash.get(), base.point().index(), context.random());
            hashedIndex = hash.get().point().index();
            hashing = null;
        }
    }

    /** Also runs while nothing else works, because the target may be full. */
    void deleteOldFiles(boolean isWriter, List<TimelineFolder> timelines) throws IOException {
        CompletableFuture<?> deleted = deleting;
        if (deleted != null && deleted.isDone()) {
            deleting = null;
            resultOf(deleted);
        } else if (isWriter
                && deleted == null
                && opening == null
                && upload == null
                && context.nowMs() >= nextRetentionMs) {
            long retentionMs = context.policy().retention().toMillis();
            long oldestTimeMs = context.clock().wallTimeMs() - retentionMs;
            nextRetentionMs = context.nowMs() + Math.min(RETENTION_INTERVAL_MS_MAX, retentionMs / 2);
            deleting = run(() -> {
                Retention.apply(timelines, chain.folder(), oldestTimeMs);
                return true;
            });
        }
    }

    private interface Task<T> {
        T run() throws IOException;
    }

    private <T> CompletableFuture<T> run(Task<T> task) {
        return CompletableFuture.supplyAsync(
                () -> {
                    try {
                        return task.run();
                    } catch (IOException e) {
                        throw new CompletionException(e);
                    }
                },
                executor);
    }

    private static <T> T resultOf(CompletableFuture<T> finished) throws IOException {
        try {
            return finished.join();
        } catch (CompletionException e) {
            if (e.getCause() instanceof IOException cause) {
                throw cause;
            }
            throw e.getCause() instanceof RuntimeException cause ? cause : e;
        }
    }

    void cancel() {
        if (upload != null) {
            upload.cancel(false);
        }
        if (opening != null) {
            var unused = opening.thenAccept(snapshot -> snapshot.contents().close());
        }
    }
}
