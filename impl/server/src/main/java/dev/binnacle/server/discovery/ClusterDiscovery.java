package dev.binnacle.server.discovery;

import dev.binnacle.config.DiscoverySettings;
import dev.binnacle.config.MemberConfig;
import dev.binnacle.replication.config.ClusterState;
import dev.binnacle.replication.config.StartException;
import dev.binnacle.replication.storage.ClusterIds;
import java.net.URI;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Finds the initial members of a new cluster with the flags {@code --discovery-*}. */
public final class ClusterDiscovery {
    private static final Logger LOG = LoggerFactory.getLogger(ClusterDiscovery.class);

    private ClusterDiscovery() {}

    /** Has a thread of its own, because it waits for other machines. Fails with a {@link StartException}. */
    public static CompletionStage<MemberConfig> start(MemberConfig config) {
        if (config.cluster().discovery().isEmpty()) {
            return CompletableFuture.completedFuture(config);
        }
        return CompletableFuture.supplyAsync(
                () -> {
                    try {
                        return resolve(config);
                    } catch (StartException e) {
                        throw new CompletionException(e);
                    }
                },
                task -> {
                    Thread thread = new Thread(task, "discovery");
                    thread.setDaemon(true);
                    thread.start();
                });
    }

    /** With a discovery service, this waits until all members have registered. */
    private static MemberConfig resolve(MemberConfig config) throws StartException {
        DiscoverySettings discovery = config.cluster().discovery().orElseThrow();
        String name = config.cluster().memberName();
        List<URI> peerUrls = config.urls().initialAdvertisePeer();
        if (discovery instanceof DiscoverySettings.Registry registry) {
            if (config.cluster().state() == ClusterState.EXISTING) {
                throw new StartException("--discovery-endpoints is only for new clusters;"
                        + " list the members of the existing one with --initial-cluster");
            }
            List<String> urls = peerUrls.stream().map(URI::toString).toList();
            long memberId = ClusterIds.ofInitialMember(urls, registry.token());
            try (RegistryClient client = new RegistryClient(registry)) {
                var members = new RegistryDiscovery(client, registry.token()).join(memberId, name, peerUrls);
                return found(config, members, registry.token());
            }
        }
        Map<String, List<URI>> members =
                new DnsDiscovery(new SrvLookup()).members((DiscoverySettings.Dns) discovery, name, peerUrls);
        return found(config, members, config.cluster().token());
    }

    private static MemberConfig found(MemberConfig config, Map<String, List<URI>> members, String token) {
        LOG.atInfo().addKeyValue("initial-cluster", members).log("discovered the initial members");
        return config.withInitialCluster(members, token);
    }
}
