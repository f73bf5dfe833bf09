package dev.binnacle.node;

import dev.binnacle.config.EtcdVersion;
import dev.binnacle.node.apply.StoreObserver;
import dev.binnacle.node.feature.NodeContext;
import dev.binnacle.replication.consensus.ConsensusState;
import dev.binnacle.store.command.Command;
import dev.binnacle.store.mvcc.View;
import java.time.Duration;
import java.util.function.Consumer;

/** Sets the version of a new cluster, and of one whose data was taken over from an older etcd. Leader only. */
final class ClusterVersionProposer implements StoreObserver {
    private static final Duration RETRY = Duration.ofMillis(250);

    private final ConsensusState state;
    private final Consumer<Command> proposer;
    private final RootPassword rootPassword;
    private final ProvisionalRevision revision;
    private long appliedTerm;
    private boolean isSet;

    private ClusterVersionProposer(
            ConsensusState state, Consumer<Command> proposer, RootPassword rootPassword, ProvisionalRevision revision) {
        this.revision = revision;
        this.rootPassword = rootPassword;
        this.state = state;
        this.proposer = proposer;
    }

    static void register(NodeContext node, RootPassword rootPassword, ProvisionalRevision revision) {
        ClusterVersionProposer version =
                new ClusterVersionProposer(node.state(), node::proposeAsRoot, rootPassword, revision);
        node.store().addObserver(version);
        node.store().timers().repeat(RETRY, () -> version.propose(node.store().view()));
    }

    /** A new leader proposes at once: no member is ready before the version is decided. */
    @Override
    public void published(View view, long newAppliedTerm) {
        if (newAppliedTerm != appliedTerm) {
            appliedTerm = newAppliedTerm;
            propose(view);
        }
    }

    /** Returns whether it must be called again. */
    private boolean propose(View view) {
        isSet |= view.clusterVersion().compareTo(EtcdVersion.CLUSTER) >= 0;
        if (!isSet && state.isLeader() && !view.members().isEmpty()) {
            proposer.accept(nextCommand(view));
        }
        return !isSet;
    }

    private Command nextCommand(View view) {
        if (revision.isDue()) {
            return revision.command(view);
        }
        return rootPassword.isDue(view)
                ? rootPassword.nextCommand(view.authState())
                : new Command.SetClusterVersion(EtcdVersion.CLUSTER);
    }
}
