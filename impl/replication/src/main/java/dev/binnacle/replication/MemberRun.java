package dev.binnacle.replication;

import dev.binnacle.replication.config.ReplicaConfig;
import dev.binnacle.replication.config.StartException;
import dev.binnacle.replication.consensus.agent.ConsensusAgent;
import dev.binnacle.replication.feature.ReplicaContext;
import dev.binnacle.replication.healing.Callers;
import dev.binnacle.replication.healing.ClientWrites;
import dev.binnacle.replication.healing.PeerAdmission;
import dev.binnacle.replication.healing.PeerGate;
import dev.binnacle.replication.healing.PeriodicLogCheck;
import dev.binnacle.replication.leadership.Leadership;
import dev.binnacle.replication.membership.MemberList;
import dev.binnacle.replication.membership.MembershipRequests;
import dev.binnacle.replication.rules.MemberState;
import dev.binnacle.replication.runtime.AgentRunner;
import dev.binnacle.replication.runtime.EventLoopAgentRunner;
import dev.binnacle.replication.runtime.Worker;
import dev.binnacle.replication.serving.LocalFacts;
import dev.binnacle.replication.serving.Situation;
import dev.binnacle.replication.snapshot.SnapshotWorker;
import dev.binnacle.replication.storage.DataDirRecord.Origin;
import dev.binnacle.replication.storage.Findings;
import dev.binnacle.replication.storage.MemberFiles.Part;
import dev.binnacle.replication.storage.MemberStorage;
import dev.binnacle.statemachine.members.ClusterMember;
import dev.binnacle.statemachine.members.MemberTable;
import dev.binnacle.statemachine.metrics.MetricFactory;
import dev.binnacle.statemachine.request.RequestFailure;
import dev.binnacle.statemachine.storage.DurableState;
import dev.binnacle.wal.log.RecoveredLog;
import io.prometheus.metrics.model.registry.PrometheusRegistry;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** One run of a member. This class lists its features, and starts and stops its threads in the right order. */
final class MemberRun {
    private static final Duration STOP_TIMEOUT = Duration.ofSeconds(7);

    private final ReplicaEnvironment<?> environment;
    private final MemberStorage<?> storage;
    private final CompletableFuture<Termination> failure = new CompletableFuture<>();
    private final CompletableFuture<Boolean> firstRefusal = new CompletableFuture<>();
    private final List<Worker> workers;
    private final RunAssembly<?> parts;
    private final ReplicaContext<?> context;
    private final long lastWriteIndex; // of a client, in the log at the start

    private final PeerAdmission admission;
    private final PeerGate gate;
    private final PeriodicLogCheck logCheck;
    private final SnapshotWorker snapshots;
    private final Leadership leadership;
    private final MembershipRequests requests;
    private final MemberList membership;
    private final Service service;
    private final ConsensusAgent consensusAgent;

    private List<AgentRunner> diskAgents = List.of();
    private @Nullable AgentRunner consensusRunner;
    private @Nullable ClientPort clientPort;

    private <R> MemberRun(
            ReplicaConfig config,
            ReplicaEnvironment<?> environment,
            MemberStorage<?> storage,
            Application.Instance<R> instance,
            PrometheusRegistry registry,
            List<Worker> workers) {
        this.environment = environment;
        this.storage = storage.withoutEntries();
        this.workers = workers;
        var assembly = new RunAssembly<>(config, environment, storage, instance.machine(), registry, this::newWorker);
        this.parts = assembly;
        this.context = assembly.context;
        Worker fileWorker = newWorker("snapshot");
        this.admission = new PeerAdmission(
                storage.dataDir(),
                environment.files().file(Part.RECORD)::write,
                config.peerUrls().get(0),
                this::members,
                ClientWrites.of(storage, instance.machine()),
                this::onFailure);

        RecoveredLog recovered = storage.recovered();
        this.lastWriteIndex = ClientWrites.lastIndexIn(recovered.entries(), instance.machine());
        admission.followOrder(storage, lastWriteIndex, context.applier(), fileWorker);
        context.wal().metrics().resetEnd(recovered.termAt(recovered.lastIndex()), recovered.lastIndex());

        // Each feature registers itself. Observers of the applied entries are called in this order.
        this.leadership = new Leadership(context);
        this.requests = new MembershipRequests(context);
        this.service =
                instance.attach().apply(new Replica<>(assembly.context, requests, leadership, admission::record));

        this.snapshots = new SnapshotWorker(context, fileWorker, recovered, service::hasAmpleDiskSpace);
        Runnable onRefusal = () -> {
            requests.onRemovalConfirmed();
            onRemoval();
        };
        BooleanSupplier canKeepFiles = environment.files()::hasRoomToSetAside;
        this.gate = new PeerGate(context, admission, fileWorker, canKeepFiles, onRefusal, service::onPeerHttpRequest);
        this.logCheck = new PeriodicLogCheck(storage.wal(), context.timers().on(fileWorker));
        Consumer<List<ClusterMember>> recorder = members -> fileWorker.execute(() -> admission.recordRun(
                context.memberId(), members, config.storage().forcesNewCluster()));
        this.membership = new MemberList(context, service::isReady, recorder, this::onRemoval);
        this.consensusAgent = new ConsensusAgent(context, parts.core, parts.pendingProposals, snapshots);
    }

