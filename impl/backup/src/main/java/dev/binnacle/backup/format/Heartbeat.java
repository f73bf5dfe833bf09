package dev.binnacle.backup.format;

import java.nio.ByteBuffer;

/**
 * States that the backup had all changes of its cluster at a time. It tells a cluster that is idle from a backup that
 * has stopped.
 *
 * @param point the newest state, with the time of this statement
 * @param intervalMs after which the writer replaces it
 */
public record Heartbeat(Point point, long intervalMs) {
    static final String NAME = "alive";

    private static final int SIZE_BYTES = 4 * Long.BYTES + 1;

    ByteBuffer encode() {
        return ByteBuffer.allocate(SIZE_BYTES)
                .putLong(point.index())
                .putLong(point.revision())
                .putLong(point.timeMs())
                .put((byte) (point.timing() == Point.Timing.DOUBTED ? 1 : 0))
                .putLong(intervalMs)
                .flip();
    }

    static Heartbeat decode(String name, ByteBuffer bytes) throws DamagedBackupException {
        if (bytes.remaining() != SIZE_BYTES) {
            throw new DamagedBackupException(name, "contains no heartbeat");
        }
        Point point = new Point(bytes.getLong(), bytes.getLong(), bytes.getLong());
        return new Heartbeat(bytes.get() == 0 ? point : point.with(Point.Timing.DOUBTED), bytes.getLong());
    }
}
