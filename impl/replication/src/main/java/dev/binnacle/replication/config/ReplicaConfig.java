package dev.binnacle.replication.config;

import java.net.URI;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * The settings of replication.
 *
 * @param peerUrls at which the other members reach this one; not empty
 * @param clientUrls that this member publishes. Without any, the list of members never shows that it has started, and
 *     only a peer that knows its former data dir reveals a loss
 */
public record ReplicaConfig(
        MemberPaths paths, List<URI> peerUrls, List<URI> clientUrls, Cluster cluster, Timing timing, Storage storage) {
    public ReplicaConfig {
        peerUrls = List.copyOf(peerUrls);
        clientUrls = List.copyOf(clientUrls);
    }

    /**
     * @param initialMembers the peer URLs of each member, by name; they count only while the data dir is empty
     * @param state what an empty member may do
     * @param token gives clusters with the same URLs different ids
     * @param checksReconfiguration whether changes of the members that could cost the quorum are refused
     */
    public record Cluster(
            String memberName,
            Map<String, List<URI>> initialMembers,
            ClusterState state,
            String token,
            boolean checksReconfiguration,
            int learnersMax) {
        public Cluster {
            initialMembers = Collections.unmodifiableSortedMap(new TreeMap<>(initialMembers));
        }

        /** The peer URLs of the other initial members. */
        public List<URI> otherUrls() {
            return initialMembers.entrySet().stream()
                    .filter(member -> !member.getKey().equals(memberName))
                    .flatMap(member -> member.getValue().stream())
                    .sorted()
                    .toList();
        }
    }

    /**
     * @param advancesFirstElection whether the first election timeout after a start is shortened
     * @param slowApplyMs a batch of entries that takes longer to apply is logged
     */
    public record Timing(
            int heartbeatMs,
            int electionMs,
            long requestTimeoutMs,
            boolean usesPreVote,
            boolean advancesFirstElection,
            long slowApplyMs) {}

    /**
     * @param snapshotCount entries between two compactions of the log
     * @param catchUpCount entries before a snapshot that slow followers still find
     * @param isSynced whether writes wait for the disk
     * @param forcesNewCluster whether to continue with the stored data as the only member
     */
    public record Storage(long snapshotCount, long catchUpCount, boolean isSynced, boolean forcesNewCluster) {}
}
