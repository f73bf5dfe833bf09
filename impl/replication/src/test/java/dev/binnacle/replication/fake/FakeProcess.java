package dev.binnacle.replication.fake;

import static java.util.Objects.requireNonNull;

import dev.binnacle.raft.core.RaftCore;
import dev.binnacle.replication.PeerPorts;
import dev.binnacle.replication.ReplicaEnvironment;
import dev.binnacle.replication.config.ReplicaConfig;
import dev.binnacle.replication.config.ReplicaLimits;
import dev.binnacle.replication.consensus.agent.CoreFactory;
import dev.binnacle.replication.peer.WaitingMemberHandler;
import dev.binnacle.replication.runtime.Agent;
import dev.binnacle.replication.runtime.AgentRunner;
import dev.binnacle.replication.runtime.Clock;
import dev.binnacle.replication.runtime.EventLoopAgentRunner;
import dev.binnacle.replication.runtime.ManualClock;
import dev.binnacle.replication.runtime.ManualExecutor;
import dev.binnacle.replication.runtime.Scheduler;
import dev.binnacle.replication.runtime.WakeupSignal;
import dev.binnacle.replication.storage.MemberFiles;
import dev.binnacle.replication.storage.SmallFile;
import dev.binnacle.statemachine.storage.DurableState;
import dev.binnacle.transport.PeerHandler;
import dev.binnacle.transport.Transport;
import dev.binnacle.wal.format.WalIdentity;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.random.RandomGenerator;

/** The process of a member, without a data dir. Its threads run on that of the test, when {@link #clock} advances. */
public class FakeProcess<D extends DurableState> implements ReplicaEnvironment<D>, Scheduler, PeerPorts {
    public static final int QUEUED_COUNT_MAX = 64;
    public static final int UNAPPLIED_BYTES_MAX = 10_000;

    public final ReplicaConfig replicaConfig;
    public final ManualClock clock = new ManualClock(TimeUnit.DAYS.toNanos(10));
    /** For the requests of a member that does not run. */
    public final FakeTransport peerClient = new FakeTransport(clock);

    public FakeTransport peerPort = new FakeTransport(clock);
    public PeerHandler peerHandler = WaitingMemberHandler.NONE;
    public CompletableFuture<Boolean> discovery = CompletableFuture.completedFuture(true);
    public RandomGenerator random = new SplittableRandom(1);
    public CoreFactory coreFactory = (raft, log, appliedIndex) ->
            RaftCore.start(raft, log.hardState(), log.snapshot(), log.entries(), appliedIndex);
    private final Map<String, ManualExecutor> threads = new TreeMap<>();

    public FakeProcess(ReplicaConfig replicaConfig) {
        this.replicaConfig = replicaConfig;
    }

    /** The newest thread of this name. */
    public ManualExecutor thread(String name) {
        return requireNonNull(threads.get(name), name);
    }

    /** The threads that nobody has ended, without those of agents, which end with them. */
    public List<String> runningWorkers() {
        return threads.keySet().stream()
                .filter(name ->
                        !thread(name).isShutdown() && !Set.of("store", "wal").contains(name))
                .toList();
    }

    @Override
    public Clock clock() {
        return clock;
    }

    @Override
    public Scheduler scheduler() {
        return this;
    }

    @Override
    public RandomGenerator random() {
        return random;
    }

    @Override
    public CoreFactory coreFactory() {
        return coreFactory;
    }

    @Override
    public AgentRunner newRunner(String name, WakeupSignal wakeupSignal, Consumer<Throwable> onFailure, Agent agent) {
        return new EventLoopAgentRunner(newExecutor(name), clock, wakeupSignal, onFailure, agent);
    }

    @Override
    public ScheduledExecutorService newExecutor(String name) {
        threads.put(name, new ManualExecutor(clock));
        return thread(name);
    }

    @Override
    public CompletionStage<ReplicaConfig> discoverMembers() {
        return discovery.thenApply(done -> replicaConfig);
    }

    @Override
    public Transport openPeerPort(WalIdentity identity, PeerHandler handler) {
        peerHandler = handler;
        peerPort = new FakeTransport(clock);
        return peerPort;
    }

    @Override
    public Transport openPeerClient() {
        peerClient.isClosed = false;
        return peerClient;
    }

    @Override
    public PeerPorts network() {
        return this;
    }

    @Override
    public MemberFiles<D> files() {
        throw new UnsupportedOperationException("this process has no data dir");
    }

    @Override
    public ReplicaLimits limits() {
        long mib = 1 << 20;
        return new ReplicaLimits(QUEUED_COUNT_MAX, UNAPPLIED_BYTES_MAX, mib, mib, 2 << 10);
    }

    @Override
    public SmallFile lineageFile() {
        return new MemoryFile();
    }
}
