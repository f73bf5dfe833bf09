package dev.binnacle.replication;

import dev.binnacle.replication.fake.FakeLog;
import dev.binnacle.replication.fake.FakeProcess;
import dev.binnacle.replication.fake.FakeReceiver;
import dev.binnacle.replication.fake.FakeStateMachine;
import dev.binnacle.replication.fake.MemoryState;
import dev.binnacle.replication.fake.Settings;
import dev.binnacle.replication.feature.ReplicaContext;
import dev.binnacle.statemachine.storage.AppliedState;
import dev.binnacle.wal.log.RecoveredLog;
import io.prometheus.metrics.model.registry.PrometheusRegistry;
import java.util.Collections;

/** A {@link ScriptedReplica} with a {@link FakeStateMachine}. */
public final class BareReplica extends ScriptedReplica<Long> {
    public final FakeProcess<?> environment;
    public final FakeStateMachine machine;
    /** The one that the member has started with. */
    public final MemoryState database;

    public final ReplicaContext<Long> context;

    public BareReplica() {
        this(new Settings());
    }

    public BareReplica(Settings settings) {
        this(new FakeProcess<>(settings.config()), emptyLog(), new FakeStateMachine());
    }

    private BareReplica(FakeProcess<?> environment, FakeLog log, FakeStateMachine machine) {
        super(environment, 0, log, machine.database, machine, new PrometheusRegistry());
        this.environment = environment;
        this.machine = machine;
        this.database = machine.database;
        this.context = replica;
    }

    /** A member that starts with this log and this database. */
    public static BareReplica restartedWith(RecoveredLog log, AppliedState stored) {
        FakeStateMachine machine = new FakeStateMachine();
        machine.database.contents = stored;
        return new BareReplica(new FakeProcess<>(new Settings().config()), new FakeLog(log), machine);
    }

    /** Commits and applies so many commands, as one batch. */
    public void applyCommands(int count) {
        applyEncoded(Collections.nCopies(count, new byte[1]));
    }

    /** Replaces the state machine by a snapshot from the leader. */
    public void install(AppliedState contents) {
        install(new FakeReceiver.Received(contents), contents.members());
    }
}
