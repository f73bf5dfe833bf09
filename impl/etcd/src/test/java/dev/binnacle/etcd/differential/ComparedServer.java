package dev.binnacle.etcd.differential;

import com.google.protobuf.ByteString;
import com.google.protobuf.Message;
import com.google.protobuf.TextFormat;
import dev.binnacle.etcd.api.CompactionRequest;
import dev.binnacle.etcd.api.DeleteRangeRequest;
import dev.binnacle.etcd.api.KVGrpc;
import dev.binnacle.etcd.api.LeaseGrpc;
import dev.binnacle.etcd.api.LeaseLeasesRequest;
import dev.binnacle.etcd.api.LeaseRevokeRequest;
import dev.binnacle.etcd.api.LeaseStatus;
import dev.binnacle.etcd.api.MaintenanceGrpc;
import dev.binnacle.etcd.api.RangeRequest;
import dev.binnacle.etcd.api.WatchGrpc;
import io.grpc.ManagedChannel;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.grpc.netty.NettyChannelBuilder;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;

/** One of the two compared servers, with its revision at the start of the current run. */
final class ComparedServer implements AutoCloseable {
    static final ByteString ALL = ByteString.copyFrom(new byte[] {0});

    private final ManagedChannel channel;
    private final List<WatchTranscript> watches = new ArrayList<>();
    private long base;

    ComparedServer(InetSocketAddress address) {
        channel = NettyChannelBuilder.forAddress(address)
                .usePlaintext()
                .directExecutor()
                .maxInboundMessageSize(Integer.MAX_VALUE)
                .build();
    }

    /** Deletes all keys and leases and compacts the history, so that no run affects the next one. */
    void reset() {
        watches.forEach(WatchTranscript::close);
        watches.clear();
        for (LeaseStatus lease :
                lease().leaseLeases(LeaseLeasesRequest.getDefaultInstance()).getLeasesList()) {
            var unused = lease().leaseRevoke(
                            LeaseRevokeRequest.newBuilder().setID(lease.getID()).build());
        }
        base = kv().deleteRange(DeleteRangeRequest.newBuilder()
                        .setKey(ALL)
                        .setRangeEnd(ALL)
                        .build())
                .getHeader()
                .getRevision();
        String unused = responseTo(() -> kv().compact(CompactionRequest.newBuilder()
                .setRevision(base)
                .setPhysical(true)
                .build()));
    }

    /** The revision at the start of the run. */
    long base() {
        return base;
    }

    /** The current revision, relative to the base. */
    long revision() {
        return kv().range(RangeRequest.newBuilder().setKey(ALL).build())
                        .getHeader()
                        .getRevision()
                - base;
    }

    KVGrpc.KVBlockingStub kv() {
        return KVGrpc.newBlockingStub(channel);
    }

    LeaseGrpc.LeaseBlockingStub lease() {
        return LeaseGrpc.newBlockingStub(channel);
    }

    LeaseGrpc.LeaseStub leaseStream() {
        return LeaseGrpc.newStub(channel);
    }

    MaintenanceGrpc.MaintenanceBlockingStub maintenance() {
        return MaintenanceGrpc.newBlockingStub(channel);
    }

    WatchTranscript openWatch() {
        WatchTranscript watch = new WatchTranscript(WatchGrpc.newStub(channel), base);
        watches.add(watch);
        return watch;
    }

    List<WatchTranscript> watches() {
        return watches;
    }

    <M extends Message> M toServer(M request) {
        return RevisionNormalizer.toServer(request, base);
    }

    /** Returns the normalized response of a call, or the code and text of its error. */
    <M extends Message> String responseTo(Supplier<M> call) {
        try {
            return TextFormat.printer().printToString(RevisionNormalizer.toModel(call.get(), base));
        } catch (StatusRuntimeException e) {
            return text(e.getStatus());
        }
    }

    static String text(Status status) {
        return status.getCode() + ": " + status.getDescription();
    }

    @Override
    public void close() {
        channel.shutdownNow();
    }
}
