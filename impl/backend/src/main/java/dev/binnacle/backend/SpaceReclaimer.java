package dev.binnacle.backend;

import dev.binnacle.backend.RocksFiles.Family;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;
import org.rocksdb.CompactRangeOptions;
import org.rocksdb.CompactRangeOptions.BottommostLevelCompaction;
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
    private final CompactRangeOptions options = new CompactRangeOptions()
            .setBottommostLevelCompaction(BottommostLevelCompaction.kForceOptimized)
            .setExclusiveManualCompaction(false)
            .setAllowWriteStall(true)
            .setCanceled(false);

    /** Since the garbage was last measured. What was removed before the start is unknown. */
    private long removedBytes = Long.MAX_VALUE / 2;

    SpaceReclaimer(RocksFiles files, LongSupplier usedBytes) {
        this.files = files;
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
        mergeNewestSmallFiles(Family.RECORDS);
        mergeNewestSmallFiles(Family.HEADS);
    }

    void reclaimAll() {
        if (!hasSpaceForAll()) {
            throw new DiskFullException(
                    "the disk of " + files.directory() + " has no room to rewrite its files; free space on it", null);
        }
        for (Family family : Family.values()) {
            merge(family, null);
        }
    }

    /** A merge that fills the disk would stop the log. Its output is at most the files' share that is in use. */
    private boolean hasSpaceForAll() {
        double shareInUse = Math.min(1, usedBytes.getAsLong() / (storedRecordBytes() + 1.0));
        long neededBytes = Math.min(STEP_BYTES_MAX, (long) (files.fileBytes() * shareInUse));
        return files.directory().toFile().getUsableSpace() > neededBytes + GARBAGE_BYTES_MIN;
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

    private void mergeNewestSmallFiles(Family family) {
        Comparator<SstFileMetaData> byKey = Comparator.comparing(SstFileMetaData::smallestKey, Arrays::compareUnsigned);
        List<SstFileMetaData> small = files.db().getColumnFamilyMetaData(files.family(family)).levels().stream()
                .flatMap(level -> level.files().stream())
                .sorted(byKey.reversed())
                .takeWhile(file -> file.size() < SMALL_FILE_BYTES)
                .toList();
        if (small.size() > SMALL_FILE_COUNT_MAX) {
            merge(family, small.get(small.size() - 1).smallestKey());
        }
    }

    /** @param from null for the whole column family */
    private void merge(Family family, byte @Nullable [] from) {
        try {
            files.db().compactRange(files.family(family), from, from == null ? null : Database.END.encode(), options);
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
