package dev.binnacle.replication.consensus.agent;

import dev.binnacle.raft.Consensus;
import dev.binnacle.raft.RaftConfig;
import dev.binnacle.wal.log.RecoveredLog;

/** Starts the Raft core of a member, possibly within something that observes its steps. */
@FunctionalInterface
public interface CoreFactory {
    Consensus startCore(RaftConfig config, RecoveredLog recovered, long appliedIndex);
}
