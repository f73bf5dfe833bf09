package dev.binnacle.node.fake;

import static java.util.Objects.requireNonNull;

import dev.binnacle.backend.DurableBackend;
import dev.binnacle.backup.format.BackupKey;
import dev.binnacle.backup.location.MemoryTarget;
import dev.binnacle.backup.ship.KnownTimeline;
import dev.binnacle.backup.ship.RetentionPolicy;
import dev.binnacle.backup.ship.ShippingPolicy;
import dev.binnacle.backup.ship.ShippingSetup;
import dev.binnacle.config.MemberConfig;
import dev.binnacle.config.MemoryLimits;
import dev.binnacle.etcd.rpc.MemberApi;
import dev.binnacle.node.MemberEnvironment;
import dev.binnacle.node.Network;
import dev.binnacle.node.feature.NodeContext;
import dev.binnacle.replication.ClientPort;
import dev.binnacle.replication.config.ReplicaLimits;
import dev.binnacle.replication.fake.FakeProcess;
import dev.binnacle.replication.membership.InitialData;
import dev.binnacle.replication.storage.MemberFiles;
import io.prometheus.metrics.model.registry.PrometheusRegistry;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** The process of a member of the store, with its data dir and its client ports. */
public final class FakeEnvironment extends FakeProcess<DurableBackend> implements MemberEnvironment, Network {

    public final FakeFiles files = new FakeFiles();
    public final MemberConfig config;

    public final List<FakePort> clientPorts = new ArrayList<>();
    public final List<FakePort> waitingPorts = new ArrayList<>();
    public final List<NodeContext> monitored = new ArrayList<>();
    public InitialData initialData = InitialData.NONE;
    public Optional<ShippingSetup> backup = Optional.empty();

    private @Nullable MemberApi member;

    /** A client port. */
    public static final class FakePort implements ClientPort {
        public final Supplier<String> hindrance;
        public final PrometheusRegistry registry;
        public final List<Duration> gracePeriods = new ArrayList<>();
        public boolean acceptsCalls;

        FakePort(Supplier<String> hindrance, PrometheusRegistry registry) {
            this.hindrance = hindrance;
            this.registry = registry;
        }

        @Override
        public void acceptCalls() {
            acceptsCalls = true;
        }

        @Override
        public CompletionStage<Void> stop(Duration gracePeriod) {
            gracePeriods.add(gracePeriod);
            return CompletableFuture.completedFuture(null);
        }
    }

    /** @param flags as for {@link MemberFlags#configOfFirst} */
    public FakeEnvironment(String... flags) {
        this(MemberFlags.configOfFirst(flags));
    }

    private FakeEnvironment(MemberConfig config) {
        super(config.replica());
        this.config = config;
    }

    /** Backs up to memory, with an hour between two files of changes. */
    public MemoryTarget enableBackup() {
        MemoryTarget target = new MemoryTarget(clock::wallTimeMs);
        var policy = ShippingPolicy.of(Duration.ofHours(1), Duration.ofHours(6), RetentionPolicy.DEFAULT, 0);
        backup = Optional.of(new ShippingSetup(target, BackupKey.NONE, policy, KnownTimeline.inMemory()));
        return target;
    }

    /** What the newest client port serves. */
    public MemberApi member() {
        return requireNonNull(member);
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
    public ReplicaLimits limits() {
        return MemberEnvironment.super.limits();
    }

    @Override
    public MemoryLimits memoryLimits() {
        long mib = 1 << 20;
        return new MemoryLimits(QUEUED_COUNT_MAX, UNAPPLIED_BYTES_MAX, mib, mib, mib, 16 * mib, 1 + mib / 32, 2 << 10);
    }

    @Override
    public Optional<ShippingSetup> backup() {
        return backup;
    }

    @Override
    public void addMonitors(NodeContext node) {
        monitored.add(node);
    }

    @Override
    public ClientPort openClientPort(MemberApi api, PrometheusRegistry registry) {
        member = api;
        FakePort port = new FakePort(api::hindrance, registry);
        clientPorts.add(port);
        return port;
    }

    @Override
    public ClientPort openWaitingPort(Supplier<String> reason, PrometheusRegistry registry) {
        FakePort port = new FakePort(reason, registry);
        waitingPorts.add(port);
        return port;
    }

    @Override
    public InitialData initialData() {
        return initialData;
    }
}
