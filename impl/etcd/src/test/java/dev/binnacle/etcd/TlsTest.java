package dev.binnacle.etcd;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.binnacle.etcd.api.AuthGrpc;
import dev.binnacle.etcd.api.AuthUserListRequest;
import dev.binnacle.etcd.api.KVGrpc;
import dev.binnacle.etcd.api.LeaseGrantRequest;
import dev.binnacle.etcd.api.LeaseGrpc;
import dev.binnacle.etcd.fixture.InMemoryMember;
import dev.binnacle.etcd.fixture.RawHttp1Client;
import dev.binnacle.etcd.fixture.RawHttp2Client;
import dev.binnacle.etcd.fixture.SteppedServer;
import dev.binnacle.etcd.fixture.TestServer;
import dev.binnacle.etcd.token.AuthenticationConfig;
import dev.binnacle.etcd.token.TokenProvider;
import dev.binnacle.store.Principal;
import dev.binnacle.store.command.AuthCommand;
import dev.binnacle.store.command.Command;
import io.grpc.Grpc;
import io.grpc.ManagedChannel;
import io.grpc.TlsChannelCredentials;
import io.grpc.netty.GrpcSslContexts;
import io.grpc.netty.NettyChannelBuilder;
import io.netty.handler.ssl.ApplicationProtocolConfig;
import io.netty.handler.ssl.ApplicationProtocolConfig.Protocol;
import io.netty.handler.ssl.ApplicationProtocolConfig.SelectedListenerFailureBehavior;
import io.netty.handler.ssl.ApplicationProtocolConfig.SelectorFailureBehavior;
import io.netty.handler.ssl.ClientAuth;
import io.netty.handler.ssl.SslContext;
import io.netty.handler.ssl.SslContextBuilder;
import io.netty.pkitesting.CertificateBuilder;
import io.netty.pkitesting.X509Bundle;
import io.prometheus.metrics.model.registry.PrometheusRegistry;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyStore;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLException;
import javax.net.ssl.SSLSocket;
import javax.net.ssl.TrustManager;
import javax.net.ssl.TrustManagerFactory;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A port with TLS that requires client certificates. */
class TlsTest {
    private final InMemoryMember member = new InMemoryMember();
    private final X509Bundle authority;
    private final X509Bundle client;
    private final SslContext serverContext;
    private EtcdServer server;

    TlsTest() throws Exception {
        authority = new CertificateBuilder()
                .subject("CN=authority")
                .setIsCertificateAuthority(true)
                .buildSelfSigned();
        X509Bundle serverIdentity = new CertificateBuilder()
                .subject("CN=server")
                .addSanIpAddress("127.0.0.1")
                .buildIssuedBy(authority);
        client = new CertificateBuilder().subject("CN=client").buildIssuedBy(authority);
        serverContext = SslContextBuilder.forServer(
                        serverIdentity.getKeyPair().getPrivate(), serverIdentity.getCertificatePath())
                .trustManager(authority.getCertificate())
                .clientAuth(ClientAuth.REQUIRE)
                .applicationProtocolConfig(new ApplicationProtocolConfig(
                        Protocol.ALPN,
                        SelectorFailureBehavior.NO_ADVERTISE,
                        SelectedListenerFailureBehavior.ACCEPT,
                        EtcdServer.ALPN))
                .build();
    }

    @BeforeEach
    void start() throws IOException {
        ServerConfig config = new ServerConfig(
                TestServer.withDefaults(List.of(URI.create("https://127.0.0.1:0")))
                        .addresses(),
                ServerConfig.ServerLimits.DEFAULT,
                ServerConfig.KeepAliveConfig.DEFAULT,
                Duration.ofSeconds(1),
                TestServer.UNRESTRICTED,
                serverContext);
        server = TestServer.start(
                config,
                new AuthenticationConfig(TokenProvider.simple(Duration.ofMinutes(1)), 4, true),
                member,
                new PrometheusRegistry());
    }

    @AfterEach
    void stop() {
        server.stop(Duration.ZERO);
        member.close();
    }

    private InetSocketAddress address() {
        return server.clientAddresses().get(0);
    }

    @Test
    void a_certificate_without_a_name_is_a_caller_without_rights() throws Exception {
        member.applyNow(new AuthCommand.AddUser("root", new byte[0], false));
        member.applyNow(new AuthCommand.GrantRole("root", "root"));
        member.applyNow(new AuthCommand.Enable());
        X509Bundle nameless = new CertificateBuilder().subject("O=example").buildIssuedBy(authority);
        ManagedChannel channel = Grpc.newChannelBuilderForAddress(
                        "127.0.0.1",
                        address().getPort(),
                        TlsChannelCredentials.newBuilder()
                                .keyManager(nameless.toKeyManagerFactory().getKeyManagers())
                                .trustManager(authority.toTrustManager())
                                .build())
                .build();
        try {
            var grant = LeaseGrantRequest.newBuilder().setTTL(10).build();

            assertThat(LeaseGrpc.newBlockingStub(channel).leaseGrant(grant).getTTL())
                    .isEqualTo(10);
            assertThat(TestServer.errorOf(() -> KVGrpc.newBlockingStub(channel).range(TestServer.rangeRequest("k"))))
                    .isEqualTo(SteppedServer.PERMISSION_DENIED);
            assertThat(TestServer.errorOf(
                            () -> AuthGrpc.newBlockingStub(channel).userList(AuthUserListRequest.getDefaultInstance())))
                    .isEqualTo("INVALID_ARGUMENT: etcdserver: user name is empty");
        } finally {
            channel.shutdownNow();
        }
    }

