package dev.binnacle.server;

import dev.binnacle.cli.ExitCodes;
import dev.binnacle.config.ConfigException;
import dev.binnacle.config.ConfigLoader.LoadedConfig;
import dev.binnacle.config.MemberConfig;
import dev.binnacle.config.MemberConfig.UrlSettings;
import dev.binnacle.config.PathCheck;
import dev.binnacle.config.TlsSettings;
import dev.binnacle.config.log.LogSetup;
import dev.binnacle.datadir.migration.MoveForecast;
import dev.binnacle.replication.healing.Callers;
import dev.binnacle.replication.runtime.Worker;
import dev.binnacle.replication.serving.Situation;
import dev.binnacle.replication.serving.Survey;
import dev.binnacle.replication.serving.Verdict;
import dev.binnacle.replication.system.ThreadScheduler;
import dev.binnacle.statemachine.file.DurableFiles;
import dev.binnacle.tls.OwnCertificates;
import dev.binnacle.tls.SelfSignedCertificates;
import dev.binnacle.tls.TlsFiles;
import dev.binnacle.transport.PeerTls;
import dev.binnacle.transport.PeerUrl;
import java.io.IOException;
import java.io.PrintStream;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/**
 * {@code server --dry-run}: says whether the move from etcd would work. It runs the checks of a start, reads the data
 * as the move does, and then judges what a single start cannot show: whether peers and clients will connect.
 */
final class DryRun {
    private final MemberConfig config;
    private final MoveForecast forecast;
    private final Instant now = Instant.now();
    private final List<String> warnings;
    private final List<String> problems;
    private final List<Path> scratchDirectories = new ArrayList<>();

    private DryRun(MemberConfig config) {
        this.config = config;
        this.forecast = new MoveForecast(config, MoveForecast.Machine.ofThisProcess());
        this.warnings = new ArrayList<>(forecast.warnings());
        this.problems = new ArrayList<>(forecast.obstacles());
    }

    /** Returns the exit code. */
    static int run(Map<String, String> flags, PrintStream out, PrintStream err) throws IOException {
        LogSetup.applyForTool();
        LoadedConfig loaded;
        try {
            loaded = MemberProcess.load(flags);
        } catch (ConfigException e) {
            return MemberProcess.reportInvalidConfig(e, err);
        }
        DryRun dryRun = new DryRun(loaded.config());
        dryRun.check();
        dryRun.forecast.facts().forEach(out::println);
        loaded.warnings().forEach(warning -> out.println("flags: " + warning));
        dryRun.warnings.forEach(warning -> out.println("warning: " + warning));
        dryRun.problems.stream().distinct().forEach(problem -> out.println("problem: " + problem));
        out.println("The move of this member will " + (dryRun.problems.isEmpty() ? "work" : "not work")
                + ". No file was changed.");
        return dryRun.problems.isEmpty() ? ExitCodes.SUCCESS : ExitCodes.FAILURE;
    }

    private void check() throws IOException {
        try {
            LogSetup.checkFiles(config.logging());
        } catch (ConfigException e) {
            problems.add(String.valueOf(e.getMessage()));
        }
        try {
            StartChecks checks = new StartChecks(config, this::placeOfCertificate, this::isPortOfEtcd);
            problems.addAll(checks.failures());
            checkPeers(checks.peerTls());
            checkClients(checks.clientTls());
            if (problems.isEmpty()) {
                forecast.situation().ifPresent(situation -> checkService(situation, checks));
            }
        } finally {
            for (Path directory : scratchDirectories) {
                DurableFiles.deleteTree(directory);
            }
        }
        checkFlags();
    }

    /** Asks the peers, and decides, as the start will. */
    private void checkService(Situation situation, StartChecks checks) {
        CompletableFuture<Verdict> first = new CompletableFuture<>();
        Worker worker = new Worker(new ThreadScheduler().newExecutor("survey"), first::completeExceptionally);
        var network = new SocketNetwork(config, checks);
        Survey survey = new Survey(() -> situation, new Callers(), network::openPeerClient, worker, first::complete);
        worker.execute(survey::beginRound);
        Verdict verdict = first.whenCompleteAsync((found, failure) -> survey.close(), worker)
                .join();
        worker.shutDown();
        if (!verdict.serves()) {
            problems.add("after the move, this member will not serve its data: " + verdict.explanation());
        }
    }

