package dev.binnacle.node;

import dev.binnacle.backup.journal.ChangeJournal;
import dev.binnacle.backup.journal.JournaledBackend;
import dev.binnacle.config.MemberConfig;
import dev.binnacle.config.MemoryLimits;
import dev.binnacle.config.StartException;
import dev.binnacle.datadir.DataDirRecord;
import dev.binnacle.datadir.MemberStorage;
import dev.binnacle.etcd.rpc.MetricFactory;
import dev.binnacle.node.apply.SlowApplyMonitor;
import dev.binnacle.node.apply.StoreAgent;
import dev.binnacle.node.backup.MemberBackup;
import dev.binnacle.node.compaction.AutoCompaction;
import dev.binnacle.node.compaction.CompactionMetrics;
import dev.binnacle.node.compaction.RevisionCompactor;
import dev.binnacle.node.consensus.ConsensusClient;
import dev.binnacle.node.consensus.ConsensusInbox;
import dev.binnacle.node.consensus.ConsensusState;
import dev.binnacle.node.consensus.LeaderRequests;
import dev.binnacle.node.consensus.PendingProposals;
import dev.binnacle.node.consensus.RequestDeadlines;
import dev.binnacle.node.consensus.TransferWaiters;
import dev.binnacle.node.consensus.agent.CommitIndexCoalescer;
import dev.binnacle.node.consensus.agent.ConsensusAgent;
import dev.binnacle.node.consensus.agent.CoreDriver;
import dev.binnacle.node.consensus.agent.DiskStallDetector;
import dev.binnacle.node.consensus.agent.HeartbeatMonitor;
import dev.binnacle.node.consensus.agent.OutputDispatcher;
import dev.binnacle.node.consensus.agent.RequestQueues;
import dev.binnacle.node.consensus.agent.RequestTimeouts;
import dev.binnacle.node.consensus.agent.TickTimer;
import dev.binnacle.node.corruption.CorruptionChecks;
import dev.binnacle.node.corruption.MemberHash;
import dev.binnacle.node.feature.MemberCondition;
import dev.binnacle.node.healing.HealingLeader;
import dev.binnacle.node.healing.PeerAdmission;
import dev.binnacle.node.healing.PeriodicLogCheck;
import dev.binnacle.node.leadership.FirstElection;
import dev.binnacle.node.leadership.LeadershipRelease;
import dev.binnacle.node.leases.LeaderLeases;
import dev.binnacle.node.leases.Leases;
import dev.binnacle.node.log.WalAgent;
import dev.binnacle.node.log.WalMetrics;
import dev.binnacle.node.maintenance.Maintenance;
import dev.binnacle.node.membership.ClusterVersionProposer;
import dev.binnacle.node.membership.MemberPublisher;
import dev.binnacle.node.membership.MembershipMonitor;
import dev.binnacle.node.membership.MembershipRequests;
import dev.binnacle.node.membership.ReconfigurationRules;
import dev.binnacle.node.peer.PeerMetrics;
import dev.binnacle.node.peer.PeerNetwork;
import dev.binnacle.node.peer.PeerRequestHandler;
import dev.binnacle.node.runtime.AgentRunner;
import dev.binnacle.node.runtime.Clock;
import dev.binnacle.node.runtime.EventLoopAgentRunner;
import dev.binnacle.node.runtime.WakeupSignal;
import dev.binnacle.node.runtime.Worker;
import dev.binnacle.node.snapshot.LogCompactor;
import dev.binnacle.node.snapshot.SnapshotMetrics;
import dev.binnacle.node.snapshot.SnapshotWorker;
import dev.binnacle.node.space.MemberGauges;
import dev.binnacle.node.space.SpaceLimits;
import dev.binnacle.node.watch.Watches;
import dev.binnacle.raft.Consensus;
import dev.binnacle.raft.RaftConfig;
import dev.binnacle.store.ClusterMember;
import dev.binnacle.store.command.Command;
import dev.binnacle.store.mvcc.StoreConfig;
import dev.binnacle.store.request.RequestFailure;
import dev.binnacle.store.storage.StorageBackend;
import dev.binnacle.transport.PeerStats;
import dev.binnacle.wal.log.RecoveredLog;
import io.prometheus.metrics.model.registry.PrometheusRegistry;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** A running member. This class creates its parts and connects them; it starts and stops them in the right order. */
final class Node {
    private static final Logger LOG = LoggerFactory.getLogger(Node.class);

    private static final Duration STOP_TIMEOUT = Duration.ofSeconds(7);

