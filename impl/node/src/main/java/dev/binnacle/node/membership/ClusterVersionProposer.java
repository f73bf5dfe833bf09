package dev.binnacle.node.membership;

import dev.binnacle.config.EtcdVersion;
import dev.binnacle.node.apply.StoreObserver;
import dev.binnacle.node.consensus.ConsensusState;
import dev.binnacle.store.command.Command;
import dev.binnacle.store.mvcc.View;
import java.util.function.Consumer;

/** Sets the version of a new cluster, and of one whose data was taken over from an older etcd. Leader only. */
public final class ClusterVersionProposer implements StoreObserver {
    private static final long INTERVAL_NS = 250_000_000L;

    private final ConsensusState state;
    private final Consumer<Command> proposer;
    private long nextNs;
    private long appliedTerm;
    private boolean isSet;

    public ClusterVersionProposer(ConsensusState state, Consumer<Command> proposer) {
        this.state = state;
        this.proposer = proposer;
    }

    @Override
    public void started(long nowNs) {
        nextNs = nowNs;
    }

    /** A new leader proposes at once: no member is ready before the version is decided. */
    @Override
    public void published(View view, long newAppliedTerm) {
        if (newAppliedTerm != appliedTerm) {
            appliedTerm = newAppliedTerm;
            nextNs -= INTERVAL_NS;
        }
    }

    @Override
    public void runPeriodic(long nowNs, View view) {
        nextNs = nowNs + INTERVAL_NS;
        isSet = view.clusterVersion().compareTo(EtcdVersion.CLUSTER) >= 0;
        if (!isSet && state.isLeader() && !view.members().isEmpty()) {
            proposer.accept(new Command.SetClusterVersion(EtcdVersion.CLUSTER));
        }
    }

    @Override
    public long nextRunNs(long nowNs) {
        return isSet ? nowNs + NEVER_NS : nextNs;
    }
}