    /** Takes over {@code storage}, and closes it on a failure. Then come {@link #connect} and {@link #start}. */
    static <D extends DurableState> MemberRun assemble(
            ReplicaConfig config,
            ReplicaEnvironment<D> environment,
            Application<D> application,
            MemberStorage<D> storage) {
        List<Worker> workers = new CopyOnWriteArrayList<>();
        try {
            PrometheusRegistry registry = new PrometheusRegistry();
            Application.Instance<?> instance = application.open(storage.backend(), new MetricFactory(registry));
            return new MemberRun(config, environment, storage, instance, registry, workers);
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
        return context.applier().applied().members();
    }

    /**
     * No leader may replace a client's write that the log has now, even if this member does not know that the write is
     * committed. Comes before {@link #connect}.
     */
    void keepClientWrites() {
        context.lineage().own().commitThrough(lastWriteIndex);
    }

    /**
     * What the member has at each moment of this run. It tells {@code callers} whom to ask: a lone member those that
     * call it, and any other those that refuse it. The result is thread-safe.
     *
     * @param opened as {@link #assemble} has got it
     */
    Supplier<Situation> situation(LocalFacts atStart, MemberStorage<?> opened, Callers callers) {
        MemberTable table = opened.tableAfterLog();
        boolean isOnlyMember = table.members().size() == 1 && table.find(context.memberId()) != null;
        long lastIndex = opened.recovered().lastIndex();
        Supplier<Situation> situation = () -> {
            LocalFacts own = atStart.with(Findings.of(admission.record(), storage.identity()));
            // Until the log is applied, the database may still list members that the log removes.
            boolean isApplied = context.applier().appliedIndex() > lastIndex;
            MemberTable now = isApplied ? context.applier().applied().table() : table;
            return isOnlyMember
                            && now.members().size() == 1
                            && admission.record().peers().isEmpty()
                    ? Situation.lone(own, gate.position(), table)
                    : Situation.withPeers(own, gate.position(), now, isCatchingUp(now));
        };
        if (situation.get().isLone()) {
            gate.reportCallers(callers, () -> situation.get().state() != MemberState.ORDER_UNCONFIRMED);
        }
        gate.reportRefusals(urls -> {
            callers.add(urls);
            firstRefusal.complete(true);
        });
        return situation;
    }

    private boolean isCatchingUp(MemberTable table) {
        ClusterMember self = table.find(context.memberId());
        return self == null || self.isNewlyAdded() || isHealing();
    }

    /** Completes when a peer has refused this member, so that another store may run at its URL. */
    CompletionStage<?> firstRefusal() {
        return firstRefusal;
    }

    CompletionStage<?> prepare() {
        return service.prepare();
    }

    /** Opens the peer port. Completes when the service has verified the data of an earlier run. */
    CompletionStage<?> connect() throws StartException {
        context.peers().start(environment.network().openPeerPort(storage.identity(), gate));
        List<ClusterMember> members = members();
        context.peers()
                .setMembers(
                        members.isEmpty() ? storage.initialMembers() : members,
                        context.applier().applied()::isRemovedMember);
        return storage.initialMembers().isEmpty() ? service.verify() : CompletableFuture.completedFuture(null);
    }

    /** Starts the agents and opens the client port. Clients are served after {@link #acceptCalls}. */
    void start() throws StartException {
        var _ = storage.backend().failure().thenAccept(this::onFailure);
        diskAgents = List.of(
                environment.scheduler().newRunner("store", parts.storeSignal, this::onFailure, context.applier()),
                environment.scheduler().newRunner("wal", parts.walSignal, this::onFailure, context.wal()));
        diskAgents.forEach(AgentRunner::start);
        consensusRunner = new EventLoopAgentRunner(
                context.peers().eventLoop(), context.clock(), parts.consensusSignal, this::onFailure, consensusAgent);
        consensusRunner.start();
        logCheck.start();
        gate.start();
        clientPort = service.start();
    }

    /** Completes when the cluster knows this member, and it can serve. */
    CompletionStage<Boolean> ready() {
        return membership.ready();
    }

    /** Whether this member has the data of its cluster, or is one of the initial members, and its service agrees. */
    boolean mayServeWithoutLeader() {
        return !members().isEmpty()
                && !context.condition().isHealing()
                && context.lineage().disputes().isEmpty()
                && service.mayServeBeforeReady();
    }

    /** A store that began empty, and has never had a leader, would only show that it is empty. */
    boolean hasAnythingToShow() {
        ClusterMember self = ClusterMember.find(members(), context.memberId());
        return storage.dataDir().origin() != Origin.EMPTY
                || admission.hasWrites()
                || (self != null && self.hasStarted());
    }

    /** Whether this member has started with data, in a cluster whose other members can serve without it. */
    boolean isRejoining() {
        return storage.initialMembers().isEmpty() && members().size() > 2;
    }

    boolean isHealing() {
        return context.condition().isHealing();
    }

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
                .thenCompose(done -> worker.await(snapshots.close(), STOP_TIMEOUT))
                .thenCompose(done -> service.stop(worker, isGraceful));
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
