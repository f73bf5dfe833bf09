package dev.binnacle.replication;

import java.time.Duration;
import java.util.concurrent.CompletionStage;

/** The open port of an application. It refuses calls until {@link #acceptCalls}. */
public interface ClientPort {
    void acceptCalls();

    /** Ends the streams, waits up to {@code gracePeriod} for calls in progress, and then cancels them. */
    CompletionStage<Void> stop(Duration gracePeriod);
}
