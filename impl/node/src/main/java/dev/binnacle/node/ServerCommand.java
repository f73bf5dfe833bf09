package dev.binnacle.node;

import dev.binnacle.cli.ExitCodes;
import dev.binnacle.cli.Subcommand;
import dev.binnacle.node.config.ConfigException;
import dev.binnacle.node.config.ConfigLoader;
import dev.binnacle.node.config.ConfigLoader.LoadedConfig;
import dev.binnacle.node.config.EtcdVersion;
import dev.binnacle.node.config.FlagOptions;
import dev.binnacle.node.config.MemberConfig;
import dev.binnacle.node.config.StartException;
import dev.binnacle.node.log.LogSetup;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.ParameterException;

/**
 * {@code binnacle server}: runs one member in this process.
 *
 * <p>The exit codes are those of etcd: 0 after help, version or removal from the cluster; 1 if the flags are
 * incompatible or the member cannot start; 2 for an unknown or malformed flag, and if the member stopped because its
 * disk failed; 143 after SIGTERM and 130 after SIGINT (0 for both as process 1).
 */
@Command(
        name = "server",
        description = {"Runs one member of a cluster. Without flags it serves clients on 127.0.0.1:2379.", ""},
        footer = {
            "",
            "Every flag can also be given as a variable (ETCD_LISTEN_CLIENT_URLS) or in a YAML file.",
            "",
            "Examples:",
            "  binnacle server",
            "  binnacle server --name n1 --data-dir /var/lib/binnacle",
            "  binnacle server --name n1 --listen-peer-urls http://10.0.0.1:2380 \\",
            "      --initial-advertise-peer-urls http://10.0.0.1:2380 \\",
            "      --listen-client-urls http://10.0.0.1:2379 --advertise-client-urls http://10.0.0.1:2379 \\",
            "      --initial-cluster n1=http://10.0.0.1:2380,n2=http://10.0.0.2:2380,n3=http://10.0.0.3:2380",
            "  binnacle server --config-file member.yaml"
        })
public final class ServerCommand extends Subcommand {
    private static final Logger LOG = LoggerFactory.getLogger(ServerCommand.class);

    private static final long PUBLISH_TIMEOUT_S = 5;

    private volatile boolean isStoppedBySignal;

    @Override
    protected CommandLine createCommandLine() {
        CommandLine commandLine = super.createCommandLine();
        FlagOptions.addTo(commandLine.getCommandSpec(), name -> true);
        return commandLine.setOverwrittenOptionsAllowed(true);
    }

    @Override
    protected int reportUsageError(ParameterException exception) {
        return reportInvalidConfig(FlagOptions.errorOf(exception));
    }

    private int reportInvalidConfig(ConfigException exception) {
        err().println("binnacle: " + exception.getMessage());
        return exception.exitCode();
    }

    @Override
    public Integer call() throws InterruptedException {
        LoadedConfig loaded;
        try {
            Map<String, String> flags = FlagOptions.values(commandLine().getParseResult());
            if (ConfigLoader.isVersionRequested(flags)) {
                out().print(version());
                return ExitCodes.SUCCESS;
            }
            loaded = ConfigLoader.load(flags, System.getenv());
            LogSetup.createFiles(loaded.config().service().logging());
        } catch (ConfigException e) {
            return reportInvalidConfig(e);
        }
        LogSetup.apply(loaded.config().service().logging());
        loaded.warnings().forEach(LOG::warn);
        return run(loaded.config());
    }

    /** In the format of {@code etcd --version}. */
    private static String version() {
        return "etcd Version: " + EtcdVersion.SERVER + "\nGit SHA: binnacle\nGo Version: Java "
                + System.getProperty("java.version") + "\nGo OS/Arch: "
                + System.getProperty("os.name").toLowerCase(Locale.ROOT) + "/"
                + System.getProperty("os.arch") + "\n";
    }

    private int run(MemberConfig config) throws InterruptedException {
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
     * leader accepts them after some seconds, too: serializable reads and snapshots need no quorum. One that has still to
     * receive the data of its cluster does not.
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
