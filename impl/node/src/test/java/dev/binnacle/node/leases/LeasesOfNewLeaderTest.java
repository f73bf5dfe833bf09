package dev.binnacle.node.leases;

import static org.assertj.core.api.Assertions.assertThat;

import dev.binnacle.backend.BackendConfig;
import dev.binnacle.backend.RocksBackend;
import dev.binnacle.datadir.ProposalHeader;
import dev.binnacle.node.apply.SlowApplyMonitor;
import dev.binnacle.node.apply.StoreAgent;
import dev.binnacle.node.consensus.ConsensusState.LeadershipStatus;
import dev.binnacle.node.consensus.PendingProposals;
import dev.binnacle.node.runtime.ManualClock;
import dev.binnacle.node.runtime.TaskQueue;
import dev.binnacle.node.runtime.WakeupSignal;
import dev.binnacle.raft.Entry;
import dev.binnacle.raft.EntryKind;
import dev.binnacle.raft.RoleName;
import dev.binnacle.store.command.Command;
import dev.binnacle.store.command.CommandCodec;
import dev.binnacle.store.mvcc.KeySpace;
import dev.binnacle.store.mvcc.StoreConfig;
import io.prometheus.metrics.model.registry.PrometheusRegistry;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The tasks of the store agent run on the test's thread, in the order in which the consensus agent adds them. */
class LeasesOfNewLeaderTest {
    private static final long MEMBER = 1;
    private static final long TTL_SECONDS = 60;

    private final LeaderLeases leases =
            new LeaderLeases(new ManualClock(), 1_000, path -> path.accept(true), (term, revoke) -> {});
    private StoreAgent store;

    @BeforeEach
    void open(@TempDir Path directory) {
        store = new StoreAgent(
                RocksBackend.open(directory, BackendConfig.DEFAULT),
                database -> KeySpace.open(database, new StoreConfig(1)),
                new PendingProposals(MEMBER, 0, 1 << 16, 1 << 20),
                new TaskQueue<>(16, new WakeupSignal()),
                new SlowApplyMonitor(new PrometheusRegistry(), 1_000),
                new ManualClock().timers());
        store.addObserver(leases);
    }

    private static Entry grant(long index, long term, long leaseId) {
        byte[] command = CommandCodec.encode(new Command.LeaseGrant(leaseId, TTL_SECONDS));
        return new Entry(
                index, term, EntryKind.COMMAND, ProposalHeader.prepend(ProposalHeader.NO_PROPOSER, 0, command));
    }

    private static Entry firstOfTerm(long index, long term) {
        return new Entry(index, term, EntryKind.NOOP, new byte[0]);
    }

    private void becomeLeader(long term) {
        store.execute(agent -> leases.roleChanged(new LeadershipStatus(RoleName.LEADER, term, MEMBER, 0)));
    }

    /** After a restart, a member replays its log and is elected in the same moment. */
    @Test
    void a_new_leader_keeps_the_time_of_leases_that_it_applied_just_before_its_election() {
        store.enqueueEntries(List.of(firstOfTerm(1, 1), grant(2, 1, 7)));
        becomeLeader(2);
        store.enqueueEntries(List.of(firstOfTerm(3, 2)));
        store.doWork();

        assertThat(leases.renew(7)).isEqualTo(TTL_SECONDS);
        store.onClose();
    }

    @Test
    void a_new_leader_keeps_the_time_of_leases_of_earlier_terms_that_it_applies_after_its_election() {
        becomeLeader(2);
        store.doWork();
        store.enqueueEntries(List.of(firstOfTerm(1, 1), grant(2, 1, 7)));
        store.doWork();
        assertThat(leases.isPrimary()).isFalse();

        store.enqueueEntries(List.of(firstOfTerm(3, 2), grant(4, 2, 8)));
        store.doWork();

        assertThat(leases.renew(7)).isEqualTo(TTL_SECONDS);
        assertThat(leases.renew(8)).isEqualTo(TTL_SECONDS);
        store.onClose();
    }
}
