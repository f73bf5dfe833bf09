package dev.binnacle.replication;

import dev.binnacle.replication.config.StartException;
import dev.binnacle.replication.runtime.Worker;
import dev.binnacle.transport.PeerHttpResponse;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/**
 * The part of a running {@link Application} that serves clients. The member's worker calls the first four methods in
 * their order; after a failure it goes straight to {@link #stop}.
 */
public interface Service {
    /** Work on the database that must end before the peer port opens. */
    default CompletionStage<?> prepare() {
        return CompletableFuture.completedFuture(null);
    }

    /** Checks the data of an earlier run. Peers can be asked, but the member takes no part in consensus yet. */
    default CompletionStage<?> verify() {
        return CompletableFuture.completedFuture(null);
    }

    /** Opens the port for clients, now that the agents run. */
    ClientPort start() throws StartException;

    /** Ends all work on the database. The ports are closed, and the state machine still runs. */
    default CompletionStage<?> stop(Worker worker, boolean isGraceful) {
        return CompletableFuture.completedFuture(null);
    }

    /** Whether the published state has all that the service needs for its first call. Asked after each batch. */
    default boolean isReady() {
        return true;
    }

    /** Whether a member that has found no leader for some seconds may accept calls. */
    default boolean mayServeBeforeReady() {
        return true;
    }

    /** If not, the log is compacted more often, and keeps nothing for slow followers. Asked after a batch. */
    default boolean hasAmpleDiskSpace() {
        return true;
    }

    /** Answers an HTTP request on the peer port. It is called on the consensus thread, so it must return at once. */
    default PeerHttpResponse onPeerHttpRequest(String pathAndQuery) {
        return PeerHttpResponse.text(404, "404 page not found\n");
    }
}
