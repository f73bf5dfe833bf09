package dev.binnacle.node.apply;

import static org.assertj.core.api.Assertions.assertThat;

import dev.binnacle.node.BareNode;
import dev.binnacle.node.fake.FakeDatabase;
import dev.binnacle.node.fake.FakeFiles;
import dev.binnacle.raft.Entry;
import dev.binnacle.raft.EntryKind;
import dev.binnacle.raft.HardState;
import dev.binnacle.raft.Membership;
import dev.binnacle.raft.SnapshotMeta;
import dev.binnacle.replication.healing.ClientWrites;
import dev.binnacle.replication.runtime.ManualClock;
import dev.binnacle.replication.storage.DataDirRecord;
import dev.binnacle.replication.storage.MemberStorage;
import dev.binnacle.replication.storage.ProposalHeader;
import dev.binnacle.statemachine.members.MemberCommand;
import dev.binnacle.statemachine.metrics.MetricFactory;
import dev.binnacle.store.command.Command;
import dev.binnacle.store.command.CommandCodec;
import dev.binnacle.store.mvcc.KeySpace;
import dev.binnacle.store.mvcc.StoreConfig;
import dev.binnacle.store.storage.MemoryBackend;
import dev.binnacle.wal.format.WalIdentity;
import dev.binnacle.wal.log.RecoveredLog;
import io.prometheus.metrics.model.registry.PrometheusRegistry;
import java.util.List;
import java.util.SplittableRandom;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.Test;

class ClientWritesTest {
    private final ManualClock clock = new ManualClock();
    private final FakeDatabase database = new FakeDatabase(new MemoryBackend());
    private final StoreStateMachine machine = new StoreStateMachine(
            database,
            backend -> KeySpace.open(backend, StoreConfig.DEFAULT),
            clock,
            new MetricFactory(new PrometheusRegistry()));

    private void apply(Command command) {
        machine.apply(1, 1, CommandCodec.encode(command), 0, false);
        machine.publish();
    }

    private BooleanSupplier start(Command inLog) {
        WalIdentity identity = new WalIdentity(9, 1);
        Entry entry = new Entry(1, 1, EntryKind.COMMAND, ProposalHeader.prepend(1, 1, CommandCodec.encode(inLog)));
        var log =
                new RecoveredLog(HardState.INITIAL, new SnapshotMeta(0, 0, Membership.EMPTY), List.of(entry), identity);
        var storage = new MemberStorage<>(
                identity,
                DataDirRecord.create(new SplittableRandom(1), 0, DataDirRecord.Origin.EMPTY, List.of()),
                new FakeFiles().openLog(identity),
                database,
                log,
                List.of());
        return ClientWrites.of(storage, machine);
    }

    @Test
    void a_write_counts_as_soon_as_it_is_applied() {
        BooleanSupplier writes = start(new Command.SetClusterVersion("3.7.0"));
        assertThat(writes.getAsBoolean()).isFalse();

        apply(BareNode.putOf("key"));

        assertThat(writes.getAsBoolean()).isTrue();
    }

    @Test
    void after_a_restart_a_write_lasts_even_before_it_is_applied() {
        assertThat(start(BareNode.putOf("key")).getAsBoolean()).isTrue();
    }

    @Test
    void a_lease_counts_and_the_entries_of_the_member_itself_do_not() {
        BooleanSupplier writes =
                start(new Command.ChangeMembers(new MemberCommand.PublishMember(1, "m1", List.of("url"))));
        assertThat(writes.getAsBoolean()).isFalse();

        apply(new Command.LeaseGrant(7, 60));

        assertThat(writes.getAsBoolean()).isTrue();
    }
}
