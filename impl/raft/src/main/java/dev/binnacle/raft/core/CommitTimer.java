package dev.binnacle.raft.core;

import dev.binnacle.raft.RaftConfig;
import dev.binnacle.raft.quorum.Quorum;

/**
 * Counts how long writes wait for a leader while nothing is under way. Replies alone do not show that a leader is
 * useful: heartbeats also pass a link that loses large messages, and a member whose disk hangs answers them. The leases
 * of the followers would then protect a leader that never commits.
 */
final class CommitTimer {
    /**
     * Writes may wait for so many election timeouts while nothing is under way. The own log can need two syncs for one
     * confirmation, as after a compaction, and a sync may take two election timeouts.
     */
    private static final int IDLE_TIMEOUT_COUNT = 5;

    private final RaftNode node;
    private final long firstIndexOfTerm;
    private long elapsedTicks; // since the last progress
    private long idleTicks; // since data was last under way to an awaited voter
    private long durableIndex; // of the own log, at the last tick

    CommitTimer(RaftNode node, long firstIndexOfTerm) {
        this.node = node;
        this.firstIndexOfTerm = firstIndexOfTerm;
    }

    /**
     * While no write waits, the timer stands still. The waits of lost writes thus add up until there is progress. A
     * snapshot that is being opened is under way only while the own disk shows that it works.
     */
    void onTick(FollowerProgress[] peers) {
        long newDurableIndex = node.log().durableIndex();
        boolean isDiskSilent =
                newDurableIndex == durableIndex && newDurableIndex < node.log().lastIndex();
        durableIndex = newDurableIndex;
        boolean areWritesWaiting = node.log().commitIndex() < node.log().lastIndex();
        for (FollowerProgress peer : peers) {
            areWritesWaiting |= peer.isVoter && peer.hasWaitingProposals;
            if (peer.isOpeningSnapshot() && !isDiskSilent) {
                onUnderWay(peer);
            }
        }
        if (areWritesWaiting) {
            elapsedTicks++;
            idleTicks++;
        }
    }

    /** An entry was committed, or a voter that the leader {@linkplain #awaits awaits} has come nearer to it. */
    void restart() {
        elapsedTicks = 0;
        idleTicks = 0;
    }

    /** Data for this peer is under way. That is of no use if the peer cannot write what it already has. */
    void onUnderWay(FollowerProgress peer) {
        if (awaits(peer) && !peer.isWaitingForDisk) {
            idleTicks = 0;
        }
    }

    /** Whether this peer is a voter that lacks the next entry to commit, or the entries of its own proposals. */
    boolean awaits(FollowerProgress peer) {
        long nextIndex = Math.max(node.log().commitIndex() + 1, firstIndexOfTerm);
        return peer.isVoter && (peer.matchIndex() < nextIndex || peer.hasWaitingProposals);
    }

    /**
     * Returns whether the leader must step down. The time does not count while every majority of the other voters
     * waits for a disk, as on storage that they share. No other leader could commit then, and this one still serves
     * reads and renews leases.
     */
    boolean check(FollowerProgress[] peers) {
        int ableCount = 0;
        for (FollowerProgress peer : peers) {
            if (peer.isVoter && !(peer.isRecentlyActive && awaits(peer) && peer.isWaitingForDisk)) {
                ableCount++;
            }
        }
        if (ableCount < Quorum.majorityOf(node.membership().voters().size())) {
            restart();
        }
        long electionTicks = node.config().timing().electionTicks();
        return idleTicks >= IDLE_TIMEOUT_COUNT * electionTicks
                || elapsedTicks >= RaftConfig.Timing.DELIVERY_TIMEOUT_COUNT * electionTicks;
    }
}
