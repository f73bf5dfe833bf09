package dev.binnacle.statemachine.file;

import java.io.File;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Locale;

/** The bytes that this process can still write to a file system. */
public record FreeSpace(long bytes) {
    /** Of a file system that reports no size, such as ramfs. It refuses nothing, and sums with it do not overflow. */
    public static final FreeSpace UNKNOWN = new FreeSpace(1L << 60);

    /** Kept free while a file is written, for the write-ahead log: a member stops if its log cannot grow. */
    private static final long FOR_LOG_BYTES_MAX = 16L << 20;

    private static final long FOR_LOG_BYTES_MIN = 1L << 20;

    public static FreeSpace of(Path directory) {
        File file = directory.toFile();
        long bytes = file.getUsableSpace();
        if (bytes > 0) {
            return new FreeSpace(bytes);
        }
        // A call that fails also gives 0, so that answer counts only if it comes twice from a disk that has a size.
        return file.getTotalSpace() == 0 ? UNKNOWN : new FreeSpace(file.getUsableSpace());
    }

    public boolean isKnown() {
        return !equals(UNKNOWN);
    }

    /**
     * Checks that a file of {@code sizeBytes} bytes fits and leaves space for the log, the more the longer the file
     * takes.
     *
     * @param what is written into {@code directory}, for the message
     */
    public void require(Path directory, long sizeBytes, String what) throws IOException {
        long neededBytes = sizeBytes + Math.min(FOR_LOG_BYTES_MAX, FOR_LOG_BYTES_MIN + sizeBytes / 8);
        if (bytes < neededBytes) {
            throw new IOException(String.format(
                    Locale.ROOT,
                    "%s needs %,d MB in %s, but only %,d MB are free; free space on this disk",
                    what,
                    neededBytes / 1_000_000,
                    directory,
                    bytes / 1_000_000));
        }
    }
}
