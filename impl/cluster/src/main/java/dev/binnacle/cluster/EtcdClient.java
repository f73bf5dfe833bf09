package dev.binnacle.cluster;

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
import io.grpc.netty.NettyChannelBuilder;
import io.grpc.stub.AbstractStub;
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
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * One connection to one member, which opens with the first call. It repeats no call, and switches off gRPC's
 * transparent retries too: after a retry, an unknown outcome would look certain. Thread-safe.
 */
public class EtcdClient implements AutoCloseable {
    private static final long TIMEOUT_MS = 10_000;

    private final ManagedChannel connection;
    private final TokenHeader token = new TokenHeader();
    private final Channel channel;

    /** For a member on 127.0.0.1. */
    public EtcdClient(int port) {
        this(port, null);
    }

    /** The member's certificate must list the name {@code localhost}. */
    public EtcdClient(int port, @Nullable SslContext tls) {
        this(connectionTo(new InetSocketAddress(NetUtil.LOCALHOST4, port), tls).directExecutor());
    }

    /** @param connection from {@link #connectionTo} */
    public EtcdClient(NettyChannelBuilder connection) {
        this(connection.build());
    }

    private EtcdClient(ManagedChannel connection) {
        this.connection = connection;
        this.channel = ClientInterceptors.intercept(connection, token);
    }

    /** The settings of a connection, to which a caller may add an executor or a window. */
    public static NettyChannelBuilder connectionTo(InetSocketAddress member, @Nullable SslContext tls) {
        NettyChannelBuilder builder =
                NettyChannelBuilder.forAddress(member).disableRetry().maxInboundMessageSize(Integer.MAX_VALUE);
        return tls == null ? builder.usePlaintext() : builder.sslContext(tls);
    }

    /** Returns a client of this user on the same connection. */
    public EtcdClient login(String user, String password) {
        EtcdClient client = new EtcdClient(connection);
        client.useToken(tokenOf(user, password, TIMEOUT_MS));
        return client;
    }

    /** Returns a new token, and leaves that of this client alone. */
    public String tokenOf(String user, String password, long timeoutMs) {
        var request = AuthenticateRequest.newBuilder().setName(user).setPassword(password);
        return within(timeoutMs, AuthGrpc.newBlockingStub(connection))
                .authenticate(request.build())
                .getToken();
    }

    /** Sets the token of all further calls; empty for none. */
    public void useToken(String newToken) {
        token.set(newToken);
    }

    /** Whether an error says that a call has no token, or one that is too old. */
    public static boolean asksForLogin(String error) {
        return Stream.of("user name is empty", "invalid auth token", "auth store is old")
                .anyMatch(error::contains);
    }

    public KVGrpc.KVBlockingStub kv() {
        return kv(TIMEOUT_MS);
    }

    public KVGrpc.KVBlockingStub kv(long timeoutMs) {
        return within(timeoutMs, KVGrpc.newBlockingStub(channel));
    }

    public LeaseGrpc.LeaseBlockingStub lease() {
        return lease(TIMEOUT_MS);
    }

    public LeaseGrpc.LeaseBlockingStub lease(long timeoutMs) {
        return within(timeoutMs, LeaseGrpc.newBlockingStub(channel));
    }

    public AuthGrpc.AuthBlockingStub auth() {
        return auth(TIMEOUT_MS);
    }

    public AuthGrpc.AuthBlockingStub auth(long timeoutMs) {
        return within(timeoutMs, AuthGrpc.newBlockingStub(channel));
    }

    public MaintenanceGrpc.MaintenanceBlockingStub maintenance() {
        return maintenance(TIMEOUT_MS);
    }

    public MaintenanceGrpc.MaintenanceBlockingStub maintenance(long timeoutMs) {
        return within(timeoutMs, MaintenanceGrpc.newBlockingStub(channel));
    }

    public ClusterGrpc.ClusterBlockingStub cluster() {
        return cluster(2 * TIMEOUT_MS);
    }

    public ClusterGrpc.ClusterBlockingStub cluster(long timeoutMs) {
        return within(timeoutMs, ClusterGrpc.newBlockingStub(channel));
    }

    protected static <S extends AbstractStub<S>> S within(long timeoutMs, S stub) {
        return stub.withDeadlineAfter(timeoutMs, TimeUnit.MILLISECONDS);
    }

    public Channel channel() {
        return channel;
    }

    public StatusResponse status() {
        return status(TIMEOUT_MS);
    }

    public StatusResponse status(long timeoutMs) {
        return maintenance(timeoutMs).status(StatusRequest.getDefaultInstance());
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
    public static RangeRequest prefixRange(String prefix) {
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

    /** Begins to connect at once. Unlike after {@link #reconnect}, calls go on failing until that has succeeded. */
    public void resetConnectBackoff() {
        connection.resetConnectBackoff();
    }

    @Override
    public void close() {
        connection.shutdownNow();
    }
}
