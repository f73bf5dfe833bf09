package dev.binnacle.node.peer;

import dev.binnacle.store.ClusterMember;
import dev.binnacle.store.request.LeaseTimes;
import dev.binnacle.store.request.ResponseCallback;
import java.util.List;

/**
 * Requests that other members send to the leader. A member that does not lead answers with {@code LEADER_CHANGED}; it
 * does not forward them, because that could send them around in circles.
 */
public interface LeaderApi {
    /** As {@link dev.binnacle.etcd.rpc.MemberApi#leaseKeepAlive}. */
    void renewLeaseAsLeader(long leaseId, ResponseCallback<Long> callback);

    /** As {@link dev.binnacle.etcd.rpc.MemberApi#leaseTimeToLive}. */
    void leaseTimeToLiveAsLeader(long leaseId, boolean wantsKeys, ResponseCallback<LeaseTimes> callback);

    /** As {@link dev.binnacle.etcd.rpc.MemberApi#promoteMember}. */
    void promoteMemberAsLeader(long memberId, ResponseCallback<List<ClusterMember>> callback);
}
