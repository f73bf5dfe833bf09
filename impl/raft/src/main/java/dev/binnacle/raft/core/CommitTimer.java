package dev.binnacle.raft.core;

import dev.binnacle.raft.log.RaftLog;
import dev.binnacle.raft.quorum.Quorum;

/**
 * Counts how long a leader's entries wait without progress. Replies alone do not show that a leader is useful:
 * heartbeats also pass a link that loses large messages, and a member whose disk hangs answers them. The leases of the
 * followers would then protect a leader that never commits.
 */
final class CommitTimer {
    /** A leader may go without progress for so many election timeouts. */
    private static final int TIMEOUT_COUNT = 4;
    /** The limit while much data is on its way, which takes long on a slow link. */
    private static final int BULK_TIMEOUT_COUNT = 12;

    private static final int BULK_SIZE_BYTES_MIN = 32 << 10;

    private final RaftNode node;
    private final long firstIndexOfTerm;
    private long elapsedTicks;

    CommitTimer(RaftNode node, long firstIndexOfTerm) {
        this.node = node;
        this.firstIndexOfTerm = firstIndexOfTerm;
    }

    void onTick() {
        elapsedTicks = node.log().commitIndex() < node.log().lastIndex() ? elapsedTicks + 1 : 0;
    }

    /** An entry was committed, or a voter that the leader {@linkplain #awaits awaits} has come nearer to it. */
    void restart() {
        elapsedTicks = 0;
    }

    /** Whether this peer is a voter that lacks the next entry to commit. */
    boolean awaits(FollowerProgress peer) {
        return peer.isVoter && peer.matchIndex() < Math.max(node.log().commitIndex() + 1, firstIndexOfTerm);
    }

    /**
     * Returns whether the leader must step down. The time does not count while every majority of the other voters
     * waits for a disk, as on storage that they share. No other leader could commit then, and this one still serves
     * reads and renews leases.
     *
     * <p>The limit grows with each term that this member has given up since the last commit. If all links are slow,
     * some leader thus waits long enough in the end.
     */
    boolean check(FollowerProgress[] peers) {
        int ableCount = 0;
        boolean isSendingBulk = false;
        for (FollowerProgress peer : peers) {
            boolean isLagging = peer.isRecentlyActive && awaits(peer);
            if (peer.isVoter && !(isLagging && peer.isWaitingForDisk)) {
                ableCount++;
                isSendingBulk |= isLagging && lacksBulk(peer);
            }
        }
        if (ableCount < Quorum.majorityOf(node.membership().voters().size())) {
            restart();
            return false;
        }
        long electionTicks = node.config().timing().electionTicks();
        long limitTicks = isSendingBulk ? BULK_TIMEOUT_COUNT * electionTicks : TIMEOUT_COUNT * electionTicks;
        return elapsedTicks >= limitTicks + node.electionTimer().stalledTicks();
    }

    long elapsedTicks() {
        return elapsedTicks;
    }

    private boolean lacksBulk(FollowerProgress peer) {
        RaftLog log = node.log();
        long knownIndex = peer.phase() == FollowerProgress.Phase.PROBE ? peer.nextIndex() - 1 : peer.matchIndex();
        return peer.phase() == FollowerProgress.Phase.SNAPSHOT
                || log.sizeBytesBetween(knownIndex, log.lastIndex()) >= BULK_SIZE_BYTES_MIN;
    }
}
