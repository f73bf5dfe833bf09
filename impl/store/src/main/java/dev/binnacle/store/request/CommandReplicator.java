package dev.binnacle.store.request;

import dev.binnacle.statemachine.request.ResponseCallback;
import dev.binnacle.store.StoreResponse;

/** Replicates commands to all members of a cluster. */
public interface CommandReplicator {
    /**
     * Replicates a command. The callback receives its result once this member has applied it. After a failure the
     * command may have been applied or not.
     *
     * @param command encoded by {@link dev.binnacle.store.command.CommandCodec}
     */
    void replicate(byte[] command, ResponseCallback<StoreResponse> callback);
}
