package dev.binnacle.replication.lineage;

import dev.binnacle.statemachine.codec.CommandReader;
import dev.binnacle.statemachine.codec.CommandWriter;
import java.util.List;

/**
 * How far the data of a member reaches. Members compare their positions before one of them continues alone.
 *
 * @param lastWriteIndex no later entry is a client's write; 0 if no client has written
 * @param voterCount of the cluster; 0 if this member is no voter, or runs
 * @param wasLeader whether this member leads, or has written its last entries as the leader before it stopped
 * @param isOrderConfirmed whether this member runs with files that an order has made, and a client has written since
 */
public record LogPosition(
        long clusterId,
        long restoreId,
        Lineage lineage,
        long lastWriteIndex,
        int voterCount,
        boolean wasLeader,
        boolean isOrderConfirmed) {
    public static final LogPosition WITHOUT_DATA = new LogPosition(0, 0, Lineage.UNKNOWN, 0);

    /** For files with which no member runs. */
    public LogPosition(
            long clusterId, long restoreId, Lineage lineage, long lastWriteIndex, int voterCount, boolean wasLeader) {
        this(clusterId, restoreId, lineage, lastWriteIndex, voterCount, wasLeader, false);
    }

    public LogPosition(long clusterId, long restoreId, Lineage lineage, long lastWriteIndex) {
        this(clusterId, restoreId, lineage, lastWriteIndex, 0, false);
    }

    /**
     * Whether this log continues the other one with a write that may have been acknowledged. That is not so if each
     * log has committed writes that the other lacks, because only an operator can choose between those.
     */
    public boolean isNewerThan(LogPosition other) {
        if (!isOfCluster(other)) {
            return false;
        }
        long sharedIndex = lineage.lastSharedIndex(other.lineage);
        // A deposed leader has a tail that a later leader has replaced in the other log. It was never acknowledged.
        boolean mayBeAcknowledged = lineage.commitIndex() > sharedIndex
                || lineage.newest().term() >= other.lineage.newest().term();
        return lastWriteIndex > sharedIndex
                && mayBeAcknowledged
                && Math.min(other.lastWriteIndex, other.lineage.commitIndex()) <= sharedIndex;
    }

    /**
     * Whether no majority can have had what this log has beyond the other one. A leader that loses its followers, as
     * in a rolling restart, still appends the writes that reach it.
     *
     * @param all the positions that are known, with these two
     */
    public boolean hasOnlyTailBeyond(LogPosition other, List<LogPosition> all) {
        long sharedIndex = lineage.lastSharedIndex(other.lineage);
        long lackingCount = all.stream()
                .filter(each -> isOfCluster(each) && each.voterCount > 0)
                .filter(each -> lineage.lastSharedIndex(each.lineage) <= sharedIndex)
                .count();
        return wasLeader && voterCount > 0 && lineage.commitIndex() <= sharedIndex && 2 * lackingCount >= voterCount;
    }

    private boolean isOfCluster(LogPosition other) {
        return clusterId == other.clusterId && restoreId == other.restoreId;
    }

    public byte[] encode() {
        return CommandWriter.write(out -> out.number(clusterId)
                .number(restoreId)
                .bytes(lineage.encode())
                .number(lastWriteIndex)
                .number(voterCount)
                .flags(wasLeader)
                .flags(isOrderConfirmed));
    }

    /** @throws IllegalArgumentException if the bytes are malformed */
    public static LogPosition decode(byte[] bytes) {
        CommandReader in = new CommandReader(bytes, 0);
        return new LogPosition(
                in.number(),
                in.number(),
                Lineage.decode(in.bytes(), 0).orElse(Lineage.UNKNOWN),
                in.number(),
                (int) in.number(),
                in.flags(1)[0],
                !in.isAtEnd() && in.flags(1)[0]); // the previous release ends before this byte
    }
}
