package dev.binnacle.replication.runtime;

import java.util.concurrent.CompletionStage;

/** Runs an {@link Agent} until it is stopped or fails. In both cases the agent is closed. */
public interface AgentRunner {
    void start();

    /** Completes when the agent is closed. */
    CompletionStage<Void> stop();
}
