package dev.binnacle.tls;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.netty.buffer.Unpooled;
import io.netty.handler.ssl.SslContext;
import io.netty.handler.ssl.SslHandler;
import io.netty.pkitesting.CertificateBuilder.Algorithm;
import java.io.IOException;
import java.lang.reflect.Field;
import java.math.BigInteger;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.cert.X509Certificate;
import java.security.spec.ECGenParameterSpec;
import java.security.spec.RSAKeyGenParameterSpec;
import java.time.Instant;
import java.util.Date;
import java.util.List;
import java.util.Objects;
import javax.security.auth.x500.X500Principal;
import org.bouncycastle.asn1.x500.X500Name;
import org.bouncycastle.asn1.x509.CRLReason;
import org.bouncycastle.cert.X509v2CRLBuilder;
import org.bouncycastle.cert.jcajce.JcaX509v3CertificateBuilder;
import org.bouncycastle.jce.provider.BouncyCastleProvider;
import org.bouncycastle.openssl.jcajce.JcaPEMWriter;
import org.bouncycastle.operator.jcajce.JcaContentSignerBuilder;
import org.bouncycastle.util.io.pem.PemObject;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.junit.platform.commons.support.HierarchyTraversalMode;
import org.junit.platform.commons.support.ReflectionSupport;

/** In-memory handshakes between a server context and a client context. */
class TlsFilesTest {
    @TempDir
    private Path directory;

    private TestCertificateAuthority authority;
    private KeyPairFiles server;

    @BeforeEach
    void createAuthority() throws Exception {
        authority = new TestCertificateAuthority(directory, "authority");
        server = authority.sign("server");
    }

    @Test
    void a_handshake_succeeds_with_certificates_of_one_authority() throws Exception {
        HandshakeResult result = handshake(trustingAuthority(server), trustingAuthority(authority.sign("client")));

        assertThat(result.failure()).isNull();
        assertThat(result.clientName()).isEqualTo("client");
    }

    @Test
    void a_client_needs_no_certificate_unless_the_server_has_an_authority() throws Exception {
        TlsFiles open = new TlsFiles(server, TrustPolicy.SYSTEM_AUTHORITIES);
        TlsFiles anonymous =
                new TlsFiles(null, null, TrustPolicy.ofAuthorities(authority.caFile()), TlsProtocols.DEFAULT);

        assertThat(handshake(open, anonymous).failure()).isNull();
        assertThat(handshake(trustingAuthority(server), anonymous).failure()).isNotNull();
    }

    @Test
    void a_client_may_show_another_certificate_than_the_server() throws Exception {
        TlsFiles both = new TlsFiles(
                authority.sign("as-server"),
                authority.sign("as-client"),
                TrustPolicy.ofAuthorities(authority.caFile()),
                TlsProtocols.DEFAULT);

        assertThat(handshake(trustingAuthority(server), both).clientName()).isEqualTo("as-client");
    }

