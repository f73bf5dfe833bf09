package dev.binnacle.testing.cluster;

import static com.google.protobuf.ByteString.copyFromUtf8;

import com.google.protobuf.ByteString;
import dev.binnacle.etcd.api.AuthGrpc;
import dev.binnacle.etcd.api.AuthenticateRequest;
import dev.binnacle.etcd.api.ClusterGrpc;
import dev.binnacle.etcd.api.KVGrpc;
import dev.binnacle.etcd.api.LeaseGrpc;
import dev.binnacle.etcd.api.MaintenanceGrpc;
import dev.binnacle.etcd.api.PutRequest;
import dev.binnacle.etcd.api.RangeRequest;
import dev.binnacle.etcd.api.RangeResponse;
import dev.binnacle.etcd.api.SnapshotRequest;
import dev.binnacle.etcd.api.SnapshotResponse;
import dev.binnacle.etcd.api.StatusRequest;
import dev.binnacle.etcd.api.StatusResponse;
import io.grpc.Channel;
import io.grpc.ClientInterceptors;
import io.grpc.ConnectivityState;
import io.grpc.ManagedChannel;
import io.grpc.Metadata;
import io.grpc.netty.NettyChannelBuilder;
import io.grpc.stub.MetadataUtils;
import io.netty.handler.ssl.SslContext;
import io.netty.util.NetUtil;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Iterator;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** A client of one member on 127.0.0.1 that never retries a request. */
public final class EtcdClient implements AutoCloseable {
    private static final long TIMEOUT_S = 10;
    private static final Metadata.Key<String> TOKEN = Metadata.Key.of("token", Metadata.ASCII_STRING_MARSHALLER);

    private final ManagedChannel connection;
    private final Channel channel;

    public EtcdClient(int port) {
        this(port, null);
    }

    public EtcdClient(int port, @Nullable SslContext tls) {
        NettyChannelBuilder builder = NettyChannelBuilder.forAddress(new InetSocketAddress(NetUtil.LOCALHOST4, port))
                .directExecutor()
                .disableRetry()
                .maxInboundMessageSize(Integer.MAX_VALUE);
        this.connection = (tls == null ? builder.usePlaintext() : builder.sslContext(tls)).build();
        this.channel = connection;
    }

    private EtcdClient(ManagedChannel connection, Metadata headers) {
        this.connection = connection;
        this.channel = ClientInterceptors.intercept(connection, MetadataUtils.newAttachHeadersInterceptor(headers));
    }

    /** Returns a client of this user on the same connection. */
    public EtcdClient login(String user, String password) {
        Metadata headers = new Metadata();
        headers.put(
                TOKEN,
                auth().authenticate(AuthenticateRequest.newBuilder()
                                .setName(user)
                                .setPassword(password)
                                .build())
                        .getToken());
        return new EtcdClient(connection, headers);
    }

    public KVGrpc.KVBlockingStub kv() {
        return KVGrpc.newBlockingStub(channel).withDeadlineAfter(TIMEOUT_S, TimeUnit.SECONDS);
    }

    public LeaseGrpc.LeaseBlockingStub lease() {
        return LeaseGrpc.newBlockingStub(channel).withDeadlineAfter(TIMEOUT_S, TimeUnit.SECONDS);
    }

    public AuthGrpc.AuthBlockingStub auth() {
        return AuthGrpc.newBlockingStub(channel).withDeadlineAfter(TIMEOUT_S, TimeUnit.SECONDS);
    }

    public MaintenanceGrpc.MaintenanceBlockingStub maintenance() {
        return MaintenanceGrpc.newBlockingStub(channel).withDeadlineAfter(TIMEOUT_S, TimeUnit.SECONDS);
    }

    public ClusterGrpc.ClusterBlockingStub cluster() {
        return ClusterGrpc.newBlockingStub(channel).withDeadlineAfter(2 * TIMEOUT_S, TimeUnit.SECONDS);
    }

    public Channel channel() {
        return channel;
    }

    public StatusResponse status() {
        return maintenance().status(StatusRequest.getDefaultInstance());
    }

    /** Returns the revision of the put. */
    public long put(String key, String value) {
        return kv().put(PutRequest.newBuilder()
                        .setKey(copyFromUtf8(key))
                        .setValue(copyFromUtf8(value))
                        .build())
                .getHeader()
                .getRevision();
    }

    public RangeResponse getPrefix(String prefix) {
        return kv().range(prefixRange(prefix));
    }

    /** The range of the keys with a prefix, which may be empty. */
    static RangeRequest prefixRange(String prefix) {
        ByteString key = copyFromUtf8(prefix.isEmpty() ? "\0" : prefix);
        byte[] end = key.toByteArray();
        if (!prefix.isEmpty()) {
            end[end.length - 1]++; // UTF-8 has no byte 0xff
        }
        return RangeRequest.newBuilder()
                .setKey(key)
                .setRangeEnd(ByteString.copyFrom(end))
                .build();
    }

    public void saveSnapshot(Path file) {
        try (OutputStream out = Files.newOutputStream(file)) {
            Iterator<SnapshotResponse> pieces =
                    maintenance().withDeadlineAfter(1, TimeUnit.MINUTES).snapshot(SnapshotRequest.getDefaultInstance());
            while (pieces.hasNext()) {
                pieces.next().getBlob().writeTo(out);
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Makes the next call connect at once instead of failing during the back-off delay. */
    public void reconnect() {
        if (connection.getState(false) == ConnectivityState.TRANSIENT_FAILURE) {
            connection.enterIdle();
        }
    }

    @Override
    public void close() {
        connection.shutdownNow();
    }
}
