package dev.binnacle.testing.server;

import dev.binnacle.cli.ExitCodes;
import dev.binnacle.config.MemberConfig;
import dev.binnacle.node.StoreApplication;
import dev.binnacle.replication.Member;
import dev.binnacle.replication.Termination;
import dev.binnacle.replication.config.StartException;
import dev.binnacle.replication.system.SystemClock;
import dev.binnacle.server.SystemEnvironment;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.function.LongSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** A member in this JVM, with the exit codes of a process. Unlike a process, it closes its files when it is killed. */
final class EmbeddedServer extends RunningServer {
    private static final Logger LOG = LoggerFactory.getLogger(EmbeddedServer.class);
    private static final int EXIT_KILLED = 137;
    private static final int EXIT_TERMINATED = 143;

    private final CompletableFuture<Integer> end = new CompletableFuture<>();

    private EmbeddedServer() {}

    static EmbeddedServer start(MemberConfig config, LongSupplier leaseClockNs) {
        EmbeddedServer server = new EmbeddedServer();
        server.startThread(
                "member " + config.cluster().memberName(), () -> server.onExit(server.run(config, leaseClockNs)));
        return server;
    }

    private void startThread(String name, Runnable work) {
        Thread thread = new Thread(work, name);
        thread.setDaemon(true);
        thread.setContextClassLoader(EmbeddedServer.class.getClassLoader());
        thread.setUncaughtExceptionHandler((failed, failure) -> {
            LOG.error("the member has failed", failure);
            onExit(ExitCodes.FAILURE);
        });
        thread.start();
    }

    private int run(MemberConfig config, LongSupplier leaseClockNs) {
        MemberLogAppender.setOwner(this);
        Member<?> member;
        try {
            member = StoreApplication.start(
                    config, new SystemEnvironment(config, new SystemClock(leaseClockNs)), new Member.Listener() {});
        } catch (StartException e) {
            LOG.error("cannot start: {}", e.getMessage());
            return ExitCodes.FAILURE;
        }
        CompletableFuture<Termination> termination = member.termination().toCompletableFuture();
        var _ = termination.thenAccept(reason -> end.complete(reason.exitCode()));
        int exitCode = end.join();
        if (exitCode == EXIT_KILLED) {
            member.stopNow();
        } else {
            member.stop();
        }
        termination.join();
        return exitCode;
    }

    @Override
    void signalEnd(boolean isGraceful) {
        end.complete(isGraceful ? EXIT_TERMINATED : EXIT_KILLED);
    }

    @Override
    public OptionalLong pid() {
        return OptionalLong.empty();
    }
}
