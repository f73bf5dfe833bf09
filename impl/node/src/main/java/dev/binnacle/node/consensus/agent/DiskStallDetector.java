package dev.binnacle.node.consensus.agent;

import dev.binnacle.node.consensus.ConsensusState;
import dev.binnacle.raft.RaftStatus;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Notices from the consensus thread that the disk of this member is much slower than those of the others, or hangs. It
 * counts ticks, so that a pause of the whole process is not taken for that.
 */
final class DiskStallDetector {
    private static final Logger LOG = LoggerFactory.getLogger(DiskStallDetector.class);

    /** A log that confirms nothing for so many election timeouts hangs. */
    private static final int HANG_TIMEOUT_COUNT = 3;

    /**
     * A leader whose database applies nothing for so many election timeouts hands over. A large delete takes seconds.
     */
    private static final int STORE_TIMEOUT_COUNT = 5;

    private final ConsensusState state;
    private final int electionTicks;
    private final Consumer<Boolean> onHang;
    private final Wait log = new Wait();
    private final Wait store = new Wait();
    private long awaitedCommitIndex;
    private int behindTicks;
    private boolean isHanging;

    /** Counts the ticks for which a position has not advanced although it should. */
    private static final class Wait {
        private long position;
        private int ticks;

        int tick(long newPosition, boolean isWaiting) {
            ticks = isWaiting && newPosition == position ? ticks + 1 : 0;
            position = newPosition;
            return ticks;
        }
    }

    /** @param onHang receives true when the log hangs, and false when it goes on */
    DiskStallDetector(ConsensusState state, int electionTicks, Consumer<Boolean> onHang) {
        this.state = state;
        this.electionTicks = electionTicks;
        this.onHang = onHang;
    }

    /** Returns the member to which this one should transfer its leadership now, if there is one. */
    OptionalLong onTick(CoreDriver core) {
        setHanging(log.tick(core.persistedId(), core.awaitsLog()) >= HANG_TIMEOUT_COUNT * electionTicks);
        int storeTicks = store.tick(core.appliedIndex(), core.appliedIndex() < state.commitIndex());
        boolean isStoreStuck = storeTicks > 0 && storeTicks % (STORE_TIMEOUT_COUNT * electionTicks) == 0;
        if (!(isLogBehind() || isStoreStuck) || !state.isLeader()) {
            return OptionalLong.empty();
        }
        RaftStatus status = state.raftStatus();
        Optional<Long> successor = status.matchIndexes().entrySet().stream()
                .filter(peer -> status.membership().isVoter(peer.getKey()))
                .max(Map.Entry.comparingByValue())
                .map(Map.Entry::getKey);
        successor.ifPresent(id -> LOG.atWarn()
                .addKeyValue("to", Long.toHexString(id))
                .log("the disk of this member is too slow for a leader; transferring leadership"));
        return successor.map(OptionalLong::of).orElse(OptionalLong.empty());
    }

    /**
     * True once for each election timeout in which the own log has not confirmed an entry that was committed at its
     * beginning. The others then have a quorum without this member; if all disks are slow, nothing is committed so
     * early.
     */
    private boolean isLogBehind() {
        if (state.commitIndex() >= awaitedCommitIndex) {
            awaitedCommitIndex = state.raftStatus().positions().commitIndex();
            behindTicks = 0;
            return false;
        }
        return ++behindTicks % electionTicks == 0;
    }

    private void setHanging(boolean hangs) {
        if (hangs != isHanging) {
            isHanging = hangs;
            LOG.warn(
                    hangs
                            ? "the disk has not confirmed a write to the log for three election timeouts; this member is not ready until it does"
                            : "the disk confirms writes to the log again");
            onHang.accept(hangs);
        }
    }
}
