package dev.binnacle.faults;

import dev.binnacle.etcd.api.RangeRequest;
import dev.binnacle.faults.cluster.CampaignCluster;
import dev.binnacle.local.ManagedProcess;
import io.grpc.StatusRuntimeException;
import java.io.IOException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;

/** Waits until a new cluster serves requests. */
final class ClusterStartup {
    private static final long TIMEOUT_NS = TimeUnit.SECONDS.toNanos(90);
    private static final long POLL_INTERVAL_NS = TimeUnit.MILLISECONDS.toNanos(50);
    private static final long CALL_TIMEOUT_MS = 2_000;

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
                            + "; end of its log:\n" + ManagedProcess.endOfLog(cluster.log(member)));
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
                            .setKey(com.google.protobuf.ByteString.copyFromUtf8("startup"))
                            .build());
            return true;
        } catch (StatusRuntimeException e) {
            cluster.client(member).resetConnectBackoff();
            return false;
        }
    }
}
