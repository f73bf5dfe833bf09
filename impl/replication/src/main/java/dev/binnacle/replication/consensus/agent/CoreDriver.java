package dev.binnacle.replication.consensus.agent;

import dev.binnacle.raft.Consensus;
import dev.binnacle.raft.Input;
import dev.binnacle.raft.Invariant;
import dev.binnacle.raft.Output;
import dev.binnacle.replication.apply.ApplyAgent;
import dev.binnacle.replication.consensus.ConsensusState;
import dev.binnacle.replication.consensus.ConsensusState.LeadershipStatus;
import dev.binnacle.replication.consensus.FollowerTerm;
import dev.binnacle.replication.log.WalAgent;
import java.util.function.Consumer;

/** Steps the core, passes its outputs on, and publishes its status. Consensus thread only. */
final class CoreDriver {
    private final Consensus core;
    private final Consumer<Output> outputs;
    private final ConsensusState state;
    private final WalAgent wal;
    private final ApplyAgent<?> applier;
    private final UnappliedEntries unapplied;
    private LeadershipStatus publishedLeadership;
    private long requestedPersistId;
    private long persistedId;
    private long appliedIndex;
    private boolean isStepping;

    /** @param unappliedSizeBytesMax size of committed entries with which the state machine counts as behind */
    CoreDriver(
            Consensus core,
            Output.Handler outputHandler,
            ConsensusState state,
            WalAgent wal,
            ApplyAgent<?> applier,
            long unappliedSizeBytesMax) {
        this.core = core;
        this.unapplied = new UnappliedEntries(unappliedSizeBytesMax);
        this.outputs = output -> {
            if (output instanceof Output.Apply apply) {
                unapplied.add(apply.entries());
            } else if (output instanceof Output.Persist persist) {
                requestedPersistId = persist.persistId();
            }
            output.deliver(outputHandler);
        };
        this.state = state;
        this.wal = wal;
        this.applier = applier;
        this.publishedLeadership = state.leadership();
    }

    void step(Input input) {
        Invariant.check(!isStepping, "the consumer of the outputs does not step the core");
        isStepping = true;
        try {
            core.step(input, outputs);
        } finally {
            isStepping = false;
        }
        if (!state.leadership().equals(publishedLeadership)) {
            publishStatus();
        }
    }

    void tick() {
        step(new Input.Tick());
        publishStatus();
    }

    void publishStatus() {
        publishedLeadership = state.leadership();
        state.setRaftStatus(core.status());
    }

    /**
     * Reports to the core what became durable and what was applied since the last call. Returns the number of inputs.
     */
    int reportProgress() {
        int inputCount = 0;
        long newPersistedId = wal.persistedId();
        if (newPersistedId > persistedId) {
            Invariant.check(newPersistedId <= requestedPersistId, "the log confirms only what the core has requested");
            persistedId = newPersistedId;
            step(new Input.Persisted(persistedId));
            inputCount++;
        }
        // The state machine installs a snapshot before the core gets the input for it.
        // Until then the core must not see its index.
        long newAppliedIndex = Math.min(applier.appliedIndex(), state.commitIndex());
        if (newAppliedIndex > appliedIndex) {
            appliedIndex = newAppliedIndex;
            unapplied.removeThrough(appliedIndex);
            step(new Input.Applied(appliedIndex));
            inputCount++;
        }
        return inputCount;
    }

    /** Whether so many committed entries wait to be applied that this member must not take more from its leader. */
    boolean isStateMachineBehind() {
        return unapplied.isFull();
    }

    /** See {@link Consensus#readIndexFor}. */
    long readIndexFor(FollowerTerm asker) {
        return core.readIndexFor(asker.serverId(), asker.term());
    }

    /** Includes committed entries that the disk of this member does not have yet. */
    long commitIndex() {
        return core.status().positions().commitIndex();
    }

    /** Highest index that was reported to the core as applied. */
    long appliedIndex() {
        return appliedIndex;
    }

    /** The newest write that the log has confirmed. */
    long persistedId() {
        return persistedId;
    }

    boolean awaitsLog() {
        return persistedId < requestedPersistId;
    }
}
