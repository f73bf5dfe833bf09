package dev.binnacle.raft;

/**
 * Settings of one member's core.
 *
 * @param memberId own id, never zero
 * @param seed seed of the random election timeouts, the only randomness in the core. It must differ between starts of a
 *     member, so that late replies to requests from before a crash are not matched with new requests
 * @param timing timeouts in ticks
 * @param limits bounds of batches and queues
 * @param usesPreVote whether elections start with a pre-vote (thesis §9.6)
 * @param usesCheckQuorum whether a leader without a quorum steps down (thesis §6.2)
 * @param firstPayload of the entry with which this member begins each term that it leads; opaque to the core
 */
public record RaftConfig(
        long memberId,
        long seed,
        Timing timing,
        Limits limits,
        boolean usesPreVote,
        boolean usesCheckQuorum,
        byte[] firstPayload) {
    private static final byte[] NO_PAYLOAD = {};

    /** For a leader whose first entry is empty. */
    public RaftConfig(
            long memberId, long seed, Timing timing, Limits limits, boolean usesPreVote, boolean usesCheckQuorum) {
        this(memberId, seed, timing, limits, usesPreVote, usesCheckQuorum, NO_PAYLOAD);
    }

    /**
     * @param heartbeatTicks interval between a leader's heartbeats
     * @param electionTicks minimum election timeout
     * @param electionSpreadTicks width of the range of election timeouts (Raft §9.3): from {@code electionTicks} to
     *     {@code electionTicks + electionSpreadTicks}, exclusive
     */
    public record Timing(int heartbeatTicks, int electionTicks, int electionSpreadTicks) {
        /** A message that is still under way after so many election timeouts counts as lost. */
        public static final int DELIVERY_TIMEOUT_COUNT = 60;

        public Timing {
            if (electionSpreadTicks < 1) {
                throw new IllegalArgumentException("the election timeout needs a spread of at least one tick");
            }
            if (heartbeatTicks < 1 || electionTicks <= heartbeatTicks) {
                throw new IllegalArgumentException("the election timeout (" + electionTicks
                        + " ticks) must be longer than the heartbeat interval (" + heartbeatTicks + " ticks)");
            }
        }
    }

    /**
     * Sizes are those of {@link Entry#sizeBytes}. A single entry may be larger than any of them.
     *
     * @param appendSizeBytesMax size of the entries in one AppendEntries, or of the commands in one message to the
     *     leader
     * @param inflightCountMax unacknowledged AppendEntries per follower
     * @param inflightSizeBytesMax size of the entries in them
     * @param snapshotChunkSizeBytesMax bytes of one snapshot chunk
     * @param unappliedSizeBytesMax a leader rejects proposals while its unapplied entries have this size
     * @param logSizeBytesMax size of the log in memory. Beyond it, applied entries are only on disk
     */
    public record Limits(
            int appendSizeBytesMax,
            int inflightCountMax,
            long inflightSizeBytesMax,
            int snapshotChunkSizeBytesMax,
            long unappliedSizeBytesMax,
            long logSizeBytesMax) {
        public static final Limits DEFAULT = new Limits(1 << 20, 256, 32L << 20, 1 << 20, 256L << 20, 256L << 20);
    }
}
