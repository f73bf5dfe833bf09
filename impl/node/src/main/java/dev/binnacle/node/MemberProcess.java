package dev.binnacle.node;

import dev.binnacle.backend.LmdbBackend;
import dev.binnacle.cli.ExitCodes;
import dev.binnacle.cli.Main;
import dev.binnacle.etcd.EtcdServer;
import dev.binnacle.node.background.HeapGrowthLimit;
import dev.binnacle.node.config.ConfigException;
import dev.binnacle.node.config.ConfigLoader;
import dev.binnacle.node.config.ConfigLoader.LoadedConfig;
import dev.binnacle.node.config.EtcdVersion;
import dev.binnacle.node.config.MemberConfig;
import dev.binnacle.node.config.PlainFlags;
import dev.binnacle.node.config.StartException;
import dev.binnacle.node.log.LogSetup;
import dev.binnacle.tls.HostNames;
import java.io.PrintStream;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Runs one member in this process, until it stops or gets a signal. {@link ServerCommand} lists the exit codes. */
public final class MemberProcess {
    private static final Logger LOG = LoggerFactory.getLogger(MemberProcess.class);
    private static final long PUBLISH_TIMEOUT_S = 5;

    private volatile boolean isStoppedBySignal;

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
            loaded = ConfigLoader.load(flags, System.getenv());
            LogSetup.createFiles(loaded.config().service().logging());
        } catch (ConfigException e) {
            return reportInvalidConfig(e, err);
        }
        LogSetup.apply(loaded.config().service().logging());
        loaded.warnings().forEach(LOG::warn);
        return new MemberProcess().runMember(loaded.config());
    }

    static int reportInvalidConfig(ConfigException exception, PrintStream err) {
        err.println("binnacle: " + exception.getMessage());
        return exception.exitCode();
    }

    /** In the format of {@code etcd --version}. */
    private static String version() {
        return "etcd Version: " + EtcdVersion.SERVER + "\nGit SHA: binnacle\nGo Version: Java "
                + System.getProperty("java.version") + "\nGo OS/Arch: "
                + System.getProperty("os.name").toLowerCase(Locale.ROOT) + "/"
                + System.getProperty("os.arch") + "\n";
    }

    private int runMember(MemberConfig config) throws InterruptedException {
        // Beside the opening of the log. If one of these fails, its first real use reports that.
        CompletableFuture<?> initialized = CompletableFuture.runAsync(
                        () -> {
                            LmdbBackend.loadLibrary();
                            EtcdServer.warmUp();
                        },
                        task -> new Thread(task, "warm-up").start())
                .exceptionally(failure -> null);
        Node node;
        try {
            node = Node.start(config);
        } catch (StartException e) {
            LOG.error("cannot start: {}", e.getMessage());
            LOG.debug("the cause", e);
            return ExitCodes.FAILURE;
        }
        CountDownLatch closed = new CountDownLatch(1);
        Runtime.getRuntime().addShutdownHook(new Thread(() -> closeOnSignal(node, closed), "stop"));
        initialized.join();
        if (node.isRejoining() && Boolean.getBoolean(HeapGrowthLimit.PROPERTY)) {
            // Otherwise the next collections copy all objects of the start, when the quorum may need this member.
            System.gc();
        }
        Node.Termination termination = serve(node, () -> reportReady(config));
        if (isStoppedBySignal) {
            closed.await(); // the shutdown hook closes the node, and the process ends with the exit code of the signal
            return ExitCodes.SUCCESS;
        }
        if (termination.exitCode() == ExitCodes.SUCCESS) {
            LOG.info("stopping: {}", termination.reason());
        } else {
            LOG.error("stopping: {}", termination.reason());
        }
        node.close();
        return termination.exitCode();
    }

    private void closeOnSignal(Node node, CountDownLatch closed) {
        if (!node.termination().toCompletableFuture().isDone()) {
            isStoppedBySignal = true;
            node.close();
            closed.countDown();
            if (ProcessHandle.current().pid() == 1) {
                Runtime.getRuntime().halt(ExitCodes.SUCCESS);
            }
        }
    }

    /**
     * Accepts calls of clients once this member is published, and waits until the node terminates. A member without a
     * leader accepts them after some seconds, too: serializable reads and snapshots need no quorum. One that has still
     * to receive the data of its cluster does not.
     */
    public static Node.Termination serve(Node node, Runnable onReady) {
        CompletableFuture<Node.Termination> termination = node.termination().toCompletableFuture();
        CompletableFuture<Object> published =
                CompletableFuture.anyOf(node.published().toCompletableFuture(), termination);
        boolean isPublished = published
                .thenApply(result -> true)
                .completeOnTimeout(false, PUBLISH_TIMEOUT_S, TimeUnit.SECONDS)
                .join();
        if (!isPublished) {
            LOG.warn("timed out waiting for the cluster: until it has a leader, this member serves only serializable"
                    + " reads and snapshots");
        }
        if (!node.knowsCluster()) {
            published.join();
        }
        if (!termination.isDone()) {
            node.acceptCalls();
            LOG.info("ready to serve client requests");
            onReady.run();
        }
        return termination.join();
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
