package dev.binnacle.raft.core;

/** A leader's view of one other member (Raft figure 2: matchIndex, nextIndex) and the mode of replication to it. */
final class FollowerProgress {
    /** How entries are sent to the follower. */
    enum Phase {
        /** The last common entry is unknown: send one request and wait for the reply. */
        PROBE,
        /** The logs match: send without waiting for replies, up to the window (thesis §10.2.1). */
        REPLICATE,
        /** Entries that the follower needs are compacted: send a snapshot (Raft §7). */
        SNAPSHOT
    }

    static final long NO_END = -1;

    final long memberId;
    final Inflights inflights;
    boolean isVoter;
    private Phase phase = Phase.PROBE;
    private long matchIndex;
    private long nextIndex;
    private boolean isProbeInFlight;
    private long readingIndex; // first entry of the current request to the log on disk; 0 for none

    // Set by any reply, cleared by each quorum check (thesis §6.2).
    boolean isRecentlyActive;

    boolean isWaitingForDisk; // as of its last reply
    boolean hasWaitingProposals; // as of its last acknowledgement

    long ackedRound;
    long sentRound = -1; // lower than any round, so that a new follower gets a request at once
    long sentCommitIndex;

    // For phase SNAPSHOT: the snapshot and the offset of the last chunk; both 0 until the first chunk is read.
    long snapshotIndex;
    long snapshotOffset;
    long snapshotEndOffset; // NO_END until the last chunk was sent
    boolean isReadingChunk;
    long idleTicks; // since the chunk was last under way, on the link or to the disk of the follower
    private long storedOffsetMax; // of any snapshot since the match index last advanced

    FollowerProgress(long memberId, long nextIndex, int inflightCountMax) {
        this.memberId = memberId;
        this.nextIndex = nextIndex;
        this.inflights = new Inflights(inflightCountMax);
    }

    Phase phase() {
        return phase;
    }

    long matchIndex() {
        return matchIndex;
    }

    long nextIndex() {
        return nextIndex;
    }

    /** Whether the leader still waits for its own disk to get the first chunk. */
    boolean isOpeningSnapshot() {
        return phase == Phase.SNAPSHOT && snapshotIndex == 0;
    }

    /** Whether entries may be sent now. */
    boolean canSend() {
        return readingIndex == 0
                && switch (phase) {
                    case PROBE -> !isProbeInFlight;
                    case REPLICATE -> !inflights.isFull();
                    case SNAPSHOT -> false;
                };
    }

    /** The next entries are read from disk. Until {@link #onRead}, no others are sent. */
    void startReading() {
        readingIndex = nextIndex;
    }

    /** Entries from {@code index} on were read. Returns false if they are not needed any more. */
    boolean onRead(long index) {
        boolean isCurrent = index == readingIndex;
        readingIndex = isCurrent ? 0 : readingIndex;
        return isCurrent && index == nextIndex;
    }

    /** Entries up to {@code lastIndex} were sent. */
    void onSent(long lastIndex) {
        if (phase == Phase.REPLICATE) {
            inflights.add(lastIndex);
            nextIndex = lastIndex + 1;
        } else {
            isProbeInFlight = true;
        }
    }

    /** The follower's log matches up to {@code index}, durably. Returns whether that is further than before. */
    boolean onAccepted(long index, long baseIndex) {
        boolean hasAdvanced = index > matchIndex;
        matchIndex = Math.max(matchIndex, index);
        storedOffsetMax = hasAdvanced ? 0 : storedOffsetMax;
        inflights.freeThrough(index);
        // The follower has the snapshot or no longer needs it. If the log was compacted beyond it in the meantime, the
        // next snapshot follows.
        boolean hasSnapshot = snapshotIndex > 0 && matchIndex >= snapshotIndex;
        boolean isSnapshotDone = phase == Phase.SNAPSHOT && (hasSnapshot || matchIndex >= baseIndex);
        if (phase == Phase.PROBE || isSnapshotDone) {
            changePhase(Phase.REPLICATE, matchIndex + 1);
        }
        nextIndex = Math.max(nextIndex, matchIndex + 1);
        return hasAdvanced;
    }

    /** Returns whether the follower has more of a snapshot than before. A transfer that keeps failing has not. */
    boolean onSnapshotStored(long offset) {
        boolean hasAdvanced = offset > storedOffsetMax;
        storedOffsetMax = Math.max(storedOffsetMax, offset);
        return hasAdvanced;
    }

    /**
     * Whether a request of the present phase, which is not yet acknowledged, can have named {@code index} as its
     * previous entry. Any other rejection is delayed, and the entries that it asks for have been sent again already.
     */
    boolean isCurrentRejection(long index) {
        return switch (phase) {
            case PROBE -> index == nextIndex - 1;
            case REPLICATE -> index > matchIndex && (index == nextIndex - 1 || inflights.contains(index));
            case SNAPSHOT -> false;
        };
    }

    void probeFrom(long index) {
        changePhase(Phase.PROBE, Math.max(index, matchIndex + 1));
    }

    void startSnapshot() {
        changePhase(Phase.SNAPSHOT, nextIndex);
        snapshotIndex = 0;
        snapshotOffset = 0;
        snapshotEndOffset = NO_END;
        isReadingChunk = false;
        idleTicks = 0;
    }

    private void changePhase(Phase next, long from) {
        phase = next;
        nextIndex = from;
        isProbeInFlight = false;
        readingIndex = 0;
        inflights.clear();
    }
}
