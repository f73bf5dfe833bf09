package dev.binnacle.etcd.http;

import dev.binnacle.tls.ClientCommonName;
import io.netty.channel.ChannelPipeline;
import io.netty.handler.ssl.SslHandler;
import java.net.SocketAddress;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * What a connection reveals about its client.
 *
 * @param isSecure whether it uses TLS
 * @param commonName of the client certificate
 * @param address null if it is unknown
 */
public record HttpClientIdentity(
        boolean isSecure,
        Optional<String> commonName,
        @Nullable SocketAddress address) {
    static HttpClientIdentity of(ChannelPipeline pipeline) {
        SslHandler tls = pipeline.get(SslHandler.class);
        return new HttpClientIdentity(
                tls != null,
                tls == null
                        ? Optional.empty()
                        : ClientCommonName.of(tls.engine().getSession()),
                pipeline.channel().remoteAddress());
    }
}
