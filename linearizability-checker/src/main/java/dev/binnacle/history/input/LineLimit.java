package dev.binnacle.history.input;

import java.io.IOException;

/**
 * Bounds what a reader holds in memory for one line. A line may have any number of operations if the reader takes them
 * one at a time, so the count starts again with each line and with each operation.
 */
public final class LineLimit {
    public static final int BYTES_MAX = 512 << 20;

    private long bytes;
    private long line;

    public void startOperation() {
        bytes = 0;
    }

    /** Must be called with the size of each buffer that was used up, and with the line in which it ended. */
    public void count(int usedBytes, long endLine) throws IOException {
        bytes = endLine == line ? bytes + usedBytes : 0;
        line = endLine;
        if (bytes > BYTES_MAX) {
            throw exceeded("the line");
        }
    }

    public static IOException exceeded(String subject) {
        return new IOException(subject + " exceeds the limit of " + (BYTES_MAX >> 20) + " MiB for one operation");
    }
}
