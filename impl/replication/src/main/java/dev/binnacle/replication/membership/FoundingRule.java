package dev.binnacle.replication.membership;

import dev.binnacle.replication.config.ClusterState;
import dev.binnacle.replication.config.PeerAddresses;
import dev.binnacle.replication.config.ReplicaConfig;
import dev.binnacle.replication.config.StartException;
import dev.binnacle.replication.peer.PeerClient.Answers;
import dev.binnacle.replication.peer.PeerRpcCodec.ClusterMembers;
import dev.binnacle.replication.peer.PeerRpcCodec.Sender;
import dev.binnacle.replication.storage.ClusterIds;
import dev.binnacle.replication.storage.DataDirRecord;
import dev.binnacle.replication.storage.DataDirRecord.KnownDataDir;
import dev.binnacle.replication.storage.Findings;
import dev.binnacle.replication.storage.InitialState;
import dev.binnacle.statemachine.members.ClusterMember;
import dev.binnacle.wal.format.WalIdentity;
import java.net.URI;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * Decides from the answers of its peers whether a member without entries founds a cluster, joins one, heals or waits.
 * The manual has this rule as a table, and {@code founding.proof} proves it for the state {@code auto}.
 */
final class FoundingRule {
    /** With little processor time, a new JVM can spend a whole timeout on loading the code for its first request. */
    private static final int ATTEMPT_COUNT = 3;

    private final ReplicaConfig config;
    private final Findings files;
    private final PeerAddresses addresses;
    private final InitialState ofFlags;
    private final Sender own;

    /** The last answer from each URL. One that speaks against a founding still does when its sender falls silent. */
    private final SortedMap<URI, ClusterMembers> lastReplies = new TreeMap<>();

    private Map<Long, KnownDataDir> previousRound = Map.of();
    private int roundCount;

    sealed interface Decision {}

    /** The member creates its files. It founds a cluster if the state has entries, and joins one otherwise. */
    record Begin(InitialState state) implements Decision {}

    /** There was a moment at which all initial members were empty, with the data dirs that the state names. */
    record AllEmpty(InitialState state) implements Decision {}

    /** The member at this URL knows that this one has had other files. */
    record Heal(URI witness) implements Decision {}

    /** The answers count only if the next round repeats them. */
    record Confirm() implements Decision {}

    record Wait(String reason) implements Decision {}

    /** @param source as {@link InitialData#source} */
    FoundingRule(ReplicaConfig config, Findings files, PeerAddresses addresses, String source) throws StartException {
        this.config = config;
        this.files = files;
        this.addresses = addresses;
        this.ofFlags = InitialState.ofNewCluster(config, addresses);
        long memberId = ofFlags.identity().memberId();
        long plan = has(ClusterState.AUTO) ? ClusterIds.ofPlan(ofFlags.members(), source) : 0;
        this.own = new Sender(memberId, plan, Map.of(memberId, new KnownDataDir(0, files.id())));
    }

    /** What this member answers while it is empty. */
    Sender own() {
        return own;
    }

    private boolean has(ClusterState state) {
        return config.cluster().state() == state;
    }

    /** Whether the flags say so, or the member had joined a cluster and was stopped before its first entry. */
    private boolean mustJoin() {
        DataDirRecord record = files.record();
        boolean hasRunEmpty = !files.isEmpty()
                && record != null
                && record.origin() == DataDirRecord.Origin.EMPTY
                && files.logIdentity() != null;
        return has(ClusterState.EXISTING)
                || (files.hasJoinedRestoredCluster() && !(files.isEmpty() && has(ClusterState.AUTO)))
                || (hasRunEmpty
                        && (has(ClusterState.AUTO) || !ofFlags.identity().equals(files.logIdentity())));
    }

    /** A member whose database an operator has restored asks nobody. */
    List<URI> urlsToAsk() {
        return mustJoin() || files.isEmpty() ? config.cluster().otherUrls() : List.of();
    }

