package dev.binnacle.replication.fake;

import dev.binnacle.replication.peer.PeerRpcCodec.ClusterMembers;
import dev.binnacle.replication.peer.PeerRpcCodec.Sender;
import dev.binnacle.replication.storage.ClusterIds;
import dev.binnacle.statemachine.members.ClusterMember;
import java.net.URI;
import java.util.List;
import java.util.Map;
import java.util.stream.LongStream;

/** Members with small ids. Nothing listens on their URLs, or connects to them. */
public final class Members {
    private Members() {}

    public static URI peerUrl(long id) {
        return URI.create("http://127.0.0." + id + ":2380");
    }

    /** A voter that has started. */
    public static ClusterMember voter(long id) {
        return unstarted(id).published("m" + id, List.of("http://127.0.0." + id + ":2379"));
    }

    public static List<ClusterMember> voters(long... ids) {
        return LongStream.of(ids).mapToObj(Members::voter).toList();
    }

    /** A voter that was added, and has never run. */
    public static ClusterMember unstarted(long id) {
        return new ClusterMember(id, "", List.of(peerUrl(id).toString()), List.of(), false);
    }

    public static ClusterMember learner(long id) {
        ClusterMember voter = voter(id);
        return new ClusterMember(id, voter.name(), voter.peerUrls(), voter.clientUrls(), true);
    }

    /** The answer of a running member that has met no other one. */
    public static ClusterMembers answerOf(long clusterId, List<ClusterMember> members, long restoreId) {
        return new ClusterMembers(
                clusterId, members, restoreId, new Sender(2, ClusterIds.ofToken("token"), Map.of(), null));
    }
}
