package dev.binnacle.server;

import dev.binnacle.backup.format.BackupKey;
import dev.binnacle.backup.ship.KnownTimeline;
import dev.binnacle.backup.ship.ShippingPolicy;
import dev.binnacle.backup.ship.ShippingSetup;
import dev.binnacle.config.AuthenticationFactory;
import dev.binnacle.config.MemberConfig;
import dev.binnacle.config.TlsCoverage;
import dev.binnacle.config.TlsSettings;
import dev.binnacle.datadir.DataDir;
import dev.binnacle.etcd.EtcdServer;
import dev.binnacle.etcd.ServerConfig;
import dev.binnacle.replication.config.StartException;
import dev.binnacle.tls.TlsFiles;
import dev.binnacle.transport.PeerTls;
import dev.binnacle.transport.PeerUrl;
import dev.binnacle.transport.TransportConfig;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.IntPredicate;
import org.jspecify.annotations.Nullable;

/**
 * Everything that a member checks before it touches its data: the files that its flags name, and its ports. A start and
 * a dry run both create this object, so a new check belongs here. The start goes on with what the checks have read.
 */
final class StartChecks {
    private final MemberConfig config;
    private final DataDir dataDir;
    private final CertificatePlace certificates;
    private final List<StartException> failures = new ArrayList<>();

    private @Nullable PeerTls peerTls;
    private @Nullable TlsFiles clientTls;
    private ServerConfig clientPort;
    private Optional<ShippingSetup> backup = Optional.empty();

    /** Where {@code --auto-tls} finds or creates its certificate. */
    interface CertificatePlace {
        /** @param directory the place in the data dir */
        Path insteadOf(Path directory) throws IOException;
    }

    private interface Step {
        void run() throws StartException, IOException;
    }

    /**
     * Runs all checks, also after one has failed.
     *
     * @param isAboutToBeFree whether a port that is in use will be free at the start
     */
    StartChecks(MemberConfig config, CertificatePlace certificates, IntPredicate isAboutToBeFree) {
        this.config = config;
        this.dataDir = DataDir.of(config);
        this.certificates = certificates;
        this.clientPort = config.clientPort();
        check("peer port: ", this::readPeerTls);
        check("", () -> {
            var _ = AuthenticationFactory.create(config);
        });
        check("client port: ", this::readClientTls);
        check("", () -> TlsCoverage.checkPeerPort(config));
        check("", () -> TlsCoverage.checkClientPort(config));
        check("", () -> TlsCoverage.checkDiscovery(config));
        check("", () -> PortCheck.requireFree(config, isAboutToBeFree));
        check("--backup-key-file: ", this::readBackup);
    }

    /** @throws StartException for the first check that fails */
    static StartChecks ofStart(MemberConfig config) throws StartException {
        StartChecks checks = new StartChecks(config, directory -> directory, port -> false);
        if (!checks.failures.isEmpty()) {
            throw checks.failures.get(0);
        }
        return checks;
    }

    private void check(String subject, Step step) {
        try {
            step.run();
        } catch (StartException e) {
            failures.add(e);
        } catch (IOException | IllegalArgumentException e) {
            failures.add(StartException.of(subject, e));
        }
    }

    private @Nullable TlsFiles filesOf(TlsSettings settings, String port, List<URI> urls) throws IOException {
        Path directory = dataDir.certificates(port);
        return settings.files(settings.isSelfSigned() ? certificates.insteadOf(directory) : directory, urls);
    }

    private void readPeerTls() throws IOException {
        List<URI> urls = config.urls().listenPeer();
        TlsFiles files = filesOf(config.peerTls(), "peer", urls);
        PeerTls tls = files == null ? null : new PeerTls(files, config.peerTls().checksAddress());
        // This rejects an https URL without a certificate.
        List<URI> ports = SocketNetwork.peerPortsOf(config);
        var _ = new TransportConfig(0, 0, ports, tls, TransportConfig.Limits.DEFAULT, TransportConfig.Timing.DEFAULT);
        if (files != null) { // the transport would read them only after the move from etcd
            files.clientContext();
            if (urls.stream().anyMatch(PeerUrl::isTls)) {
                files.serverContext(List.of());
            }
        }
        peerTls = tls;
    }

    private void readClientTls() throws IOException {
        // As in etcd, files that no URL needs are not opened.
        TlsFiles files = TlsCoverage.servesClientsWithTls(config)
                ? filesOf(config.clientTls(), "client", config.urls().listenClient())
                : null;
        clientPort = config.clientPort().withTls(files == null ? null : files.serverContext(EtcdServer.ALPN));
        clientPort.checkAddresses();
        clientTls = files;
    }

    private void readBackup() throws IOException {
        if (config.backup().isPresent()) {
            MemberConfig.BackupSettings settings = config.backup().get();
            backup = Optional.of(new ShippingSetup(
                    settings.url().open(),
                    BackupKey.read(settings.keyFile()),
                    ShippingPolicy.of(
                            settings.interval(),
                            settings.baseInterval(),
                            settings.retention(),
                            Runtime.getRuntime().maxMemory()),
                    KnownTimeline.inFile(dataDir.backupTimeline())));
        }
    }

    /** The messages with which a start would end. */
    List<String> failures() {
        return failures.stream()
                .map(failure -> String.valueOf(failure.getMessage()))
                .toList();
    }

    /** Null if the port has no TLS, or if its check has failed. */
    @Nullable
    PeerTls peerTls() {
        return peerTls;
    }

    /** As {@link #peerTls}. */
    @Nullable
    TlsFiles clientTls() {
        return clientTls;
    }

    ServerConfig clientPort() {
        return clientPort;
    }

    Optional<ShippingSetup> backup() {
        return backup;
    }
}