    private final MemberConfig config;
    private final MemberStorage storage;
    private final MemberEnvironment environment;
    private final Clock clock;
    private final RaftTiming timing;
    private final MemoryLimits memoryLimits;
    private final RequestDeadlines deadlines;
    private final CompletableFuture<Termination> failure = new CompletableFuture<>();
    private final PrometheusRegistry registry = new PrometheusRegistry();

    private final WakeupSignal walSignal = new WakeupSignal();
    private final WakeupSignal storeSignal = new WakeupSignal();
    private final WakeupSignal consensusSignal = new WakeupSignal();

    private final PendingProposals pendingProposals;
    private final TransferWaiters transferWaiters = new TransferWaiters();
    private final LeaderRequests leaderRequests;
    private final PeerNetwork peers;
    private final WalAgent wal;
    private final StoreAgent store;
    private final ConsensusInbox inbox;
    private final ConsensusState consensusState;
    private final ConsensusClient consensus;
    private final SnapshotWorker snapshotWorker;
    private final ConsensusAgent consensusAgent;
    private final LocalMember localMember;
    private final CorruptionChecks corruptionChecks;
    private final MemberPublisher publisher;
    private final MemberCondition condition;
    private final PeerAdmission admission;
    private final HealingLeader healing;
    private final Worker fileWorker;
    private final @Nullable MemberBackup backup;

    private List<AgentRunner> diskAgents = List.of();
    private @Nullable AgentRunner consensusRunner;
    private Network.@Nullable ClientPort clientPort;

    private Node(MemberConfig config, MemberEnvironment environment, MemberStorage storage) {
        this.config = config;
        this.environment = environment;
        this.clock = environment.clock();
        this.timing = new RaftTiming(config.timing());
        this.memoryLimits = environment.memoryLimits();
        this.deadlines = new RequestDeadlines(clock, requestTimeoutNs());
        this.inbox = new ConsensusInbox(memoryLimits.queues().queuedCountMax(), consensusSignal);
        this.storage = storage.withoutEntries();
        long memberId = storage.identity().memberId();
        // Sequence numbers start above those of the time before a restart: a member handles less than 2^20 proposals
        // per ms.
        this.pendingProposals = new PendingProposals(
                memberId,
                clock.wallTimeMs() << 20,
                2 * memoryLimits.queues().queuedCountMax(),
                memoryLimits.queues().pendingSizeBytesMax());
        this.peers = new PeerNetwork(memberId, Duration.ofNanos(requestTimeoutNs()));
        this.wal = createWalAgent();
        ChangeJournal journal = environment.backup().isPresent()
                ? new ChangeJournal(environment.backup().get().policy().journalBytesMax())
                : null;
        this.store = createStoreAgent(journal);
        Consensus core = environment
                .coreFactory()
                .startCore(raftConfig(storage.serverId()), storage.recovered(), store.appliedIndex());
        this.consensusState = new ConsensusState(core.status(), clock, peers::memberIdOf);
        this.leaderRequests = new LeaderRequests(consensusState, deadlines);
        this.consensus = new ConsensusClient(
                pendingProposals,
                transferWaiters,
                inbox,
                () -> consensusState.commitIndex() - store.appliedIndex(),
                deadlines);
        this.condition =
                new MemberCondition(storage.identity(), storage.dataDir().generation(), this::members);
        this.admission = new PeerAdmission(
                storage.dataDir(),
                environment.files()::writeRecord,
                config.urls().initialAdvertisePeer().get(0),
                this::members,
                this::onFailure);
        this.healing = new HealingLeader(admission, consensusState, consensus, store, peers);
        this.fileWorker = newWorker("snapshot");
        this.snapshotWorker =
                new SnapshotWorker(fileWorker, store, wal, inbox, consensusState, new SnapshotMetrics(registry));
        this.consensusAgent = createConsensusAgent(core);
        this.localMember = createLocalMember();
        this.corruptionChecks = new CorruptionChecks(
                localMember,
                peers,
                config.storage().corruptionChecks(),
                this::proposeAsRoot,
                newWorker("corruption-check"));
        this.publisher = createPublisher();
        this.backup = journal == null ? null : createBackup(journal);
        store.addObserver(createLogCompactor(storage.recovered()));
        addBackgroundWork();
    }

    /**
     * Takes over {@code storage}, and closes it if this fails. The next steps are {@link #connect} and {@link #start}.
     */
    static Node assemble(MemberConfig config, MemberEnvironment environment, MemberStorage storage) {
        try {
            return new Node(config, environment, storage);
        } catch (RuntimeException e) {
            storage.close();
            throw e;
        }
    }

