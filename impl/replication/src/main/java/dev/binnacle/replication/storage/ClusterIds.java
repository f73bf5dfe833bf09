package dev.binnacle.replication.storage;

import dev.binnacle.statemachine.members.ClusterMember;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.Collection;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Ids of clusters and members, computed as in etcd: the first eight bytes of a SHA-1 hash. Members that start with the
 * same flags compute the same ids without communication.
 */
public final class ClusterIds {
    private ClusterIds() {}

    /** Id of a member in {@code --initial-cluster} of a new cluster. */
    public static long ofInitialMember(List<String> peerUrls, String clusterToken) {
        return hash(joinedSorted(peerUrls) + clusterToken);
    }

    /** Id of a member that is added to a running cluster. The time gives a member that is added again another id. */
    public static long ofAddedMember(List<String> peerUrls, long unixSeconds) {
        return hash(joinedSorted(peerUrls) + unixSeconds);
    }

    /** Id of a new cluster. */
    public static long ofCluster(Collection<Long> initialMemberIds) {
        ByteBuffer bytes = ByteBuffer.allocate(initialMemberIds.size() * Long.BYTES);
        initialMemberIds.stream().sorted(Long::compareUnsigned).forEach(bytes::putLong);
        return hash(bytes.array());
    }

    public static long ofMembers(List<ClusterMember> founders) {
        return ofCluster(founders.stream().map(ClusterMember::memberId).toList());
    }

    /** Is the same for empty members that would found the same cluster, with the data of the same source. */
    public static long ofPlan(List<ClusterMember> members, String source) {
        Stream<String> names = members.stream().map(member -> member.memberId() + "=" + member.name() + ",");
        return hash(names.collect(Collectors.joining()) + source);
    }

    /** Lets members compare their tokens. Never 0. */
    public static long ofToken(String clusterToken) {
        return hash(clusterToken) | 1;
    }

    private static String joinedSorted(List<String> peerUrls) {
        return String.join("", peerUrls.stream().sorted().toList());
    }

    private static long hash(String text) {
        return hash(text.getBytes(StandardCharsets.UTF_8));
    }

    private static long hash(byte[] bytes) {
        try {
            return ByteBuffer.wrap(MessageDigest.getInstance("SHA-1").digest(bytes))
                    .getLong();
        } catch (NoSuchAlgorithmException e) {
            throw new AssertionError("every Java runtime has SHA-1", e);
        }
    }
}
