package dev.binnacle.replication.storage;

import dev.binnacle.statemachine.file.DurableFiles;
import dev.binnacle.statemachine.file.FreeSpace;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** The size of a file system, and how much of it a member can still use. */
public record DiskSpace(long sizeBytes, long freeBytes) {
    private static final long RESERVE_BYTES_MAX = 320L << 20;
    private static final int RESERVE_FRACTION = 16;

    /** A file system that tells neither has the size 0, and the bytes of {@link FreeSpace#UNKNOWN}. */
    public static DiskSpace of(Path directory) {
        return new DiskSpace(
                directory.toFile().getTotalSpace(), FreeSpace.of(directory).bytes());
    }

    /** Whether both directories are on one file system. Without POSIX, that is assumed. */
    public static boolean isShared(Path one, Path other) throws IOException {
        return !DurableFiles.hasPosix()
                || Files.getAttribute(one, "unix:dev").equals(Files.getAttribute(other, "unix:dev"));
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
