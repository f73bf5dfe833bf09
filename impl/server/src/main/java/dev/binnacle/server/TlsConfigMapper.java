package dev.binnacle.server;

import dev.binnacle.config.MemberConfig;
import dev.binnacle.config.MemberConfig.TlsSettings;
import dev.binnacle.config.StartException;
import dev.binnacle.datadir.DataDir;
import dev.binnacle.tls.KeyPairFiles;
import dev.binnacle.tls.SelfSignedCertificates;
import dev.binnacle.tls.TlsFiles;
import dev.binnacle.tls.TlsProtocols;
import dev.binnacle.tls.TlsVersion;
import dev.binnacle.tls.TrustPolicy;
import dev.binnacle.transport.PeerTls;
import dev.binnacle.transport.PeerUrl;
import dev.binnacle.transport.TransportConfig;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.time.OffsetDateTime;
import java.time.ZoneOffset;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Maps the TLS flags of both ports to certificates and rules. */
public final class TlsConfigMapper {
    private TlsConfigMapper() {}

    /** @param memberId 0 if it is not known yet */
    public static TransportConfig transportConfig(MemberConfig config, long memberId, long clusterId)
            throws StartException {
        try {
            TlsFiles files =
                    tlsFiles(config, config.service().peerTls(), config.urls().listenPeer(), "peer");
            TransportConfig plain = TransportConfig.withoutTls(
                            memberId, clusterId, files == null ? config.urls().listenPeer() : List.of())
                    .withTiming(timing(config.timing().peerIdleMs()));
            if (files == null) {
                return plain;
            }
            boolean checksAddress = !config.service().peerTls().trust().skipsClientSanCheck();
            return new TransportConfig(
                    memberId,
                    clusterId,
                    config.urls().listenPeer(),
                    new PeerTls(files, checksAddress),
                    plain.limits(),
                    plain.timing());
        } catch (IOException | IllegalArgumentException e) {
            throw StartException.of("peer port: ", e);
        }
    }

    private static TransportConfig.Timing timing(int idleMs) {
        TransportConfig.Timing defaults = TransportConfig.Timing.DEFAULT;
        return new TransportConfig.Timing(
                defaults.threadCount(),
                defaults.connectTimeoutMs(),
                defaults.backoffFirstMs(),
                defaults.backoffMaxMs(),
                defaults.pingIntervalMs(),
                idleMs);
    }

    /** The files of one port, or null if it does not use TLS. */
    static @Nullable TlsFiles tlsFiles(MemberConfig config, TlsSettings tls, List<URI> listenUrls, String port)
            throws IOException {
        TlsSettings.CertificateFiles certificates = tls.certificates();
        boolean isSelfSigned = tls.isAuto() && certificates.certFile().isEmpty();
        KeyPairFiles server = keyFiles(certificates.certFile(), certificates.keyFile());
        if (isSelfSigned) {
            Path directory = DataDir.of(config).certificates(port);
            List<String> hosts =
                    listenUrls.stream().map(TlsConfigMapper::host).distinct().toList();
            server = SelfSignedCertificates.loadOrCreate(
                    directory, hosts, OffsetDateTime.now(ZoneOffset.UTC), tls.selfSignedYears());
        }
        if (server == null) {
            return null;
        }
        KeyPairFiles client = keyFiles(certificates.clientCertFile(), certificates.clientKeyFile());
        return new TlsFiles(
                server, client, isSelfSigned ? TrustPolicy.ALL_SERVERS : trust(tls.trust()), protocols(tls));
    }

    private static String host(URI url) {
        String host = PeerUrl.host(url);
        return host.isEmpty() ? "localhost" : host; // of a unix socket
    }

    private static @Nullable KeyPairFiles keyFiles(String certFile, String keyFile) throws IOException {
        if (certFile.isEmpty() != keyFile.isEmpty()) {
            throw new IOException(
                    "a certificate and its key go together: give both the -cert-file and the -key-file flag");
        }
        return certFile.isEmpty() ? null : new KeyPairFiles(Path.of(certFile), Path.of(keyFile));
    }

    private static TrustPolicy trust(TlsSettings.TrustSettings trust) {
        return new TrustPolicy(
                path(trust.trustedCaFile()),
                trust.requiresClientCert(),
                path(trust.crlFile()),
                trust.allowedCommonNames(),
                trust.allowedHostnames(),
                false);
    }

    private static @Nullable Path path(String file) {
        return file.isEmpty() ? null : Path.of(file);
    }

    private static TlsProtocols protocols(TlsSettings tls) {
        return new TlsProtocols(
                version(tls.protocol().minVersion(), TlsVersion.TLS_1_2),
                version(tls.protocol().maxVersion(), TlsVersion.TLS_1_3),
                tls.protocol().cipherSuites());
    }

    private static TlsVersion version(String name, TlsVersion defaultVersion) {
        return switch (name) {
            case "TLS1.2" -> TlsVersion.TLS_1_2;
            case "TLS1.3" -> TlsVersion.TLS_1_3;
            default -> defaultVersion;
        };
    }
}
