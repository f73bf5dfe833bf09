package dev.binnacle.statemachine.members;

import dev.binnacle.statemachine.request.ResponseCallback;
import java.util.List;

/**
 * Changes of the membership. The results are the members after the change. Any thread may call these methods. They
 * return at once, and call their callback once, on any thread.
 */
public interface MembershipApi {
    void addMember(List<String> peerUrls, boolean isLearner, ResponseCallback<MemberAddResult> callback);

    void removeMember(long memberId, ResponseCallback<List<ClusterMember>> callback);

    void updateMember(long memberId, List<String> peerUrls, ResponseCallback<List<ClusterMember>> callback);

    void promoteMember(long memberId, ResponseCallback<List<ClusterMember>> callback);
}
