package dev.binnacle.etcd.http;

import dev.binnacle.etcd.token.Credentials;
import dev.binnacle.tls.ClientCommonName;
import io.netty.channel.ChannelPipeline;
import io.netty.handler.ssl.SslHandler;
import java.net.SocketAddress;
import java.util.Optional;
import javax.net.ssl.SSLPeerUnverifiedException;
import javax.net.ssl.SSLSession;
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
        boolean hasCertificate,
        Optional<String> commonName,
        @Nullable SocketAddress address) {
    static HttpClientIdentity of(ChannelPipeline pipeline) {
        SslHandler tls = pipeline.get(SslHandler.class);
        SocketAddress address = pipeline.channel().remoteAddress();
        if (tls == null) {
            return new HttpClientIdentity(false, false, Optional.empty(), address);
        }
        SSLSession session = tls.engine().getSession();
        return new HttpClientIdentity(true, hasCertificate(session), ClientCommonName.of(session), address);
    }

    private static boolean hasCertificate(SSLSession session) {
        try {
            return session.getPeerCertificates().length > 0;
        } catch (SSLPeerUnverifiedException e) {
            return false;
        }
    }

    /** The user for whom the certificate stands; empty without one. */
    String userName() {
        return commonName.filter(name -> !name.isEmpty()).orElse(hasCertificate ? Credentials.NAMELESS : "");
    }
}
