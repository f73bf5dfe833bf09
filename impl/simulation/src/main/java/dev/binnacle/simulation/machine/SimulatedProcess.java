package dev.binnacle.simulation.machine;

import dev.binnacle.backup.ship.ShippingSetup;
import dev.binnacle.config.MemberConfig;
import dev.binnacle.config.MemoryLimits;
import dev.binnacle.config.StartException;
import dev.binnacle.datadir.MemberFiles;
import dev.binnacle.etcd.rpc.MemberApi;
import dev.binnacle.node.MemberEnvironment;
import dev.binnacle.node.Network;
import dev.binnacle.node.consensus.agent.CoreFactory;
import dev.binnacle.node.feature.NodeContext;
import dev.binnacle.node.peer.RejectingHandler;
import dev.binnacle.node.runtime.Agent;
import dev.binnacle.node.runtime.AgentRunner;
import dev.binnacle.node.runtime.Clock;
import dev.binnacle.node.runtime.EventLoopAgentRunner;
import dev.binnacle.node.runtime.Scheduler;
import dev.binnacle.node.runtime.WakeupSignal;
import dev.binnacle.simulation.scenario.SimulationConfig;
import dev.binnacle.simulation.scenario.SimulationRandom;
import dev.binnacle.transport.PeerHandler;
import dev.binnacle.transport.Transport;
import dev.binnacle.wal.format.WalIdentity;
import io.prometheus.metrics.model.registry.PrometheusRegistry;
import java.time.Duration;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The environment of one {@link dev.binnacle.node.Member}, from its start to its end. After that, nothing of it runs or
 * has an effect.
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
    private @Nullable SimulatedTransport peerPort;
    private @Nullable SimulatedClientPort clientPort;

    SimulatedProcess(Machine machine, MemberConfig config, SimulationRandom random) {
        this.machine = machine;
        this.config = config;
        this.random = random;
        this.clockOriginNs = random.nextLong() >> 2; // System.nanoTime may be negative, too
        this.files = machine.dataDir().open(this);
        this.backup = machine.context().backup().setupOf(this);
    }

    // ---- for the simulation

    Machine machine() {
        return machine;
    }

    EventQueue events() {
        return machine.context().events();
    }

    boolean isAlive() {
        return isAlive;
    }

    @Nullable
    SimulatedClientPort clientPort() {
        return clientPort;
    }

    void enter() {
        machine.context().timeline().enter(events().nowMs(), machine.number());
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
        boolean stalls = disk.stall() > 0 && random.nextBoolean(usesDisk ? disk.stall() : disk.stall() / 50);
        return stalls ? delayNs + random.between(0, STALL_MS) * EventQueue.NS_PER_MS : delayNs;
    }

    /** How long a thread cannot run, at least. */
    long blockedMs(String thread) {
        boolean isBlocked = machine.isPaused()
                || (machine.isDiskHanging() && DISK_THREADS.contains(thread))
                || (machine.isStoreStalled() && thread.equals("store"));
        return isBlocked ? RECHECK_MS : 0;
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
        return new EventLoopAgentRunner(newExecutor(name), this, wakeupSignal, onFailure, agent);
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
        peerPort = new SimulatedTransport(this, identity, handler);
        machine.context().network().listen(machine.peerUrl(), peerPort);
        return peerPort;
    }

    @Override
    public CompletionStage<MemberConfig> discoverMembers() {
        return CompletableFuture.completedFuture(config);
    }

    @Override
    public Transport openPeerClient() {
        return new SimulatedTransport(this, new WalIdentity(0, 0), new RejectingHandler());
    }

    @Override
    public ClientPort openClientPort(MemberApi member, PrometheusRegistry registry) throws StartException {
        clientPort = new SimulatedClientPort(this, config, member, registry);
        return clientPort;
    }

    @Override
    public ClientPort openWaitingPort(Supplier<String> reason, PrometheusRegistry registry) {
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
    public MemberFiles files() {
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
        node.store().addObserver(machine.context().state().newObserver(this, files.server()));
    }
}
