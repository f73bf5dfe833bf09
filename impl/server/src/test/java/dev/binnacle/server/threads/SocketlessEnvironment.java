package dev.binnacle.server.threads;

import dev.binnacle.backend.DurableBackend;
import dev.binnacle.backup.ship.ShippingSetup;
import dev.binnacle.config.MemberConfig;
import dev.binnacle.config.MemoryLimits;
import dev.binnacle.etcd.rpc.MemberApi;
import dev.binnacle.node.MemberEnvironment;
import dev.binnacle.node.Network;
import dev.binnacle.node.feature.NodeContext;
import dev.binnacle.raft.Message;
import dev.binnacle.raft.core.RaftCore;
import dev.binnacle.replication.ClientPort;
import dev.binnacle.replication.config.ReplicaConfig;
import dev.binnacle.replication.consensus.agent.CoreFactory;
import dev.binnacle.replication.runtime.Clock;
import dev.binnacle.replication.runtime.Scheduler;
import dev.binnacle.replication.storage.MemberFiles;
import dev.binnacle.replication.system.SystemClock;
import dev.binnacle.replication.system.ThreadScheduler;
import dev.binnacle.transport.PeerHandler;
import dev.binnacle.transport.PeerStats;
import dev.binnacle.transport.Transport;
import dev.binnacle.wal.format.WalIdentity;
import io.prometheus.metrics.model.registry.PrometheusRegistry;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ScheduledExecutorService;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;

/** The threads and the clock of a real process, for a member that is alone. Fray cannot control sockets. */
final class SocketlessEnvironment implements MemberEnvironment, Network {
    /** Completes when the member accepts calls. */
    final CompletableFuture<MemberApi> api = new CompletableFuture<>();

    private final MemberConfig config;
    private final MemberFiles<DurableBackend> files;
    private final Clock clock = new SystemClock();
    private final Scheduler scheduler = new ThreadScheduler();
    private final RandomGenerator random = new Random(1);

    SocketlessEnvironment(MemberConfig config, MemberFiles<DurableBackend> files) {
        this.config = config;
        this.files = files;
    }

    @Override
    public Clock clock() {
        return clock;
    }

    @Override
    public Scheduler scheduler() {
        return scheduler;
    }

    @Override
    public Network network() {
        return this;
    }

    @Override
    public MemberFiles<DurableBackend> files() {
        return files;
    }

    @Override
    public RandomGenerator random() {
        return random;
    }

    /** Short queues save steps. The 40 ticks that begin the first election must leave room for the clients. */
    @Override
    public MemoryLimits memoryLimits() {
        long mib = 1 << 20;
        return new MemoryLimits(64, mib, mib, mib, mib, 16 * mib, 1 + mib / 32, 4 << 10);
    }

    @Override
    public CoreFactory coreFactory() {
        return (raft, log, appliedIndex) ->
                RaftCore.start(raft, log.hardState(), log.snapshot(), log.entries(), appliedIndex);
    }

    @Override
    public Optional<ShippingSetup> backup() {
        return Optional.empty();
    }

    @Override
    public void addMonitors(NodeContext node) {}

    @Override
    public CompletionStage<ReplicaConfig> discoverMembers() {
        return CompletableFuture.completedFuture(config.replica());
    }

    @Override
    public Transport openPeerPort(WalIdentity identity, PeerHandler handler) {
        return openPeerClient();
    }

    @Override
    public Transport openPeerClient() {
        return new NoPeers(scheduler.newExecutor("peers"));
    }

    @Override
    public ClientPort openClientPort(MemberApi member, PrometheusRegistry registry) {
        return new ClientPort() {
            @Override
            public void acceptCalls() {
                api.complete(member);
            }

            @Override
            public CompletionStage<Void> stop(Duration gracePeriod) {
                return CompletableFuture.completedFuture(null);
            }
        };
    }

    @Override
    public ClientPort openWaitingPort(Supplier<String> reason, PrometheusRegistry registry) {
        throw new AssertionError("the member has lost data: " + reason.get());
    }

    private record NoPeers(ScheduledExecutorService eventLoop) implements Transport {
        @Override
        public void send(Message message) {}

        @Override
        public void setPeers(Map<Long, List<URI>> addresses) {}

        @Override
        public CompletionStage<byte[]> request(long memberId, int method, byte[] body, Duration timeout) {
            throw new AssertionError("there is no other member");
        }

        @Override
        public CompletionStage<byte[]> requestUrl(URI url, int method, byte[] body, Duration timeout) {
            throw new AssertionError("there is no other member");
        }

        @Override
        public boolean isDelivering(long memberId) {
            return false;
        }

        @Override
        public Map<Long, PeerStats> peerStats() {
            return Map.of();
        }

        @Override
        public void close() {
            eventLoop.shutdown();
        }
    }
}
