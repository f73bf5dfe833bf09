package dev.binnacle.backend;

import dev.binnacle.backend.RocksFiles.Family;
import dev.binnacle.backend.file.Revision;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.function.IntConsumer;
import org.rocksdb.Range;
import org.rocksdb.SizeApproximationFlag;
import org.rocksdb.Slice;

/** The revisions from {@code start} on, and before {@code end}. */
record RevisionRange(Revision start, Revision end) {
    /** Enough for two threads to end at about the same time. */
    private static final int PART_COUNT = 14;

    /** The cursor of a smaller part would cost more than a tenth of the time of its records. */
    private static final long PART_BYTES_MIN = 256 << 10;

    /** A new cursor reads a block of several files, and a large record fills a block alone. */
    private static final long PART_RECORDS_MIN = 32;

    /** Some tens of milliseconds. A pass can be cancelled between its parts, and holds the results of a few. */
    private static final long RECORDS_PART_BYTES_MAX = 32 << 20;

    private static final long HEADS_PART_BYTES_MAX = 1 << 20;

    /** The range from {@code from} through a main revision, without negative revisions. It may be empty. */
    static RevisionRange of(Revision from, long throughMain) {
        Revision start = from.main() < 0 ? new Revision(0, 0) : from;
        return new RevisionRange(
                start, throughMain < start.main() ? start : new Revision(throughMain, Integer.MAX_VALUE));
    }

    /** Reads the {@link #parts} as a {@link SharedPass}. */
    <T> void readInParts(
            RocksFiles files, Family family, BiFunction<RevisionRange, IntConsumer, T> reader, Consumer<T> inOrder) {
        List<SharedPass.Reader<T>> readers = parts(files, family).stream()
                .<SharedPass.Reader<T>>map(part -> progress -> reader.apply(part, progress))
                .toList();
        SharedPass.run(readers, SpareProcessor.HELPER, inOrder);
    }

    /**
     * Cuts the range into consecutive parts, by the space that its records take in the database. Their numbers would
     * say little, because compactions and restores leave gaps. A main revision is never cut.
     */
    List<RevisionRange> parts(RocksFiles files, Family family) {
        long sizeBytes = sizeBytes(files, family);
        long wantedBytes =
                Math.max(sizeBytes / PART_COUNT, PART_RECORDS_MIN * sizeBytes / (1 + files.estimatedCount(family)));
        long partBytesMax = family == Family.HEADS ? HEADS_PART_BYTES_MAX : RECORDS_PART_BYTES_MAX;
        long partBytes = Math.clamp(wantedBytes, PART_BYTES_MIN, partBytesMax);
        List<RevisionRange> parts = new ArrayList<>();
        RevisionRange rest = this;
        while (rest.start.main() < end.main() && rest.sizeBytes(files, family) > partBytes) {
            parts.add(rest.firstPart(files, family, partBytes));
            rest = new RevisionRange(parts.getLast().end, end);
        }
        parts.add(rest);
        return parts;
    }

    /** Searches for an end at which the part has nearly {@code partBytes}, or else just more. */
    private RevisionRange firstPart(RocksFiles files, Family family, long partBytes) {
        long tooEarly = start.main();
        long lateEnough = end.main();
        while (lateEnough - tooEarly > 1) {
            long middle = (tooEarly + lateEnough) >>> 1;
            long sizeBytes = before(middle).sizeBytes(files, family);
            if (sizeBytes > partBytes) {
                lateEnough = middle;
            } else if (sizeBytes < partBytes * 3 / 4) {
                tooEarly = middle;
            } else {
                return before(middle);
            }
        }
        return before(lateEnough);
    }

    private RevisionRange before(long main) {
        return new RevisionRange(start, new Revision(main, 0));
    }

    /** An estimate from the indexes of the files, which are in memory. */
    private long sizeBytes(RocksFiles files, Family family) {
        try (Slice from = new Slice(start.encode());
                Slice to = new Slice(end.encode())) {
            return files.db()
                    .getApproximateSizes(
                            files.family(family),
                            List.of(new Range(from, to)),
                            SizeApproximationFlag.INCLUDE_FILES,
                            SizeApproximationFlag.INCLUDE_MEMTABLES)[0];
        }
    }
}
