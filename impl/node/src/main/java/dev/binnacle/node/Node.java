package dev.binnacle.node;

import dev.binnacle.backend.BackendException;
import dev.binnacle.etcd.EtcdServer;
import dev.binnacle.etcd.ServerConfig;
import dev.binnacle.etcd.rpc.MetricFactory;
import dev.binnacle.etcd.token.AuthenticationConfig;
import dev.binnacle.node.agent.AgentThread;
import dev.binnacle.node.agent.EventLoopAgentRunner;
import dev.binnacle.node.agent.WakeupSignal;
import dev.binnacle.node.background.AutoCompaction;
import dev.binnacle.node.background.ClusterVersionProposer;
import dev.binnacle.node.background.FirstElection;
import dev.binnacle.node.background.HeapGrowthLimit;
import dev.binnacle.node.background.HeapMonitor;
import dev.binnacle.node.background.LeaderLeases;
import dev.binnacle.node.background.ManyKeysMark;
import dev.binnacle.node.background.MemberPublisher;
import dev.binnacle.node.background.MembershipMonitor;
import dev.binnacle.node.background.RequestTimeouts;
import dev.binnacle.node.background.RevisionCompactor;
import dev.binnacle.node.background.WatchProgressTimer;
import dev.binnacle.node.config.DataDir;
import dev.binnacle.node.config.MemberConfig;
import dev.binnacle.node.config.StartException;
import dev.binnacle.node.consensus.ConsensusClient;
import dev.binnacle.node.consensus.ConsensusInbox;
import dev.binnacle.node.consensus.ConsensusState;
import dev.binnacle.node.consensus.LeaderRequests;
import dev.binnacle.node.consensus.MemoryLimits;
import dev.binnacle.node.consensus.PendingProposals;
import dev.binnacle.node.consensus.TransferWaiters;
import dev.binnacle.node.consensus.agent.CommitIndexCoalescer;
import dev.binnacle.node.consensus.agent.ConsensusAgent;
import dev.binnacle.node.consensus.agent.CoreDriver;
import dev.binnacle.node.consensus.agent.LogLostException;
import dev.binnacle.node.consensus.agent.OutputDispatcher;
import dev.binnacle.node.consensus.agent.RequestQueues;
import dev.binnacle.node.consensus.agent.TraceFile;
import dev.binnacle.node.corruption.CorruptionChecks;
import dev.binnacle.node.corruption.MemberHash;
import dev.binnacle.node.member.LeadershipRelease;
import dev.binnacle.node.member.LeaseRequests;
import dev.binnacle.node.member.LocalMember;
import dev.binnacle.node.member.MembershipRequests;
import dev.binnacle.node.member.StoreRequests;
import dev.binnacle.node.membership.ReconfigurationRules;
import dev.binnacle.node.metrics.CompactionMetrics;
import dev.binnacle.node.metrics.HeartbeatMonitor;
import dev.binnacle.node.metrics.PeerMetrics;
import dev.binnacle.node.metrics.SnapshotMetrics;
import dev.binnacle.node.peer.PeerNetwork;
import dev.binnacle.node.peer.PeerRequestHandler;
import dev.binnacle.node.snapshot.LogCompactor;
import dev.binnacle.node.snapshot.SnapshotWorker;
import dev.binnacle.node.storage.DiskSpaceLimit;
import dev.binnacle.node.storage.MemberStorage;
import dev.binnacle.node.storage.SlowApplyMonitor;
import dev.binnacle.node.storage.StorageQuota;
import dev.binnacle.node.storage.StoreAgent;
import dev.binnacle.node.storage.WalAgent;
import dev.binnacle.node.storage.WalMetrics;
import dev.binnacle.raft.Consensus;
import dev.binnacle.raft.RaftConfig;
import dev.binnacle.store.ClusterMember;
import dev.binnacle.store.command.Command;
import dev.binnacle.store.mvcc.StoreConfig;
import dev.binnacle.store.request.RequestFailure;
import dev.binnacle.store.storage.StorageBackend;
import dev.binnacle.transport.PeerStats;
import dev.binnacle.transport.TransportConfig;
import dev.binnacle.wal.format.WalException;
import dev.binnacle.wal.log.RecoveredLog;
import io.prometheus.metrics.model.registry.PrometheusRegistry;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * One member of a cluster. This class creates its parts and connects them; it starts and stops them in the right order.
 */
