package dev.binnacle.etcd;

import static org.assertj.core.api.Assertions.assertThat;

import dev.binnacle.etcd.fixture.InMemoryMember;
import dev.binnacle.etcd.fixture.TestServer;
import dev.binnacle.etcd.token.AuthenticationConfig;
import io.netty.handler.ssl.SslContext;
import io.netty.handler.ssl.SslContextBuilder;
import io.netty.pkitesting.CertificateBuilder;
import io.netty.pkitesting.X509Bundle;
import io.prometheus.metrics.model.registry.PrometheusRegistry;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.StandardProtocolFamily;
import java.net.URI;
import java.net.UnixDomainSocketAddress;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.ByteBuffer;
import java.nio.channels.SocketChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import javax.net.ssl.SSLContext;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.extension.AnnotatedElementContext;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.io.TempDirFactory;

class ListenAddressTest {
    private final InMemoryMember member = new InMemoryMember();

    @AfterEach
    void stop() {
        member.close();
    }

    private EtcdServer start(@Nullable SslContext tls, URI... urls) throws IOException {
        ServerConfig defaults = TestServer.withDefaults(List.of(urls));
        ServerConfig config = new ServerConfig(
                defaults.addresses(),
                defaults.limits(),
                defaults.keepAlive(),
                defaults.electionTimeout(),
                defaults.httpAccess(),
                tls);
        return TestServer.start(config, AuthenticationConfig.defaults(), member, new PrometheusRegistry());
    }

    @Test
    void http_and_https_can_share_a_port() throws Exception {
        X509Bundle identity = new CertificateBuilder()
                .subject("CN=localhost")
                .addSanDnsName("localhost")
                .setIsCertificateAuthority(true)
                .buildSelfSigned();
        SslContext tls = SslContextBuilder.forServer(identity.getKeyPair().getPrivate(), identity.getCertificatePath())
                .build();
        SSLContext trust = SSLContext.getInstance("TLS");
        trust.init(null, identity.toTrustManagerFactory().getTrustManagers(), null);
        int port = freePort();
        EtcdServer server = start(tls, URI.create("http://localhost:" + port), URI.create("https://localhost:" + port));
        try {
            HttpClient client = HttpClient.newBuilder()
                    .version(HttpClient.Version.HTTP_1_1)
                    .sslContext(trust)
                    .build();
            for (String scheme : List.of("http", "https")) {
                HttpRequest request = HttpRequest.newBuilder(URI.create(scheme + "://localhost:" + port + "/livez"))
                        .build();
                assertThat(client.send(request, HttpResponse.BodyHandlers.ofString())
                                .body())
                        .isEqualTo("ok\n");
            }
        } finally {
            server.stop(Duration.ZERO);
        }
    }

    private static int freePort() throws IOException {
        try (ServerSocket socket = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            return socket.getLocalPort();
        }
    }

    /** The path of a Unix socket must fit into about 100 bytes, and {@code java.io.tmpdir} may be longer than that. */
    static final class ShortPath implements TempDirFactory {
        @Override
        public Path createTempDirectory(AnnotatedElementContext element, ExtensionContext extension)
                throws IOException {
            return Files.createTempDirectory(Path.of("/tmp"), "junit-");
        }
    }

    @Test
    @EnabledOnOs(OS.LINUX)
    void a_unix_socket_replaces_the_one_of_a_killed_process(@TempDir(factory = ShortPath.class) Path directory)
            throws IOException {
        Path path = directory.resolve("member.sock");
        try (SocketChannel old = SocketChannel.open(StandardProtocolFamily.UNIX)) {
            old.bind(UnixDomainSocketAddress.of(path));
        }
        EtcdServer server = start(null, URI.create("unix://" + path));
        try (SocketChannel client = SocketChannel.open(UnixDomainSocketAddress.of(path))) {
            client.write(ByteBuffer.wrap(
                    "GET /livez HTTP/1.1\r\nHost: a\r\nConnection: close\r\n\r\n".getBytes(StandardCharsets.US_ASCII)));
            ByteBuffer response = ByteBuffer.allocate(1_000);
            while (client.read(response) >= 0) {
                // until the server closes the connection
            }

            assertThat(new String(response.array(), StandardCharsets.US_ASCII)).startsWith("HTTP/1.1 200 OK");
        } finally {
            server.stop(Duration.ZERO);
        }
    }
}
