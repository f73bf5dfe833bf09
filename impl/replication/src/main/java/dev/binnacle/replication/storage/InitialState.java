package dev.binnacle.replication.storage;

import dev.binnacle.raft.ConfigurationChange;
import dev.binnacle.raft.ConfigurationChange.Kind;
import dev.binnacle.raft.Entry;
import dev.binnacle.raft.EntryKind;
import dev.binnacle.raft.HardState;
import dev.binnacle.replication.config.PeerAddresses;
import dev.binnacle.replication.config.ReplicaConfig;
import dev.binnacle.replication.config.StartException;
import dev.binnacle.replication.storage.DataDirRecord.KnownDataDir;
import dev.binnacle.statemachine.members.ClusterMember;
import dev.binnacle.statemachine.members.MemberCodec;
import dev.binnacle.statemachine.members.MemberCommand;
import dev.binnacle.statemachine.members.MemberTable;
import dev.binnacle.wal.format.WalIdentity;
import java.net.URI;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/**
 * The identity and the first entries of a member without data.
 *
 * @param members all members of the cluster, ascending by id
 * @param entries first entries of the log of a new cluster; empty when joining one
 * @param restoreId of the cluster; see {@link DataDirRecord#restoreId}
 * @param peers the data dirs with which the other members have agreed to the founding, by member id
 */
public record InitialState(
        WalIdentity identity,
        List<ClusterMember> members,
        List<Entry> entries,
        long restoreId,
        Map<Long, KnownDataDir> peers) {
    /** For a member that learns the data dirs of the others at the first contact. */
    public InitialState(WalIdentity identity, List<ClusterMember> members, List<Entry> entries, long restoreId) {
        this(identity, members, entries, restoreId, Map.of());
    }

    /** @param dataDirs may include that of this member */
    public InitialState withPeers(Map<Long, KnownDataDir> dataDirs) {
        Map<Long, KnownDataDir> others = new TreeMap<>(dataDirs);
        others.remove(identity.memberId());
        return new InitialState(identity, members, entries, restoreId, others);
    }

    public List<URI> otherUrls() {
        return DataDirRecord.urlsOfOthers(members, identity.memberId());
    }

    /** The first entries count as committed, because members with the same flags have the same ones. */
    public HardState hardState() {
        return entries.isEmpty() ? HardState.INITIAL : new HardState(1, HardState.NONE, entries.size());
    }

    /** Uses the flags only. */
    public static InitialState ofNewCluster(ReplicaConfig config) throws StartException {
        return ofNewCluster(config, PeerAddresses.SYSTEM);
    }

    public static InitialState ofNewCluster(ReplicaConfig config, PeerAddresses addresses) throws StartException {
        Map<String, List<URI>> initial = config.cluster().initialMembers();
        String name = config.cluster().memberName();
        List<URI> own = initial.get(name);
        if (own == null) {
            throw new StartException("couldn't find local name \"" + name + "\" in the initial cluster configuration; "
                    + "--initial-cluster must list every member as name=URL, including this one");
        } else if (!addresses.areSame(own, config.peerUrls())) {
            throw new StartException(
                    "--initial-cluster has " + name + "=" + join(own) + " but --initial-advertise-peer-urls" + " is "
                            + join(config.peerUrls()) + "; the two must name the same URLs");
        }
        Set<URI> seen = new HashSet<>();
        for (URI url : initial.values().stream()
                .flatMap(urls -> urls.stream().distinct())
                .toList()) {
            if (!seen.add(url)) {
                throw new StartException(
                        "the initial cluster has the duplicate url " + url + "; give each member its own");
            }
        }
        return ofFlags(config);
    }

    /** For flags that {@link #ofNewCluster} has checked. */
    public static InitialState ofFlags(ReplicaConfig config) {
        Map<String, ClusterMember> byName = new TreeMap<>();
        config.cluster().initialMembers().forEach((name, urls) -> {
            long id = ClusterIds.ofInitialMember(sorted(urls), config.cluster().token());
            byName.put(name, new ClusterMember(id, name, sorted(urls), List.of(), false));
        });
        List<ClusterMember> members = new MemberTable(List.copyOf(byName.values()), Set.of()).members();
        ClusterMember self = byName.get(config.cluster().memberName());
        var identity = new WalIdentity(ClusterIds.ofMembers(members), self == null ? 0 : self.memberId());
        return new InitialState(identity, members, firstEntries(members), 0);
    }

    /** One entry per initial member, the same on every member, so that the log contains every change of the members. */
    private static List<Entry> firstEntries(List<ClusterMember> members) {
        List<Entry> entries = new ArrayList<>();
        for (ClusterMember member : members) {
            entries.add(entryOf(
                    entries.size() + 1L, 1, Kind.ADD_VOTER, member.memberId(), new MemberCommand.AddMember(member)));
        }
        return entries;
    }

    /** A change of the members that no client has proposed. */
    static Entry entryOf(long index, long term, Kind kind, long serverId, MemberCommand command) {
        byte[] context = ProposalHeader.prepend(ProposalHeader.NO_PROPOSER, 0, MemberCodec.encode(command));
        return new Entry(
                index, term, EntryKind.CONFIGURATION, new ConfigurationChange(kind, serverId, context).encode());
    }

    private static List<String> sorted(List<URI> urls) {
        return urls.stream().map(URI::toString).sorted().toList();
    }

    public static String join(List<URI> urls) {
        return String.join(",", sorted(urls));
    }
}