    @Test
    void a_port_with_tls_and_http_answers_every_ping_of_a_client_without_calls() throws Exception {
        SSLContext context = SSLContext.getInstance("TLS");
        context.init(
                client.toKeyManagerFactory().getKeyManagers(), new TrustManager[] {authority.toTrustManager()}, null);
        try (var link = new RawHttp2Client(
                context.getSocketFactory().createSocket("127.0.0.1", address().getPort()))) {
            for (int count = 0; count < 8; count++) {
                link.pings(1);

                assertThat(link.next(RawHttp2Client.PING).flags())
                        .as("the flag of an answer")
                        .isOne();
            }
        }
    }

    /**
     * Sends the requests and {@code close_notify}, and returns all that arrives until the server closes the TCP
     * connection. The JDK's client of TLS 1.2 would read nothing after its alert, so it gets one that it has not sent.
     */
    private String sendAndEnd(String version, String requests) throws Exception {
        try (Socket tcp = new Socket(address().getAddress(), address().getPort()) {
            @Override
            public void shutdownOutput() {
                // Only TLS is to end.
            }
        }) {
            tcp.setSoTimeout(60_000);
            SSLSocket tls = (SSLSocket) jdkContext().getSocketFactory().createSocket(tcp, "127.0.0.1", 0, true);
            tls.setEnabledProtocols(new String[] {version});
            tls.getOutputStream().write(requests.getBytes(StandardCharsets.ISO_8859_1));
            if (version.equals("TLSv1.2")) {
                tcp.getOutputStream().write(new byte[] {21, 3, 3, 0, 2, 1, 0});
            } else {
                tls.shutdownOutput();
            }
            return new String(tls.getInputStream().readAllBytes(), StandardCharsets.ISO_8859_1);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"TLSv1.2", "TLSv1.3"})
    void a_client_that_ends_its_side_of_tls_gets_its_responses_and_then_the_end(String version) throws Exception {
        String responses = sendAndEnd(version, "GET /health HTTP/1.1\r\nHost: a\r\n\r\n".repeat(50));

        assertThat(responses.split("HTTP/1.1 200 OK", -1)).hasSize(51);
    }

    @ParameterizedTest
    @ValueSource(strings = {"TLSv1.2", "TLSv1.3"})
    void http2_ends_with_the_input_of_tls(String version) throws Exception {
        String settings = "\0\0\0\4\0\0\0\0\0";

        assertThat(sendAndEnd(version, "PRI * HTTP/2.0\r\n\r\nSM\r\n\r\n" + settings))
                .isNotEmpty();
    }

    @Test
    @EnabledOnOs(OS.LINUX)
    void a_quiet_connection_gets_a_tcp_keep_alive_after_30_seconds() throws Exception {
        try (Socket socket = new Socket(address().getAddress(), address().getPort())) {
            Pattern timer = Pattern.compile(String.format(
                    Locale.ROOT,
                    ":%04X \\p{XDigit}+:%04X 01 \\S+ 02:(\\p{XDigit}+)",
                    socket.getPort(),
                    socket.getLocalPort()));
            long leftTicks = Long.MAX_VALUE; // of 10 ms
            for (int reads = 0; leftTicks > 3000 && reads < 200_000; reads++) { // until the server has accepted it
                Path ipv6 = Path.of("/proc/net/tcp6");
                Matcher found = timer.matcher(Files.readString(Path.of("/proc/net/tcp"))
                        + (Files.exists(ipv6) ? Files.readString(ipv6) : ""));
                leftTicks = found.find() ? Long.parseLong(found.group(1), 16) : leftTicks;
            }

            assertThat(leftTicks).isLessThanOrEqualTo(3000);
        }
    }

    @Test
    void grpc_works_for_clients_with_a_certificate() throws IOException {
        assertThat(put(withCertificate())).isEqualTo(2);
    }

    private SslContext withCertificate() throws IOException {
        return GrpcSslContexts.forClient()
                .trustManager(authority.getCertificate())
                .keyManager(client.getKeyPair().getPrivate(), client.getCertificatePath())
                .build();
    }

