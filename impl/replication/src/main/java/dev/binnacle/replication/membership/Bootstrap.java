package dev.binnacle.replication.membership;

import dev.binnacle.replication.config.PeerAddresses;
import dev.binnacle.replication.config.ReplicaConfig;
import dev.binnacle.replication.config.StartException;
import dev.binnacle.replication.peer.PeerClient;
import dev.binnacle.replication.peer.PeerRpcCodec.ClusterMembers;
import dev.binnacle.replication.storage.DataLostException;
import dev.binnacle.replication.storage.Findings;
import dev.binnacle.replication.storage.InitialState;
import dev.binnacle.statemachine.members.ClusterMember;
import dev.binnacle.wal.format.WalIdentity;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.stream.Collectors;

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

    /** With little processor time, a new JVM can spend a whole timeout on loading the code for its first request. */
    private static final int JOIN_ATTEMPT_COUNT = 3;

    private Bootstrap() {}

    /**
     * Fails with a {@link StartException}, at once or later.
     *
     * @param found with the initial members, also if they were discovered
     * @param files if they are empty, this fails with a {@link DataLostException} if another member answers and knows
     *     that this one has run before
     */
    public static CompletableFuture<InitialState> initialState(ReplicaConfig found, Findings files, PeerClient client)
            throws StartException {
        boolean joins = found.cluster().joinsExisting() || files.hasJoinedRestoredCluster();
        InitialState.checkOwnName(found);
        List<URI> urls = joins || files.isEmpty() ? found.cluster().otherUrls() : List.of();
        // A founder waits for all answers, because any of the others may have restored data.
        return (joins
                        ? askToJoin(client, urls, JOIN_ATTEMPT_COUNT)
                        : client.askForMembers(urls, FOUNDING_TIMEOUT, true))
                .thenApply(answers -> {
                    if (files.isEmpty()) {
                        answers.clusters().forEach((url, cluster) -> requireNotStarted(found, url, cluster));
                    }
                    try {
                        return joins ? joinCluster(found, answers) : foundCluster(found, answers);
                    } catch (StartException e) {
                        throw new CompletionException(e);
                    }
                });
    }

    private static CompletableFuture<PeerClient.Answers> askToJoin(
            PeerClient client, List<URI> urls, int attemptCount) {
        return client.askForMembers(urls, REQUEST_TIMEOUT, false)
                .thenCompose(answers -> answers.clusters().isEmpty() && attemptCount > 1
                        ? askToJoin(client, urls, attemptCount - 1)
                        : CompletableFuture.completedFuture(answers));
    }

    /**
     * If other members of the same cluster were restored, this one begins with an empty log and receives their data.
     */
    private static InitialState foundCluster(ReplicaConfig config, PeerClient.Answers answers) throws StartException {
        InitialState state = InitialState.ofNewCluster(config);
        return answers.clusters().values().stream()
                .filter(cluster -> cluster.history() != 0
                        && cluster.clusterId() == state.identity().clusterId())
                .findFirst()
                .map(cluster -> new InitialState(state.identity(), cluster.members(), List.of(), cluster.history()))
                .orElse(state);
    }

    private static void requireNotStarted(ReplicaConfig config, URI witness, ClusterMembers cluster) {
        if (findSelf(config, cluster.members())
                .filter(ClusterMember::hasStarted)
                .isPresent()) {
            throw DataLostException.ofUnusedFiles(
                    "the data dir " + config.paths().root() + " is empty, but the member at " + witness
                            + " knows that this member has already been bootstrapped",
                    List.of(witness));
        }
    }

    /** The member with the peer URLs of {@code --initial-advertise-peer-urls}. */
    public static Optional<ClusterMember> findSelf(ReplicaConfig config, List<ClusterMember> members) {
        return members.stream()
                .filter(member -> hasUrls(member, config.peerUrls()))
                .findFirst();
    }

    private static InitialState joinCluster(ReplicaConfig config, PeerClient.Answers answers) throws StartException {
        if (answers.clusters().isEmpty()) {
            throw new StartException(
                    "cannot fetch cluster info from peer urls: could not retrieve cluster information from "
                            + "the given URLs (" + String.join("; ", answers.failures())
                            + "); check --initial-cluster and that the cluster is running");
        }
        ClusterMembers cluster = answers.clusters().values().iterator().next();
        checkSameMembers(config.cluster().initialMembers(), cluster.members());

        Optional<ClusterMember> self = findSelf(config, cluster.members());
        if (self.isPresent()) {
            return new InitialState(
                    new WalIdentity(cluster.clusterId(), self.get().memberId()),
                    cluster.members(),
                    List.of(),
                    cluster.history());
        }
        throw new StartException("no member of the existing cluster has the peer URLs "
                + join(config.peerUrls())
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
            boolean isKnown = members.stream().anyMatch(member -> hasUrls(member, each.getValue()));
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
