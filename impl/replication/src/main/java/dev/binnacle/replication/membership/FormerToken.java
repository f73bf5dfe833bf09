package dev.binnacle.replication.membership;

import dev.binnacle.replication.config.ReplicaConfig;
import dev.binnacle.replication.peer.PeerRpcCodec.ClusterMembers;
import dev.binnacle.replication.storage.ClusterIds;
import dev.binnacle.statemachine.members.ClusterMember;
import java.net.URI;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * An earlier release has read some tokens of a configuration file as numbers or dates, and has computed ids from the
 * result. An empty member whose peers use such a result goes on with it, as if that had been its token from the start.
 */
final class FormerToken {
    private final Set<List<String>> peerUrls = new HashSet<>();
    private final Set<Long> memberIds = new HashSet<>();
    private final Set<Long> tokenHashes = new HashSet<>();

    private FormerToken(ReplicaConfig.Cluster cluster, Collection<ClusterMembers> replies) {
        for (List<URI> urls : cluster.initialMembers().values()) {
            peerUrls.add(urls.stream().map(URI::toString).toList());
        }
        for (ClusterMembers reply : replies) {
            memberIds.add(reply.sender().memberId());
            tokenHashes.add(reply.sender().plan());
            for (ClusterMember member : reply.members()) {
                peerUrls.add(member.peerUrls());
                memberIds.add(member.memberId());
            }
        }
    }

    /**
     * Returns the former reading of the token that the peers use. Their ids decide. The hash that they send counts only
     * if a restore or changes of the members have left no id that follows from any reading. Empty peers count only
     * if no cluster answers, and then one with a former reading is enough, because it cannot follow the others.
     */
    static Optional<String> usedBy(Collection<ClusterMembers> replies, ReplicaConfig.Cluster cluster) {
        List<ClusterMembers> running =
                replies.stream().filter(reply -> !reply.isOfEmptyMember()).toList();
        FormerToken peers = new FormerToken(cluster, running.isEmpty() ? replies : running);
        if (!running.isEmpty() && peers.haveIdFrom(cluster.token())) {
            return Optional.empty();
        }
        return cluster.formerTokens().stream()
                .filter(peers::haveIdFrom)
                .findFirst()
                .or(() -> cluster.formerTokens().stream()
                        .filter(token -> peers.tokenHashes.contains(ClusterIds.ofToken(token)))
                        .findFirst());
    }

    private boolean haveIdFrom(String token) {
        return peerUrls.stream().anyMatch(urls -> memberIds.contains(ClusterIds.ofInitialMember(urls, token)));
    }
}
