package dev.binnacle.server;

import dev.binnacle.backend.RocksBackend;
import dev.binnacle.cli.ExitCodes;
import dev.binnacle.cli.HeapGrowthLimit;
import dev.binnacle.cli.Main;
import dev.binnacle.config.ConfigException;
import dev.binnacle.config.ConfigLoader;
import dev.binnacle.config.ConfigLoader.LoadedConfig;
import dev.binnacle.config.EtcdVersion;
import dev.binnacle.config.MemberConfig;
import dev.binnacle.config.PlainFlags;
import dev.binnacle.config.log.LogSetup;
import dev.binnacle.datadir.DataDir;
import dev.binnacle.etcd.EtcdServer;
import dev.binnacle.node.StoreApplication;
import dev.binnacle.replication.Member;
import dev.binnacle.replication.Termination;
import dev.binnacle.replication.config.Release;
import dev.binnacle.replication.config.StartException;
import dev.binnacle.replication.system.SystemClock;
import dev.binnacle.server.jvm.StopSignals;
import dev.binnacle.tls.HostNames;
import dev.binnacle.tls.NativeCiphers;
import java.io.PrintStream;
import java.security.NoSuchAlgorithmException;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import javax.crypto.Cipher;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Runs one member in this process, until it stops or gets a signal. {@link ServerCommand} lists the exit codes. */
public final class MemberProcess {
    private static final Logger LOG = LoggerFactory.getLogger(MemberProcess.class);

    private MemberProcess() {}

    /** The same as {@link Main#main}, but quicker for {@code server} with {@link PlainFlags}. */
    public static void main(String[] args) throws InterruptedException {
        boolean isServer = args.length > 0 && args[0].equals("server");
        Optional<Map<String, String>> flags =
                isServer ? PlainFlags.parse(List.of(args).subList(1, args.length)) : Optional.empty();
        System.exit(
                flags.isPresent() ? run(flags.get(), System.out, System.err) : Main.run(args, System.out, System.err));
    }

    /** Returns the exit code. */
    static int run(Map<String, String> flags, PrintStream out, PrintStream err) throws InterruptedException {
        HostNames.shortenCaching();
        LoadedConfig loaded;
        try {
            if (ConfigLoader.isVersionRequested(flags)) {
                out.print(version());
                return ExitCodes.SUCCESS;
            }
            loaded = load(flags);
            LogSetup.createFiles(loaded.config().logging());
        } catch (ConfigException e) {
            return reportInvalidConfig(e, err);
        }
        LogSetup.apply(loaded.config().logging());
        LOG.atInfo()
                .addKeyValue("release", Release.CURRENT.version())
                .addKeyValue("commit", Release.CURRENT.commit())
                .addKeyValue("etcd-version", EtcdVersion.SERVER)
                .addKeyValue("java-version", System.getProperty("java.version"))
                .addKeyValue(
                        "data-dir",
                        loaded.config().directories().dataDir().toAbsolutePath().toString())
                .log("starting Binnacle");
        loaded.warnings().forEach(LOG::warn);
        return runMember(loaded.config());
    }

    /** Also sets up the JVM's TLS for the flags. */
    static LoadedConfig load(Map<String, String> flags) throws ConfigException {
        LoadedConfig loaded = ConfigLoader.load(flags, System.getenv());
        loaded.config().clientTls().protocols().permitConfiguredSuites();
        return loaded;
    }

    static int reportInvalidConfig(ConfigException exception, PrintStream err) {
        err.println("binnacle: " + exception.getMessage());
        return exception.exitCode();
    }

    /** The lines of {@code etcd --version}, which scripts parse, and one of our own. */
    private static String version() {
        return "etcd Version: " + EtcdVersion.SERVER + "\nGit SHA: binnacle\nGo Version: Java "
                + System.getProperty("java.version") + "\nGo OS/Arch: "
                + System.getProperty("os.name").toLowerCase(Locale.ROOT) + "/"
                + System.getProperty("os.arch").replace("aarch64", "arm64") + "\nBinnacle Version: " + Release.CURRENT
                + "\n";
    }

    private static int runMember(MemberConfig config) {
        // Beside the opening of the log. If one of these fails, its first real use reports that.
        CompletableFuture<?> initialized = CompletableFuture.runAsync(
                        () -> {
                            StopSignals.install();
                            RocksBackend.loadLibrary();
                            EtcdServer.warmUp();
                            readCryptoPolicy();
                        },
                        task -> new Thread(task, "warm-up").start())
                .exceptionally(failure -> null);
        if (config.clientTls().isEnabled() || config.peerTls().isEnabled()) {
            NativeCiphers.install();
        }
        Runnable giveFilesToOwner = RunAsRoot.keepOwnerOf(DataDir.of(config));
        SystemEnvironment environment;
        try {
            environment = new SystemEnvironment(config, new SystemClock());
        } catch (StartException e) {
            LOG.error("cannot start: {}", e.getMessage());
            LOG.debug("the cause", e);
            return ExitCodes.FAILURE;
        }
        CompletableFuture<Void> started = new CompletableFuture<>();
        Member<?> member = StoreApplication.start(config, environment, new Member.Listener() {
            @Override
            public void onStarted(boolean isRejoining) {
                started.complete(null);
                initialized.join();
                if (isRejoining && Boolean.getBoolean(HeapGrowthLimit.PROPERTY)) {
                    // Otherwise the next collections copy all objects of the start,
                    // when the quorum may need this member.
                    System.gc();
                }
            }

            @Override
            public void onAwaitingFirstLeader() {
                SystemdNotifier.notifyReady(); // so that a script can start the founders one after the other
            }

            @Override
            public void onReady() {
                reportReady(config);
            }
        });
        // Until then a signal ends the process at once: opening a large store cannot be interrupted.
        var _ = started.thenRun(() ->
                Runtime.getRuntime().addShutdownHook(new Thread(() -> stopOnSignal(member, giveFilesToOwner), "stop")));
        // After a signal, System.exit waits for the hook, and the process ends by that signal.
        return member.termination().toCompletableFuture().join().exitCode();
    }

    /**
     * The JDK reads its policy files at the first use of a cipher or a MAC. If no file can be opened in that moment,
     * every later use fails too, such as those of the backup and of tokens.
     */
    private static void readCryptoPolicy() {
        try {
            Cipher.getMaxAllowedKeyLength("AES");
        } catch (NoSuchAlgorithmException e) {
            throw new AssertionError("every Java platform has AES", e);
        }
    }

    private static void stopOnSignal(Member<?> member, Runnable lastStep) {
        CompletableFuture<Termination> termination = member.termination().toCompletableFuture();
        if (!termination.isDone()) {
            member.stop();
            termination.join();
            lastStep.run();
        }
    }

    private static void reportReady(MemberConfig config) {
        boolean isSecure = config.urls().listenClient().stream().anyMatch(url -> "https".equals(url.getScheme()));
        LOG.atInfo()
                .addKeyValue("address", config.urls().listenClient().toString())
                .log(
                        isSecure
                                ? "serving client traffic securely"
                                : "serving client traffic insecurely; this is strongly discouraged!");
        SystemdNotifier.notifyReady();
    }
}
