package dev.binnacle.transport.netty;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.binnacle.raft.Message;
import dev.binnacle.tls.KeyPairFiles;
import dev.binnacle.tls.SelfSignedCertificates;
import dev.binnacle.tls.TestCertificateAuthority;
import dev.binnacle.tls.TlsFiles;
import dev.binnacle.tls.TrustPolicy;
import dev.binnacle.transport.ConnectionFailure.Kind;
import dev.binnacle.transport.PeerTls;
import dev.binnacle.transport.TransportConfig;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.OffsetDateTime;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Connections between two members with different certificates and trust. */
@Timeout(120)
class PeerTlsSystemTest {
    private final LogCapture log = new LogCapture();

    @TempDir
    private Path directory;

    private TestCertificateAuthority authority;

    @BeforeEach
    void createAuthority() throws Exception {
        authority = new TestCertificateAuthority(directory, "authority");
    }

    @AfterEach
    void stop() {
        log.close();
    }

    @Test
    void members_with_certificates_of_one_authority_exchange_messages() throws Exception {
        try (TestPeer alice = member(0xa, trusting(authority.sign("alice")));
                TestPeer bob = member(0xb, trusting(authority.sign("bob")))) {
            alice.setPeers(bob);

            alice.transport.send(timeoutNow(alice, bob));

            assertThat(TestPeer.next(bob.messages)).isEqualTo(timeoutNow(alice, bob));
        }
    }

    @Test
    void a_client_of_another_authority_is_refused_and_both_sides_log_the_reason() throws Exception {
        TestCertificateAuthority wrong = new TestCertificateAuthority(directory, "wrong");
        TrustPolicy trust = TrustPolicy.ofAuthorities(authority.caFile());
        try (TestPeer alice = member(0xa, new TlsFiles(wrong.sign("alice"), trust));
                TestPeer bob = member(0xb, trusting(authority.sign("bob")))) {
            alice.setPeers(bob);

            assertThat(List.of(TestPeer.next(log.lines), TestPeer.next(log.lines)))
                    .anySatisfy(line -> assertThat(line)
                            .startsWith("WARN rejected connection on peer endpoint from 127.0.0.1:")
                            .contains("x509: certificate signed by unknown authority"))
                    .anySatisfy(line -> assertThat(line)
                            .startsWith("WARN cannot reach peer b at https://127.0.0.1:")
                            .containsIgnoringCase("alert"));
            assertThat(alice.transport.peerStats().values())
                    .extracting(stats -> stats.lastFailure().kind())
                    .containsExactly(Kind.REFUSED);
            assertThat(bob.transport.stats().failedHandshakes()).isPositive();
        }
    }

    @Test
    void a_server_of_another_authority_is_not_trusted() throws Exception {
        TestCertificateAuthority wrong = new TestCertificateAuthority(directory, "wrong");
        TlsFiles lenient = new TlsFiles(wrong.sign("bob"), TrustPolicy.SYSTEM_AUTHORITIES);
        try (TestPeer alice = member(0xa, trusting(authority.sign("alice")));
                TestPeer bob = member(0xb, lenient)) {
            alice.setPeers(bob);

            assertThat(TestPeer.next(log.lines) + TestPeer.next(log.lines))
                    .contains("cannot reach peer b at " + bob.url()
                            + ": TLS handshake failed: x509: certificate signed by unknown authority");
            assertThat(alice.transport.peerStats().values())
                    .extracting(stats -> stats.lastFailure().kind())
                    .containsExactly(Kind.REFUSED);
        }
    }

    @Test
    void a_server_with_a_certificate_for_another_host_is_not_trusted() throws Exception {
        KeyPairFiles elsewhere = authority.sign("bob", builder -> builder.addSanDnsName("elsewhere.example"));
        try (TestPeer alice = member(0xa, trusting(authority.sign("alice")));
                TestPeer bob = member(0xb, trusting(elsewhere))) {
            alice.setPeers(bob);

            assertThat(TestPeer.next(log.lines) + TestPeer.next(log.lines))
                    .contains("cannot reach peer b at " + bob.url())
                    .contains("x509: certificate is valid for elsewhere.example, not 127.0.0.1");
        }
    }

    @Test
    void a_client_with_a_certificate_for_another_address_is_refused_unless_the_check_is_off() throws Exception {
        KeyPairFiles elsewhere = authority.sign("alice", builder -> builder.addSanIpAddress("192.0.2.1"));
        TlsFiles bobFiles = trusting(authority.sign("bob"));
        try (TestPeer alice = member(0xa, trusting(elsewhere));
                TestPeer strict = TestPeer.start(0xb, withTls(new PeerTls(bobFiles, true)));
                TestPeer lenient = TestPeer.start(0xc, withTls(new PeerTls(bobFiles, false)))) {
            alice.setPeers(strict);
            assertThat(TestPeer.next(log.lines) + TestPeer.next(log.lines))
                    .contains("its certificate is for 192.0.2.1, not for 127.0.0.1");

            alice.setPeers(lenient);
            alice.transport.send(timeoutNow(alice, lenient));
            assertThat(TestPeer.next(lenient.messages)).isEqualTo(timeoutNow(alice, lenient));
        }
    }

