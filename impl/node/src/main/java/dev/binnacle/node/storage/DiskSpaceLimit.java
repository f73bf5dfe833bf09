package dev.binnacle.node.storage;

import dev.binnacle.node.agent.Clock;
import java.io.File;
import java.nio.file.Path;
import java.util.function.BooleanSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Refuses writes before the disk is full, if the cluster could not go on without this member. Reads, deletes and
 * compactions still work then, and writes do again as soon as there is space. A member that the others can do without
 * accepts all writes: if its disk becomes full, it stops, and they go on.
 */
public final class DiskSpaceLimit {
    private static final Logger LOG = LoggerFactory.getLogger(DiskSpaceLimit.class);
    private static final long CHECK_INTERVAL_NS = 100_000_000L;
    private static final long LOG_INTERVAL_NS = 10_000_000_000L;
    private static final long RESERVED_BYTES_MAX = 128L << 20;
    private static final int RESERVED_FRACTION = 16;

    private final BooleanSupplier hasFreeSpace;
    private final BooleanSupplier isNeeded;
    private final Clock clock;

    private volatile boolean hasRoom = true;
    private volatile long checkedNs;
    private volatile long loggedNs;

    /** @param isNeeded whether the cluster has no quorum without this member */
    public DiskSpaceLimit(BooleanSupplier hasFreeSpace, BooleanSupplier isNeeded, Clock clock) {
        this.clock = clock;
        this.checkedNs = clock.nowNs() - CHECK_INTERVAL_NS;
        this.loggedNs = clock.nowNs() - LOG_INTERVAL_NS;
        this.hasFreeSpace = hasFreeSpace;
        this.isNeeded = isNeeded;
    }

    static boolean hasFreeSpace(Path directory) {
        File file = directory.toFile();
        return hasFreeSpace(file.getTotalSpace(), file.getUsableSpace());
    }

    /** Log and database must be able to grow by what is accepted before the next check. */
    static boolean hasFreeSpace(long sizeBytes, long freeBytes) {
        return freeBytes >= Math.min(RESERVED_BYTES_MAX, sizeBytes / RESERVED_FRACTION);
    }

    /** Any thread. Always true for requests without cost, so that deletes and compactions can make room. */
    public boolean hasRoomFor(long costBytes) {
        long nowNs = clock.nowNs();
        if (costBytes > 0 && nowNs - checkedNs >= CHECK_INTERVAL_NS) {
            checkedNs = nowNs;
            hasRoom = hasFreeSpace.getAsBoolean() || !isNeeded.getAsBoolean();
            if (!hasRoom && nowNs - loggedNs >= LOG_INTERVAL_NS) {
                loggedNs = nowNs;
                LOG.warn("the disk of the data dir or the log is nearly full; writes are refused until it has more free"
                        + " space: delete other files, or compact old revisions and defragment");
            }
        }
        return costBytes == 0 || hasRoom;
    }
}
