package dev.binnacle.faults;

import dev.binnacle.checker.etcd.EtcdResponse;
import dev.binnacle.checker.etcd.InitialState;
import dev.binnacle.etcd.api.LeaseLeasesRequest;
import dev.binnacle.faults.client.CallResult;
import dev.binnacle.faults.cluster.CampaignCluster;
import dev.binnacle.faults.store.StoreApi;
import dev.binnacle.faults.store.StoreFile;
import io.grpc.StatusRuntimeException;
import java.io.IOException;
import java.time.Duration;
import java.util.Set;
import java.util.stream.Collectors;

/** Waits until a new cluster serves requests. */
final class ClusterStartup {
    private static final Duration TIMEOUT = Duration.ofSeconds(90);
    private static final long CALL_TIMEOUT_MS = 2_000;
    private static final long INITIAL_READ_TIMEOUT_MS = 30_000;

    private ClusterStartup() {}

    /** Returns when each member has answered a linearizable read. */
    static void awaitServing(CampaignCluster cluster) throws IOException {
        try {
            cluster.awaitReady(TIMEOUT);
        } catch (IOException e) {
            StoreFile store = cluster.system().store();
            if (store == null) {
                throw e;
            }
            throw new IOException(
                    e.getMessage() + "\nThe start command runs in " + store.folder()
                            + ", and must stay in the foreground and listen on {client} without TLS.",
                    e);
        }
    }

    /** Reads what the store contains before the load, such as a key for health checks. */
    static InitialState readInitialState(CampaignCluster cluster) throws IOException {
        StoreApi api = cluster.system().api();
        CallResult read = cluster.client(cluster.members().get(0)).call(api.readAll(0), INITIAL_READ_TIMEOUT_MS);
        EtcdResponse response = read.response();
        if (response == null || !read.isOk()) {
            throw new IOException("the initial keys cannot be read: " + read.error());
        }
        return new InitialState(response.revision(), response.results().get(0).keyValues(), leases(cluster));
    }

    private static Set<Long> leases(CampaignCluster cluster) {
        try {
            return cluster
                    .client(cluster.members().get(0))
                    .lease(CALL_TIMEOUT_MS)
                    .leaseLeases(LeaseLeasesRequest.getDefaultInstance())
                    .getLeasesList()
                    .stream()
                    .map(lease -> lease.getID())
                    .collect(Collectors.toSet());
        } catch (StatusRuntimeException e) {
            return Set.of(); // only the workloads with leases need this request, and their check repeats it
        }
    }
}
