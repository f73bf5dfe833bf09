package dev.binnacle.spec.invariant;

import static org.assertj.core.api.Assertions.assertThat;

import dev.binnacle.raft.Entry;
import dev.binnacle.raft.EntryKind;
import dev.binnacle.raft.HardState;
import dev.binnacle.raft.Membership;
import dev.binnacle.raft.RaftStatus;
import dev.binnacle.raft.RoleName;
import dev.binnacle.raft.SnapshotMeta;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Each conjunct is violated by a state that differs in one value from a valid one. */
class MemberConjunctsTest {
    private static final SnapshotMeta START = new SnapshotMeta(0, 0, Membership.EMPTY);

    /** A member whose log has one entry. */
    private record StubMember(RaftStatus status, ReferenceLog referenceLog, LogContents durableLog)
            implements MemberView {
        @Override
        public long id() {
            return 1;
        }
    }

    private static MemberView member(
            RoleName role, HardState memory, HardState disk, long entryTerm, long commitIndex, long appliedIndex) {
        List<Entry> entries = List.of(new Entry(1, entryTerm, EntryKind.NOOP, new byte[0]));
        var positions = new RaftStatus.Positions(1, 1, commitIndex, appliedIndex);
        return new StubMember(
                new RaftStatus(role, memory, 0, positions, Membership.EMPTY, Map.of()),
                new ReferenceLog(START, entries),
                new LogContents(disk, START, entries));
    }

    private static HardState state(long term, long votedFor) {
        return new HardState(term, votedFor, 0);
    }

    @Test
    void a_valid_state_violates_no_conjunct() {
        assertThat(MemberConjuncts.violatedBy(member(RoleName.FOLLOWER, state(3, 2), state(2, 1), 2, 1, 1)))
                .isEmpty();
    }

    @Test
    void terms_and_votes_on_disk_are_not_ahead_of_memory() {
        assertThat(MemberConjuncts.violatedBy(member(RoleName.FOLLOWER, state(3, 2), state(4, 0), 2, 1, 1)))
                .contains("disk-term-behind");
        assertThat(MemberConjuncts.violatedBy(member(RoleName.FOLLOWER, state(3, 2), state(3, 1), 2, 1, 1)))
                .contains("disk-vote-kept");
        assertThat(MemberConjuncts.violatedBy(member(RoleName.CANDIDATE, state(0, 0), state(0, 0), 2, 1, 1)))
                .contains("candidate-term");
    }

    @Test
    void logs_have_no_entries_of_later_terms() {
        assertThat(MemberConjuncts.violatedBy(member(RoleName.FOLLOWER, state(3, 2), state(3, 2), 4, 1, 1)))
                .contains("log-terms");
        assertThat(MemberConjuncts.violatedBy(member(RoleName.FOLLOWER, state(3, 2), state(1, 0), 2, 1, 1)))
                .contains("disk-log-terms");
    }

    @Test
    void applied_entries_are_committed_and_committed_entries_are_in_the_log() {
        assertThat(MemberConjuncts.violatedBy(member(RoleName.FOLLOWER, state(3, 2), state(3, 2), 2, 0, 1)))
                .contains("applied-behind-commit");
        assertThat(MemberConjuncts.violatedBy(member(RoleName.FOLLOWER, state(3, 2), state(3, 2), 2, 2, 1)))
                .contains("has-commit");
    }
}
