package dev.binnacle.replication.apply;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.binnacle.raft.HardState;
import dev.binnacle.raft.ServerIds;
import dev.binnacle.raft.SnapshotMeta;
import dev.binnacle.replication.BareReplica;
import dev.binnacle.replication.consensus.ConsensusClient;
import dev.binnacle.replication.fake.Members;
import dev.binnacle.replication.fake.Outcome;
import dev.binnacle.replication.fake.Settings;
import dev.binnacle.replication.snapshot.SnapshotWorker;
import dev.binnacle.replication.storage.MembershipCodec;
import dev.binnacle.statemachine.members.MemberCommand;
import dev.binnacle.statemachine.members.MemberTable;
import dev.binnacle.statemachine.storage.AppliedState;
import dev.binnacle.wal.log.RecoveredLog;
import java.util.List;
import java.util.Set;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A state machine that breaks its contract stops the member, with a message that names the breach. */
class ContractTest {
    private static final MemberTable TWO_VOTERS = new MemberTable(Members.voters(1, 2), Set.of());
    private static final String STORE_MEMBERS =
            "; it must store the members with their generations, and include them in each snapshot";

    private final BareReplica node = new BareReplica(new Settings().compacting(10, 0));

    @BeforeEach
    void start() {
        node.start();
    }

    private static void assertStops(ThrowingCallable action, String breach) {
        assertThatThrownBy(action)
                .rootCause()
                .isInstanceOf(ContractException.class)
                .hasMessage("the state machine has broken its contract: " + breach);
    }

    private void alwaysStore(MemberTable table) {
        node.machine.storedOf = state -> new AppliedState(state.index(), state.term(), table);
    }

    @Test
    void a_snapshot_must_include_the_members() {
        alwaysStore(MemberTable.EMPTY);

        assertStops(
                () -> node.install(new AppliedState(30, 2, TWO_VOTERS)),
                "after a snapshot from the leader, its database has the voters [] and the learners [],"
                        + " not the voters [1, 2] and the learners []" + STORE_MEMBERS);
    }

    @Test
    void a_snapshot_must_include_the_generations() {
        MemberTable healing = TWO_VOTERS.after(new MemberCommand.ReplaceDataDir(2, 0));
        alwaysStore(new MemberTable(List.of(Members.voter(1), Members.learner(2)), Set.of()));

        assertStops(
                () -> node.install(new AppliedState(30, 2, healing)),
                "after a snapshot from the leader, its database has the voters [1] and the learners [2],"
                        + " not the voters [1] and the learners [" + Long.toHexString(ServerIds.of(2, 1)) + "]"
                        + STORE_MEMBERS);
    }

    @ParameterizedTest
    @CsvSource({"29, 2", "30, 1"})
    void a_snapshot_must_include_its_position(long index, long term) {
        node.machine.storedOf = state -> new AppliedState(index, term, state.table());

        assertStops(
                () -> node.install(new AppliedState(30, 2, TWO_VOTERS)),
                "after a snapshot from the leader, its database is at entry " + index + " of term " + term
                        + ", not at entry 30 of term 2; it must store the position of each entry");
    }

    @Test
    void the_position_of_a_change_of_the_members_must_be_stored() {
        node.machine.storedOf = state -> new AppliedState(0, 0, state.table());

        assertStops(
                () -> node.addMembers(Members.voters(1)),
                "after a change of the members, its database is at entry 0 of term 0, not at entry 1 of term 1;"
                        + " it must store the position of each entry");
    }

    @Test
    void a_change_of_the_members_must_be_stored() {
        alwaysStore(MemberTable.EMPTY);

        assertStops(
                () -> node.addMembers(Members.voters(1)),
                "after a change of the members, its database has the voters [] and the learners [],"
                        + " not the voters [1] and the learners []" + STORE_MEMBERS);
    }

    @Test
    void the_members_must_be_kept_over_a_restart() {
        SnapshotMeta start = new SnapshotMeta(30, 2, MembershipCodec.membershipOf(TWO_VOTERS.members()));
        var log = new RecoveredLog(new HardState(2, HardState.NONE, 30), start, List.of(), node.context.identity());

        BareReplica intact = BareReplica.restartedWith(log, new AppliedState(30, 2, TWO_VOTERS));

        assertThat(intact.applied().table()).isEqualTo(TWO_VOTERS);
        assertThatThrownBy(() -> BareReplica.restartedWith(log, new AppliedState(30, 2, MemberTable.EMPTY)))
                .isInstanceOf(ContractException.class)
                .hasMessage("the state machine has broken its contract: its database has no members at entry 30,"
                        + " although the log begins with the voters [1, 2] and the learners [];"
                        + " it must keep the members over a restart");
    }

    @Test
    @SuppressWarnings("NullAway") // null is the breach
    void each_command_must_have_a_result() {
        node.machine.resultOf = count -> null;

        assertStops(() -> node.applyCommands(1), "it has returned no result for the command of entry 1");
    }

    @Test
    void a_flush_must_cover_the_applied_entries() {
        var _ = new SnapshotWorker(node.context, node.context.newWorker("snapshot"), node.log.recovered(), () -> true);
        node.database.unflushedCount = 1;

        assertStops(
                () -> node.applyCommands(10), "a flush has ended at entry 9, although entry 10 was applied before it");
        node.clock.settle();
        assertThat(node.log.calls).as("compactions").isEmpty();
    }

    @ParameterizedTest
    @ValueSource(bytes = {9, 11, 12, 13, 14, 18})
    void a_command_with_reserved_first_bytes_is_not_proposed(byte type) {
        byte[] command = {1, type};
        ConsensusClient<Long> client = node.context.consensus();
        List<ThrowingCallable> proposals = List.of(
                () -> client.replicate(command, new Outcome<>()),
                () -> client.proposeOnce(command),
                () -> client.proposeOnceInTerm(1, command));

        for (ThrowingCallable proposal : proposals) {
            assertThatThrownBy(proposal)
                    .isInstanceOf(IllegalArgumentException.class)
                    .hasMessage("a command of the state machine begins with the bytes 1 and " + type
                            + ", which its contract reserves for changes of the members");
        }
        node.clock.settle();
        assertThat(node.inbox.proposals).isEmpty();
    }
}
