package dev.binnacle.backup.ship;

import dev.binnacle.backup.format.BackupFile;
import dev.binnacle.backup.format.DamagedBackupException;
import dev.binnacle.backup.format.FileKind;
import dev.binnacle.backup.format.MissingFileException;
import dev.binnacle.backup.format.Point;
import dev.binnacle.backup.format.SealedChanges;
import dev.binnacle.backup.format.TimelineFolder;
import dev.binnacle.backup.location.BackupTarget;
import dev.binnacle.store.Invariant;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.NavigableMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Merges files of changes, so that listings and restores need few requests. It keeps the files that this member has
 * written in memory, and reads only the others. The newest file is never merged, because the members follow it.
 *
 * <p>The thread of the {@link Shipper} adds files, and one other thread merges them.
 */
final class ChangeMerger {
    private static final Logger LOG = LoggerFactory.getLogger(ChangeMerger.class);

    private final TimelineFolder folder;
    private final ShippingPolicy policy;

    // guarded by this
    private final NavigableMap<String, SealedChanges> written = new TreeMap<>();
    private long writtenBytes;
    private long waitingCount;
    private long newestIndex; // of the files that were listed or added; 0 if there were none
    private boolean isDue = true;

    // owned by the thread that merges
    private String lastDamaged = "";
    private @Nullable Point lastMerged; // if it is unknown, the first file may be a step
    private long checkedIndex;

    ChangeMerger(TimelineFolder folder, ShippingPolicy policy) {
        this.folder = folder;
        this.policy = policy;
    }

    synchronized void add(SealedChanges file) {
        if (writtenBytes < policy.mergeBytes() * 5 / 4
                && written.put(file.file().name(), file) == null) {
            writtenBytes += file.bytes().length;
        }
        // A former leader may have written the files in between, and only a listing counts those.
        boolean followsUnknownFiles = newestIndex > 0 && file.file().fromIndex() > newestIndex;
        isDue |= ++waitingCount > policy.mergeCount() || hasEnoughBytes() || followsUnknownFiles;
        onSeen(file.file());
    }

    private synchronized void onSeen(BackupFile.Changes file) {
        newestIndex = Math.max(newestIndex, file.point().index());
    }

    synchronized boolean isDue() {
        return isDue;
    }

    private synchronized boolean hasEnoughBytes() {
        return writtenBytes >= policy.mergeBytes();
    }

    private synchronized @Nullable SealedChanges cached(BackupFile.Changes file) {
        return written.get(file.name());
    }

    private synchronized void forgetBefore(String name) {
        NavigableMap<String, SealedChanges> old = written.headMap(name, false);
        old.values().forEach(file -> writtenBytes -= file.bytes().length);
        old.clear();
    }

    /** Frees the memory of a member that no longer writes. */
    synchronized void clear() {
        written.clear();
        writtenBytes = 0;
        isDue = true;
    }

    private synchronized void setWaiting(int count, boolean hasMore) {
        waitingCount = count;
        isDue = hasMore;
    }

    /**
     * Merges files of one page of the listing.
     *
     * @return the index before which changes are missing in the target; 0 if none were seen to be
     */
    long merge() throws IOException {
        List<BackupFile.Changes> files = new ArrayList<>();
        folder.forEachAfter(
                FileKind.CHANGES, lastDamaged, file -> files.add(file) && files.size() < BackupTarget.PAGE_SIZE);
        files.forEach(this::onSeen);
        long missingBefore = findMissing(files);
        String damagedBefore = lastDamaged;
        int next = 0;
        try {
            while (next < files.size() - 1 && (files.size() - next > policy.mergeCount() || hasEnoughBytes())) {
                forgetBefore(files.get(next).name());
                next = mergeFrom(files, next);
                forgetBefore(files.get(next).name());
            }
        } catch (MissingFileException e) {
            LOG.debug("another member merges the same files", e);
        }
        lastMerged = next > 0 ? files.get(next - 1).point() : lastMerged;
        if (!lastDamaged.equals(damagedBefore)) {
            LOG.atWarn()
                    .addKeyValue("file", folder.pathOf(lastDamaged))
                    .log("a damaged file of the backup is not merged; 'binnacle backup verify' tells what is lost");
        }
        setWaiting(files.size() - next, files.size() == BackupTarget.PAGE_SIZE);
        return missingBefore;
    }

    private long findMissing(List<BackupFile.Changes> files) throws IOException {
        for (int i = files.size() - 1; i > 0 && files.get(i).point().index() > checkedIndex; i--) {
            long endIndex = files.get(i - 1).point().index();
            BackupFile.Changes file = files.get(i);
            if (file.fromIndex() > endIndex
                    && file.startIndex() <= endIndex
                    && folder.mergedAfter(file.fromIndex() - 1).isEmpty()) {
                checkedIndex = file.point().index();
                return file.fromIndex();
            }
        }
        return 0;
    }

    /** Returns the position of the first file that it has left. */
    private int mergeFrom(List<BackupFile.Changes> files, int first) throws IOException {
        List<SealedChanges> group = new ArrayList<>();
        long sizeBytes = 0;
        int next = first;
        while (next < files.size() - 1
                && group.size() < policy.mergeCount()
                && sizeBytes < policy.mergeBytes()
                && (next == first || canJoin(files, next, lastMerged))) {
            SealedChanges file = read(files.get(next++));
            if (file == null) {
                break;
            }
            group.add(file);
            sizeBytes += file.bytes().length;
        }
        if (!group.isEmpty()) {
            Invariant.check(next < files.size(), "the newest file of changes is not merged");
            replace(group);
        }
        return next;
    }

    /** The merged file becomes the only copy of its changes, so it is read back before the others are deleted. */
    private void replace(List<SealedChanges> group) throws IOException {
        List<BackupFile.Changes> files = group.stream().map(SealedChanges::file).toList();
        BackupFile.Changes merged = folder.writeMerged(group);
        Invariant.check(
                BackupFile.Changes.reach(files, merged.fromIndex())
                        == merged.point().index(),
                "a merged file has exactly the changes that its name states");
        folder.readBack(merged);
        folder.delete(files.stream().map(BackupFile::name).toList());
    }

    /** A reader sees only the time at the end of a merged file, so a file at which the clock steps back stays alone. */
    private static boolean canJoin(List<BackupFile.Changes> files, int position, @Nullable Point beforeFirst) {
        BackupFile.Changes before = files.get(position - 1);
        BackupFile.Changes file = files.get(position);
        Point earlier = position > 1 ? files.get(position - 2).point() : beforeFirst;
        return !file.point().stepsBackFrom(before.point())
                && earlier != null
                && !before.point().stepsBackFrom(earlier)
                && file.startIndex() == before.startIndex()
                && file.fromIndex() <= before.point().index();
    }

    /** Returns null for a damaged file, which stays as it is: it may have been only the reading that failed. */
    private @Nullable SealedChanges read(BackupFile.Changes file) throws IOException {
        SealedChanges known = cached(file);
        try {
            return known != null ? known : folder.readSealed(file).get(0);
        } catch (MissingFileException e) {
            throw e;
        } catch (DamagedBackupException e) {
            lastDamaged = file.name();
            return null;
        }
    }
}
