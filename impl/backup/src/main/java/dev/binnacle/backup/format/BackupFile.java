package dev.binnacle.backup.format;

import java.util.Comparator;
import java.util.List;

/**
 * A file of a timeline, as far as its name describes it. So a listing tells what can be restored, and no such file is
 * ever changed. A name is the folder of its kind, then numbers with underscores between them; the first three are a
 * point.
 */
public sealed interface BackupFile {
    Point point();

    /** Within the folder of the timeline. */
    String name();

    /**
     * The whole state at a point, with the history that was not compacted.
     *
     * @param sizeBytes before compression
     * @param compactRevision 0 if there was no compaction
     */
    record Base(Point point, long sizeBytes, long compactRevision) implements BackupFile {
        @Override
        public String name() {
            return FileKind.BASES.name(point, sizeBytes, compactRevision);
        }
    }

    /**
     * The effects of the log entries after {@code fromIndex}, through its point. Files of different members may
     * overlap.
     *
     * @param sizeBytes before compression
     * @param startIndex where the unbroken run of changes began to which it belongs. An empty file marks that point
     * @param fingerprint of the first record of its revision; 0 if that was not known
     * @param isMerged whether it holds other files of changes, which were deleted for it
     */
    record Changes(Point point, long sizeBytes, long fromIndex, long startIndex, long fingerprint, boolean isMerged)
            implements BackupFile {
        /** The empty file that begins a run. */
        public static Changes startAt(Point point, long fingerprint) {
            return new Changes(point, 0, point.index(), point.index(), fingerprint, false);
        }

        /** The last index to which these files lead from {@code index} without a gap. */
        public static long reach(List<Changes> files, long index) {
            long reached = index;
            for (Changes file : files.stream()
                    .sorted(Comparator.comparingLong(Changes::fromIndex))
                    .toList()) {
                reached = file.fromIndex <= reached ? Math.max(reached, file.point.index()) : reached;
            }
            return reached;
        }

        @Override
        public String name() {
            return (isMerged ? FileKind.MERGED : FileKind.CHANGES)
                    .name(point, sizeBytes, fromIndex, startIndex, fingerprint);
        }

        public boolean isStart() {
            return point.index() == startIndex;
        }
    }

    /**
     * A {@link StateHash}, written after the changes through its point.
     *
     * @param baseIndex of the newest base at that time
     */
    record Hash(Point point, long baseIndex) implements BackupFile {
        @Override
        public String name() {
            return FileKind.HASHES.name(point, baseIndex);
        }
    }

    /**
     * Notes that retention keeps everything from this point on, so what is missing before it was deleted on purpose.
     */
    record KeptFrom(Point point) implements BackupFile {
        @Override
        public String name() {
            return FileKind.KEPT.name(point);
        }
    }

    /** Notes that this point was restored, and had the hash that the cluster recorded. */
    record Verification(Point point, long verifiedAtMs) implements BackupFile {
        @Override
        public String name() {
            return FileKind.VERIFICATIONS.name(point, verifiedAtMs);
        }
    }
}