    @Test
    @Tag("full")
    void every_usual_kind_of_key_works() throws Exception {
        for (Algorithm algorithm : List.of(Algorithm.rsa2048, Algorithm.ecp256, Algorithm.ecp384, Algorithm.ed25519)) {
            KeyPairFiles files = authority.sign(
                    "server", builder -> builder.algorithm(algorithm).addSanIpAddress("127.0.0.1"));

            assertThat(handshake(trustingAuthority(files), trustingAuthority(files))
                            .failure())
                    .as("failure with %s", algorithm)
                    .isNull();
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"Ed448", "secp256k1", "secp224r1", "brainpoolP256r1", "RSA"})
    void a_rotation_to_a_key_that_would_fail_every_handshake_is_refused(String kind) throws Exception {
        SslContext running = trustingAuthority(server).serverContext(List.of());
        SslContext client = trustingAuthority(authority.sign("client")).clientContext();
        boolean isCurve = kind.matches("sec.*|brainpool.*");
        KeyPairGenerator generator = KeyPairGenerator.getInstance(isCurve ? "EC" : kind, new BouncyCastleProvider());
        if (!kind.equals("Ed448")) {
            generator.initialize(
                    isCurve
                            ? new ECGenParameterSpec(kind)
                            : new RSAKeyGenParameterSpec(512, RSAKeyGenParameterSpec.F4));
        }
        KeyPair pair = generator.generateKeyPair();
        X500Principal name = new X500Principal("CN=server");
        Date date = Date.from(Instant.parse("2026-01-01T00:00:00Z"));
        var signer = new JcaContentSignerBuilder("SHA256withECDSA")
                .build(KeyPairGenerator.getInstance("EC").generateKeyPair().getPrivate());
        try (JcaPEMWriter certificate = new JcaPEMWriter(Files.newBufferedWriter(server.certFile()));
                JcaPEMWriter key = new JcaPEMWriter(Files.newBufferedWriter(server.keyFile()))) {
            certificate.writeObject(
                    new JcaX509v3CertificateBuilder(name, BigInteger.ONE, date, date, name, pair.getPublic())
                            .build(signer));
            key.writeObject(new PemObject("PRIVATE KEY", pair.getPrivate().getEncoded()));
        }

        assertThat(serverSerial(running, client)).isEqualTo(TestCertificateAuthority.serial("server"));
        assertThatThrownBy(() -> trustingAuthority(server).serverContext(List.of()))
                .hasMessageContaining("every handshake would fail");
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void the_receiver_of_many_bytes_asks_for_no_new_key(boolean hasAlpn) throws Exception {
        TlsFiles files = trustingAuthority(server);
        try (var connection = new MemoryConnection(
                files.serverContext(hasAlpn ? List.of("h2") : List.of()), files.clientContext(), "127.0.0.1")) {
            // The limit is read once for the whole JVM, so the test lowers it in the current key.
            Object engine = connection.serverTls.engine();
            Object ofJdk = hasAlpn ? fieldOf(engine, "engine").get(engine) : engine;
            Object context = fieldOf(ofJdk, "conContext").get(ofJdk);
            Object input = fieldOf(context, "inputRecord").get(context);
            Object cipher = fieldOf(input, "readCipher").get(input);
            fieldOf(cipher, "keyLimitCountdown").setLong(cipher, 1000);

            connection.clientEnd.writeOutbound(Unpooled.wrappedBuffer(new byte[100_000]));
            MemoryConnection.transfer(connection.clientEnd, connection.serverEnd);

            assertThat(connection.serverEnd.inboundMessages()).isNotEmpty();
            assertThat(connection.serverEnd.outboundMessages()).isEmpty();
        }
    }

    private static Field fieldOf(Object owner, String name) {
        Field field = ReflectionSupport.findFields(
                        owner.getClass(), each -> each.getName().equals(name), HierarchyTraversalMode.BOTTOM_UP)
                .get(0);
        field.setAccessible(true);
        return field;
    }

    @Test
    void only_allowed_common_names_pass() throws Exception {
        TrustPolicy trust = new TrustPolicy(authority.caFile(), true, null, List.of("alice", "bob"), List.of(), false);
        TlsFiles restricted = new TlsFiles(server, trust);

        assertThat(handshake(restricted, trustingAuthority(authority.sign("bob")))
                        .failure())
                .isNull();
        assertThat(handshake(restricted, trustingAuthority(authority.sign("mallory")))
                        .reason())
                .contains("common name \"mallory\" is not among [alice, bob]");
    }

    @Test
    void only_allowed_hostnames_pass() throws Exception {
        TrustPolicy trust = new TrustPolicy(authority.caFile(), true, null, List.of(), List.of("good.example"), false);
        TlsFiles restricted = new TlsFiles(server, trust);
        KeyPairFiles good = authority.sign("good", builder -> builder.addSanDnsName("good.example"));

        assertThat(handshake(restricted, trustingAuthority(good)).failure()).isNull();
        assertThat(handshake(restricted, trustingAuthority(authority.sign("bad")))
                        .reason())
                .contains("certificate is valid for none of the hostnames [good.example]");
    }

    @Test
    void a_revoked_certificate_is_refused() throws Exception {
        Path crlFile = directory.resolve("crl.pem");
        writeRevocationList(crlFile, TestCertificateAuthority.serial("mallory"));
        TrustPolicy trust = new TrustPolicy(authority.caFile(), true, crlFile, List.of(), List.of(), false);
        TlsFiles restricted = new TlsFiles(server, trust);

        assertThat(handshake(restricted, trustingAuthority(authority.sign("alice")))
                        .failure())
                .isNull();
        assertThat(handshake(restricted, trustingAuthority(authority.sign("mallory")))
                        .reason())
                .contains("certificate with serial number "
                        + TestCertificateAuthority.serial("mallory").toString(16) + " is revoked");
    }

    @Test
    void a_context_reloads_changed_files() throws Exception {
        SslContext context = trustingAuthority(server).serverContext(List.of());
        SslContext client = trustingAuthority(authority.sign("client")).clientContext();
        BigInteger before = serverSerial(context, client);

        authority.sign("server", builder -> builder.addSanIpAddress("127.0.0.1").serial(before.add(BigInteger.ONE)));

        assertThat(serverSerial(context, client)).isEqualTo(before.add(BigInteger.ONE));
    }

    @Test
    void unreadable_files_leave_the_last_valid_ones_in_use() throws Exception {
        SslContext context = trustingAuthority(server).serverContext(List.of());
        SslContext client = trustingAuthority(authority.sign("client")).clientContext();
        Files.writeString(server.keyFile(), "half a k");
        assertThatCode(() -> serverSerial(context, client)).doesNotThrowAnyException();

        Files.delete(server.certFile());

        assertThat(serverSerial(context, client)).isEqualTo(TestCertificateAuthority.serial("server"));
    }

    @Test
    void a_key_that_does_not_match_the_certificate_is_rejected() throws Exception {
        KeyPairFiles other = authority.sign("other");
        KeyPairFiles mixed = new KeyPairFiles(server.certFile(), other.keyFile());

        assertThatThrownBy(() -> trustingAuthority(mixed).serverContext(List.of()))
                .isInstanceOf(IOException.class)
                .hasMessage("the key in " + other.keyFile() + " does not belong to the certificate in "
                        + server.certFile() + ": use a certificate and key that were issued together");
    }

    @Test
    void only_the_configured_versions_and_suites_are_used() throws Exception {
        TlsProtocols only12 = new TlsProtocols(
                TlsVersion.TLS_1_2, TlsVersion.TLS_1_2, List.of("TLS_ECDHE_ECDSA_WITH_CHACHA20_POLY1305"));
        TlsFiles old = new TlsFiles(server, null, TrustPolicy.ofAuthorities(authority.caFile()), only12);
        TlsFiles modern = new TlsFiles(
                server,
                null,
                TrustPolicy.ofAuthorities(authority.caFile()),
                new TlsProtocols(TlsVersion.TLS_1_3, TlsVersion.TLS_1_3, List.of()));

        HandshakeResult result = handshake(old, old);

        assertThat(result.protocol()).isEqualTo("TLSv1.2");
        assertThat(result.suite()).isEqualTo("TLS_ECDHE_ECDSA_WITH_CHACHA20_POLY1305_SHA256");
        assertThat(handshake(trustingAuthority(server), trustingAuthority(server))
                        .protocol())
                .isEqualTo("TLSv1.3");
        assertThat(handshake(old, modern).failure()).isNotNull();
    }

    @Test
    void suites_for_tls_1_2_leave_tls_1_3_on() throws Exception {
        TlsProtocols suites = new TlsProtocols(
                TlsVersion.TLS_1_2, TlsVersion.TLS_1_3, List.of("TLS_ECDHE_ECDSA_WITH_AES_128_GCM_SHA256"));
        TlsFiles chosen = new TlsFiles(server, null, TrustPolicy.ofAuthorities(authority.caFile()), suites);

        assertThat(handshake(chosen, trustingAuthority(server)).protocol()).isEqualTo("TLSv1.3");
    }

    @Test
    void invalid_settings_are_rejected() {
        TlsProtocols unknown = new TlsProtocols(TlsVersion.TLS_1_2, TlsVersion.TLS_1_2, List.of("TLS_ROT13_WITH_LOVE"));

        assertThatThrownBy(() ->
                        new TlsFiles(server, null, TrustPolicy.SYSTEM_AUTHORITIES, unknown).serverContext(List.of()))
                .isInstanceOf(IOException.class)
                .hasMessageStartingWith("unknown cipher suite TLS_ROT13_WITH_LOVE; supported: [TLS_");
        assertThatThrownBy(() -> new TlsProtocols(TlsVersion.TLS_1_3, TlsVersion.TLS_1_2, List.of()))
                .hasMessageContaining("above the maximum");
        assertThatThrownBy(() -> new TlsProtocols(TlsVersion.TLS_1_3, TlsVersion.TLS_1_3, List.of("TLS_X")))
                .hasMessageContaining("leave them out");
        assertThatThrownBy(() -> TlsVersion.parse("SSLv3"))
                .hasMessage("unknown TLS version \"SSLv3\": use TLS1.2 or TLS1.3");
        assertThatThrownBy(() -> new TrustPolicy(null, true, null, List.of("a"), List.of("b"), false))
                .hasMessageContaining("exclude each other");
    }

    private TlsFiles trustingAuthority(KeyPairFiles keyFiles) {
        return new TlsFiles(keyFiles, TrustPolicy.ofAuthorities(authority.caFile()));
    }

    /** @param failure null if the handshake succeeded; otherwise the other components are empty */
    private record HandshakeResult(
            @Nullable Throwable failure, String protocol, String suite, String clientName, BigInteger serverSerial) {
        String reason() {
            Throwable cause = Objects.requireNonNull(failure, "a failed handshake");
            while (cause.getCause() != null) {
                cause = cause.getCause();
            }
            return String.valueOf(cause.getMessage());
        }
    }

    private static HandshakeResult handshake(TlsFiles server, TlsFiles client) throws Exception {
        return handshake(server.serverContext(List.of()), client.clientContext());
    }

    private static BigInteger serverSerial(SslContext server, SslContext client) throws Exception {
        HandshakeResult result = handshake(server, client);
        assertThat(result.failure()).isNull();
        return result.serverSerial();
    }

    private static HandshakeResult handshake(SslContext server, SslContext client) throws Exception {
        MemoryConnection connection = new MemoryConnection(server, client, "127.0.0.1");
        SslHandler serverTls = connection.serverTls;
        SslHandler clientTls = connection.clientTls;
        Throwable failure = serverTls.handshakeFuture().cause();
        if (failure == null) {
            failure = clientTls.handshakeFuture().cause();
        }
        if (failure != null) {
            return new HandshakeResult(failure, "", "", "", BigInteger.ZERO);
        }
        var session = clientTls.engine().getSession();
        X509Certificate serverCertificate = (X509Certificate) session.getPeerCertificates()[0];
        String clientName = session.getLocalCertificates() == null
                ? ""
                : CertificateNames.commonName((X509Certificate) session.getLocalCertificates()[0])
                        .orElse("");
        return new HandshakeResult(
                null, session.getProtocol(), session.getCipherSuite(), clientName, serverCertificate.getSerialNumber());
    }

    /** Signs the list with a new key, since the signature is not checked. */
    private static void writeRevocationList(Path file, BigInteger revokedSerial) throws Exception {
        Date date = Date.from(Instant.parse("2026-01-01T00:00:00Z"));
        KeyPair signer = KeyPairGenerator.getInstance("EC").generateKeyPair();
        try (JcaPEMWriter out = new JcaPEMWriter(Files.newBufferedWriter(file))) {
            out.writeObject(new X509v2CRLBuilder(new X500Name("CN=authority"), date)
                    .addCRLEntry(revokedSerial, date, CRLReason.unspecified)
                    .build(new JcaContentSignerBuilder("SHA256withECDSA").build(signer.getPrivate())));
        }
    }
}