    @Test
    void the_host_name_in_a_client_certificate_is_resolved() throws Exception {
        KeyPairFiles byName = authority.sign("alice", builder -> builder.addSanDnsName("localhost"));
        try (TestPeer alice = member(0xa, trusting(byName));
                TestPeer bob = member(0xb, trusting(authority.sign("bob")))) {
            alice.setPeers(bob);

            alice.transport.send(timeoutNow(alice, bob));

            assertThat(TestPeer.next(bob.messages)).isEqualTo(timeoutNow(alice, bob));
        }
    }

    @Test
    void certificates_rotate_without_a_restart() throws Exception {
        KeyPairFiles aliceKeys = authority.sign("alice");
        KeyPairFiles bobKeys = authority.sign("bob");
        TestCertificateAuthority next = new TestCertificateAuthority(directory, "next");
        try (TestPeer alice = member(0xa, trusting(aliceKeys));
                TestPeer bob = member(0xb, trusting(bobKeys))) {
            alice.setPeers(bob);
            alice.transport.send(timeoutNow(alice, bob));
            TestPeer.next(bob.messages);

            next.sign("alice");
            next.sign("bob");
            Files.copy(next.caFile(), authority.caFile(), StandardCopyOption.REPLACE_EXISTING);
            alice.transport.setPeers(Map.of());
            alice.setPeers(bob);
            alice.transport.send(timeoutNow(alice, bob));

            assertThat(TestPeer.next(bob.messages)).isEqualTo(timeoutNow(alice, bob));
        }
    }

    @Test
    void members_with_self_signed_certificates_exchange_messages() throws Exception {
        OffsetDateTime now = OffsetDateTime.parse("2026-01-01T00:00:00Z");
        KeyPairFiles files =
                SelfSignedCertificates.loadOrCreate(directory.resolve("peer"), List.of("127.0.0.1"), now, 1);
        try (TestPeer alice = member(0xa, new TlsFiles(files, TrustPolicy.ALL_SERVERS));
                TestPeer bob = member(0xb, new TlsFiles(files, TrustPolicy.ALL_SERVERS))) {
            alice.setPeers(bob);

            alice.transport.send(timeoutNow(alice, bob));

            assertThat(TestPeer.next(bob.messages)).isEqualTo(timeoutNow(alice, bob));
        }
    }

    @Test
    void a_connection_without_tls_to_a_tls_port_is_logged_as_such() throws Exception {
        try (TestPeer alice = TestPeer.start(0xa);
                TestPeer bob = member(0xb, trusting(authority.sign("bob")))) {
            URI plain = URI.create("http://127.0.0.1:" + bob.url().getPort());
            alice.transport.setPeers(Map.of(bob.id, List.of(plain)));

            assertThat(TestPeer.next(log.lines) + TestPeer.next(log.lines))
                    .contains("rejected connection on peer endpoint from 127.0.0.1:")
                    .contains("the other side does not use TLS")
                    .contains("cannot reach peer b at " + plain);
        }
    }

    @Test
    void a_tls_connection_to_a_port_without_tls_is_logged_as_such() throws Exception {
        try (TestPeer alice = member(0xa, trusting(authority.sign("alice")));
                TestPeer bob = TestPeer.start(0xb)) {
            URI secure = URI.create("https://127.0.0.1:" + bob.url().getPort());
            alice.transport.setPeers(Map.of(bob.id, List.of(secure)));

            assertThat(TestPeer.next(log.lines) + TestPeer.next(log.lines))
                    .contains("it uses TLS, which is disabled here")
                    .contains("cannot reach peer b at " + secure);
        }
    }

    @Test
    void an_https_url_without_tls_files_is_logged() throws Exception {
        try (TestPeer alice = TestPeer.start(0xa)) {
            alice.transport.setPeers(Map.of(0xbL, List.of(URI.create("https://127.0.0.1:1"))));

            assertThat(TestPeer.next(log.lines))
                    .isEqualTo("WARN cannot reach peer b at https://127.0.0.1:1: "
                            + "the URL is https, but this member has no TLS files for its peers");
        }
    }

    @Test
    void a_missing_certificate_stops_the_start() {
        KeyPairFiles nothing = new KeyPairFiles(directory.resolve("none.crt"), directory.resolve("none.key"));

        assertThatThrownBy(() -> member(0xa, new TlsFiles(nothing, TrustPolicy.SYSTEM_AUTHORITIES)))
                .isInstanceOf(IOException.class)
                .hasMessage("TLS file " + directory.resolve("none.crt") + " does not exist");
    }

    private TlsFiles trusting(KeyPairFiles keyFiles) {
        return new TlsFiles(keyFiles, TrustPolicy.ofAuthorities(authority.caFile()));
    }

    private static TestPeer member(long id, TlsFiles files) throws IOException {
        return TestPeer.start(id, withTls(new PeerTls(files, true)));
    }

    private static UnaryOperator<TransportConfig> withTls(PeerTls tls) {
        List<URI> listen = List.of(URI.create("https://127.0.0.1:0"));
        return config -> new TransportConfig(
                config.memberId(), config.clusterId(), listen, tls, config.limits(), config.timing());
    }

    private static Message timeoutNow(TestPeer from, TestPeer to) {
        return new Message.TimeoutNow(new Message.Header(1, from.id, to.id));
    }
}
