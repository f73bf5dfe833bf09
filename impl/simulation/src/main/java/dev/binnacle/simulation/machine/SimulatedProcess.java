package dev.binnacle.simulation.machine;

import dev.binnacle.backend.DurableBackend;
import dev.binnacle.backup.ship.ShippingSetup;
import dev.binnacle.config.MemberConfig;
import dev.binnacle.config.MemoryLimits;
import dev.binnacle.etcd.rpc.MemberApi;
import dev.binnacle.node.MemberEnvironment;
import dev.binnacle.node.Network;
import dev.binnacle.node.feature.NodeContext;
import dev.binnacle.replication.ClientPort;
import dev.binnacle.replication.config.PeerAddresses;
import dev.binnacle.replication.config.Release;
import dev.binnacle.replication.config.ReplicaConfig;
import dev.binnacle.replication.config.StartException;
import dev.binnacle.replication.consensus.agent.CoreFactory;
import dev.binnacle.replication.log.WalAgent;
import dev.binnacle.replication.membership.InitialData;
import dev.binnacle.replication.peer.WaitingMemberHandler;
import dev.binnacle.replication.runtime.Agent;
import dev.binnacle.replication.runtime.AgentRunner;
import dev.binnacle.replication.runtime.Clock;
import dev.binnacle.replication.runtime.EventLoopAgentRunner;
import dev.binnacle.replication.runtime.Scheduler;
import dev.binnacle.replication.runtime.WakeupSignal;
import dev.binnacle.replication.storage.MemberFiles;
import dev.binnacle.simulation.scenario.SimulationConfig;
import dev.binnacle.simulation.scenario.SimulationRandom;
import dev.binnacle.transport.PeerHandler;
import dev.binnacle.transport.Transport;
import dev.binnacle.transport.TransportConfig;
import dev.binnacle.wal.format.WalIdentity;
import io.prometheus.metrics.model.registry.PrometheusRegistry;
import java.net.URI;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The environment of one {@link dev.binnacle.replication.Member}, from its start to its end. After that, nothing of it
 * runs or has an effect.
 */
final class SimulatedProcess implements MemberEnvironment, Clock, Scheduler, Network {
    private static final Set<String> DISK_THREADS = Set.of("wal", "snapshot", "backend", "hash");
    private static final int TASK_DELAY_NS_MAX = 200_000;
    private static final int STALL_MS = 1_000;
    private static final int RECHECK_MS = 50;
    static final long FIRST_WALL_TIME_MS = 1_800_000_000_000L;

    private final Machine machine;
    private final MemberConfig config;
    private final SimulationRandom random;
    private final long clockOriginNs;
    private final SimulatedDataDir.Handle files;
    private final Optional<ShippingSetup> backup;
    private SimulatedExecutor walThread = new SimulatedExecutor(this, "wal");
    private boolean isAlive = true;
    private Supplier<String> hindrance = () -> "";
    private final List<SocketTransport> socketTransports = new ArrayList<>();
    private @Nullable SlowSyncAgent logAgent;
    private @Nullable SimulatedExecutor runningThread;
    private @Nullable PeerHandler peerHandler;
    private @Nullable PrometheusRegistry registry;
    private @Nullable SimulatedTransport peerPort;
    private @Nullable SimulatedClientPort clientPort;

    SimulatedProcess(Machine machine, MemberConfig config, SimulationRandom random) {
        this.machine = machine;
        this.config = config;
        this.random = random;
        this.clockOriginNs = random.nextLong() >> 2; // System.nanoTime may be negative, too
        this.files = machine.dataDir().open(this);
        this.backup = machine.context().backup().setupOf(this);
        machine.context().network().tcp().setSilent(machine.number(), false);
    }

    // ---- for the simulation

    Machine machine() {
        return machine;
    }

    EventQueue events() {
        return machine.context().events();
    }

    String hindrance() {
        return hindrance.get();
    }

    boolean isAlive() {
        return isAlive;
    }

    @Nullable
    SimulatedClientPort clientPort() {
        return clientPort;
    }

    /** What answers on the peer port; null until that is open. */
    @Nullable
    PeerHandler peerHandler() {
        return peerHandler;
    }

    /** The metrics of the client port, also while the member waits; null until that is open. */
    @Nullable
    PrometheusRegistry registry() {
        return registry;
    }

    void runOn(SimulatedExecutor thread, Runnable task) {
        machine.context().timeline().enter(events().nowMs(), machine.number());
        SimulatedExecutor caller = runningThread;
        runningThread = thread;
        task.run();
        runningThread = caller;
        machine.speed().onTask();
    }

    /** The running thread syncs a file. Only the log's usual sync has its time before its effect. */
    void onSync() {
        if (runningThread != null && !(runningThread == walThread && isLogSyncing())) {
            runningThread.blockFor(machine.speed().nextSyncNs());
        }
    }

    private boolean isLogSyncing() {
        return logAgent != null && logAgent.isSyncing();
    }

    /** Lets the log write what waits for it, as far as the power lasts. */
    void runWalThread() {
        walThread.runNextTask();
    }

    /** @param closesConnections false if the peers notice only by the silence */
    void end(boolean closesConnections) {
        isAlive = false;
        if (peerPort != null) {
            peerPort.end(closesConnections);
        }
        socketTransports.forEach(transport -> transport.end(closesConnections));
        machine.context().network().tcp().setSilent(machine.number(), !closesConnections);
        if (clientPort != null) {
            clientPort.cancelCalls();
        }
    }

