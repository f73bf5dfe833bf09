package dev.binnacle.etcd.rpc;

import dev.binnacle.store.ClusterMember;
import dev.binnacle.store.request.MemberAddResult;
import dev.binnacle.store.request.ResponseCallback;
import java.util.List;

/** Changes of the membership. The results are the members after the change. The rules of {@link MemberApi} apply. */
public interface MembershipApi {
    void addMember(List<String> peerUrls, boolean isLearner, ResponseCallback<MemberAddResult> callback);

    void removeMember(long memberId, ResponseCallback<List<ClusterMember>> callback);

    void updateMember(long memberId, List<String> peerUrls, ResponseCallback<List<ClusterMember>> callback);

    void promoteMember(long memberId, ResponseCallback<List<ClusterMember>> callback);
}
