package dev.binnacle.node;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;

import dev.binnacle.backup.journal.ChangeJournal;
import dev.binnacle.node.apply.StoreStateMachine;
import dev.binnacle.node.fake.FakeDatabase;
import dev.binnacle.node.fake.FakeEnvironment;
import dev.binnacle.node.feature.NodeContext;
import dev.binnacle.replication.Replica;
import dev.binnacle.replication.ScriptedReplica;
import dev.binnacle.replication.leadership.Leadership;
import dev.binnacle.replication.membership.MembershipRequests;
import dev.binnacle.statemachine.metrics.MetricFactory;
import dev.binnacle.store.StoreResponse;
import dev.binnacle.store.cluster.ClusterMembership;
import dev.binnacle.store.command.Command;
import dev.binnacle.store.command.CommandCodec;
import dev.binnacle.store.command.TxnOp;
import dev.binnacle.store.mvcc.View;
import dev.binnacle.store.storage.MemoryBackend;
import io.prometheus.metrics.model.registry.PrometheusRegistry;
import java.util.Collections;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** A {@link ScriptedReplica} with the store as its state machine. */
public final class BareNode extends ScriptedReplica<StoreResponse> {
    public final FakeEnvironment environment;
    public final FakeDatabase database;
    public final NodeContext context;
    private final @Nullable ChangeJournal journal;

    /** What a member opens before it assembles replication. */
    private static final class OpenedStore {
        final FakeDatabase database = new FakeDatabase(new MemoryBackend());
        final PrometheusRegistry registry = new PrometheusRegistry();
        final StoreApplication application;
        final @Nullable ChangeJournal journal;
        final StoreStateMachine machine;

        OpenedStore(FakeEnvironment environment) {
            this.application = new StoreApplication(environment.config, environment);
            this.journal = application.newJournal();
            this.machine = application.openStateMachine(database, journal, new MetricFactory(registry));
        }
    }

    /** @param flags as for {@code MemberFlags.configOfFirst} */
    public BareNode(String... flags) {
        this(new FakeEnvironment(flags), 0);
    }

    public BareNode(FakeEnvironment environment, int generation) {
        this(environment, generation, new OpenedStore(environment));
    }

    private BareNode(FakeEnvironment environment, int generation, OpenedStore store) {
        super(environment, generation, emptyLog(), store.database, store.machine, store.registry);
        this.environment = environment;
        this.database = store.database;
        this.journal = store.journal;
        this.context = store.application.contextOf(replica, store.machine);
    }

    public ChangeJournal journal() {
        return requireNonNull(journal);
    }

    public View view() {
        return context.store().view();
    }

    /** Writes the same key so many times. */
    public void put(int count) {
        apply(Collections.nCopies(count, putOf("key")).toArray(Command[]::new));
    }

    public static Command putOf(String key) {
        return new TxnOp.Put(key.getBytes(UTF_8), new byte[1], 0, false, false, false);
    }

    /** Commits and applies commands for which no client waits, as one batch. */
    public void apply(Command... commands) {
        applyEncoded(Stream.of(commands).map(CommandCodec::encode).toList());
    }

    /** The proposed commands since the last call. */
    public List<Command> takeCommands() {
        return inbox.takeCommands(CommandCodec::decode);
    }

    /** Replaces the store by a snapshot from the leader. */
    public void install(MemoryBackend contents) {
        install(
                new FakeDatabase.Received(contents),
                ClusterMembership.tableIn(contents).members());
    }
    /** Adds all features of the store. */
    StoreService newService() {
        return new StoreService(
                context,
                new Replica<>(replica, new MembershipRequests(replica), new Leadership(replica), () -> {
                    throw new AssertionError("only a backup needs the record of the data dir");
                }),
                environment,
                null);
    }
}
