package dev.binnacle.replication.storage;

import java.io.File;
import java.nio.file.Path;

/** The size of a file system, and how much of it a member can still use. */
public record DiskSpace(long sizeBytes, long freeBytes) {
    private static final long RESERVE_BYTES_MAX = 320L << 20;
    private static final int RESERVE_FRACTION = 16;

    public static DiskSpace of(Path directory) {
        File file = directory.toFile();
        return new DiskSpace(file.getTotalSpace(), file.getUsableSpace());
    }

    /**
     * What must stay free, so that log and database can take the writes that are under way and those that make room.
     */
    public long reserveBytes() {
        return Math.min(RESERVE_BYTES_MAX, sizeBytes / RESERVE_FRACTION);
    }

    /** This one or the other, whichever is nearer to its reserve. */
    public DiskSpace tighter(DiskSpace other) {
        return freeBytes - reserveBytes() <= other.freeBytes - other.reserveBytes() ? this : other;
    }
}