public final class Node implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(Node.class);
    private static final int TICKS_PER_HEARTBEAT = 2;
    private static final int EXIT_FAILED = 2;
    private static final long MANY_KEYS = 1_000_000;
    private static final long STOP_TIMEOUT_MS = 7_000;
    private static final long NS_PER_MS = 1_000_000L;

    private final MemberConfig config;
    private final MemberStorage storage;
    private final MemoryLimits memoryLimits =
            MemoryLimits.ofHeap(Runtime.getRuntime().maxMemory());
    private final CompletableFuture<Termination> termination = new CompletableFuture<>();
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
    private final ConsensusInbox inbox = new ConsensusInbox(consensusSignal);
    private final ConsensusState consensusState;
    private final ConsensusClient consensus;
    private final SnapshotWorker snapshotWorker;
    private final ConsensusAgent consensusAgent;
    private final LocalMember localMember;
    private final CorruptionChecks corruptionChecks;
    private final MemberPublisher publisher;

    private List<AgentThread> threads = List.of();
    private @Nullable EventLoopAgentRunner consensusRunner;
    private @Nullable EtcdServer etcdServer;

    /** Why a member stopped, and the exit code for its process. */
    public record Termination(int exitCode, String reason) {}

    private Node(MemberConfig config, MemberStorage storage, TraceFile trace, LongSupplier leaseClockNs) {
        this.config = config;
        this.storage = storage.withoutEntries();
        long memberId = storage.identity().memberId();
        // Sequence numbers start above those of the time before a restart: a member handles less than 2^20 proposals
        // per ms.
        this.pendingProposals =
                new PendingProposals(memberId, System.currentTimeMillis() << 20, memoryLimits.pendingSizeBytesMax());
        this.peers = new PeerNetwork(memberId, Duration.ofNanos(requestTimeoutNs()));
        this.wal = new WalAgent(
                storage.wal(),
                storage.recovered().hardState(),
                walSignal,
                consensusSignal,
                new WalMetrics(registry),
                config.storage().backend().isSynced());
        this.store = new StoreAgent(
                storage.backend(),
                new StoreConfig(config.cluster().learnersMax(), memoryLimits.responseSizeBytesMax()),
                pendingProposals,
                storeSignal,
                new SlowApplyMonitor(registry, config.timing().slowApplyMs()));
        Consensus core = trace.startCore(raftConfig(memberId), storage.recovered(), store.appliedIndex());
        this.consensusState = new ConsensusState(core.status());
        this.leaderRequests = new LeaderRequests(consensusState, requestTimeoutNs());
        this.consensus = new ConsensusClient(
                pendingProposals,
                transferWaiters,
                inbox,
                () -> consensusState.commitIndex() - store.appliedIndex(),
                requestTimeoutNs());
        this.snapshotWorker = new SnapshotWorker(
                DataDir.of(config).member(), store, wal, inbox, consensusState, new SnapshotMetrics(registry));
        this.consensusAgent = createConsensusAgent(core);
        this.localMember = createLocalMember(leaseClockNs);
        this.corruptionChecks =
                new CorruptionChecks(localMember, peers, config.storage().corruptionChecks(), this::proposeAsRoot);
        this.publisher = new MemberPublisher(
                new Command.PublishMember(
                        memberId,
                        config.cluster().memberName(),
                        config.urls().advertiseClient().stream()
                                .map(Object::toString)
                                .toList()),
                consensus);
        store.addObserver(createLogCompactor(storage.recovered()));
        addBackgroundWork();
    }

    /**
     * Opens the files, joins the cluster and opens the ports. Clients are served after {@link #acceptCalls}; the next
     * step is {@link #published}. Whatever can be wrong in the configuration is reported before the member joins.
     */
    public static Node start(MemberConfig config) throws StartException {
        return start(config, System::nanoTime);
    }

    /** Like {@link #start(MemberConfig)}, with the monotonic clock by which leases expire. */
    public static Node start(MemberConfig config, LongSupplier leaseClockNs) throws StartException {
        TransportConfig transportConfig = TlsConfigMapper.transportConfig(config, 0, 0);
        AuthenticationConfig authentication = AuthenticationFactory.create(config);
        ServerConfig serverConfig = EtcdServerFactory.serverConfig(config);
        PortCheck.requireFree(config);
        TraceFile trace = TraceFile.open();
        MemberStorage storage = MemberStorage.open(config, transportConfig);
        Node node = new Node(config, storage, trace, leaseClockNs);
        try {
            node.defragmentIfWorthIt();
            node.startPeerNetwork();
            boolean hasData = storage.initialMembers().isEmpty();
            if (hasData && config.storage().corruptionChecks().atStart()) {
                node.corruptionChecks.checkAtStart();
            }
            node.startAgents();
            node.etcdServer =
                    EtcdServerFactory.start(config, serverConfig, authentication, node.localMember, node.registry);
            return node;
        } catch (StartException | RuntimeException e) {
            node.close();
            throw e;
        }
    }

    private void defragmentIfWorthIt() {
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
                storage.backend().defragment().join();
            }
        }
    }

    private int electionTicks() {
        return Math.max(TICKS_PER_HEARTBEAT + 1, (int) (config.timing().electionMs() * NS_PER_MS / tickNs()));
    }

    private RaftConfig raftConfig(long memberId) {
        int electionTicks = electionTicks();
        RaftConfig.Timing timing =
                new RaftConfig.Timing(TICKS_PER_HEARTBEAT, electionTicks, Math.max(1, electionTicks / 2));
        return new RaftConfig(
                memberId,
                System.nanoTime() ^ memberId,
                timing,
                memoryLimits.raftLimits(),
                config.timing().usesPreVote(),
                true);
    }

    private long tickNs() {
        return config.timing().heartbeatMs() * NS_PER_MS / TICKS_PER_HEARTBEAT;
    }

    private long requestTimeoutNs() {
        return config.timing().requestTimeoutMs() * NS_PER_MS;
    }

    private ConsensusAgent createConsensusAgent(Consensus core) {
        RequestQueues requests = new RequestQueues(
                consensusState,
                store,
                pendingProposals,
                new ReconfigurationRules(config.cluster().learnersMax()),
                peers::refuseProposals,
                requestTimeoutNs());
        CommitIndexCoalescer transport = new CommitIndexCoalescer(peers::send, System::nanoTime, task -> {
            var unused = peers.eventLoop().schedule(task, CommitIndexCoalescer.DELAY_NS, TimeUnit.NANOSECONDS);
        });
        HeartbeatMonitor heartbeats = new HeartbeatMonitor(
                new MetricFactory(registry), config.timing().heartbeatMs(), System::nanoTime, transport);
        OutputDispatcher outputs =
                new OutputDispatcher(wal, store, snapshotWorker, heartbeats, consensusState, requests);
        CoreDriver driver =
                new CoreDriver(core, outputs, consensusState, wal, store, memoryLimits.unappliedSizeBytesMax());
        return new ConsensusAgent(driver, requests, inbox, consensusState, tickNs());
    }

    private LocalMember createLocalMember(LongSupplier leaseClockNs) {
        LeaderLeases leases = new LeaderLeases(
                leaseClockNs,
                config.timing().electionMs(),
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
                storage.identity(),
                consensusState,
                consensus,
                createStoreRequests(compactor),
                new LeaseRequests(leaderRequests, consensus, store, leases, peers),
                membership);
        store.addObserver(member);
        NodeMetrics metrics = new NodeMetrics(registry);
        metrics.registerStore(store, member);
        metrics.registerReads(member);
        metrics.registerLeases(leases);
        metrics.registerPromotions(membership);
        metrics.registerFeatures(config.service().featureGates());
        return member;
    }

    private StoreRequests createStoreRequests(RevisionCompactor compactor) {
        StorageQuota quota = new StorageQuota(
                storage.identity().memberId(),
                config.storage().quotaBytes(),
                () -> store.backend().size(),
                this::proposeAsRoot);
        List<Path> directories =
                List.of(config.directories().dataDir(), config.directories().walDir());
        return new StoreRequests(store, compactor, quota, DiskSpaceLimit.of(directories, this::isNeededForQuorum));
    }

    private boolean isNeededForQuorum() {
        Map<Long, PeerStats> connections = peers.stats();
        List<Long> voters = consensusState.membership().voters();
        long connectedCount = voters.stream()
                .map(connections::get)
                .filter(connection -> connection != null && connection.isConnected())
                .count();
        return connectedCount < voters.size() / 2 + 1;
    }

    private FirstElection firstElection() {
        int electionTicks = electionTicks();
        boolean advances = config.timing().elections().advancesFirst();
        FirstElection.TickCounts ticks =
                new FirstElection.TickCounts(2 * electionTicks, advances ? electionTicks - 2 * TICKS_PER_HEARTBEAT : 0);
        return new FirstElection(
                inbox,
                consensusState,
                () -> (int) peers.stats().values().stream()
                        .filter(PeerStats::isConnected)
                        .count(),
                ticks);
    }

    private LogCompactor createLogCompactor(RecoveredLog recovered) {
        var policy = new LogCompactor.CompactionPolicy(
                config.storage().logCompaction().snapshotCount(),
                memoryLimits.compactionIntervalBytes(),
                config.storage().logCompaction().catchUpCount(),
                snapshotWorker::retainedAfterIndex);
        return new LogCompactor(store, wal, inbox, recovered, policy);
    }

    private void addBackgroundWork() {
        store.addObserver(firstElection());
        store.addObserver(new PeerMetrics(registry, storage.identity().memberId(), peers::stats));
        store.addObserver(publisher);
        store.addObserver(new HeapMonitor());
        if (Boolean.getBoolean(HeapGrowthLimit.PROPERTY)) {
            store.addObserver(new HeapGrowthLimit(Runtime.getRuntime()::totalMemory, System::gc));
        }
        store.addObserver(new ManyKeysMark(DataDir.of(config).manyKeysMark(), MANY_KEYS));
        consensusState.addListener(transferWaiters);
        consensusState.addListener((before, now) -> store.execute(agent -> leaderRequests.onLeaderChange()));
        store.addObserver(corruptionChecks);
        store.addObserver(
                new AutoCompaction(config.storage().compaction(), consensusState::isLeader, this::proposeAsRoot));
        store.addObserver(new WatchProgressTimer(store.hub(), config.timing().watchProgressMs() * NS_PER_MS));
        store.addObserver(new RequestTimeouts(
                pendingProposals,
                transferWaiters,
                leaderRequests,
                consensusState,
                peers::isIsolated,
                requestTimeoutNs()));
        store.addObserver(new ClusterVersionProposer(consensusState, this::proposeAsRoot));
        store.addObserver(new MembershipMonitor(
                storage.identity().memberId(), consensusState, peers::setMembers, this::onRemoval));
    }

    private void proposeAsRoot(Command command) {
        consensus.proposeOnce(store.view().authState().asRoot(command));
    }

    private void startPeerNetwork() throws StartException {
        TransportConfig transportConfig = TlsConfigMapper.transportConfig(
                config, storage.identity().memberId(), storage.identity().clusterId());
        PeerRequestHandler handler = new PeerRequestHandler(
                localMember,
                localMember,
                inbox,
                this::onRemoval,
                corruptionChecks.hasher(),
                (view, revision) -> MemberHash.of(view, revision).encode());
        try {
            peers.start(transportConfig, handler);
        } catch (IOException e) {
            throw StartException.of("peer port: ", e);
        }
        List<ClusterMember> members = store.view().members();
        peers.setMembers(members.isEmpty() ? storage.initialMembers() : members);
    }

    private void startAgents() {
        storage.backend().failure().thenAccept(this::onDatabaseFailure);
        threads = List.of(
                new AgentThread("wal", walSignal, this::onAgentFailure, wal),
                new AgentThread("store", storeSignal, this::onAgentFailure, store));
        threads.forEach(AgentThread::start);
        consensusRunner =
                new EventLoopAgentRunner(peers.eventLoop(), consensusSignal, this::onAgentFailure, consensusAgent);
        consensusRunner.start();
    }

    /** Completes when the name and client URLs of this member are replicated. */
    public CompletionStage<Boolean> published() {
        return publisher.published();
    }

    /** Whether this member knows its cluster, from its data or as one of the initial members. */
    public boolean knowsCluster() {
        return !store.view().members().isEmpty();
    }

    /** Whether this member has started with data, in a cluster whose other members can serve without it. */
    boolean isRejoining() {
        return storage.initialMembers().isEmpty() && store.view().members().size() > 2;
    }

    /** Serves gRPC and JSON calls from now on. Until then the client port has only health checks and metrics. */
    public void acceptCalls() {
        if (etcdServer != null) {
            etcdServer.acceptCalls();
        }
    }

    /** Completes when the member has stopped by itself or {@link #close} is called. */
    public CompletionStage<Termination> termination() {
        return termination;
    }

    private void onAgentFailure(Throwable failure) {
        // The command that runs the member logs the reason. Only failures that are bugs need a stack trace.
        if (!(failure instanceof WalException || failure instanceof LogLostException)) {
            LOG.error("an agent has failed and the member stops: {}", messageOf(failure), failure);
        }
        termination.complete(new Termination(EXIT_FAILED, messageOf(failure)));
    }

    private void onDatabaseFailure(BackendException failure) {
        LOG.error("cannot write the database any more and the member stops: {}", failure.getMessage());
        termination.complete(new Termination(EXIT_FAILED, messageOf(failure)));
    }

    private static String messageOf(Throwable failure) {
        return failure.getMessage() == null ? failure.getClass().getSimpleName() : failure.getMessage();
    }

    private void stopConsensus() {
        try {
            if (consensusRunner != null) {
                consensusRunner.stop(STOP_TIMEOUT_MS);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private void onRemoval() {
        termination.complete(new Termination(0, "this member was removed from the cluster"));
    }

    private void releaseLeadership() {
        try {
            new LeadershipRelease(consensusState, consensus, peers)
                    .run(config.timing().electionMs());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /**
     * Transfers leadership while all clients are still served. Then stops serving clients and peers, and then the agents
     * in the reverse order of their start.
     */
    @Override
    public void close() {
        termination.complete(new Termination(0, "asked to stop"));
        releaseLeadership();
        stop(Duration.ofNanos(requestTimeoutNs())); // as in etcd
    }

    /** Stops without transferring leadership, and cancels the calls in progress. */
    public void closeNow() {
        termination.complete(new Termination(0, "asked to stop"));
        stop(Duration.ZERO);
    }

    private void stop(Duration gracePeriod) {
        if (etcdServer != null) {
            etcdServer.stop(gracePeriod);
        }
        corruptionChecks.close();
        stopConsensus();
        peers.close();
        try {
            for (int i = threads.size() - 1; i >= 0; i--) {
                threads.get(i).stop(STOP_TIMEOUT_MS);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        pendingProposals.failAll(RequestFailure.STOPPED);
        snapshotWorker.close();
        if (threads.isEmpty()) {
            storage.backend().close();
            storage.wal().close();
        }
    }
}