    private WalAgent createWalAgent() {
        return new WalAgent(
                storage.wal(),
                storage.recovered().hardState(),
                walSignal,
                consensusSignal,
                new WalMetrics(registry),
                config.storage().backend().isSynced());
    }

    /** Only the leader checks {@code --max-learners}: what an entry does must not depend on the flags of a member. */
    private StoreAgent createStoreAgent(@Nullable ChangeJournal journal) {
        if (journal == null) {
            storage.backend().clear(StorageBackend.Table.BACKUP_JOURNAL);
        }
        return new StoreAgent(
                journal == null ? storage.backend() : new JournaledBackend(storage.backend(), journal),
                new StoreConfig(
                        Integer.MAX_VALUE,
                        memoryLimits.responseSizeBytesMax(),
                        CorruptionChecks.hashedSizeBytesMax(config.storage().corruptionChecks())),
                pendingProposals,
                storeSignal,
                new SlowApplyMonitor(registry, config.timing().slowApplyMs()),
                clock);
    }

    private MemberBackup createBackup(ChangeJournal journal) {
        var standing = new MemberBackup.Standing(
                storage.identity().clusterId(), admission::record, consensusState::isLeader, condition::isHealing);
        return new MemberBackup(journal, store, consensus, standing);
    }

    private List<ClusterMember> members() {
        return store.view().members();
    }

    private MemberPublisher createPublisher() {
        List<String> clientUrls =
                config.urls().advertiseClient().stream().map(Object::toString).toList();
        var command = new Command.PublishMember(
                storage.identity().memberId(), config.cluster().memberName(), clientUrls);
        return new MemberPublisher(command, consensus, condition::isHealing);
    }

    private Worker newWorker(String name) {
        return new Worker(environment.scheduler().newExecutor(name), this::onFailure);
    }

    CompletionStage<Void> defragmentIfWorthIt() {
        StorageBackend.Size size = storage.backend().size();
        long freeBytes = size.fileBytes() - size.usedBytes();
        long minBytes = config.storage().backend().defragmentBytesMin();
        if (minBytes > 0) {
            boolean isWorthIt = freeBytes >= minBytes;
            LOG.atInfo()
                    .addKeyValue("free-bytes", freeBytes)
                    .addKeyValue("bootstrap-defrag-threshold-bytes", minBytes)
                    .log(isWorthIt ? "defragmenting the database" : "skipping defragmentation");
            if (isWorthIt) {
                return storage.backend().defragment();
            }
        }
        return CompletableFuture.completedFuture(null);
    }

    private RaftConfig raftConfig(long serverId) {
        return new RaftConfig(
                serverId,
                environment.random().nextLong(),
                timing.ofCore(),
                memoryLimits.raftLimits(),
                config.timing().usesPreVote(),
                true);
    }

    private long requestTimeoutNs() {
        return TimeUnit.MILLISECONDS.toNanos(config.timing().requestTimeoutMs());
    }

    private ConsensusAgent createConsensusAgent(Consensus core) {
        RequestQueues requests = new RequestQueues(
                consensusState,
                store,
                pendingProposals,
                new ReconfigurationRules(config.cluster().learnersMax()),
                new RequestQueues.Refusals(peers::refuseProposals, peers::refuseChange),
                deadlines);
        CommitIndexCoalescer transport = new CommitIndexCoalescer(peers::send, clock::nowNs, task -> {
            var unused = peers.eventLoop().schedule(task, CommitIndexCoalescer.DELAY_NS, TimeUnit.NANOSECONDS);
        });
        HeartbeatMonitor heartbeats = new HeartbeatMonitor(
                new MetricFactory(registry), config.timing().heartbeatMs(), clock::nowNs, transport);
        OutputDispatcher outputs = new OutputDispatcher(
                wal,
                store,
                snapshotWorker,
                requests.keepingRequests(peers::isConnected, heartbeats),
                consensusState,
                requests);
        CoreDriver driver =
                new CoreDriver(core, outputs, consensusState, wal, store, memoryLimits.unappliedSizeBytesMax());
        DiskStallDetector stalls =
                new DiskStallDetector(consensusState, timing.electionTicks(), condition::setDiskHanging);
        return new ConsensusAgent(
                driver, requests, inbox, consensusState, stalls, new TickTimer(clock, timing.tickNs()));
    }

