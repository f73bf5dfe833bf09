package dev.binnacle.replication.feature;

import dev.binnacle.replication.apply.ApplyAgent;
import dev.binnacle.replication.config.Release;
import dev.binnacle.replication.config.ReplicaConfig;
import dev.binnacle.replication.config.ReplicaLimits;
import dev.binnacle.replication.consensus.ConsensusClient;
import dev.binnacle.replication.consensus.ConsensusInbox;
import dev.binnacle.replication.consensus.ConsensusState;
import dev.binnacle.replication.consensus.LeaderRequests;
import dev.binnacle.replication.lineage.LineageGuard;
import dev.binnacle.replication.log.WalAgent;
import dev.binnacle.replication.peer.PeerNetwork;
import dev.binnacle.replication.peer.PeerRequest;
import dev.binnacle.replication.runtime.Clock;
import dev.binnacle.replication.runtime.Timers;
import dev.binnacle.replication.runtime.Worker;
import dev.binnacle.statemachine.metrics.MetricFactory;
import dev.binnacle.statemachine.request.ResponseCallback;
import dev.binnacle.wal.format.WalIdentity;
import io.prometheus.metrics.model.registry.PrometheusRegistry;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;

/**
 * The parts of a running member on which every feature builds. The constructor of a feature takes this record, and
 * registers its observers, timers, peer requests and metrics with these parts.
 *
 * @param timers whose tasks run on the timer thread; {@link ApplyAgent#timers} has those for the store thread
 * @param workers creates a named thread for work that takes long; it ends when the member stops
 */
public record ReplicaContext<R>(
        ReplicaConfig config,
        ReplicaLimits limits,
        Release release,
        WalIdentity identity,
        Clock clock,
        Timers timers,
        Function<String, Worker> workers,
        PrometheusRegistry registry,
        WalAgent wal,
        ApplyAgent<R> applier,
        ConsensusInbox inbox,
        ConsensusState state,
        ConsensusClient<R> consensus,
        LeaderRequests leaderRequests,
        PeerNetwork peers,
        LineageGuard lineage,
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

    /**
     * Lets the leader serve a request of a client, as {@link LeaderRequests} describes.
     *
     * @param asLeader serves the request if this member is the leader
     */
    public <Q, T> void askLeader(
            PeerRequest<Q, T> type, Q request, PeerRequest.Handler<Q, T> asLeader, ResponseCallback<T> callback) {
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
