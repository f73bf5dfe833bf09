package dev.binnacle.etcd.http;

import dev.binnacle.etcd.connection.ClosureAlert;
import dev.binnacle.etcd.connection.EventLoopTurns;
import dev.binnacle.etcd.grpc.GrpcServices;
import dev.binnacle.etcd.http2.Pings;
import dev.binnacle.tls.AlertDelivery;
import io.netty.channel.Channel;
import org.jspecify.annotations.Nullable;

/**
 * What one listening socket serves.
 *
 * @param tls null without TLS
 * @param streamsMax open on one HTTP/2 connection
 */
public record Port(
        Protocols protocols,
        @Nullable PortTls tls,
        LimitedHttpService http,
        GrpcServices grpc,
        int streamsMax,
        Pings.Rules pingRules) {
    public enum Protocols {
        GRPC_AND_HTTP,
        GRPC,
        HTTP
    }

    /** Serves a new connection, on its event loop. */
    public void serve(Channel connection, EventLoopTurns turns) {
        if (tls != null) {
            connection.pipeline().addLast(new AlertDelivery(), new ClosureAlert(), tls.newHandler(connection.alloc()));
        }
        connection.pipeline().addLast(new HttpVersionDetector(this, turns));
    }
}
