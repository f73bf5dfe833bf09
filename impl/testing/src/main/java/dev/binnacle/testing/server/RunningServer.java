package dev.binnacle.testing.server;

import dev.binnacle.cluster.RunningMember;
import java.util.List;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;

/** A member from one start until its end. Thread-safe. */
public abstract class RunningServer implements RunningMember, AutoCloseable {
    private static final String READY = "ready to serve client requests";
    private static final int LOG_LENGTH_MAX = 1_000_000;
    private static final long TIMEOUT_S = 90;

    private final StringBuilder log = new StringBuilder(); // guarded by itself
    private final CompletableFuture<Boolean> ready = new CompletableFuture<>();
    private final CompletableFuture<Integer> exitCode = new CompletableFuture<>();

    /** Requests the end, like SIGTERM if it is graceful and like SIGKILL if not. */
    abstract void signalEnd(boolean isGraceful);

    /** The process of the member, if it has its own. */
    public abstract OptionalLong pid();

    final void onLogLine(String line) {
        synchronized (log) {
            log.append(line).append('\n');
            log.delete(0, Math.max(0, log.length() - LOG_LENGTH_MAX));
        }
        if (line.contains(READY)) {
            ready.complete(true);
        }
    }

    final void onExit(int code) {
        exitCode.complete(code);
        ready.complete(false);
    }

    public final String log() {
        synchronized (log) {
            return log.toString();
        }
    }

    @Override
    public final String recentLog() {
        return log();
    }

    @Override
    public final boolean isAlive() {
        return !exitCode.isDone();
    }

    /** Waits until it logs that it accepts calls. A learner does that too, and a member without a majority may. */
    public final RunningServer awaitReady() {
        await(ready, "is not ready");
        assertRunning();
        return this;
    }

    /** Like {@link #awaitReady} for each, but fails as soon as one ends: the others may wait for that one. */
    public static void awaitAllReady(List<RunningServer> servers) {
        CompletableFuture<Object> anyExit = CompletableFuture.anyOf(
                servers.stream().map(server -> server.exitCode).toArray(CompletableFuture<?>[]::new));
        for (RunningServer server : servers) {
            server.await(CompletableFuture.anyOf(server.ready, anyExit), "is not ready");
            servers.forEach(RunningServer::assertRunning);
        }
    }

    /** Fails if it has ended. */
    public final void assertRunning() {
        if (!isAlive()) {
            throw new AssertionError("the member ended with code " + exitCode.join() + "; its log:\n" + log());
        }
    }

    @Override
    public final void kill() {
        if (isAlive()) {
            signalEnd(false);
            awaitExit();
        }
    }

    /** Stops it gracefully, and returns the exit code. */
    public final int terminate() {
        if (isAlive()) {
            signalEnd(true);
        }
        return awaitExit();
    }

    public final int awaitExit() {
        return await(exitCode, "has not stopped");
    }

    /** Not interruptible, so that a test that timed out still cleans up. */
    private <T> T await(CompletableFuture<T> result, String problem) {
        try {
            return result.copy().orTimeout(TIMEOUT_S, TimeUnit.SECONDS).join();
        } catch (CompletionException e) {
            throw new AssertionError("the member " + problem + " after " + TIMEOUT_S + " s; its log:\n" + log(), e);
        }
    }

    @Override
    public final void close() {
        kill();
    }
}
