package dev.binnacle.node.feature;

import dev.binnacle.config.MemberConfig;
import dev.binnacle.config.MemoryLimits;
import dev.binnacle.etcd.rpc.MetricFactory;
import dev.binnacle.node.apply.StoreAgent;
import dev.binnacle.node.consensus.ConsensusClient;
import dev.binnacle.node.consensus.ConsensusInbox;
import dev.binnacle.node.consensus.ConsensusState;
import dev.binnacle.node.consensus.LeaderRequests;
import dev.binnacle.node.log.WalAgent;
import dev.binnacle.node.peer.PeerNetwork;
import dev.binnacle.node.peer.PeerRequest;
import dev.binnacle.node.runtime.Clock;
import dev.binnacle.node.runtime.Timers;
import dev.binnacle.node.runtime.Worker;
import dev.binnacle.store.command.Command;
import dev.binnacle.store.request.ResponseCallback;
import dev.binnacle.wal.format.WalIdentity;
import io.prometheus.metrics.model.registry.PrometheusRegistry;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;

/**
 * The parts of a running member on which every feature builds. The constructor of a feature takes this record, and
 * registers its observers, timers, peer requests and metrics with these parts.
 *
 * @param timers whose tasks run on the timer thread; {@link StoreAgent#timers} has those for the store thread
 * @param workers creates a named thread for work that takes long; it ends when the member stops
 */
public record NodeContext(
        MemberConfig config,
        MemoryLimits limits,
        WalIdentity identity,
        Clock clock,
        Timers timers,
        Function<String, Worker> workers,
        PrometheusRegistry registry,
        WalAgent wal,
        StoreAgent store,
        ConsensusInbox inbox,
        ConsensusState state,
        ConsensusClient consensus,
        LeaderRequests leaderRequests,
        PeerNetwork peers,
        MemberCondition condition) {

    public long memberId() {
        return identity.memberId();
    }

    public MetricFactory metrics() {
        return new MetricFactory(registry);
    }

    public Worker newWorker(String name) {
        return workers.apply(name);
    }

    /** How long the request of a client may take. */
    public long requestTimeoutNs() {
        return TimeUnit.MILLISECONDS.toNanos(config.timing().requestTimeoutMs());
    }

    /** The deadline of a request that starts now. */
    public long nextDeadlineNs() {
        return clock.nowNs() + requestTimeoutNs();
    }

    /** As {@link ConsensusClient#proposeOnce}, with all permissions. */
    public void proposeAsRoot(Command command) {
        consensus.proposeOnce(store.view().authState().asRoot(command));
    }

    /**
     * Lets the leader serve a request of a client, as {@link LeaderRequests} describes.
     *
     * @param asLeader serves the request if this member is the leader
     */
    public <Q, R> void askLeader(
            PeerRequest<Q, R> type, Q request, PeerRequest.Handler<Q, R> asLeader, ResponseCallback<R> callback) {
        leaderRequests.run(
                (leadership, attempt) -> {
                    if (leadership.leaderId() == memberId()) {
                        asLeader.handle(request, attempt);
                    } else {
                        peers.request(leadership.leaderId(), type, request, attempt);
                    }
                },
                callback);
    }
}
