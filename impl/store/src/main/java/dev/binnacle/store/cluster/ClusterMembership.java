package dev.binnacle.store.cluster;

import dev.binnacle.statemachine.members.ClusterMember;
import dev.binnacle.statemachine.members.MemberCommand;
import dev.binnacle.statemachine.members.MemberTable;
import dev.binnacle.store.Invariant;
import dev.binnacle.store.Result;
import dev.binnacle.store.storage.EtcdRecordCodec;
import dev.binnacle.store.storage.StorageBackend;
import dev.binnacle.store.storage.StorageBackend.Table;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/** The members of the cluster and the cluster's versions. Collections are replaced on a change, never modified. */
public final class ClusterMembership {
    private static final byte[] REMOVED = EtcdRecordCodec.text("removed");
    private static final byte[] VERSION_KEY = EtcdRecordCodec.text("clusterVersion");
    private static final byte[] DOWNGRADE_KEY = EtcdRecordCodec.text("downgrade");
    /** etcd stores a downgrade as this JSON object, with the target version in between. */
    private static final String DOWNGRADE_START = "{\"target-version\":\"";

    private static final String DOWNGRADE_END = "\",\"enabled\":true}";

    private final StorageBackend backend;
    private MemberTable table;
    private Versions versions;

    /** Each version is empty if it is not set. */
    public record Versions(String cluster, String downgradeTarget) {}

    public ClusterMembership(StorageBackend backend) {
        this.backend = backend;
        this.table = tableIn(backend);
        this.versions = new Versions(
                EtcdRecordCodec.text(backend.get(Table.CLUSTER, VERSION_KEY)),
                downgradeTarget(EtcdRecordCodec.text(backend.get(Table.CLUSTER, DOWNGRADE_KEY))));
    }

    /** The members in a database, without reading its keys. */
    public static MemberTable tableIn(StorageBackend backend) {
        List<ClusterMember> members = new ArrayList<>();
        backend.forEach(Table.MEMBERS, (key, json) -> members.add(MemberJson.read(EtcdRecordCodec.text(json))));
        Set<Long> removedIds = new HashSet<>();
        backend.forEach(Table.MEMBERS_REMOVED, (key, value) -> removedIds.add(EtcdRecordCodec.memberId(key)));
        return new MemberTable(members, removedIds);
    }

    public List<ClusterMember> members() {
        return table.members();
    }

    public Set<Long> removed() {
        return table.removedIds();
    }

    public Versions versions() {
        return versions;
    }

    public void bootstrap(List<ClusterMember> first) {
        Invariant.check(members().isEmpty(), "a new cluster has no members before its bootstrap");
        first.forEach(this::store);
        table = new MemberTable(first, removed());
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

    /** Stores the effect of the command, if it has one. Replication tells the proposer of a refused command why. */
    public Result apply(MemberCommand command) {
        if (table.refusalOf(command).isEmpty()) {
            table = table.after(command);
            ClusterMember changed = table.find(command.memberId());
            if (changed != null) {
                store(changed);
            } else {
                backend.delete(Table.MEMBERS, EtcdRecordCodec.memberKey(command.memberId()));
                backend.put(Table.MEMBERS_REMOVED, EtcdRecordCodec.memberKey(command.memberId()), REMOVED);
            }
        }
        return new Result.Done();
    }

    private void store(ClusterMember member) {
        backend.put(
                Table.MEMBERS,
                EtcdRecordCodec.memberKey(member.memberId()),
                EtcdRecordCodec.text(MemberJson.write(member)));
    }
}
