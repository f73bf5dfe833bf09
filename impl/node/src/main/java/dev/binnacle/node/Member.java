package dev.binnacle.node;

import dev.binnacle.cli.ExitCodes;
import dev.binnacle.node.agent.Worker;
import dev.binnacle.node.config.MemberConfig;
import dev.binnacle.node.config.StartException;
import dev.binnacle.node.membership.Bootstrap;
import dev.binnacle.node.peer.PeerClient;
import dev.binnacle.node.storage.MemberStorage;
import java.io.IOException;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The life of a member: it opens its files or finds its cluster, runs a {@link Node}, and stops it. All of that happens
 * on one worker, which never waits for another thread; the public methods may be called on any thread.
 */
public final class Member {
    private static final Logger LOG = LoggerFactory.getLogger(Member.class);
    private static final Duration PUBLISH_TIMEOUT = Duration.ofSeconds(5);

    private final MemberConfig config;
    private final MemberEnvironment environment;
    private final Listener listener;
    private final Worker worker;
    private final PeerClient peerClient;
    private final CompletableFuture<Termination> termination = new CompletableFuture<>();

    // owned by the worker
    private @Nullable Node node;
    private boolean isStopping;

    /** Called on the member's worker. */
    public interface Listener {
        /**
         * The ports are open, and calls are about to be accepted.
         *
         * @param isRejoining whether the member has data, and the other members can serve without it
         */
        default void onStarted(boolean isRejoining) {}

        /** The member accepts calls. */
        default void onReady() {}
    }

    private Member(MemberConfig config, MemberEnvironment environment, Listener listener) {
        this.config = config;
        this.environment = environment;
        this.listener = listener;
        this.worker = new Worker(environment.scheduler().newExecutor("member"), this::onFailure);
        this.peerClient = new PeerClient(environment.network()::openPeerClient, worker);
    }

    /** Returns at once. If the member cannot start, {@link #termination} says why. */
    public static Member start(MemberConfig config, MemberEnvironment environment, Listener listener) {
        Member member = new Member(config, environment, listener);
        member.worker.execute(() -> member.attempt(member::open));
        return member;
    }

    /** Completes when the member has stopped and closed its files. The reason is in the log. */
    public CompletionStage<Termination> termination() {
        return termination;
    }

    /** Transfers leadership while all clients are still served, and lets their calls end. */
    public void stop() {
        worker.execute(() -> end(Termination.ASKED_TO_STOP, true));
    }

    /** Stops without transferring leadership, and cancels the calls in progress. */
    public void stopNow() {
        worker.execute(() -> end(Termination.ASKED_TO_STOP, false));
    }

    // ---- start

    private void open() throws IOException, StartException {
        Optional<MemberStorage> storage = MemberStorage.open(config, environment.files());
        if (storage.isPresent()) {
            run(storage.get());
        } else {
            then(
                    Bootstrap.initialState(config, peerClient),
                    state -> run(MemberStorage.create(config, environment.files(), state)));
        }
    }

    private void run(MemberStorage storage) {
        peerClient.close();
        Node started = Node.assemble(config, environment, storage);
        node = started;
        var unused = started.failure().thenAcceptAsync(reason -> end(reason, true), worker);
        then(
                started.defragmentIfWorthIt(),
                defragmented -> then(started.connect(), checked -> {
                    started.start();
                    listener.onStarted(started.isRejoining());
                    then(
                            worker.await(started.published(), PUBLISH_TIMEOUT),
                            isPublished -> serve(started, isPublished));
                }));
    }

    /**
     * A member without a leader accepts calls after some seconds, too: serializable reads and snapshots need no quorum.
     * One that has still to receive the data of its cluster does not.
     */
    private void serve(Node started, boolean isPublished) {
        if (!isPublished) {
            LOG.warn("timed out waiting for the cluster: until it has a leader, this member serves only serializable"
                    + " reads and snapshots");
        }
        then(started.knowsCluster() ? CompletableFuture.completedFuture(true) : started.published(), done -> {
            started.acceptCalls();
            LOG.info("ready to serve client requests");
            listener.onReady();
        });
    }

    private interface Step<T> {
        void run(T result) throws IOException, StartException;
    }

    private interface FirstStep {
        void run() throws IOException, StartException;
    }

    /** Runs {@code next} on the worker after {@code previous}, unless the member stops in the meantime. */
    private <T> void then(CompletionStage<T> previous, Step<T> next) {
        var unused = previous.whenComplete((result, failure) -> worker.execute(() -> {
            if (failure == null) {
                attempt(() -> next.run(result));
            } else {
                onStartFailure(
                        failure instanceof CompletionException && failure.getCause() != null
                                ? failure.getCause()
                                : failure);
            }
        }));
    }

    private void attempt(FirstStep step) {
        try {
            if (!isStopping) {
                step.run();
            }
        } catch (IOException e) {
            onStartFailure(MemberStorage.explain(config, e));
        } catch (StartException | RuntimeException e) {
            onStartFailure(e);
        }
    }

    private void onStartFailure(Throwable failure) {
        end(Termination.ofStart(failure), false);
    }

    // ---- end

    private void onFailure(Throwable failure) {
        end(Termination.ofFailure(failure), false);
    }

    private void end(Termination reason, boolean isGraceful) {
        if (isStopping) {
            return;
        }
        isStopping = true;
        log(reason);
        peerClient.close();
        CompletionStage<?> stopped =
                node == null ? CompletableFuture.completedFuture(null) : node.stop(worker, isGraceful);
        var unused = stopped.whenComplete((done, failure) -> {
            if (failure != null) {
                LOG.error("cannot stop in order", failure);
            }
            worker.shutDown();
            termination.complete(reason);
        });
    }

    private static void log(Termination reason) {
        boolean isFailedStart = reason.exitCode() == ExitCodes.FAILURE;
        (reason.exitCode() == ExitCodes.SUCCESS ? LOG.atInfo() : LOG.atError())
                .setCause(reason.isBug() ? reason.cause() : null)
                .log(isFailedStart ? "cannot start: {}" : "stopping: {}", reason.reason());
        if (reason.cause() != null && !reason.isBug()) {
            LOG.debug("the cause", reason.cause());
        }
    }
}
