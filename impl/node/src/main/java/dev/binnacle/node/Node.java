package dev.binnacle.node;

import dev.binnacle.backup.journal.ChangeJournal;
import dev.binnacle.config.MemberConfig;
import dev.binnacle.config.StartException;
import dev.binnacle.datadir.MemberStorage;
import dev.binnacle.node.apply.StoreMetrics;
import dev.binnacle.node.backup.MemberBackup;
import dev.binnacle.node.compaction.RevisionCompactor;
import dev.binnacle.node.consensus.agent.ConsensusAgent;
import dev.binnacle.node.corruption.CorruptionChecks;
import dev.binnacle.node.feature.NodeContext;
import dev.binnacle.node.healing.ClientWrites;
import dev.binnacle.node.healing.Healing;
import dev.binnacle.node.healing.PeerAdmission;
import dev.binnacle.node.leadership.Leadership;
import dev.binnacle.node.leases.Leases;
import dev.binnacle.node.maintenance.Maintenance;
import dev.binnacle.node.membership.ClusterVersionProposer;
import dev.binnacle.node.membership.MemberList;
import dev.binnacle.node.membership.MembershipRequests;
import dev.binnacle.node.peer.PeerRequestHandler;
import dev.binnacle.node.runtime.AgentRunner;
import dev.binnacle.node.runtime.EventLoopAgentRunner;
import dev.binnacle.node.runtime.Worker;
import dev.binnacle.node.snapshot.SnapshotWorker;
import dev.binnacle.node.space.SpaceLimits;
import dev.binnacle.node.watch.Watches;
import dev.binnacle.store.ClusterMember;
import dev.binnacle.store.request.RequestFailure;
import dev.binnacle.wal.log.RecoveredLog;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.CopyOnWriteArrayList;
import org.jspecify.annotations.Nullable;

/** One run of a member. This class lists its features, and starts and stops its threads in the right order. */
final class Node {
    private static final Duration STOP_TIMEOUT = Duration.ofSeconds(7);

    private final MemberEnvironment environment;
    private final MemberStorage storage;
    private final CompletableFuture<Termination> failure = new CompletableFuture<>();
    private final List<Worker> workers;
    private final NodeAssembly parts;
    private final NodeContext context;

    private final Healing healing;
    private final SnapshotWorker snapshots;
    private final Maintenance maintenance;
    private final Leadership leadership;
    private final CorruptionChecks corruptionChecks;
    private final MemberList membership;
    private final @Nullable MemberBackup backup;
    private final LocalMember localMember;
    private final ConsensusAgent consensusAgent;

    private List<AgentRunner> diskAgents = List.of();
    private @Nullable AgentRunner consensusRunner;
    private Network.@Nullable ClientPort clientPort;

    private Node(MemberConfig config, MemberEnvironment environment, MemberStorage storage, List<Worker> workers) {
        this.environment = environment;
        this.storage = storage.withoutEntries();
        this.workers = workers;
        this.parts = new NodeAssembly(config, environment, storage, this::newWorker);
        this.context = parts.context;
        ChangeJournal journal = parts.journal;
        Worker fileWorker = newWorker("snapshot");
        PeerAdmission admission = new PeerAdmission(
                storage.dataDir(),
                environment.files()::writeRecord,
                config.urls().initialAdvertisePeer().get(0),
                this::members,
                ClientWrites.of(storage, context.store()::view, context.clock()),
                this::onFailure);

        RecoveredLog recovered = storage.recovered();
        context.wal().metrics().resetEnd(recovered.termAt(recovered.lastIndex()), recovered.lastIndex());

        // Each feature registers itself. Observers of the store are called in this order.
        this.leadership = new Leadership(context);
        MembershipRequests requests = new MembershipRequests(context);

        Leases leases = new Leases(context);
        Watches watches = new Watches(context);
        RevisionCompactor compactor = new RevisionCompactor(context);
        SpaceLimits space = SpaceLimits.register(context, environment.files());
        this.maintenance = new Maintenance(context, space::quotaBytes);
        this.corruptionChecks = new CorruptionChecks(context);
        this.backup = journal == null ? null : new MemberBackup(context, journal, admission::record);
        ClusterVersionProposer.register(context);
        environment.addMonitors(context);
        NodeMetrics.register(context);
        StoreMetrics metrics = new StoreMetrics(context.metrics(), context.store());
        this.localMember =
                new LocalMember(context, leases, requests, maintenance, space, watches, compactor, leadership, metrics);

        this.snapshots = new SnapshotWorker(context, fileWorker, recovered, space::hasAmpleDiskSpace);
        this.healing = new Healing(context, admission, storage.wal(), fileWorker);
        this.membership = new MemberList(context, healing::recordMembers, this::onRemoval);
        this.consensusAgent = new ConsensusAgent(context, parts.core, parts.pendingProposals, snapshots);
    }

