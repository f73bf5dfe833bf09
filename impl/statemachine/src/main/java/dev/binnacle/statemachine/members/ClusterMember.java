package dev.binnacle.statemachine.members;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A member of the cluster (etcd {@code Member}).
 *
 * @param name empty until the member has started once
 * @param clientUrls empty until the member has started once
 */
public record ClusterMember(
        long memberId,
        String name,
        List<String> peerUrls,
        List<String> clientUrls,
        boolean isLearner,
        Healing healing) {
    public ClusterMember {
        peerUrls = List.copyOf(peerUrls);
        clientUrls = List.copyOf(clientUrls);
    }

    /** A member that has never lost its data. */
    public ClusterMember(
            long memberId, String name, List<String> peerUrls, List<String> clientUrls, boolean isLearner) {
        this(memberId, name, peerUrls, clientUrls, isLearner, new Healing(0, false));
    }

    /**
     * @param generation how often the member has lost its data and come back with a new data dir
     * @param isInProgress whether it is a learner only until it has its data again; the leader then promotes it
     */
    public record Healing(int generation, boolean isInProgress) {}

    public static @Nullable ClusterMember find(List<ClusterMember> members, long memberId) {
        for (ClusterMember member : members) {
            if (member.memberId() == memberId) {
                return member;
            }
        }
        return null;
    }

    public int generation() {
        return healing.generation();
    }

    public boolean isHealing() {
        return healing.isInProgress();
    }

    /** Whether it has published itself, which it does with the help of a leader. */
    public boolean hasStarted() {
        return !clientUrls.isEmpty();
    }

    /** Whether it was added to a running cluster, and has not published itself. Initial members always have a name. */
    public boolean isNewlyAdded() {
        return name.isEmpty() && !hasStarted();
    }

    public ClusterMember promoted() {
        return new ClusterMember(memberId, name, peerUrls, clientUrls, false, new Healing(generation(), false));
    }

    public ClusterMember withNewDataDir() {
        return new ClusterMember(
                memberId, name, peerUrls, clientUrls, true, new Healing(generation() + 1, isHealing() || !isLearner));
    }

    public ClusterMember withPeerUrls(List<String> urls) {
        return new ClusterMember(memberId, name, urls, clientUrls, isLearner, healing);
    }

    public ClusterMember published(String newName, List<String> newClientUrls) {
        return new ClusterMember(memberId, newName, peerUrls, newClientUrls, isLearner, healing);
    }
}
