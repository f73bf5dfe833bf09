package dev.binnacle.backupcommands.etcd;

import com.google.protobuf.ByteString;
import dev.binnacle.etcd.api.KVGrpc;
import dev.binnacle.etcd.api.RangeRequest;
import dev.binnacle.etcd.api.RangeResponse;
import dev.binnacle.etcd.api.ResponseHeader;
import dev.binnacle.inspect.source.ClusterClient;
import io.grpc.Channel;
import io.grpc.ManagedChannel;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.grpc.stub.AbstractStub;
import java.io.IOException;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** Calls to one member of a cluster at a time. After a failure, the next call goes to the next member. Thread-safe. */
final class EtcdConnection implements AutoCloseable {
    private static final long CALL_TIMEOUT_S = 10;

    private final ClusterClient client;
    private @Nullable ManagedChannel channel;
    private @Nullable Channel authenticated;
    private int position;
    private volatile long clusterId;

    EtcdConnection(ClusterClient client) {
        this.client = client;
    }

    /** Uses a channel that has the credentials. */
    interface Call<T> {
        T on(Channel channel) throws IOException;
    }

    <T> T call(Call<T> call) throws IOException {
        Channel used = null;
        try {
            used = channel();
            return call.on(used);
        } catch (StatusRuntimeException e) {
            throw explain(used, e);
        }
    }

    private synchronized Channel channel() throws IOException {
        if (authenticated == null) {
            close();
            try {
                channel = client.connect(client.endpoints().get(position));
            } catch (IllegalArgumentException e) {
                throw new IOException("--endpoints takes hosts with ports: " + e.getMessage(), e);
            }
            authenticated = client.withCredentials(channel);
        }
        return authenticated;
    }

    private synchronized IOException explain(@Nullable Channel used, StatusRuntimeException failure) {
        String endpoint = client.endpoints().get(position);
        Status.Code code = failure.getStatus().getCode();
        boolean isAnswer = code == Status.Code.OUT_OF_RANGE || code == Status.Code.CANCELLED;
        if (!isAnswer && (used == null || used.equals(authenticated))) {
            authenticated = null; // this also gets a new token
            position = (position + 1) % client.endpoints().size();
        }
        return new IOException(endpoint + ": " + client.reason(failure.getStatus()), failure);
    }

    int endpointCount() {
        return client.endpoints().size();
    }

    long clusterId() {
        return clusterId;
    }

    /** The newest revision of the cluster. */
    long revision() throws IOException {
        return header().getRevision();
    }

    /** A key as it was at a revision; empty if that is compacted. */
    Optional<RangeResponse> read(byte[] key, long revision) throws IOException {
        return call(each -> {
            try {
                return Optional.of(withDeadline(KVGrpc.newBlockingStub(each))
                        .range(RangeRequest.newBuilder()
                                .setKey(ByteString.copyFrom(key))
                                .setRevision(revision)
                                .build()));
            } catch (StatusRuntimeException e) {
                if (e.getStatus().getCode() == Status.Code.OUT_OF_RANGE) {
                    return Optional.empty();
                }
                throw e;
            }
        });
    }

    /** That of a linearizable read. */
    ResponseHeader header() throws IOException {
        ResponseHeader header = call(each -> count(each, 0)).getHeader();
        requireCluster(header);
        return header;
    }

    /** Whether the changes after this revision can still be watched. */
    boolean hasHistoryAfter(long revision) throws IOException {
        return call(each -> {
            try {
                count(each, revision);
                return true;
            } catch (StatusRuntimeException e) {
                if (e.getStatus().getCode() == Status.Code.OUT_OF_RANGE) {
                    return false;
                }
                throw e;
            }
        });
    }

    private static RangeResponse count(Channel channel, long revision) {
        return withDeadline(KVGrpc.newBlockingStub(channel))
                .range(RangeRequest.newBuilder()
                        .setKey(EtcdWatch.ALL_KEYS)
                        .setCountOnly(true)
                        .setRevision(revision)
                        .build());
    }

    static <S extends AbstractStub<S>> S withDeadline(S stub) {
        return stub.withDeadlineAfter(CALL_TIMEOUT_S, TimeUnit.SECONDS);
    }

    synchronized void requireCluster(ResponseHeader header) throws IOException {
        if (clusterId != 0 && header.getClusterId() != clusterId) {
            throw new IOException("another cluster answers at the endpoints now; start this command again");
        }
        clusterId = header.getClusterId();
    }

    @Override
    public synchronized void close() {
        if (channel != null) {
            channel.shutdownNow();
        }
        channel = null;
    }
}