    /**
     * @param answers to questions that were sent after the previous call
     * @param hasTimedOut whether a request was neither answered nor refused in time
     */
    Decision decide(Answers answers, boolean hasTimedOut) throws StartException {
        roundCount++;
        lastReplies.putAll(answers.replies());
        if (has(ClusterState.AUTO) && countClusters(answers) > 1) {
            return new Wait("the members at " + answers.clusters().keySet() + " belong to different clusters; stop"
                    + " those whose data you do not want");
        }
        for (Map.Entry<URI, ClusterMembers> each : answers.clusters().entrySet()) {
            if (files.isEmpty() && knowsOtherFiles(each.getValue())) {
                if (hasOtherToken(each.getValue())) {
                    return new Wait("the cluster of the member at " + each.getKey() + " has another"
                            + " --initial-cluster-token. To begin a new cluster, empty its other members too. To get its"
                            + " data, start this member with its token, or with --initial-cluster-state existing");
                }
                return new Heal(each.getKey());
            }
        }
        if (has(ClusterState.EXISTING)) {
            return joinExisting(answers);
        }
        for (ClusterMembers cluster : answers.clusters().values()) {
            Optional<ClusterMember> self = selfIn(cluster).filter(member -> mustJoin() || member.isNewlyAdded());
            if (self.isPresent()) {
                return new Begin(joining(cluster, self.get().memberId()));
            }
        }
        if (mustJoin()) {
            return new Wait(
                    "it has joined a cluster, and no member of that cluster answers" + describeFailures(answers));
        }
        if (has(ClusterState.AUTO) && files.isEmpty()) {
            return foundWithAll(answers);
        }
        boolean mayBeSlow = hasTimedOut && answers.clusters().isEmpty() && roundCount < ATTEMPT_COUNT;
        return mayBeSlow ? new Confirm() : foundUnlessOpposed(answers);
    }

    private static long countClusters(Answers answers) {
        return answers.clusters().values().stream()
                .map(cluster -> List.of(cluster.clusterId(), cluster.history()))
                .distinct()
                .count();
    }

    private Optional<ClusterMember> selfIn(ClusterMembers cluster) {
        return addresses.findSelf(config, cluster.members());
    }

    /** A member without client URLs never counts as started, so the data dir that the sender knows counts too. */
    private boolean knowsOtherFiles(ClusterMembers cluster) {
        return selfIn(cluster)
                .filter(self -> {
                    KnownDataDir known = cluster.sender().dataDirs().get(self.memberId());
                    return self.hasStarted() || self.generation() > 0 || (known != null && known.id() != files.id());
                })
                .isPresent();
    }

    /**
     * Whether the flags ask for a new cluster in place of this one. A cluster stores no token. An id that follows from
     * this member's token proves that it is the same. A restore or a change of the members may have left no such id,
     * so the token of the sender decides then. An earlier release sends none, and counts as different only while it has
     * exactly its founders.
     */
    private boolean hasOtherToken(ClusterMembers cluster) {
        String token = config.cluster().token();
        boolean isFoundedWithToken = cluster.clusterId() == ofFlags.identity().clusterId()
                || cluster.members().stream()
                        .anyMatch(member -> member.memberId() == ClusterIds.ofInitialMember(member.peerUrls(), token));
        if (has(ClusterState.EXISTING) || isFoundedWithToken) {
            return false;
        }
        List<Long> memberIds =
                cluster.members().stream().map(ClusterMember::memberId).toList();
        return cluster.sender().plan() == 0
                ? cluster.clusterId() == ClusterIds.ofCluster(memberIds)
                : cluster.sender().plan() != ClusterIds.ofToken(token);
    }

    static InitialState joining(ClusterMembers cluster, long memberId) {
        return new InitialState(
                new WalIdentity(cluster.clusterId(), memberId), cluster.members(), List.of(), cluster.history());
    }

    /** Finds an answer of a cluster that is not the one of the flags, or that has removed this member. */
    private Optional<Decision> objection(Map<URI, ClusterMembers> replies) {
        for (Map.Entry<URI, ClusterMembers> each : replies.entrySet()) {
            ClusterMembers reply = each.getValue();
            String finding =
                    "the member at " + each.getKey() + " belongs to the cluster " + Long.toHexString(reply.clusterId());
            if (!reply.members().isEmpty() && selfIn(reply).isEmpty()) {
                return Optional.of(new Wait(finding + ", which does not list this member. Add it (etcdctl member add "
                        + config.cluster().memberName() + " --learner --peer-urls " + join(config.peerUrls())
                        + "), or correct --initial-cluster"));
            } else if (!reply.isOfEmptyMember()
                    && reply.clusterId() != ofFlags.identity().clusterId()) {
                return Optional.of(
                        new Wait("cluster ID mismatch: " + finding + ", and the flags of this member describe"
                                + " another one. Check --initial-cluster and --initial-cluster-token"));
            }
        }
        return Optional.empty();
    }

    // ---- new

    /** If other members of the same cluster were restored, this one begins with an empty log and gets their data. */
    private Decision foundUnlessOpposed(Answers answers) {
        return objection(lastReplies)
                .orElseGet(() -> new Begin(answers.clusters().values().stream()
                        .filter(cluster -> cluster.history() != 0)
                        .findFirst()
                        .map(cluster -> joining(cluster, own.memberId()))
                        .orElse(ofFlags)));
    }

    // ---- auto

