package dev.binnacle.testing.cluster;

import dev.binnacle.testing.spi.ClusterControl;
import dev.binnacle.tls.KeyPairFiles;
import dev.binnacle.tls.SelfSignedCertificates;
import io.netty.handler.ssl.JdkSslContext;
import io.netty.handler.ssl.SslContextBuilder;
import io.netty.handler.ssl.SslProvider;
import java.io.IOException;
import java.net.ServerSocket;
import java.nio.file.Path;
import java.time.OffsetDateTime;
import java.time.ZoneOffset;
import java.util.List;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.SSLServerSocket;

/** The certificates of the client ports. TLS ends at their proxies, so that the calls can be recorded. */
record ClientTls(KeyPairFiles server, KeyPairFiles client, boolean isMutual) {
    static ClientTls create(Path directory, boolean isMutual) throws IOException {
        List<String> hosts = List.of("localhost", LocalCluster.HOST);
        OffsetDateTime start = OffsetDateTime.now(ZoneOffset.UTC).minusDays(1);
        return new ClientTls(
                SelfSignedCertificates.loadOrCreate(directory.resolve("server"), hosts, start, 1),
                SelfSignedCertificates.loadOrCreate(directory.resolve("client"), hosts, start, 1),
                isMutual);
    }

    Path file(ClusterControl.PemFile file) {
        return switch (file) {
            case TRUSTED_CERTIFICATE -> server.certFile();
            case CLIENT_CERTIFICATE -> client.certFile();
            case CLIENT_KEY -> client.keyFile();
        };
    }

    /** Returns an unbound socket. */
    ServerSocket newServerSocket() throws IOException {
        var context = (JdkSslContext) SslContextBuilder.forServer(
                        server.certFile().toFile(), server.keyFile().toFile())
                .trustManager(client.certFile().toFile())
                .sslProvider(SslProvider.JDK)
                .build();
        var socket =
                (SSLServerSocket) context.context().getServerSocketFactory().createServerSocket();
        SSLParameters parameters = socket.getSSLParameters();
        // gRPC offers only h2. Other clients get HTTP/1.1, because etcd without TLS takes all of HTTP/2 for gRPC.
        parameters.setApplicationProtocols(new String[] {"http/1.1", "h2"});
        parameters.setNeedClientAuth(isMutual);
        socket.setSSLParameters(parameters);
        return socket;
    }
}