    @Test
    void a_client_is_the_user_that_its_certificate_names_but_not_over_the_gateway() throws Exception {
        List.of(
                        new AuthCommand.AddUser("root", new byte[0], true),
                        new AuthCommand.GrantRole("root", "root"),
                        new AuthCommand.Enable())
                .forEach(member::applyNow);
        SslContext context = GrpcSslContexts.forClient()
                .trustManager(authority.getCertificate())
                .keyManager(client.getKeyPair().getPrivate(), client.getCertificatePath())
                .build();
        assertThat(TestServer.errorOf(() -> put(context)))
                .isEqualTo("PERMISSION_DENIED: etcdserver: permission denied");

        assertThat(send(HttpClient.Version.HTTP_1_1, "/v3/kv/range", TlsTest::post))
                .startsWith("CommonName of client sending a request against gateway will be ignored");

        Principal root = new Principal("root", Long.MAX_VALUE);
        List.of(new AuthCommand.AddUser("client", new byte[0], true), new AuthCommand.GrantRole("client", "root"))
                .forEach(command -> member.applyNow(new Command.Authenticated(root, command)));
        assertThat(put(context)).isEqualTo(2);
    }

    @Test
    void clients_without_a_certificate_are_refused_and_others_still_served() throws IOException {
        SslContext context = GrpcSslContexts.forClient()
                .trustManager(authority.getCertificate())
                .build();

        assertThat(TestServer.errorOf(() -> put(context))).startsWith("UNAVAILABLE");
        assertThat(put(withCertificate())).isEqualTo(2);
    }

    @Test
    void a_client_without_a_certificate_learns_the_reason_from_a_tls_alert() throws Exception {
        SSLContext context = SSLContext.getInstance("TLS");
        context.init(null, authority.toTrustManagerFactory().getTrustManagers(), null);
        for (String version : List.of("TLSv1.2", "TLSv1.3")) {
            try (SSLSocket socket = (SSLSocket) context.getSocketFactory()
                    .createSocket("127.0.0.1", address().getPort())) {
                socket.setEnabledProtocols(new String[] {version});

                assertThatThrownBy(() -> {
                            socket.startHandshake();
                            socket.getInputStream().read();
                        })
                        .as(version)
                        .isInstanceOf(SSLException.class)
                        .hasMessageContaining("fatal alert");
            }
        }
    }

    private long put(SslContext context) {
        ManagedChannel channel =
                NettyChannelBuilder.forAddress(address()).sslContext(context).build();
        try {
            return KVGrpc.newBlockingStub(channel)
                    .put(TestServer.putRequest("k", "v"))
                    .getHeader()
                    .getRevision();
        } finally {
            channel.shutdownNow();
        }
    }

    @Test
    void http_works_in_both_versions() throws Exception {
        for (HttpClient.Version version : HttpClient.Version.values()) {
            assertThat(send(version, "/health", HttpRequest.Builder::GET))
                    .isEqualTo("{\"health\":\"true\",\"reason\":\"\"}");
            assertThat(send(version, "/v3/kv/range", TlsTest::post)).startsWith("{\"header\":{");
        }
    }

    private static HttpRequest.Builder post(HttpRequest.Builder request) {
        return request.POST(HttpRequest.BodyPublishers.ofString("{\"key\":\"aw==\"}"));
    }

    private String send(HttpClient.Version version, String path, UnaryOperator<HttpRequest.Builder> method)
            throws Exception {
        HttpRequest.Builder request = HttpRequest.newBuilder(
                URI.create("https://127.0.0.1:" + address().getPort() + path));
        HttpResponse<String> response = HttpClient.newBuilder()
                .version(version)
                .sslContext(jdkContext())
                .build()
                .send(method.apply(request).build(), HttpResponse.BodyHandlers.ofString());
        assertThat(response.version()).isEqualTo(version);
        return response.body();
    }

    private SSLContext jdkContext() throws Exception {
        KeyStore trusted = KeyStore.getInstance("PKCS12");
        trusted.load(null, null);
        trusted.setCertificateEntry("authority", authority.getCertificate());
        TrustManagerFactory trust = TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
        trust.init(trusted);
        KeyStore own = client.toKeyStore(new char[0]);
        KeyManagerFactory keys = KeyManagerFactory.getInstance(KeyManagerFactory.getDefaultAlgorithm());
        keys.init(own, new char[0]);
        SSLContext context = SSLContext.getInstance("TLS");
        context.init(keys.getKeyManagers(), trust.getTrustManagers(), null);
        return context;
    }

    @Test
    void plaintext_on_the_tls_port_is_closed() throws IOException {
        try (RawHttp1Client plain = new RawHttp1Client(new InetSocketAddress(
                InetAddress.getLoopbackAddress(), address().getPort()))) {
            assertThat(plain.request("GET /health HTTP/1.1\r\nHost: a\r\n\r\n")).doesNotContain("200 OK");
        }
    }
}