    private Decision foundWithAll(Answers answers) {
        Optional<Decision> objection = objection(answers.replies());
        if (objection.isPresent()) {
            return objection.get();
        }
        for (ClusterMembers cluster : answers.clusters().values()) {
            Map<Long, KnownDataDir> founders = cluster.sender().dataDirs();
            if (new KnownDataDir(0, files.id()).equals(founders.get(own.memberId()))) {
                InitialState state = cluster.history() == 0 ? ofFlags : joining(cluster, own.memberId());
                return new Begin(state.withPeers(founders));
            }
        }
        Map<Long, KnownDataDir> round = new TreeMap<>(own.dataDirs());
        for (Map.Entry<URI, ClusterMembers> each : answers.replies().entrySet()) {
            Sender sender = each.getValue().sender();
            KnownDataDir dataDir = sender.dataDirs().get(sender.memberId());
            if (each.getValue().isOfEmptyMember() && sender.plan() != own.plan()) {
                return new Wait("the empty member at " + each.getKey()
                        + " would found another cluster. Give all members the same"
                        + " --initial-cluster, --initial-cluster-state, --initial-cluster-token and --initial-restore");
            } else if (dataDir != null && !sender.dataDirs().containsKey(own.memberId())) {
                round.put(sender.memberId(), dataDir);
            }
        }
        return afterRound(round, answers);
    }

    /**
     * The answers of one round are from different moments, between which a cluster may have begun and lost a disk. A
     * data dir that was empty in two rounds was empty between them, at the same moment as all others.
     *
     * @param round the data dirs of this member, and of those that have answered and know none of it
     */
    private Decision afterRound(Map<Long, KnownDataDir> round, Answers answers) {
        List<String> silent = ofFlags.members().stream()
                .filter(member -> !round.containsKey(member.memberId()))
                .map(ClusterMember::name)
                .sorted()
                .toList();
        if (!silent.isEmpty()) {
            return new Wait("it needs an answer from " + String.join(", ", silent)
                    + ", because any initial member may have the data of a cluster" + describeFailures(answers));
        }
        if (!round.equals(previousRound)) {
            previousRound = round;
            return new Confirm();
        }
        if (answers.replies().values().stream().allMatch(ClusterMembers::isOfEmptyMember)) {
            return new AllEmpty(ofFlags.withPeers(round));
        }
        // The cluster was founded with the state new or restored by an operator, and has never met this member.
        return answers.clusters().values().stream()
                .findFirst()
                .<Decision>map(cluster -> new Begin(joining(cluster, own.memberId())))
                .orElse(new Wait("other members have joined a cluster, but have not received its data"));
    }

    private static String describeFailures(Answers answers) {
        return answers.failures().isEmpty()
                ? ""
                : answers.failures().stream().sorted().collect(Collectors.joining("; ", " (", ")"));
    }

    // ---- existing

    private Decision joinExisting(Answers answers) throws StartException {
        if (answers.clusters().isEmpty() && roundCount < ATTEMPT_COUNT) {
            return new Confirm();
        } else if (answers.clusters().isEmpty()) {
            throw new StartException(
                    "cannot fetch cluster info from peer urls: could not retrieve cluster information from "
                            + "the given URLs" + describeFailures(answers)
                            + "; check --initial-cluster and that the cluster is running");
        }
        ClusterMembers cluster = answers.clusters().values().iterator().next();
        checkSameMembers(config.cluster().initialMembers(), cluster.members());
        ClusterMember self = selfIn(cluster)
                .orElseThrow(() -> new StartException(
                        "no member of the existing cluster has the peer URLs " + join(config.peerUrls())
                                + "; add this member first (etcdctl member add), then start it with the same URLs"));
        return new Begin(joining(cluster, self.memberId()));
    }

    private void checkSameMembers(Map<String, List<URI>> initial, List<ClusterMember> members) throws StartException {
        if (initial.size() != members.size()) {
            throw new StartException("error validating peerURLs: member count is unequal: --initial-cluster lists "
                    + initial.size() + " members, the existing cluster has " + members.size());
        }
        for (Map.Entry<String, List<URI>> each : initial.entrySet()) {
            boolean isKnown = members.stream()
                    .anyMatch(member -> addresses.areSame(PeerAddresses.urlsOf(member), each.getValue()));
            if (!isKnown) {
                throw new StartException(
                        "error validating peerURLs: unmatched member: --initial-cluster has " + each.getKey() + "="
                                + join(each.getValue()) + ", which is not a member of the existing cluster");
            }
        }
    }

    private static String join(List<URI> urls) {
        return urls.stream().map(URI::toString).sorted().collect(Collectors.joining(","));
    }
}
