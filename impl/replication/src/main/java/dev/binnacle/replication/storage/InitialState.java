package dev.binnacle.replication.storage;

import dev.binnacle.raft.ConfigurationChange;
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
import dev.binnacle.wal.format.WalIdentity;
import java.net.URI;
import java.util.ArrayList;
import java.util.Comparator;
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

    /**
     * The first entries count as committed, because all members start with the same flags and so with the same
     * entries.
     */
    public HardState hardState() {
        return entries.isEmpty() ? HardState.INITIAL : new HardState(1, HardState.NONE, entries.size());
    }

    /** Uses the flags only. */
    public static InitialState ofNewCluster(ReplicaConfig config) throws StartException {
        return ofNewCluster(config, PeerAddresses.SYSTEM);
    }

    public static InitialState ofNewCluster(ReplicaConfig config, PeerAddresses addresses) throws StartException {
        checkOwnName(config, addresses);
        checkDistinctUrls(config.cluster().initialMembers());
        return createCluster(config);
    }

    private static void checkDistinctUrls(Map<String, List<URI>> initial) throws StartException {
        Set<URI> seen = new HashSet<>();
        for (URI url : initial.values().stream()
                .flatMap(urls -> urls.stream().distinct())
                .toList()) {
            if (!seen.add(url)) {
                throw new StartException(
                        "the initial cluster has the duplicate url " + url + "; give each member its own");
            }
        }
    }

    /** Fails unless {@code --initial-cluster} lists this member with its peer URLs. */
    private static void checkOwnName(ReplicaConfig config, PeerAddresses addresses) throws StartException {
        Map<String, List<URI>> initial = config.cluster().initialMembers();
        String name = config.cluster().memberName();
        List<URI> own = initial.get(name);
        if (own == null) {
            throw new StartException("couldn't find local name \"" + name + "\" in the initial cluster configuration; "
                    + "--initial-cluster must list every member as name=URL, including this one");
        }
        if (!addresses.areSame(own, config.peerUrls())) {
            throw new StartException("--initial-cluster has " + name + "=" + join(own)
                    + " but --initial-advertise-peer-urls is "
                    + join(config.peerUrls())
                    + "; the two must name the same URLs");
        }
    }

    private static InitialState createCluster(ReplicaConfig config) {
        String token = config.cluster().token();
        List<ClusterMember> members = new ArrayList<>();
        long ownId = 0;
        for (Map.Entry<String, List<URI>> each :
                config.cluster().initialMembers().entrySet()) {
            List<String> peerUrls = sorted(each.getValue());
            ClusterMember member = new ClusterMember(
                    ClusterIds.ofInitialMember(peerUrls, token), each.getKey(), peerUrls, List.of(), false);
            members.add(member);
            if (each.getKey().equals(config.cluster().memberName())) {
                ownId = member.memberId();
            }
        }
        members.sort(Comparator.comparing(ClusterMember::memberId, Long::compareUnsigned));
        long clusterId = ClusterIds.ofCluster(
                members.stream().map(ClusterMember::memberId).toList());
        return new InitialState(new WalIdentity(clusterId, ownId), members, firstEntries(members), 0);
    }

    /**
     * One entry per initial member, the same on every member, so that the log contains every change of the
     * membership.
     */
    private static List<Entry> firstEntries(List<ClusterMember> members) {
        List<Entry> entries = new ArrayList<>();
        for (ClusterMember member : members) {
            byte[] context = ProposalHeader.prepend(
                    ProposalHeader.NO_PROPOSER, 0, MemberCodec.encode(new MemberCommand.AddMember(member)));
            ConfigurationChange change =
                    new ConfigurationChange(ConfigurationChange.Kind.ADD_VOTER, member.memberId(), context);
            entries.add(new Entry(entries.size() + 1L, 1, EntryKind.CONFIGURATION, change.encode()));
        }
        return entries;
    }

    private static List<String> sorted(List<URI> urls) {
        return urls.stream().map(URI::toString).sorted().toList();
    }

    private static String join(List<URI> urls) {
        return String.join(",", sorted(urls));
    }
}
