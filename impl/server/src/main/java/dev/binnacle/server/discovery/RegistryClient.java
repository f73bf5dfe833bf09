package dev.binnacle.server.discovery;

import com.google.protobuf.ByteString;
import dev.binnacle.config.DiscoverySettings.Registry;
import dev.binnacle.config.DiscoverySettings.RegistryTls;
import dev.binnacle.etcd.api.AuthGrpc;
import dev.binnacle.etcd.api.AuthenticateRequest;
import dev.binnacle.etcd.api.KVGrpc;
import dev.binnacle.etcd.api.PutRequest;
import dev.binnacle.etcd.api.RangeRequest;
import dev.binnacle.replication.config.StartException;
import dev.binnacle.tls.KeyPairFiles;
import dev.binnacle.tls.TlsFiles;
import dev.binnacle.tls.TlsProtocols;
import dev.binnacle.tls.TrustPolicy;
import io.grpc.ManagedChannel;
import io.grpc.Metadata;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.grpc.netty.NettyChannelBuilder;
import io.grpc.stub.MetadataUtils;
import io.netty.handler.ssl.SslContext;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Reads and writes keys of the discovery service. Tries its endpoints in turns until one responds. */
final class RegistryClient implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(RegistryClient.class);
    private static final Metadata.Key<String> TOKEN = Metadata.Key.of("token", Metadata.ASCII_STRING_MARSHALLER);
    private static final long RETRY_DELAY_MS = 1_000;

    private final Registry settings;
    private final List<ManagedChannel> channels = new ArrayList<>();
    private int current;

    /** A key of the discovery service. */
    record RegisteredValue(String key, String value, long createRevision) {}

    RegistryClient(Registry settings) throws StartException {
        this.settings = settings;
        for (String endpoint : settings.endpoints()) {
            channels.add(channel(endpoint.strip()));
        }
    }

    private ManagedChannel channel(String endpoint) throws StartException {
        boolean isTls = settings.tls().isUsedFor(endpoint);
        NettyChannelBuilder builder = NettyChannelBuilder.forTarget(endpoint.replaceFirst("^https?://", ""))
                .keepAliveTime(Math.max(1, settings.timeouts().keepAliveMs()), TimeUnit.MILLISECONDS)
                .keepAliveTimeout(Math.max(1, settings.timeouts().keepAliveTimeoutMs()), TimeUnit.MILLISECONDS);
        return (isTls ? builder.sslContext(sslContext(settings.tls())) : builder.usePlaintext()).build();
    }

    private static SslContext sslContext(RegistryTls tls) throws StartException {
        if (tls.certFile().isEmpty() != tls.keyFile().isEmpty()) {
            throw new StartException("--discovery-cert and --discovery-key go together; give both");
        }
        try {
            KeyPairFiles own =
                    tls.certFile().isEmpty() ? null : new KeyPairFiles(Path.of(tls.certFile()), Path.of(tls.keyFile()));
            TrustPolicy authorities = tls.caFile().isEmpty()
                    ? TrustPolicy.SYSTEM_AUTHORITIES
                    : TrustPolicy.ofAuthorities(Path.of(tls.caFile()));
            return new TlsFiles(
                            null, own, tls.trustsAll() ? TrustPolicy.ALL_SERVERS : authorities, TlsProtocols.DEFAULT)
                    .clientContext(List.of("h2"));
        } catch (IOException | IllegalArgumentException e) {
            throw StartException.of("cannot use the TLS files of the --discovery- flags: ", e);
        }
    }

    Optional<String> get(String key) throws StartException {
        return range(RangeRequest.newBuilder()
                        .setKey(ByteString.copyFromUtf8(key))
                        .build())
                .stream()
                .map(RegisteredValue::value)
                .findFirst();
    }

    List<RegisteredValue> list(String prefix) throws StartException {
        String end = prefix.substring(0, prefix.length() - 1) + (char) (prefix.charAt(prefix.length() - 1) + 1);
        return range(RangeRequest.newBuilder()
                .setKey(ByteString.copyFromUtf8(prefix))
                .setRangeEnd(ByteString.copyFromUtf8(end))
                .build());
    }

    private List<RegisteredValue> range(RangeRequest request) throws StartException {
        return call(stub -> stub.range(request)).getKvsList().stream()
                .map(kv -> new RegisteredValue(
                        kv.getKey().toStringUtf8(), kv.getValue().toStringUtf8(), kv.getCreateRevision()))
                .toList();
    }

    void put(String key, String value) throws StartException {
        PutRequest request = PutRequest.newBuilder()
                .setKey(ByteString.copyFromUtf8(key))
                .setValue(ByteString.copyFromUtf8(value))
                .build();
        call(stub -> stub.put(request));
    }

    /** As in etcd, repeats a call until it succeeds, unless the user may not make it. */
    private <T> T call(Function<KVGrpc.KVBlockingStub, T> call) throws StartException {
        while (true) {
            try {
                return call.apply(stub(channels.get(current)));
            } catch (StatusRuntimeException e) {
                Status.Code code = e.getStatus().getCode();
                if (code == Status.Code.PERMISSION_DENIED || code == Status.Code.INVALID_ARGUMENT) {
                    throw new StartException(
                            "the discovery service " + settings.endpoints().get(current) + " refuses: "
                                    + e.getStatus().getDescription(),
                            e);
                }
                LOG.atWarn()
                        .addKeyValue("endpoint", settings.endpoints().get(current))
                        .addKeyValue("error", e.getStatus())
                        .log("cannot reach the discovery service; trying again");
                current = (current + 1) % channels.size();
                pause(RETRY_DELAY_MS);
            }
        }
    }

    private KVGrpc.KVBlockingStub stub(ManagedChannel channel) {
        KVGrpc.KVBlockingStub stub =
                KVGrpc.newBlockingStub(channel).withDeadlineAfter(timeoutMs(), TimeUnit.MILLISECONDS);
        if (settings.user().isEmpty()) {
            return stub;
        }
        Metadata headers = new Metadata();
        headers.put(
                TOKEN,
                AuthGrpc.newBlockingStub(channel)
                        .withDeadlineAfter(timeoutMs(), TimeUnit.MILLISECONDS)
                        .authenticate(AuthenticateRequest.newBuilder()
                                .setName(settings.user())
                                .setPassword(settings.password())
                                .build())
                        .getToken());
        return stub.withInterceptors(MetadataUtils.newAttachHeadersInterceptor(headers));
    }

    private long timeoutMs() {
        return settings.timeouts().dialMs() + settings.timeouts().requestMs();
    }

    static void pause(long durationMs) throws StartException {
        try {
            Thread.sleep(durationMs);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new StartException("interrupted while waiting for the discovery service", e);
        }
    }

    @Override
    public void close() {
        channels.forEach(ManagedChannel::shutdownNow);
    }
}
