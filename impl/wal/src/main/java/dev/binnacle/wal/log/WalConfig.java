package dev.binnacle.wal.log;

import dev.binnacle.wal.format.WalIdentity;
import java.nio.file.Path;

/**
 * The location of a log and the sizes of its files.
 *
 * @param directory directory of this log only; created if missing
 * @param identity the member that the log belongs to; stored at creation and checked whenever the log is opened
 * @param segmentBytes the size at which the log starts a new segment
 * @param blockBytes unit in which Chronicle Queue maps a segment, a power of two; larger entries than a quarter of it
 *     are written to plain files
 */
public record WalConfig(Path directory, WalIdentity identity, long segmentBytes, int blockBytes) {
    /** Chronicle keeps the active segment mapped, and a start reads all segments. */
    public static final long SEGMENT_BYTES_DEFAULT = 16L << 20;

    public static final int BLOCK_BYTES_DEFAULT = 8 << 20;
    public static final int BLOCK_BYTES_MIN = 64 << 10;

    /** Space for the record header and Chronicle's own header. */
    private static final int OVERHEAD_BYTES = 1 << 10;

    public WalConfig {
        if (Integer.bitCount(blockBytes) != 1 || blockBytes < BLOCK_BYTES_MIN) {
            throw new IllegalArgumentException(
                    "blockBytes must be a power of two and at least " + BLOCK_BYTES_MIN + ", not " + blockBytes);
        }
        if (segmentBytes < 1) {
            throw new IllegalArgumentException("segmentBytes must be positive, not " + segmentBytes);
        }
    }

    public static WalConfig of(Path directory, WalIdentity identity) {
        return new WalConfig(directory, identity, SEGMENT_BYTES_DEFAULT, BLOCK_BYTES_DEFAULT);
    }

    /** Returns the size of the steps in which segment files are preallocated. */
    public int preallocationBytes() {
        return blockBytes / 32;
    }

    /** Returns the largest payload that fits into the blocks of Chronicle Queue. */
    public int payloadBytesMax() {
        return blockBytes / 4 - OVERHEAD_BYTES;
    }
}
