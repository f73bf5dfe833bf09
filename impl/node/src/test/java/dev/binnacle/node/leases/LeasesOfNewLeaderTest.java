package dev.binnacle.node.leases;

import static org.assertj.core.api.Assertions.assertThat;

import dev.binnacle.node.BareNode;
import dev.binnacle.node.apply.StoreAgent;
import dev.binnacle.raft.Entry;
import dev.binnacle.raft.EntryKind;
import dev.binnacle.raft.RoleName;
import dev.binnacle.replication.apply.ApplyAgent;
import dev.binnacle.replication.consensus.ConsensusState.LeadershipStatus;
import dev.binnacle.replication.runtime.ManualClock;
import dev.binnacle.replication.storage.ProposalHeader;
import dev.binnacle.store.command.Command;
import dev.binnacle.store.command.CommandCodec;
import java.util.List;
import java.util.OptionalLong;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The tasks of the store agent run on the test's thread, in the order in which the consensus agent adds them. */
class LeasesOfNewLeaderTest {
    private static final long MEMBER = 1;
    private static final long TTL_SECONDS = 60;

    private final LeaderLeases leases =
            new LeaderLeases(new ManualClock(), 1_000, path -> path.accept(OptionalLong.of(2)), (term, revoke) -> {});
    private final BareNode node = new BareNode();
    private final StoreAgent store = node.context.store();
    private final ApplyAgent<?> applier = node.replica.applier();

    @BeforeEach
    void observe() {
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
        applier.enqueueEntries(List.of(firstOfTerm(1, 1), grant(2, 1, 7)));
        becomeLeader(2);
        applier.enqueueEntries(List.of(firstOfTerm(3, 2)));
        applier.doWork();

        assertThat(leases.renew(7)).isEqualTo(TTL_SECONDS);
        applier.onClose();
    }

    @Test
    void a_new_leader_keeps_the_time_of_leases_of_earlier_terms_that_it_applies_after_its_election() {
        becomeLeader(2);
        applier.doWork();
        applier.enqueueEntries(List.of(firstOfTerm(1, 1), grant(2, 1, 7)));
        applier.doWork();
        assertThat(leases.isPrimary()).isFalse();

        applier.enqueueEntries(List.of(firstOfTerm(3, 2), grant(4, 2, 8)));
        applier.doWork();

        assertThat(leases.renew(7)).isEqualTo(TTL_SECONDS);
        assertThat(leases.renew(8)).isEqualTo(TTL_SECONDS);
        applier.onClose();
    }
}
