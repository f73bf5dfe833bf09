package dev.binnacle.node.feature;

import dev.binnacle.config.MemberConfig;
import dev.binnacle.config.MemoryLimits;
import dev.binnacle.node.apply.StoreAgent;
import dev.binnacle.replication.consensus.ConsensusClient;
import dev.binnacle.replication.consensus.ConsensusState;
import dev.binnacle.replication.feature.MemberCondition;
import dev.binnacle.replication.feature.ReplicaContext;
import dev.binnacle.replication.peer.PeerNetwork;
import dev.binnacle.replication.runtime.Clock;
import dev.binnacle.replication.runtime.Timers;
import dev.binnacle.statemachine.metrics.MetricFactory;
import dev.binnacle.statemachine.request.ResponseCallback;
import dev.binnacle.store.StoreResponse;
import dev.binnacle.store.command.Command;
import dev.binnacle.store.command.CommandCodec;
import dev.binnacle.store.mvcc.View;
import dev.binnacle.wal.format.WalIdentity;
import io.prometheus.metrics.model.registry.PrometheusRegistry;

/**
 * The parts of a running member on which etcd's features build: the store, and those of {@link ReplicaContext}. The
 * constructor of a feature takes this record, and registers its observers, timers, peer requests and metrics with them.
 */
public record NodeContext(
        MemberConfig config, MemoryLimits limits, StoreAgent store, ReplicaContext<StoreResponse> replica) {
    /** Calls back with a view that includes every write acknowledged before this call. */
    public void read(ResponseCallback<View> callback) {
        consensus().read((applied, failure) -> callback.accept(failure == null ? store.view() : null, failure));
    }

    /** As {@link ConsensusClient#proposeOnce}, with all permissions. */
    public void proposeAsRoot(Command command) {
        consensus().proposeOnce(encodeAsRoot(command));
    }

    /** As {@link ConsensusClient#proposeOnceInTerm}, with all permissions. */
    public void proposeAsRootInTerm(long term, Command command) {
        consensus().proposeOnceInTerm(term, encodeAsRoot(command));
    }

    private byte[] encodeAsRoot(Command command) {
        return CommandCodec.encode(store.view().authState().asRoot(command));
    }

    public long memberId() {
        return replica.memberId();
    }

    public WalIdentity identity() {
        return replica.identity();
    }

    public Clock clock() {
        return replica.clock();
    }

    public Timers timers() {
        return replica.timers();
    }

    public PrometheusRegistry registry() {
        return replica.registry();
    }

    public MetricFactory metrics() {
        return replica.metrics();
    }

    public ConsensusState state() {
        return replica.state();
    }

    public ConsensusClient<StoreResponse> consensus() {
        return replica.consensus();
    }

    public PeerNetwork peers() {
        return replica.peers();
    }

    public MemberCondition condition() {
        return replica.condition();
    }
}
