package dev.binnacle.replication;

import dev.binnacle.raft.Consensus;
import dev.binnacle.raft.HardState;
import dev.binnacle.raft.RaftConfig;
import dev.binnacle.replication.apply.ApplyAgent;
import dev.binnacle.replication.apply.ContractException;
import dev.binnacle.replication.apply.SlowApplyMonitor;
import dev.binnacle.replication.config.ReplicaConfig;
import dev.binnacle.replication.config.ReplicaLimits;
import dev.binnacle.replication.consensus.ConsensusClient;
import dev.binnacle.replication.consensus.ConsensusInbox;
import dev.binnacle.replication.consensus.ConsensusState;
import dev.binnacle.replication.consensus.LeaderRequests;
import dev.binnacle.replication.consensus.PendingProposals;
import dev.binnacle.replication.consensus.RaftTiming;
import dev.binnacle.replication.feature.MemberCondition;
import dev.binnacle.replication.feature.ReplicaContext;
import dev.binnacle.replication.lineage.LeaderMark;
import dev.binnacle.replication.lineage.LineageFile;
import dev.binnacle.replication.lineage.LineageGuard;
import dev.binnacle.replication.lineage.OwnLineage;
import dev.binnacle.replication.log.WalAgent;
import dev.binnacle.replication.log.WalInbox;
import dev.binnacle.replication.log.WalMetrics;
import dev.binnacle.replication.peer.PeerNetwork;
import dev.binnacle.replication.runtime.Clock;
import dev.binnacle.replication.runtime.Scheduler;
import dev.binnacle.replication.runtime.TaskQueue;
import dev.binnacle.replication.runtime.Timers;
import dev.binnacle.replication.runtime.WakeupSignal;
import dev.binnacle.replication.runtime.Worker;
import dev.binnacle.replication.storage.MemberStorage;
import dev.binnacle.statemachine.StateMachine;
import dev.binnacle.wal.format.WalIdentity;
import io.prometheus.metrics.model.registry.PrometheusRegistry;
import java.time.Duration;
import java.util.function.Function;

/** Creates what all features of a member build on: its agents, the Raft core, the peer network and the timers. */
final class RunAssembly<R> {
    final WakeupSignal walSignal = new WakeupSignal();
    final WakeupSignal storeSignal = new WakeupSignal();
    final WakeupSignal consensusSignal = new WakeupSignal();
    final PendingProposals<R> pendingProposals;
    final Consensus core;
    final ReplicaContext<R> context;

    RunAssembly(
            ReplicaConfig config,
            ReplicaEnvironment<?> environment,
            MemberStorage<?> storage,
            StateMachine<R> machine,
            PrometheusRegistry registry,
            Function<String, Worker> workers) {
        Clock clock = environment.clock();
        ReplicaLimits limits = environment.limits();
        WalIdentity identity = storage.identity();
        Duration requestTimeout = Duration.ofMillis(config.timing().requestTimeoutMs());
        int pendingCountMax = 2 * limits.queuedCountMax();

        Timers timers = new Timers(clock, workers.apply(Scheduler.TIMERS)::schedule);
        // One random number sets this start apart from all others: the ids of reads and of proposals come from it.
        long seed = environment.random().nextLong();
        long firstSequence = seed >>> 2; // far from an overflow
        this.pendingProposals = new PendingProposals<>(identity.memberId(), firstSequence, pendingCountMax);
        WalAgent wal = walAgentOf(storage, config, limits, new WalMetrics(registry, clock));
        ApplyAgent<R> applier = new ApplyAgent<>(
                storage.backend(),
                machine,
                pendingProposals,
                new TaskQueue<>(limits.queuedCountMax(), storeSignal),
                new SlowApplyMonitor(registry, config.timing().slowApplyMs()),
                timers);
        ContractException.requireMembersAtStart(storage.recovered().snapshot(), applier.applied());
        RaftConfig raftConfig = raftConfig(config, environment, storage, seed);
        Consensus raft = environment.coreFactory().startCore(raftConfig, storage.recovered(), applier.appliedIndex());
        LineageGuard lineage = guardOf(environment, storage, raftConfig, raft);
        this.core = lineage.observing(raft);
        PeerNetwork peers = new PeerNetwork(identity.memberId(), requestTimeout, lineage.disputes()::hasMember);
        ConsensusInbox inbox = new ConsensusInbox(limits.queuedCountMax(), consensusSignal);
        ConsensusState state = new ConsensusState(core.status(), clock, peers::memberIdOf);
        ConsensusClient<R> consensus = new ConsensusClient<>(
                pendingProposals,
                inbox,
                () -> state.commitIndex() - applier.appliedIndex() > limits.unappliedCountMax(),
                clock,
                requestTimeout.toNanos());
        LeaderRequests leaderRequests = new LeaderRequests(state, timers, requestTimeout.toNanos(), pendingCountMax);
        this.context = new ReplicaContext<>(
                config,
                limits,
                environment.release(),
                identity,
                clock,
                timers,
                workers,
                registry,
                wal,
                applier,
                inbox,
                state,
                consensus,
                leaderRequests,
                peers,
                lineage,
                conditionOf(storage, applier));
    }

    private static LineageGuard guardOf(
            ReplicaEnvironment<?> environment, MemberStorage<?> storage, RaftConfig config, Consensus raft) {
        HardState atStart = raft.status().hardState();
        LineageFile file =
                new LineageFile(environment.lineageFile(), storage.dataDir().id());
        OwnLineage own = new OwnLineage(file, storage.recovered(), atStart.commitIndex(), config.firstPayload());
        return new LineageGuard(own, atStart.term(), environment.clock()::nowNs);
    }

    private static MemberCondition conditionOf(MemberStorage<?> storage, ApplyAgent<?> applier) {
        return new MemberCondition(
                storage.identity(),
                storage.dataDir().generation(),
                () -> applier.applied().members());
    }

    private WalAgent walAgentOf(
            MemberStorage<?> storage, ReplicaConfig config, ReplicaLimits limits, WalMetrics metrics) {
        return new WalAgent(
                storage.wal(),
                storage.recovered().hardState(),
                new WalInbox(limits.ringSizeBytes(), walSignal),
                consensusSignal,
                metrics,
                config.storage().isSynced());
    }

    private static RaftConfig raftConfig(
            ReplicaConfig config, ReplicaEnvironment<?> environment, MemberStorage<?> storage, long seed) {
        return new RaftConfig(
                storage.serverId(),
                seed,
                new RaftTiming(config.timing()).ofCore(),
                environment.limits().raftLimits(),
                config.timing().usesPreVote(),
                true,
                LeaderMark.payloadOf(seed));
    }
}
