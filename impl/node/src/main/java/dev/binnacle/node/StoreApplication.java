package dev.binnacle.node;

import dev.binnacle.backend.DurableBackend;
import dev.binnacle.backup.journal.ChangeJournal;
import dev.binnacle.backup.journal.JournaledBackend;
import dev.binnacle.config.MemberConfig;
import dev.binnacle.config.MemoryLimits;
import dev.binnacle.node.apply.StoreAgent;
import dev.binnacle.node.apply.StoreStateMachine;
import dev.binnacle.node.corruption.CorruptionChecks;
import dev.binnacle.node.feature.NodeContext;
import dev.binnacle.replication.Application;
import dev.binnacle.replication.ClientPort;
import dev.binnacle.replication.Member;
import dev.binnacle.replication.config.StartException;
import dev.binnacle.replication.feature.ReplicaContext;
import dev.binnacle.statemachine.metrics.MetricFactory;
import dev.binnacle.store.StoreResponse;
import dev.binnacle.store.mvcc.KeySpace;
import dev.binnacle.store.mvcc.StoreConfig;
import dev.binnacle.store.storage.StorageBackend;
import io.prometheus.metrics.model.registry.PrometheusRegistry;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** The store with etcd's API, as the application that a {@link Member} replicates. */
public final class StoreApplication implements Application<DurableBackend> {
    private final MemberConfig config;
    private final MemberEnvironment environment;

    StoreApplication(MemberConfig config, MemberEnvironment environment) {
        this.config = config;
        this.environment = environment;
    }

    /** Starts a member of the store, as {@link Member#start} describes. */
    public static Member<?> start(MemberConfig config, MemberEnvironment environment, Member.Listener listener) {
        return Member.start(config.replica(), environment, new StoreApplication(config, environment), listener);
    }

    @Override
    public Instance<StoreResponse> open(DurableBackend database, MetricFactory metrics) {
        ChangeJournal journal = newJournal();
        StoreStateMachine machine = openStateMachine(database, journal, metrics);
        return new Instance<>(
                machine,
                replica -> new StoreService(contextOf(replica.context(), machine), replica, environment, journal));
    }

    /** Null without a continuous backup. */
    @Nullable
    ChangeJournal newJournal() {
        return environment
                .backup()
                .map(setup -> new ChangeJournal(setup.policy().journalBytesMax()))
                .orElse(null);
    }

    StoreStateMachine openStateMachine(
            DurableBackend database, @Nullable ChangeJournal journal, MetricFactory metrics) {
        return new StoreStateMachine(database, backend -> openKeySpace(backend, journal), environment.clock(), metrics);
    }

    NodeContext contextOf(ReplicaContext<StoreResponse> replica, StoreStateMachine machine) {
        return new NodeContext(config, environment.memoryLimits(), new StoreAgent(replica.applier(), machine), replica);
    }

    private KeySpace openKeySpace(DurableBackend backend, @Nullable ChangeJournal journal) {
        MemoryLimits limits = environment.memoryLimits();
        StoreConfig store = new StoreConfig(
                limits.responseSizeBytesMax(),
                limits.responsePartSizeBytes(),
                CorruptionChecks.hashedSizeBytesMax(config.corruptionChecks()));
        if (journal != null) {
            return JournaledBackend.openKeySpace(backend, journal, store);
        }
        backend.clear(StorageBackend.Table.BACKUP_JOURNAL);
        return KeySpace.open(backend, store);
    }

    @Override
    public ClientPort openWaitingPort(Supplier<String> reason) throws StartException {
        PrometheusRegistry registry = new PrometheusRegistry();
        new NodeMetrics(registry).registerCondition(() -> true, () -> false, reason);
        return environment.network().openWaitingPort(reason, registry);
    }
}