    long nextDelayNs(String thread) {
        boolean usesDisk = DISK_THREADS.contains(thread);
        long delayNs = random.between(0, TASK_DELAY_NS_MAX);
        SimulationConfig.DiskSettings disk = machine.diskSettings();
        if (usesDisk) {
            delayNs += random.between(0, disk.latencyMsMax()) * EventQueue.NS_PER_MS / 2; // a write takes two tasks
        }
        delayNs += thread.equals("backend") ? machine.speed().nextSyncNs() : 0;
        boolean stalls = disk.stall() > 0 && random.nextBoolean(usesDisk ? disk.stall() : disk.stall() / 50);
        return stalls ? delayNs + random.between(0, STALL_MS) * EventQueue.NS_PER_MS : delayNs;
    }

    /** How long a thread cannot run, at least. */
    long blockedNs(String thread) {
        // In a physical run, the log hangs in its next sync, where its metrics see that.
        boolean usesDisk = (thread.equals("wal") && isPhysical()) ? isLogSyncing() : DISK_THREADS.contains(thread);
        boolean isBlocked = machine.isPaused()
                || (machine.isDiskHanging() && usesDisk)
                || (machine.isStoreStalled() && thread.equals("store"));
        return isBlocked ? RECHECK_MS * EventQueue.NS_PER_MS : machine.speed().throttledNs();
    }

    private boolean isPhysical() {
        return machine.flags().isPhysical();
    }

    /** The virtual time in which the clock of this machine advances by {@code durationNs}, rounded up. */
    long virtualNs(long durationNs) {
        return Math.min(durationNs, Long.MAX_VALUE / 400) * 100 / machine.clockPercent() + 1;
    }

    // ---- environment

    @Override
    public Clock clock() {
        return this;
    }

    @Override
    public long nowNs() {
        return clockOriginNs
                + events().nowNs() * machine.clockPercent() / 100
                + machine.clockJumpMs() * EventQueue.NS_PER_MS;
    }

    @Override
    public long wallTimeMs() {
        return FIRST_WALL_TIME_MS + events().nowMs() + machine.clockJumpMs();
    }

    @Override
    public Scheduler scheduler() {
        return this;
    }

    @Override
    public AgentRunner newRunner(String name, WakeupSignal wakeupSignal, Consumer<Throwable> onFailure, Agent agent) {
        SimulatedExecutor thread = newExecutor(name);
        if (agent instanceof WalAgent wal) {
            logAgent = new SlowSyncAgent(wal, this, thread);
            return new EventLoopAgentRunner(thread, this, wakeupSignal, onFailure, logAgent);
        }
        return new EventLoopAgentRunner(thread, this, wakeupSignal, onFailure, agent);
    }

    @Override
    public SimulatedExecutor newExecutor(String name) {
        SimulatedExecutor executor = new SimulatedExecutor(this, name);
        walThread = name.equals("wal") ? executor : walThread;
        return executor;
    }

    @Override
    public Network network() {
        return this;
    }

    @Override
    public Transport openPeerPort(WalIdentity identity, PeerHandler handler) {
        peerHandler = handler;
        if (isPhysical()) {
            return openSockets(identity, config.urls().listenPeer(), handler);
        }
        peerPort = new SimulatedTransport(this, identity, handler);
        machine.context().network().listen(machine.peerUrl(), peerPort);
        return peerPort;
    }

    private Transport openSockets(WalIdentity identity, List<URI> listenUrls, PeerHandler handler) {
        TransportConfig settings = TransportConfig.withoutTls(identity.memberId(), identity.clusterId(), listenUrls)
                .withTiming(TransportConfig.Timing.DEFAULT.withIdleTimeoutMs(
                        config.timing().peerIdleMs()));
        SocketTransport opened = new SocketTransport(this, settings, handler);
        socketTransports.add(opened);
        return opened.transport();
    }

    @Override
    public CompletionStage<ReplicaConfig> discoverMembers() {
        return CompletableFuture.completedFuture(config.replica());
    }

    @Override
    public PeerAddresses addresses() {
        return new PeerAddresses(machine.context().network().names()::addressOf);
    }

    @Override
    public InitialData initialData() {
        return machine.flags().initialData();
    }

    @Override
    public Transport openPeerClient() {
        WalIdentity unknown = new WalIdentity(0, 0);
        return isPhysical()
                ? openSockets(unknown, List.of(), WaitingMemberHandler.NONE)
                : new SimulatedTransport(this, unknown, WaitingMemberHandler.NONE);
    }

    @Override
    public ClientPort openClientPort(MemberApi member, PrometheusRegistry registry) throws StartException {
        this.registry = registry;
        clientPort = new SimulatedClientPort(this, config, member, registry);
        return clientPort;
    }

    @Override
    public ClientPort openWaitingPort(Supplier<String> reason, PrometheusRegistry registry) {
        hindrance = reason;
        this.registry = registry;
        return new ClientPort() {
            @Override
            public void acceptCalls() {}

            @Override
            public CompletionStage<Void> stop(Duration gracePeriod) {
                return CompletableFuture.completedFuture(null);
            }
        };
    }

    @Override
    public MemberFiles<DurableBackend> files() {
        return files;
    }

    @Override
    public SimulationRandom random() {
        return random;
    }

    @Override
    public MemoryLimits memoryLimits() {
        return machine.flags().memoryLimits();
    }

    @Override
    public Optional<ShippingSetup> backup() {
        return backup;
    }

    @Override
    public CoreFactory coreFactory() {
        return (raftConfig, recovered, appliedIndex) ->
                files.server().start(this, machine.flags().adjust(raftConfig), recovered, appliedIndex);
    }

    @Override
    public void addMonitors(NodeContext node) {
        hindrance = node.condition()::hindrance;
        node.store().addObserver(machine.context().state().newObserver(this, files.server(), node.store()));
    }

    /** A longer name would delay the handshakes, so a seed would depend on the name of the build. */
    @Override
    public Release release() {
        return new Release("0.1.0-SNAPSHOT", "00000000");
    }
}
