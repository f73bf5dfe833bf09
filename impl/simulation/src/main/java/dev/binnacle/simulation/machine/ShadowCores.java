package dev.binnacle.simulation.machine;

import dev.binnacle.raft.Input;
import dev.binnacle.raft.RaftConfig;
import dev.binnacle.wal.log.RecoveredLog;
import java.util.function.Consumer;

/**
 * Starts a second core beside each Raft server of a run. It gets the same inputs, and so takes the same steps. A check
 * can examine these steps without changing the run.
 */
@FunctionalInterface
public interface ShadowCores {
    ShadowCores NONE = (config, recovered, appliedIndex) -> input -> {};

    /** The result gets each input before the server does. */
    Consumer<Input> start(RaftConfig config, RecoveredLog recovered, long appliedIndex);
}
