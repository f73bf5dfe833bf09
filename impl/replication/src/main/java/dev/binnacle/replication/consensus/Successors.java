package dev.binnacle.replication.consensus;

import dev.binnacle.raft.RaftStatus;
import dev.binnacle.transport.PeerStats;
import java.util.Comparator;
import java.util.List;
import java.util.Map;

/** Ranks the members to which a leader can transfer its leadership. */
public final class Successors {
    /** A member that has been connected for less time may have just started, and its code is then still slow. */
    private static final long WARM_UP_MS = 300_000;

    private record Voter(long memberId, long matchIndex, long connectedForMs) {}

    private Successors() {}

    /**
     * The connected voters, best first. Among those that have the log up to {@code index}, members that have just
     * started come last. The other voters follow by the length of their logs.
     */
    public static List<Long> rank(RaftStatus status, Map<Long, PeerStats> peers, long index) {
        return peers.entrySet().stream()
                .filter(peer -> status.matchIndexes().containsKey(peer.getKey()))
                .filter(peer ->
                        peer.getValue().isConnected() && status.membership().isVoter(peer.getKey()))
                .map(peer -> new Voter(
                        peer.getKey(),
                        status.matchIndexes().getOrDefault(peer.getKey(), 0L),
                        peer.getValue().connectedForMs()))
                .sorted(Comparator.comparingLong((Voter voter) -> Math.min(voter.matchIndex, index))
                        .thenComparingLong(voter -> Math.min(voter.connectedForMs, WARM_UP_MS))
                        .thenComparingLong(Voter::matchIndex)
                        .reversed())
                .map(Voter::memberId)
                .toList();
    }
}
