package dev.binnacle.store.cluster;

import dev.binnacle.store.ClusterMember;
import dev.binnacle.store.Invariant;
import dev.binnacle.store.Result;
import dev.binnacle.store.StoreError;
import dev.binnacle.store.command.Command;
import dev.binnacle.store.storage.EtcdRecordCodec;
import dev.binnacle.store.storage.StorageBackend;
import dev.binnacle.store.storage.StorageBackend.Table;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/** The members of the cluster and the cluster's versions. Collections are replaced on a change, never modified. */
public final class ClusterMembership {
    private static final byte[] REMOVED = EtcdRecordCodec.text("removed");
    private static final byte[] VERSION_KEY = EtcdRecordCodec.text("clusterVersion");
    private static final byte[] DOWNGRADE_KEY = EtcdRecordCodec.text("downgrade");
    /** etcd stores a downgrade as this JSON object, with the target version in between. */
    private static final String DOWNGRADE_START = "{\"target-version\":\"";

    private static final String DOWNGRADE_END = "\",\"enabled\":true}";

    private final StorageBackend backend;
    private final int learnersMax;
    private List<ClusterMember> members;
    private Set<Long> removed;
    private Versions versions;

    /** Each version is empty if it is not set. */
    public record Versions(String cluster, String downgradeTarget) {}

    public ClusterMembership(StorageBackend backend, int learnersMax) {
        this.backend = backend;
        this.learnersMax = learnersMax;
        List<ClusterMember> loaded = new ArrayList<>();
        backend.forEach(Table.MEMBERS, (key, json) -> loaded.add(MemberJson.read(EtcdRecordCodec.text(json))));
        this.members = sorted(loaded);
        Set<Long> loadedRemoved = new HashSet<>();
        backend.forEach(Table.MEMBERS_REMOVED, (key, value) -> loadedRemoved.add(EtcdRecordCodec.memberId(key)));
        this.removed = Set.copyOf(loadedRemoved);
        this.versions = new Versions(
                EtcdRecordCodec.text(backend.get(Table.CLUSTER, VERSION_KEY)),
                downgradeTarget(EtcdRecordCodec.text(backend.get(Table.CLUSTER, DOWNGRADE_KEY))));
    }

    public List<ClusterMember> members() {
        return members;
    }

    public Set<Long> removed() {
        return removed;
    }

    public Versions versions() {
        return versions;
    }

    public void bootstrap(List<ClusterMember> first) {
        Invariant.check(members.isEmpty(), "a new cluster has no members before its bootstrap");
        first.forEach(this::store);
        members = sorted(first);
    }

    public Result setClusterVersion(String version) {
        backend.put(Table.CLUSTER, VERSION_KEY, EtcdRecordCodec.text(version));
        versions = new Versions(version, versions.downgradeTarget());
        return new Result.Done();
    }

    public Result setDowngradeTarget(String version) {
        if (version.isEmpty()) {
            backend.delete(Table.CLUSTER, DOWNGRADE_KEY);
        } else {
            backend.put(Table.CLUSTER, DOWNGRADE_KEY, EtcdRecordCodec.text(DOWNGRADE_START + version + DOWNGRADE_END));
        }
        versions = new Versions(versions.cluster(), version);
        return new Result.Done();
    }

    private static String downgradeTarget(String stored) {
        return stored.isEmpty()
                ? ""
                : stored.substring(DOWNGRADE_START.length(), stored.length() - DOWNGRADE_END.length());
    }

    public Result add(ClusterMember added) {
        if (removed.contains(added.memberId())) {
            // The id of a removed member is not reused: delayed messages of the removed member could still arrive.
            return new Result.Refused(StoreError.MEMBER_NOT_FOUND);
        }
        if (find(added.memberId()) != null) {
            return new Result.Refused(StoreError.MEMBER_ID_EXISTS);
        }
        if (isPeerUrlTaken(added)) {
            return new Result.Refused(StoreError.PEER_URL_EXISTS);
        }
        long learners = members.stream().filter(ClusterMember::isLearner).count();
        if (added.isLearner() && learners >= learnersMax) {
            return new Result.Refused(StoreError.TOO_MANY_LEARNERS);
        }
        List<ClusterMember> all = new ArrayList<>(members);
        all.add(added);
        members = sorted(all);
        store(added);
        return new Result.Members(members);
    }

    public Result remove(long memberId) {
        ClusterMember member = find(memberId);
        if (member == null) {
            return new Result.Refused(StoreError.MEMBER_NOT_FOUND);
        }
        members = members.stream().filter(kept -> !kept.equals(member)).toList();
        Set<Long> removedIds = new HashSet<>(removed);
        removedIds.add(memberId);
        removed = Set.copyOf(removedIds);
        backend.delete(Table.MEMBERS, EtcdRecordCodec.memberKey(memberId));
        backend.put(Table.MEMBERS_REMOVED, EtcdRecordCodec.memberKey(memberId), REMOVED);
        return new Result.Members(members);
    }

    public Result promote(long memberId) {
        ClusterMember member = find(memberId);
        if (member != null && !member.isLearner()) {
            return new Result.Refused(StoreError.MEMBER_NOT_LEARNER);
        }
        return change(memberId, ClusterMember::promoted);
    }

    public Result replaceDataDir(long memberId) {
        return change(memberId, ClusterMember::withNewDataDir);
    }

    public Result update(Command.UpdateMember update) {
        ClusterMember member = find(update.memberId());
        if (member == null) {
            return new Result.Refused(StoreError.MEMBER_NOT_FOUND);
        }
        ClusterMember changed = member.withPeerUrls(update.peerUrls());
        return isPeerUrlTaken(changed)
                ? new Result.Refused(StoreError.PEER_URL_EXISTS)
                : change(update.memberId(), old -> changed);
    }

    public Result publish(Command.PublishMember publish) {
        return change(publish.memberId(), old -> old.published(publish.name(), publish.clientUrls()));
    }

    private Result change(long memberId, UnaryOperator<ClusterMember> change) {
        ClusterMember member = find(memberId);
        if (member == null) {
            return new Result.Refused(StoreError.MEMBER_NOT_FOUND);
        }
        ClusterMember changed = change.apply(member);
        members =
                members.stream().map(old -> old.equals(member) ? changed : old).toList();
        store(changed);
        return new Result.Members(members);
    }

    /** Whether another member uses one of the candidate's peer URLs. */
    private boolean isPeerUrlTaken(ClusterMember candidate) {
        return members.stream()
                .filter(other -> other.memberId() != candidate.memberId())
                .anyMatch(other -> other.peerUrls().stream().anyMatch(candidate.peerUrls()::contains));
    }

    private @Nullable ClusterMember find(long memberId) {
        for (ClusterMember member : members) {
            if (member.memberId() == memberId) {
                return member;
            }
        }
        return null;
    }

    private void store(ClusterMember member) {
        backend.put(
                Table.MEMBERS,
                EtcdRecordCodec.memberKey(member.memberId()),
                EtcdRecordCodec.text(MemberJson.write(member)));
    }

    private static List<ClusterMember> sorted(List<ClusterMember> members) {
        return members.stream()
                .sorted(Comparator.comparing(ClusterMember::memberId, Long::compareUnsigned))
                .toList();
    }
}