    private LocalMember createLocalMember() {
        LeaderLeases leases = new LeaderLeases(
                clock,
                config.timing().electionMs(),
                callback -> Leases.passRenewalPath(condition, consensus, store, callback),
                (term, revoke) -> consensus.proposeOnceInTerm(
                        term, store.view().authState().asRoot(revoke)));
        store.addObserver(leases);
        consensusState.addListener((before, now) -> store.execute(agent -> leases.roleChanged(now)));
        RevisionCompactor compactor = new RevisionCompactor(
                store,
                config.storage().backend().compactionSliceCount(),
                config.storage().backend().compactionPauseMs(),
                new CompactionMetrics(new MetricFactory(registry)));
        store.addObserver(compactor);
        MembershipRequests membership = new MembershipRequests(
                consensusState,
                leaderRequests,
                consensus,
                store,
                peers,
                config.cluster().checksReconfiguration());
        LocalMember member = new LocalMember(
                condition,
                consensusState,
                consensus,
                createStoreRequests(compactor),
                new Leases(leaderRequests, consensus, store, leases, peers),
                membership);
        store.addObserver(member);
        NodeMetrics metrics = new NodeMetrics(registry);
        metrics.registerStore(store, member);
        metrics.registerReads(member);
        metrics.registerCondition(condition::isHealing, condition::isDiskHanging);
        metrics.registerLeases(leases);
        metrics.registerPromotions(membership);
        metrics.registerFeatures(config.service().featureGates());
        return member;
    }

    private Maintenance createStoreRequests(RevisionCompactor compactor) {
        SpaceLimits space = new SpaceLimits(
                storage.identity().memberId(),
                config.storage().quotaBytes(),
                memoryLimits.indexSizeBytesMax(),
                new MemberGauges(store, environment.files(), peers, consensusState),
                this::proposeAsRoot);
        store.addObserver(space);
        return new Maintenance(store, compactor, space);
    }

    private FirstElection firstElection() {
        return new FirstElection(
                inbox,
                consensusState,
                () -> (int) peers.stats().values().stream()
                        .filter(PeerStats::isConnected)
                        .count(),
                timing.ofFirstElection());
    }

    private LogCompactor createLogCompactor(RecoveredLog recovered) {
        var policy = new LogCompactor.CompactionPolicy(
                config.storage().logCompaction().snapshotCount(),
                memoryLimits.compactionIntervalBytes(),
                config.storage().logCompaction().catchUpCount(),
                snapshotWorker::retainedAfterIndex,
                localMember::hasAmpleDiskSpace);
        return new LogCompactor(store, wal, inbox, recovered, policy);
    }

    private void addBackgroundWork() {
        store.addObserver(firstElection());
        store.addObserver(new PeerMetrics(registry, storage.identity().memberId(), peers::stats));
        store.addObserver(publisher);
        store.addObserver(healing);
        environment.newMonitors().forEach(store::addObserver);
        consensusState.addListener(transferWaiters);
        consensusState.addListener((before, now) -> store.execute(agent -> leaderRequests.onLeaderChange()));
        store.addObserver(corruptionChecks);
        store.addObserver(
                new AutoCompaction(config.storage().compaction(), consensusState::isLeader, this::proposeAsRoot));
        store.addObserver(new Watches(
                store.hub(), TimeUnit.MILLISECONDS.toNanos(config.timing().watchProgressMs())));
        store.addObserver(new RequestTimeouts(
                pendingProposals,
                transferWaiters,
                leaderRequests,
                consensusState,
                peers::isIsolated,
                requestTimeoutNs()));
        store.addObserver(new ClusterVersionProposer(consensusState, this::proposeAsRoot));
        store.addObserver(new MembershipMonitor(
                storage.identity().memberId(), consensusState, clock, this::onMembersChanged, this::onRemoval));
    }

    private void onMembersChanged(List<ClusterMember> members) {
        peers.setMembers(members, store.view()::isRemovedMember);
        fileWorker.execute(() -> admission.setPeerUrls(
                DataDirRecord.urlsOfOthers(members, storage.identity().memberId())));
    }

    private void proposeAsRoot(Command command) {
        consensus.proposeOnce(store.view().authState().asRoot(command));
    }