    /** A certificate that the start would create is created in a temporary directory. */
    private Path placeOfCertificate(Path directory) throws IOException {
        if (SelfSignedCertificates.exist(directory)) {
            return directory;
        }
        PathCheck.requireWritableDirectory(directory);
        Path scratch = Files.createTempDirectory("binnacle-dry-run");
        scratchDirectories.add(scratch);
        return scratch;
    }

    /** If the ports of the running etcd cannot be seen from here, any port may be one of them. */
    private boolean isPortOfEtcd(int port) {
        return forecast.lockedFile()
                .map(PortsOfProcess::thatHasOpen)
                .filter(ports -> ports.isEmpty() || ports.contains(port))
                .isPresent();
    }

    /** etcd checks certificates only when it connects, so a running cluster proves nothing about them. */
    private void checkPeers(@Nullable PeerTls tls) throws IOException {
        boolean isAlone = forecast.otherPeerUrls().isEmpty();
        if (!config.peerTls().isEnabled() && forecast.otherPeerUrls().stream().anyMatch(PeerUrl::isTls)) {
            problems.add(
                    "the other members have https URLs, but there is neither --peer-cert-file nor --peer-auto-tls");
        }
        for (URI url : forecast.ownPeerUrls()) {
            if (!isAlone && config.urls().listenPeer().stream().noneMatch(listened -> isSamePort(listened, url))) {
                warnings.add(
                        "the other members call this one at " + url + ", but --listen-peer-urls has no URL with that"
                                + " scheme and port; this works only if something forwards the connections");
            }
        }
        List<URI> secureUrls =
                forecast.ownPeerUrls().stream().filter(PeerUrl::isTls).toList();
        if (tls == null || secureUrls.isEmpty()) {
            return;
        }
        OwnCertificates own = new OwnCertificates(tls.files());
        List<String> refusals = new ArrayList<>();
        for (URI url : secureUrls) {
            own.refusalByPeer(PeerUrl.host(url))
                    .ifPresent(reason -> refusals.add("peer port: a member with the same flags cannot connect to " + url
                            + ": " + reason + "; replace the certificate or correct the flags before you stop etcd"));
        }
        // The others try all URLs of a member.
        (isAlone || refusals.size() < secureUrls.size() ? warnings : problems).addAll(refusals);
        warnOfExpiry("peer port", own, config.peerTls());
    }

    private static boolean isSamePort(URI one, URI other) {
        return PeerUrl.port(one) == PeerUrl.port(other) && PeerUrl.isTls(one) == PeerUrl.isTls(other);
    }

    private void checkClients(@Nullable TlsFiles files) throws IOException {
        UrlSettings urls = config.urls();
        if (files == null || config.clientTls().isSelfSigned()) {
            return;
        }
        OwnCertificates own = new OwnCertificates(files);
        Optional<String> refusal = own.refusalByEveryClient(now);
        if (refusal.isPresent()) {
            problems.add("client port: no client can connect again: " + refusal.get()
                    + "; replace the certificate or correct the flags before you stop etcd");
            return;
        }
        List<String> hosts = urls.advertiseClient().stream()
                .filter(PeerUrl::isTls)
                .map(PeerUrl::host)
                .distinct()
                .toList();
        own.doubtsOfClients(hosts, now)
                .forEach(doubt -> warnings.add("client port: some clients may not connect: " + doubt));
        warnOfExpiry("client port", own, config.clientTls());
    }

    private void warnOfExpiry(String port, OwnCertificates own, TlsSettings settings) {
        if (!settings.isSelfSigned()) {
            own.nearExpiry(now).ifPresent(expiry -> warnings.add(port + ": the certificate expires at " + expiry));
        }
    }

    /** The member would start with these flags, but they cost data or members. */
    private void checkFlags() {
        if (config.storage().forcesNewCluster()) {
            (forecast.otherPeerUrls().isEmpty() ? warnings : problems)
                    .add(
                            "--force-new-cluster removes all other members from the cluster whenever they do not answer at a start; leave it out");
        }
        if (!config.storage().isSynced()) {
            warnings.add(
                    "--unsafe-no-fsync lets a power failure lose acknowledged writes; leave it out, except in tests");
        }
    }
}
