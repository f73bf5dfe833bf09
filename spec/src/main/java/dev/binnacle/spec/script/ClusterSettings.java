package dev.binnacle.spec.script;

import dev.binnacle.raft.RaftConfig;

/**
 * The first line of a script, such as {@code cluster voters=5 pre-vote=yes}.
 *
 * @param hasLeases whether a follower ignores candidates until it times out or is disconnected from its leader
 * @param hasBatches whether one request may carry several entries
 */
public record ClusterSettings(
        int voterCount, boolean usesPreVote, boolean usesCheckQuorum, boolean hasLeases, boolean hasBatches) {
    static final ClusterSettings DEFAULT = new ClusterSettings(3, false, false, false, true);

    private static final RaftConfig.Timing TIMING = new RaftConfig.Timing(1, 2, 1);

    /** @throws IllegalArgumentException if {@code setting} is not such as {@code voters=3} */
    ClusterSettings with(String setting) {
        if (!setting.matches("voters=[1-9]|(pre-vote|check-quorum|leases|batches)=(yes|no)")) {
            throw new IllegalArgumentException("there is no setting '" + setting
                    + "'; voters is 1 to 9, and pre-vote, check-quorum, leases and batches are yes or no");
        }
        boolean isOn = setting.endsWith("yes");
        return new ClusterSettings(
                setting.startsWith("voters") ? setting.charAt(setting.length() - 1) - '0' : voterCount,
                setting.startsWith("pre-vote") ? isOn : usesPreVote,
                setting.startsWith("check-quorum") ? isOn : usesCheckQuorum,
                setting.startsWith("leases") ? isOn : hasLeases,
                setting.startsWith("batches") ? isOn : hasBatches);
    }

    RaftConfig configOf(long id, int crashCount) {
        RaftConfig.Limits usual = RaftConfig.Limits.DEFAULT;
        var limits = new RaftConfig.Limits(
                hasBatches ? usual.appendSizeBytesMax() : 1,
                usual.inflightCountMax(),
                usual.inflightSizeBytesMax(),
                usual.snapshotChunkSizeBytesMax(),
                usual.unappliedSizeBytesMax(),
                usual.logSizeBytesMax());
        return new RaftConfig(id, 1_000 * id + crashCount, TIMING, limits, usesPreVote, usesCheckQuorum);
    }

    @Override
    public String toString() {
        return "cluster voters=" + voterCount + (usesPreVote ? " pre-vote=yes" : "")
                + (usesCheckQuorum ? " check-quorum=yes" : "") + (hasLeases ? " leases=yes" : "")
                + (hasBatches ? "" : " batches=no");
    }
}