    /**
     * Opens the peer port. Completes when the data was compared with that of the other members, if the flags ask for
     * it.
     */
    CompletionStage<Void> connect() throws StartException {
        PeerRequestHandler handler = new PeerRequestHandler(
                localMember,
                localMember,
                healing,
                inbox,
                this::onRemoval,
                new PeerRequestHandler.HashSource(
                        corruptionChecks.hasher(),
                        (view, revision) -> MemberHash.of(view, revision).encode()));
        peers.start(environment.network().openPeerPort(storage.identity(), handler));
        List<ClusterMember> members = store.view().members();
        peers.setMembers(members.isEmpty() ? storage.initialMembers() : members, store.view()::isRemovedMember);
        boolean checksData = storage.initialMembers().isEmpty()
                && config.storage().corruptionChecks().atStart();
        return checksData ? corruptionChecks.checkAtStart() : CompletableFuture.completedFuture(null);
    }

    /** Starts the agents and opens the client port. Clients are served after {@link #acceptCalls}. */
    void start() throws StartException {
        var unused = storage.backend().failure().thenAccept(this::onFailure);
        diskAgents = List.of(
                environment.scheduler().newRunner("store", storeSignal, this::onFailure, store),
                environment.scheduler().newRunner("wal", walSignal, this::onFailure, wal));
        diskAgents.forEach(AgentRunner::start);
        consensusRunner =
                new EventLoopAgentRunner(peers.eventLoop(), clock, consensusSignal, this::onFailure, consensusAgent);
        consensusRunner.start();
        new PeriodicLogCheck(storage.wal(), fileWorker).start();
        if (backup != null) {
            backup.start(
                    environment.backup().orElseThrow(),
                    this::newWorker,
                    environment.random(),
                    new MetricFactory(registry));
        }
        clientPort = environment.network().openClientPort(localMember, registry);
    }

    /** Completes when the cluster knows this member, and it can serve. */
    CompletionStage<Boolean> ready() {
        return publisher.ready();
    }

    /** Whether this member has the data of its cluster, or is one of the initial members. */
    boolean hasData() {
        return !members().isEmpty() && !condition.isHealing();
    }

    /** Whether this member has started with data, in a cluster whose other members can serve without it. */
    boolean isRejoining() {
        return storage.initialMembers().isEmpty() && store.view().members().size() > 2;
    }

    boolean isHealing() {
        return condition.isHealing();
    }

    /** Serves gRPC and JSON calls from now on. Until then the client port has only health checks and metrics. */
    void acceptCalls() {
        if (clientPort != null) {
            clientPort.acceptCalls();
        }
    }

    /** Completes when this member cannot or must not go on. It still has to be stopped. */
    CompletionStage<Termination> failure() {
        return failure;
    }

    private void onFailure(Throwable cause) {
        failure.complete(Termination.ofFailure(cause));
    }

    private void onRemoval() {
        failure.complete(Termination.REMOVED);
    }

    /**
     * Stops serving clients, then peers, then the state machine and the log. Runs and completes on {@code worker}.
     *
     * @param isGraceful whether leadership is transferred first, and calls in progress may end
     */
    CompletionStage<Void> stop(Worker worker, boolean isGraceful) {
        CompletableFuture<Boolean> released = isGraceful
                ? new LeadershipRelease(consensusState, consensus, peers)
                        .run(worker, Duration.ofMillis(config.timing().electionMs()))
                : CompletableFuture.completedFuture(false);
        Duration gracePeriod = isGraceful ? Duration.ofNanos(requestTimeoutNs()) : Duration.ZERO; // as in etcd
        CompletableFuture<?> stopped = released.thenCompose(done ->
                        clientPort == null ? CompletableFuture.completedFuture(null) : clientPort.stop(gracePeriod))
                .thenComposeAsync(done -> stop(consensusRunner, worker), worker)
                .thenRun(peers::close)
                .thenCompose(done -> worker.await(snapshotWorker.close(), STOP_TIMEOUT));
        if (backup != null) {
            MemberBackup running = backup;
            stopped = stopped.thenCompose(done -> running.stop(worker, isGraceful));
        }
        for (AgentRunner agent : diskAgents) {
            stopped = stopped.thenCompose(done -> stop(agent, worker));
        }
        return stopped.thenRun(() -> {
            pendingProposals.failAll(RequestFailure.STOPPED);
            corruptionChecks.close();
            if (diskAgents.isEmpty()) {
                storage.close();
            }
        });
    }

    /** An agent whose disk hangs does not keep the process alive. */
    private static CompletableFuture<Boolean> stop(@Nullable AgentRunner agent, Worker worker) {
        return agent == null ? CompletableFuture.completedFuture(true) : worker.await(agent.stop(), STOP_TIMEOUT);
    }
}
