package dev.binnacle.node.membership;

import dev.binnacle.node.config.MemberConfig;
import dev.binnacle.node.config.StartException;
import dev.binnacle.node.consensus.ProposalHeader;
import dev.binnacle.node.discovery.ClusterDiscovery;
import dev.binnacle.node.discovery.PeerAddresses;
import dev.binnacle.node.peer.PeerClient;
import dev.binnacle.node.peer.PeerRpcCodec.ClusterMembers;
import dev.binnacle.raft.ConfigurationChange;
import dev.binnacle.raft.Entry;
import dev.binnacle.raft.EntryKind;
import dev.binnacle.raft.HardState;
import dev.binnacle.store.ClusterMember;
import dev.binnacle.store.command.Command;
import dev.binnacle.store.command.CommandCodec;
import dev.binnacle.wal.format.WalIdentity;
import java.net.URI;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;

/**
 * The identity and first log entries of a member without data: from its flags in a new cluster, from the other members
 * in an existing one.
 */
public final class Bootstrap {
    private static final Duration REQUEST_TIMEOUT = Duration.ofSeconds(5);

    /**
     * The other members of a new cluster may not run yet. One that answers later corrects this member in its handshake.
     */
    private static final Duration FOUNDING_TIMEOUT = Duration.ofSeconds(1);

    private Bootstrap() {}

    /**
     * @param members all members of the cluster, ascending by id
     * @param entries first entries of the log of a new cluster; empty when joining one
     */
    public record InitialState(WalIdentity identity, List<ClusterMember> members, List<Entry> entries) {
        /**
         * The first entries count as committed, because all members start with the same flags and so with the same
         * entries.
         */
        public HardState hardState() {
            return entries.isEmpty() ? HardState.INITIAL : new HardState(1, HardState.NONE, entries.size());
        }
    }

    /**
     * Fails with a {@link StartException}, at once or later.
     *
     * @param isEmpty whether the member has no files. It then fails with a {@link DataLostException} if another member
     *     answers and knows that this one has run before
     */
    public static CompletableFuture<InitialState> initialState(MemberConfig config, boolean isEmpty, PeerClient client)
            throws StartException {
        MemberConfig found = ClusterDiscovery.resolve(
                config, token -> ClusterIds.ofInitialMember(sorted(config.urls().initialAdvertisePeer()), token));
        boolean joins = found.cluster().joinsExisting();
        checkOwnName(found);
        List<URI> urls = joins || isEmpty ? otherUrls(found) : List.of();
        return client.askForMembers(urls, joins ? REQUEST_TIMEOUT : FOUNDING_TIMEOUT)
                .thenApply(answers -> {
                    if (isEmpty) {
                        answers.clusters().forEach((url, cluster) -> requireNotStarted(found, url, cluster));
                    }
                    try {
                        return joins ? joinCluster(found, answers) : stateOfNewCluster(found);
                    } catch (StartException e) {
                        throw new CompletionException(e);
                    }
                });
    }

    private static void requireNotStarted(MemberConfig config, URI witness, ClusterMembers cluster) {
        if (findSelf(config, cluster.members())
                .filter(ClusterMember::hasStarted)
                .isPresent()) {
            throw new DataLostException(
                    "the data dir " + config.directories().dataDir() + " is empty, but the member at " + witness
                            + " knows that this member has already been bootstrapped",
                    List.of(witness));
        }
    }

    /** The member with the peer URLs of {@code --initial-advertise-peer-urls}. */
    public static Optional<ClusterMember> findSelf(MemberConfig config, List<ClusterMember> members) {
        return members.stream()
                .filter(member -> hasUrls(member, config.urls().initialAdvertisePeer()))
                .findFirst();
    }

    /** The peer URLs of the other members in {@code --initial-cluster}. */
    public static List<URI> otherUrls(MemberConfig config) {
        return config.cluster().initialMembers().entrySet().stream()
                .filter(member -> !member.getKey().equals(config.cluster().memberName()))
                .flatMap(member -> member.getValue().stream())
                .sorted()
                .toList();
    }

