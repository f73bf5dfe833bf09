package dev.binnacle.faults;

import dev.binnacle.checker.etcd.EtcdResponse;
import dev.binnacle.checker.etcd.InitialState;
import dev.binnacle.etcd.api.LeaseLeasesRequest;
import dev.binnacle.etcd.api.RangeRequest;
import dev.binnacle.faults.client.CallResult;
import dev.binnacle.faults.cluster.CampaignCluster;
import dev.binnacle.faults.store.StoreApi;
import dev.binnacle.faults.store.StoreFile;
import dev.binnacle.local.ManagedProcess;
import io.grpc.StatusRuntimeException;
import java.io.IOException;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Waits until a new cluster serves requests. */
final class ClusterStartup {
    private static final long TIMEOUT_NS = TimeUnit.SECONDS.toNanos(90);
    private static final long POLL_INTERVAL_NS = TimeUnit.MILLISECONDS.toNanos(50);
    private static final long CALL_TIMEOUT_MS = 2_000;
    private static final long INITIAL_READ_TIMEOUT_MS = 30_000;

    private ClusterStartup() {}

    /** Returns when each member has answered a linearizable read. */
    static void awaitServing(CampaignCluster cluster) throws IOException {
        long startNs = System.nanoTime();
        for (String member : cluster.members()) {
            while (!isServing(cluster, member)) {
                boolean isTimedOut = System.nanoTime() - startNs > TIMEOUT_NS;
                if (isTimedOut || !cluster.isRunning(member)) {
                    throw new IOException(member
                            + (isTimedOut ? " did not serve requests within 90 s" : " ended during its start")
                            + hint(cluster.system().store()) + "; end of its log:\n"
                            + ManagedProcess.endOfLog(cluster.log(member)));
                }
                LockSupport.parkNanos(POLL_INTERVAL_NS);
            }
        }
    }

    private static boolean isServing(CampaignCluster cluster, String member) {
        try {
            cluster.client(member)
                    .keyValueStub(CALL_TIMEOUT_MS)
                    .range(RangeRequest.newBuilder()
                            .setKey(com.google.protobuf.ByteString.copyFromUtf8("/registry/startup"))
                            .build());
            return true;
        } catch (StatusRuntimeException e) {
            cluster.client(member).resetConnectBackoff();
            return false;
        }
    }

    private static String hint(@Nullable StoreFile store) {
        return store == null
                ? ""
                : "; the start command runs in " + store.folder()
                        + ", and must stay in the foreground and listen on {client} without TLS";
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
                    .leaseStub(CALL_TIMEOUT_MS)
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
