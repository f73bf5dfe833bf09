package dev.binnacle.backup.ship;

import dev.binnacle.backup.format.BackupFile;
import dev.binnacle.backup.format.EffectCodec;
import dev.binnacle.backup.format.EffectWriter;
import dev.binnacle.backup.format.FileKind;
import dev.binnacle.backup.format.Point;
import dev.binnacle.backup.format.TimelineFolder;
import dev.binnacle.store.MvccKeyValue;
import java.io.IOException;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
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
        FORKED
    }

    ChangeChain(ShippingContext context, TimelineFolder folder) {
        this.context = context;
        this.folder = folder;
    }

    TimelineFolder folder() {
        return folder;
    }

    /** Null if none is known. */
    BackupFile.@Nullable Changes head() {
        return head;
    }

    /** The sum of the files that have become the head, and of those in between. */
    long sizeBytes() {
        return sizeBytes;
    }

    /** Looks for files after the head. */
    Relation follow(Point newest) throws IOException {
        List<BackupFile.Changes> later = head == null
                ? folder.newestChanges()
                : folder.listFrom(FileKind.CHANGES, head.point().index() + 1);
        List<BackupFile.Changes> applied = later.stream()
                .filter(file -> file.point().index() <= newest.index())
                .toList();
        if (!applied.isEmpty()) {
            BackupFile.Changes last = applied.get(applied.size() - 1);
            if (!isInHistory(last, newest)) {
                return Relation.FORKED;
            }
            applied.forEach(this::setHead);
        }
        if (applied.size() < later.size()) {
            return hasGoneBack(later.get(later.size() - 1).point().index()) ? Relation.FORKED : Relation.AHEAD;
        }
        read = null;
        return later.isEmpty() ? Relation.UNCHANGED : Relation.FOLLOWED;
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
    private boolean hasGoneBack(long targetIndex) {
        if (read != null && read.isDone() && !read.isCompletedExceptionally() && read.join() < aheadIndex) {
            return true;
        }
        if (read == null || read.isDone()) {
            aheadIndex = targetIndex;
            read = context.source().readIndex();
        }
        return false;
    }

    /** Writes the next file. Returns whether it was too large for all that waits. */
    boolean shipNext(Point newest) throws IOException {
        BackupFile.Changes last = Objects.requireNonNull(head);
        int partBytes = context.policy().partBytes();
        EffectWriter writer = new EffectWriter(folder, newest.index(), partBytes, buffer, context.random());
        BooleanSupplier isFull = () -> writer.sizeBytes() >= (long) PARTS_PER_FILE * partBytes;
        try {
            Point end = context.journal().copy(last.point(), newest.index(), writer, isFull);
            if (end.index() == last.point().index()) {
                return true; // a newer point has just replaced that one
            }
            BackupFile.Changes file = new BackupFile.Changes(
                    end, writer.sizeBytes(), last.point().index(), last.startIndex(), fingerprintOf(end));
            writer.finish(file);
            setHead(file);
            return file.sizeBytes() >= (long) PARTS_PER_FILE * partBytes;
        } catch (IOException | RuntimeException e) {
            writer.discard(e);
            throw e;
        }
    }

    /** Begins an unbroken run of changes: the first, or one after a gap. It needs a base. */
    void startAt(Point point) throws IOException {
        BackupFile.Changes file = new BackupFile.Changes(point, 0, point.index(), point.index(), fingerprintOf(point));
        new EffectWriter(folder, point.index(), context.policy().partBytes(), buffer, context.random()).finish(file);
        setHead(file);
    }

    private void setHead(BackupFile.Changes file) {
        head = file;
        sizeBytes += file.sizeBytes();
        context.journal().release(file.point());
    }
}