    /** Uses the flags only. */
    public static InitialState stateOfNewCluster(MemberConfig config) throws StartException {
        checkOwnName(config);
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

    private static void checkOwnName(MemberConfig config) throws StartException {
        Map<String, List<URI>> initial = config.cluster().initialMembers();
        String name = config.cluster().memberName();
        List<URI> own = initial.get(name);
        if (own == null) {
            throw new StartException("couldn't find local name \"" + name + "\" in the initial cluster configuration; "
                    + "--initial-cluster must list every member as name=URL, including this one");
        }
        if (!PeerAddresses.areSame(own, config.urls().initialAdvertisePeer())) {
            throw new StartException("--initial-cluster has " + name + "=" + join(own)
                    + " but --initial-advertise-peer-urls is "
                    + join(config.urls().initialAdvertisePeer())
                    + "; the two must name the same URLs");
        }
    }

    private static InitialState createCluster(MemberConfig config) {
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
        return new InitialState(new WalIdentity(clusterId, ownId), members, firstEntries(members));
    }

    /**
     * One entry per initial member, the same on every member, so that the log contains the whole history of the
     * membership.
     */
    private static List<Entry> firstEntries(List<ClusterMember> members) {
        List<Entry> entries = new ArrayList<>();
        for (ClusterMember member : members) {
            byte[] context = ProposalHeader.prepend(
                    ProposalHeader.NO_PROPOSER, 0, CommandCodec.encode(new Command.AddMember(member)));
            ConfigurationChange change =
                    new ConfigurationChange(ConfigurationChange.Kind.ADD_VOTER, member.memberId(), context);
            entries.add(new Entry(entries.size() + 1L, 1, EntryKind.CONFIGURATION, change.encode()));
        }
        return entries;
    }

    private static InitialState joinCluster(MemberConfig config, PeerClient.Answers answers) throws StartException {
        if (answers.clusters().isEmpty()) {
            throw new StartException(
                    "cannot fetch cluster info from peer urls: could not retrieve cluster information from "
                            + "the given URLs (" + String.join("; ", answers.failures())
                            + "); check --initial-cluster and that the cluster is running");
        }
        ClusterMembers cluster = answers.clusters().values().iterator().next();
        checkSameMembers(config.cluster().initialMembers(), cluster.members());
        List<String> own = sorted(config.urls().initialAdvertisePeer());
        Optional<ClusterMember> self = findSelf(config, cluster.members());
        if (self.isPresent()) {
            return new InitialState(
                    new WalIdentity(cluster.clusterId(), self.get().memberId()), cluster.members(), List.of());
        }
        throw new StartException("no member of the existing cluster has the peer URLs " + String.join(",", own)
                + "; add this member first (etcdctl member add), then start it with the same URLs");
    }

    private static boolean hasUrls(ClusterMember member, List<URI> urls) {
        return PeerAddresses.areSame(member.peerUrls().stream().map(URI::create).toList(), urls);
    }

    private static void checkSameMembers(Map<String, List<URI>> initial, List<ClusterMember> members)
            throws StartException {
        if (initial.size() != members.size()) {
            throw new StartException("error validating peerURLs: member count is unequal: --initial-cluster lists "
                    + initial.size() + " members, the existing cluster has " + members.size());
        }
        for (Map.Entry<String, List<URI>> each : initial.entrySet()) {
            List<String> peerUrls = sorted(each.getValue());
            boolean isKnown = members.stream().anyMatch(member -> hasUrls(member, each.getValue()));
            if (!isKnown) {
                throw new StartException(
                        "error validating peerURLs: unmatched member: --initial-cluster has " + each.getKey() + "="
                                + String.join(",", peerUrls) + ", which is not a member of the existing cluster");
            }
        }
    }

    private static List<String> sorted(List<URI> urls) {
        return urls.stream().map(URI::toString).sorted().toList();
    }

    private static String join(List<URI> urls) {
        return String.join(",", sorted(urls));
    }
}
