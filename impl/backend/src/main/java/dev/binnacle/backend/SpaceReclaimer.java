package dev.binnacle.backend;

import dev.binnacle.backend.RocksFiles.Family;
import dev.binnacle.statemachine.file.FreeSpace;
import java.util.ArrayList;
import java.util.List;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;
import org.rocksdb.CompactRangeOptions;
import org.rocksdb.CompactRangeOptions.BottommostLevelCompaction;
import org.rocksdb.LevelMetaData;
import org.rocksdb.RocksDBException;
import org.rocksdb.SstFileMetaData;
import org.rocksdb.TableProperties;

/**
 * Merges files where RocksDB would not. RocksDB drops removed records only as further writes push them through its
 * levels, so an idle store would keep them. And it never merges files whose revisions do not overlap, so a store with
 * few writes would get a small file with each flush.
 */
final class SpaceReclaimer implements AutoCloseable {
    private static final long GARBAGE_BYTES_MIN = 1 << 20;
    private static final long SMALL_FILE_BYTES = RocksOptions.FILE_SIZE_BYTES / 8;
    private static final int SMALL_FILE_COUNT_MAX = 32;

    /** One step of a merge writes up to this much before it deletes its input. */
    private static final long STEP_BYTES_MAX = 8 * RocksOptions.FILE_SIZE_BYTES;

    private final RocksFiles files;
    private final LongSupplier usedBytes;
    private final LongSupplier freeBytes;
    private final CompactRangeOptions options = new CompactRangeOptions()
            .setBottommostLevelCompaction(BottommostLevelCompaction.kForceOptimized)
            .setExclusiveManualCompaction(false)
            .setAllowWriteStall(true)
            .setCanceled(false);

    /** Since the garbage was last measured. What was removed before the start is unknown. */
    private long removedBytes = Long.MAX_VALUE / 2;

    private volatile boolean rewritesAllFiles;

    SpaceReclaimer(RocksFiles files, LongSupplier usedBytes) {
        this(files, usedBytes, () -> FreeSpace.of(files.directory()).bytes());
    }

    /** @param freeBytes of the disk */
    SpaceReclaimer(RocksFiles files, LongSupplier usedBytes, LongSupplier freeBytes) {
        this.files = files;
        this.freeBytes = freeBytes;
        this.usedBytes = usedBytes;
    }

    /** Rewrites all files if a third of their contents is garbage, so that the cost is in proportion to the gain. */
    void reclaimIfWorthIt(long newlyRemovedBytes) {
        removedBytes += newlyRemovedBytes;
        long used = usedBytes.getAsLong();
        // An open copy still needs the removed records.
        if (removedBytes >= Math.max(GARBAGE_BYTES_MIN, used / 8) && property("rocksdb.num-snapshots") == 0) {
            if (storedRecordBytes() - used >= Math.max(GARBAGE_BYTES_MIN, used / 2)) {
                if (!hasSpaceForAll()) {
                    return;
                }
                reclaimAll();
            }
            removedBytes = 0;
        }
        mergeSmallFiles(Family.RECORDS);
        mergeSmallFiles(Family.HEADS);
    }

    void reclaimAll() {
        if (!hasSpaceForAll()) {
            throw new DiskFullException(
                    "the disk of " + files.directory() + " has no room to rewrite its files; free space on it",
                    false,
                    null);
        }
        rewritesAllFiles = true;
        try {
            for (Family family : Family.values()) {
                merge(family, null, null);
            }
        } finally {
            rewritesAllFiles = false;
        }
    }

    /** Thread-safe. */
    boolean rewritesAllFiles() {
        return rewritesAllFiles;
    }

    /** A merge that fills the disk would stop the log. Its output is at most the files' share that is in use. */
    private boolean hasSpaceForAll() {
        double shareInUse = Math.min(1, usedBytes.getAsLong() / (storedRecordBytes() + 1.0));
        return hasSpaceFor((long) (files.fileBytes() * shareInUse));
    }

    private boolean hasSpaceFor(long outputBytes) {
        long neededBytes = Math.min(STEP_BYTES_MAX, outputBytes);
        return freeBytes.getAsLong() > neededBytes + GARBAGE_BYTES_MIN;
    }

    private long property(String name) {
        try {
            return files.db().getLongProperty(name);
        } catch (RocksDBException e) {
            throw files.failed("read", e);
        }
    }

    /** The size before compression of the records in the files, removed ones included. */
    private long storedRecordBytes() {
        try {
            return files.db().getPropertiesOfAllTables(files.family(Family.RECORDS)).values().stream()
                    .mapToLong(TableProperties::getRawValueSize)
                    .sum();
        } catch (RocksDBException e) {
            throw files.failed("read", e);
        }
    }

    /** Turns each run of neighbouring small files into one, so that there are hardly more small files than others. */
    private void mergeSmallFiles(Family family) {
        List<List<SstFileMetaData>> runs = new ArrayList<>();
        for (LevelMetaData level :
                files.db().getColumnFamilyMetaData(files.family(family)).levels()) {
            if (level.level() > 0) { // the few files of level 0 overlap, and RocksDB moves them on by itself
                addRunsOfSmallFiles(level.files(), runs);
            }
        }
        if (runs.stream().mapToInt(run -> run.size() - 1).sum() > SMALL_FILE_COUNT_MAX) {
            for (List<SstFileMetaData> run : runs) {
                if (hasSpaceFor(run.stream().mapToLong(SstFileMetaData::size).sum())) {
                    merge(family, run.get(0).smallestKey(), run.getLast().largestKey());
                }
            }
        }
    }

    /** @param level in the order of the keys */
    private static void addRunsOfSmallFiles(List<SstFileMetaData> level, List<List<SstFileMetaData>> runs) {
        int start = 0;
        for (int end = 0; end <= level.size(); end++) {
            if (end == level.size() || level.get(end).size() >= SMALL_FILE_BYTES) {
                if (end - start > 1) {
                    runs.add(level.subList(start, end));
                }
                start = end + 1;
            }
        }
    }

    /** Merges the files with the keys between the two, both included; null stands for no bound. */
    private void merge(Family family, byte @Nullable [] from, byte @Nullable [] through) {
        try {
            files.db().compactRange(files.family(family), from, through, options);
        } catch (RocksDBException e) {
            throw files.failed("rewrite", e);
        }
    }

    /** Lets the merge in progress and all later ones fail. Thread-safe. */
    void cancel() {
        options.setCanceled(true);
    }

    @Override
    public void close() {
        options.close();
    }
}