    /**
     * Takes over {@code storage}, and closes it if this fails. The next steps are {@link #connect} and {@link #start}.
     */
    static Node assemble(MemberConfig config, MemberEnvironment environment, MemberStorage storage) {
        List<Worker> workers = new CopyOnWriteArrayList<>();
        try {
            return new Node(config, environment, storage, workers);
        } catch (RuntimeException e) {
            workers.forEach(Worker::shutDown);
            storage.close();
            throw e;
        }
    }

    private Worker newWorker(String name) {
        Worker worker = new Worker(environment.scheduler().newExecutor(name), this::onFailure);
        workers.add(worker);
        return worker;
    }

    private List<ClusterMember> members() {
        return context.store().view().members();
    }

    CompletionStage<Void> defragmentIfWorthIt() {
        return maintenance.defragmentIfWorthIt();
    }

    /**
     * Opens the peer port. Completes when the data was compared with that of the other members, if the flags ask for
     * it.
     */
    CompletionStage<Void> connect() throws StartException {
        PeerRequestHandler handler = new PeerRequestHandler(
                localMember, context.peers(), healing.dataDirs(), context.inbox(), this::onRemoval, context.clock());
        context.peers().start(environment.network().openPeerPort(storage.identity(), handler));
        List<ClusterMember> members = members();
        context.peers()
                .setMembers(
                        members.isEmpty() ? storage.initialMembers() : members,
                        context.store().view()::isRemovedMember);
        boolean checksData = storage.initialMembers().isEmpty()
                && context.config().corruptionChecks().atStart();
        return checksData ? corruptionChecks.checkAtStart() : CompletableFuture.completedFuture(null);
    }

    /** Starts the agents and opens the client port. Clients are served after {@link #acceptCalls}. */
    void start() throws StartException {
        var unused = storage.backend().failure().thenAccept(this::onFailure);
        diskAgents = List.of(
                environment.scheduler().newRunner("store", parts.storeSignal, this::onFailure, context.store()),
                environment.scheduler().newRunner("wal", parts.walSignal, this::onFailure, context.wal()));
        diskAgents.forEach(AgentRunner::start);
        consensusRunner = new EventLoopAgentRunner(
                context.peers().eventLoop(), context.clock(), parts.consensusSignal, this::onFailure, consensusAgent);
        consensusRunner.start();
        healing.start();
        if (backup != null) {
            backup.start(environment.backup().orElseThrow(), environment.random());
        }
        clientPort = environment.network().openClientPort(localMember, context.registry());
    }

    /** Completes when the cluster knows this member, and it can serve. */
    CompletionStage<Boolean> ready() {
        return membership.ready();
    }

    /** Whether this member has the data of its cluster, or is one of the initial members. */
    boolean hasData() {
        return !members().isEmpty() && !context.condition().isHealing();
    }

    /** Whether this member has started with data, in a cluster whose other members can serve without it. */
    boolean isRejoining() {
        return storage.initialMembers().isEmpty() && members().size() > 2;
    }

    boolean isHealing() {
        return context.condition().isHealing();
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
        CompletableFuture<Boolean> released =
                isGraceful ? leadership.release(worker) : CompletableFuture.completedFuture(false);
        Duration gracePeriod = isGraceful ? Duration.ofNanos(context.requestTimeoutNs()) : Duration.ZERO; // as in etcd
        CompletableFuture<?> stopped = released.thenCompose(done ->
                        clientPort == null ? CompletableFuture.completedFuture(null) : clientPort.stop(gracePeriod))
                .thenComposeAsync(done -> stop(consensusRunner, worker), worker)
                .thenRun(context.peers()::close)
                .thenCompose(done -> worker.await(snapshots.close(), STOP_TIMEOUT));
        if (backup != null) {
            MemberBackup running = backup;
            stopped = stopped.thenCompose(done -> running.stop(worker, isGraceful));
        }
        for (AgentRunner agent : diskAgents) {
            stopped = stopped.thenCompose(done -> stop(agent, worker));
        }
        return stopped.thenRun(() -> {
                    parts.pendingProposals.failAll(RequestFailure.STOPPED);

                    if (diskAgents.isEmpty()) {
                        storage.close();
                    }
                })
                .whenComplete((done, exception) -> workers.forEach(Worker::shutDown));
    }

    /** An agent whose disk hangs does not keep the process alive. */
    private static CompletableFuture<Boolean> stop(@Nullable AgentRunner agent, Worker worker) {
        return agent == null ? CompletableFuture.completedFuture(true) : worker.await(agent.stop(), STOP_TIMEOUT);
    }
}
