package dev.binnacle.etcd.http;

import dev.binnacle.etcd.direct.CallReset;
import dev.binnacle.etcd.direct.DirectMethods;
import dev.binnacle.etcd.memory.ClientConnection;
import io.grpc.Attributes;
import io.grpc.netty.GrpcHttp2ConnectionHandler;
import io.grpc.netty.InternalProtocolNegotiator;
import io.netty.channel.ChannelHandler;
import io.netty.util.AsciiString;
import io.netty.util.concurrent.EventExecutor;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Handles new connections of a port: TLS if configured, then protocol detection. The HTTP/2 preface selects gRPC's
 * connection handler, which serves other HTTP/2 streams as plain HTTP. Everything else is treated as HTTP/1.1.
 */
public final class SharedPortNegotiator implements InternalProtocolNegotiator.ProtocolNegotiator {
    /** Attribute of every gRPC call: the event loop of its connection. */
    public static final Attributes.Key<EventExecutor> EVENT_LOOP =
            Attributes.Key.create("dev.binnacle.etcd.event-loop");

    /** Attribute of every gRPC call. */
    public static final Attributes.Key<CallReset> CALL_RESET = Attributes.Key.create("dev.binnacle.etcd.call-reset");

    /** Attribute of every gRPC call. */
    public static final Attributes.Key<ClientConnection> CONNECTION =
            Attributes.Key.create("dev.binnacle.etcd.connection");

    /** Attribute of calls over TLS: the common name in the client certificate, if there is one. */
    public static final Attributes.Key<String> COMMON_NAME = Attributes.Key.create("dev.binnacle.etcd.common-name");

    /** Attribute of the calls of the JSON gateway. */
    public static final Attributes.Key<Boolean> IS_JSON = Attributes.Key.create("dev.binnacle.etcd.is-json");

    /** The protocols that a port serves. */
    public enum PortProtocols {
        GRPC_AND_HTTP,
        GRPC,
        HTTP
    }

    private final PortProtocols protocols;
    private final @Nullable PortTls tls;
    private final LimitedHttpService httpService;
    private final DirectMethods directMethods;
    private final BooleanSupplier acceptsCalls;

    /**
     * @param acceptsCalls whether gRPC connections are accepted; until then they wait for the settings of the server,
     *     so that clients choose another one
     */
    public SharedPortNegotiator(
            PortProtocols protocols,
            @Nullable PortTls tls,
            LimitedHttpService httpService,
            DirectMethods directMethods,
            BooleanSupplier acceptsCalls) {
        this.protocols = protocols;
        this.tls = tls;
        this.httpService = httpService;
        this.directMethods = directMethods;
        this.acceptsCalls = acceptsCalls;
    }

    @Override
    public AsciiString scheme() {
        return AsciiString.of(tls == null ? "http" : "https");
    }

    @Override
    public ChannelHandler newHandler(GrpcHttp2ConnectionHandler grpcHandler) {
        return new HttpVersionDetector(protocols, tls, httpService, directMethods, acceptsCalls, grpcHandler);
    }

    @Override
    public void close() {}
}
