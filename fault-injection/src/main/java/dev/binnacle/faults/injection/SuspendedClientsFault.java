package dev.binnacle.faults.injection;

import com.google.protobuf.ByteString;
import dev.binnacle.etcd.api.MaintenanceGrpc;
import dev.binnacle.etcd.api.SnapshotRequest;
import dev.binnacle.etcd.api.WatchCreateRequest;
import dev.binnacle.etcd.api.WatchGrpc;
import dev.binnacle.etcd.api.WatchRequest;
import dev.binnacle.faults.client.MemberClient;
import dev.binnacle.faults.cluster.CampaignCluster;
import dev.binnacle.harness.cluster.Verification;
import dev.binnacle.harness.host.Capability;
import dev.binnacle.harness.injection.FaultContext;
import dev.binnacle.harness.injection.InjectableFault;
import dev.binnacle.harness.injection.TargetSelector;
import io.grpc.MethodDescriptor;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;

/** Dozens of clients watch a history of large values, or request a backup, and read nothing. */
final class SuspendedClientsFault implements InjectableFault<CampaignCluster> {
    private static final int WATCH_COUNT = 48;
    private static final int BACKUP_COUNT = 2;
    private static final long PAUSE_MS = 50;

    /** For all watches together, more than the heap of a member. */
    private static final int VALUE_COUNT = 20;

    private final TargetSelector target;
    private final List<MemberClient> clients = new ArrayList<>();
    private int acceptedCount;

    SuspendedClientsFault(TargetSelector target) {
        this.target = target;
    }

    @Override
    public String name() {
        return "suspend-clients";
    }

    @Override
    public Set<Capability> requiredCapabilities() {
        return Set.of(Capability.ADMIN);
    }

    @Override
    public List<String> inject(FaultContext<CampaignCluster> context) throws IOException {
        List<String> members = PressureFaults.selectServing(context, target);
        long revision = FaultWrites.putValues(context, members.get(0), VALUE_COUNT, FaultWrites.LARGE_BYTES);
        ByteString allKeys = ByteString.copyFrom(new byte[1]);
        WatchRequest watch = WatchRequest.newBuilder()
                .setCreateRequest(WatchCreateRequest.newBuilder()
                        .setKey(allKeys)
                        .setRangeEnd(allKeys)
                        .setStartRevision(revision)
                        .setPrevKv(true))
                .build();
        for (String member : members) {

            suspend(context, member, WATCH_COUNT, WatchGrpc.getWatchMethod(), watch);
            suspend(
                    context,
                    member,
                    BACKUP_COUNT,
                    MaintenanceGrpc.getSnapshotMethod(),
                    SnapshotRequest.getDefaultInstance());
        }
        return members;
    }

    /** With pauses: watches that start together share the events that the member reads, and their memory. */
    private <Q> void suspend(
            FaultContext<CampaignCluster> context, String member, int count, MethodDescriptor<Q, ?> method, Q request) {
        for (int i = 0; i < count && acceptedCount == clients.size(); i++) {
            MemberClient client = new MemberClient(context.cluster().backend().clientEndpoint(member));
            clients.add(client);
            boolean isAccepted = client.callWithoutReading(method, request)
                    .completeOnTimeout(false, FaultWrites.TIMEOUT_MS, TimeUnit.MILLISECONDS)
                    .join();
            acceptedCount += isAccepted ? 1 : 0;
            context.cluster().admin().clock().waitMs(PAUSE_MS);
            FaultWrites.withoutEffect(context.cluster().client(member), 0); // a busy member gets more time
        }
    }

    @Override
    public Verification verifyInjected(FaultContext<CampaignCluster> context) {
        return Verification.of(
                acceptedCount == clients.size(), acceptedCount + " of " + clients.size() + " streams were opened");
    }

    @Override
    public void heal(FaultContext<CampaignCluster> context) {
        clients.forEach(MemberClient::close);
    }

    @Override
    public Verification verifyHealed(FaultContext<CampaignCluster> context) {
        return Verification.verified("the connections are closed");
    }
}
