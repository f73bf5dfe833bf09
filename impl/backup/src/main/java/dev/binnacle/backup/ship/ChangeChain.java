package dev.binnacle.backup.ship;

import dev.binnacle.backup.format.BackupFile;
import dev.binnacle.backup.format.EffectCodec;
import dev.binnacle.backup.format.EffectWriter;
import dev.binnacle.backup.format.FileKind;
import dev.binnacle.backup.format.Point;
import dev.binnacle.backup.format.SealedChanges;
import dev.binnacle.backup.format.TimelineFolder;
import dev.binnacle.store.FixedSizes;
import dev.binnacle.store.MvccKeyValue;
import java.io.IOException;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The files of changes in one timeline. Its head is the newest one that is in the history of this member. Every member
 * computes the same effects from the same committed entries, so any of them can write the next file, and it does no
 * harm if two do.
 */
final class ChangeChain {
    /** A member that catches up shows its progress to the others after this many parts. */
    private static final int PARTS_PER_FILE = 16;

    private final ShippingContext context;
    private final TimelineFolder folder;
    private final Consumer<SealedChanges> onWritten;
    private final EffectCodec buffer = new EffectCodec();
    private BackupFile.@Nullable Changes head;
    private long sizeBytes;

    // The target was at this index before the read began.
    private @Nullable CompletableFuture<Long> read;
    private long aheadIndex;

    /** How the target relates to this member. */
    enum Relation {
        UNCHANGED,
        /** Another member has written files, and one of them is the head now. */
        FOLLOWED,
        /** It has changes that this member has still to apply. */
        AHEAD,
        /** It has changes that are not in the history of this cluster. */
        FORKED,
        /** It no longer has the head, which is unknown now. */
        SHRUNK
    }

    ChangeChain(ShippingContext context, TimelineFolder folder, Consumer<SealedChanges> onWritten) {
        this.context = context;
        this.folder = folder;
        this.onWritten = onWritten;
    }

    TimelineFolder folder() {
        return folder;
    }

    /** Null if none is known. */
    BackupFile.@Nullable Changes head() {
        return head;
    }

    /** The sum of the files that have become the head. */
    long sizeBytes() {
        return sizeBytes;
    }

    /** Looks for the last file in the target. */
    Relation follow(Point newest) throws IOException {
        Optional<BackupFile.Changes> last = head == null
                ? Optional.empty()
                : folder.last(FileKind.CHANGES, head.point().index());
        if (last.isEmpty()) {
            last = folder.newestChanges();
        }
        if (head != null
                && last.map(file -> file.point().index()).orElse(-1L)
                        < head.point().index()) {
            head = null;
            return Relation.SHRUNK;
        }
        Relation relation = last.isEmpty() ? Relation.UNCHANGED : follow(last.get(), newest);
        if (relation != Relation.AHEAD) {
            read = null;
            return relation;
        }
        return hasGoneBack(last.orElseThrow().point().index(), newest) ? Relation.FORKED : relation;
    }

    /** Takes a file that is known to be in the target as the head, if it is a later one of this history. */
    Relation follow(BackupFile.Changes file, Point newest) throws IOException {
        if (head != null && file.point().index() <= head.point().index()) {
            return Relation.UNCHANGED;
        }
        if (file.point().index() > newest.index()) {
            return Relation.AHEAD;
        }
        if (!isInHistory(file, newest)) {
            return Relation.FORKED;
        }
        setHead(file);
        return Relation.FOLLOWED;
    }

    private boolean isInHistory(BackupFile.Changes file, Point newest) throws IOException {
        Point point = file.point();
        if (point.revision() > newest.revision()
                || (point.index() == newest.index() && point.revision() != newest.revision())) {
            return false;
        }
        long own = file.fingerprint() == 0 ? 0 : fingerprintOf(point);
        return own == 0 || own == file.fingerprint();
    }

    private long fingerprintOf(Point point) throws IOException {
        MvccKeyValue record = context.source().firstRecordOf(point.revision());
        return record == null ? 0 : folder.key().fingerprint(record);
    }

    /** Only committed entries are shipped. If the cluster has committed fewer, it runs on older copies of its data. */
    private boolean hasGoneBack(long targetIndex, Point newest) {
        if (read != null
                && read.isDone()
                && !read.isCompletedExceptionally()
                && Math.max(read.join(), newest.index()) < aheadIndex) {
            return true;
        }
        if (read == null || read.isDone()) {
            aheadIndex = targetIndex;
            read = context.source().readIndex();
        }
        return false;
    }

    /** Writes the next file. Returns whether changes through {@code newest} still wait. */
    boolean shipNext(Point newest) throws IOException {
        BackupFile.Changes last = Objects.requireNonNull(head);
        int partBytes = context.policy().partBytes();
        EffectWriter writer = new EffectWriter(folder, newest.index(), partBytes, buffer, context.random());
        BooleanSupplier isFull = () -> writer.sizeBytes() >= (long) FixedSizes.choose(PARTS_PER_FILE, 2) * partBytes;
        try {
            Point end = context.journal().copy(last.point(), newest.index(), context.target()::check, writer, isFull);
            if (end.index() == last.point().index()) {
                return true; // a newer point has just replaced that one
            }
            finish(
                    writer,
                    new BackupFile.Changes(
                            end,
                            writer.sizeBytes(),
                            last.point().index(),
                            last.startIndex(),
                            fingerprintOf(end),
                            false));
            return context.journal().oldestIndex() <= newest.index();
        } catch (IOException | RuntimeException e) {
            writer.discard(e);
            throw e;
        }
    }

    /** Begins an unbroken run of changes: the first, or one after a gap. It needs a base. */
    void startAt(Point point) throws IOException {
        finish(
                new EffectWriter(folder, point.index(), context.policy().partBytes(), buffer, context.random()),
                BackupFile.Changes.startAt(point, fingerprintOf(point)));
    }

    private void finish(EffectWriter writer, BackupFile.Changes file) throws IOException {
        onWritten.accept(new SealedChanges(file, writer.finish(file)));
        setHead(file);
    }

    private void setHead(BackupFile.Changes file) {
        head = file;
        sizeBytes += file.sizeBytes();
        context.journal().release(file.point());
    }
}
