package dev.binnacle.replication.lineage;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.binnacle.raft.Entry;
import dev.binnacle.raft.EntryKind;
import dev.binnacle.raft.HardState;
import dev.binnacle.raft.Input;
import dev.binnacle.raft.Membership;
import dev.binnacle.raft.Message;
import dev.binnacle.raft.Output;
import dev.binnacle.raft.RoleName;
import dev.binnacle.raft.SnapshotMeta;
import dev.binnacle.replication.fake.FakeCore;
import dev.binnacle.replication.fake.MemoryFile;
import dev.binnacle.replication.storage.ChecksummedText;
import dev.binnacle.replication.storage.ProposalHeader;
import dev.binnacle.wal.format.WalIdentity;
import dev.binnacle.wal.log.RecoveredLog;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A log is written as one word for each entry: its term, and a letter for the leader that has written it. */
class LineageGuardTest {
    private static final long TERM = 5;
    private static final Message.Header HEADER = new Message.Header(TERM, 2, 1);
    private static final Message HEARTBEAT = new Message.AppendRequest(HEADER, 0, 0, List.of(), 0, 0);
    private static final Message VOTE = new Message.VoteReply(HEADER, true, false, 0, 0);

    private final MemoryFile file = new MemoryFile();
    private long dataDirId = 7;
    private long nowNs;

    private LineageGuard member(String log, long commitIndex) {
        return member(log, commitIndex, 0);
    }

    private LineageGuard member(String log, long commitIndex, int compactedCount) {
        List<Entry> entries = new ArrayList<>();
        for (String word : log.split(" ", -1)) {
            entries.add(new Entry(
                    entries.size() + 1L,
                    word.charAt(0) - '0',
                    EntryKind.NOOP,
                    LeaderMark.payloadOf(2L * word.charAt(1))));
        }
        long baseTerm =
                compactedCount == 0 ? 0 : entries.get(compactedCount - 1).term();
        var recovered = new RecoveredLog(
                HardState.INITIAL,
                new SnapshotMeta(compactedCount, baseTerm, Membership.EMPTY),
                entries.subList(compactedCount, entries.size()),
                new WalIdentity(1, 1));
        var own = new OwnLineage(new LineageFile(file, dataDirId), recovered, commitIndex, LeaderMark.payloadOf(0));
        return new LineageGuard(own, TERM, () -> nowNs);
    }

    private static boolean passes(LineageGuard sender, Message message, LineageGuard receiver) {
        return receiver.passes(message, Objects.requireNonNull(sender.stampFor(message)));
    }

    private static void emit(LineageGuard guard, Output output) {
        FakeCore core = new FakeCore();
        core.outputs.add(output);
        guard.observing(core).step(new Input.SnapshotUnavailable(0), each -> {});
    }

    @ParameterizedTest
    @CsvSource({
        "1a 2b 2b, 3, 1a 2b, 2, false",
        "1a 2b 2b, 2, 1a 2b 3c, 3, false",
        "1a 2b 2b, 3, 1a 2b 3c, 3, true",
        "1a 2b, 2, 1a 2c, 2, true",
        "1a 2b, 1, 1a 2c, 1, true",
        "1a 1a 2b 3b 4b 5b, 6, 1a 3c, 2, true"
    })
    void only_different_commits_or_elections_show_another_history(
            String one, long oneCommit, String other, long otherCommit, boolean diverges) {
        Lineage first = member(one, oneCommit).own().current();
        Lineage second = member(other, otherCommit).own().current();

        assertThat(first.divergenceFrom(second, true).isPresent()).isEqualTo(diverges);
        assertThat(second.divergenceFrom(first, true).isPresent()).isEqualTo(diverges);
    }

    @ParameterizedTest
    @CsvSource({
        "1a 2b 4c 4c, 4, 1a 2b 3d, true",
        "1a 2b 3c 3c, 4, 1a 2b 3d 3d 3d, true",
        "1a 2b 3c 3c, 4, 1a 2b 3c 3c, true",
        "1a 2b 3c 4d, 3, 1a 2b 3c 4d, false"
    })
    void a_lost_mark_counts_as_different_until_a_later_one_is_shared(
            String forgetful, int compactedCount, String other, boolean diverges) {
        Lineage first = member(forgetful, compactedCount, compactedCount).own().current();
        Lineage second = member(other, other.split(" ", -1).length).own().current();

        assertThat(first.divergenceFrom(second, false).isPresent()).isEqualTo(diverges);
        assertThat(second.divergenceFrom(first, true).isPresent()).isEqualTo(diverges);
    }

    @ParameterizedTest
    @CsvSource({
        "1a 2b 2b 2b 2b, 3, 0, true",
        "1a 2b 2b 2b 2b, 2, 0, false",
        "1a 2b 3c 3c, 4, 0, false",
        "1a 2b 2b 2b 2b, 3, -1, false"
    })
    void a_follower_notices_that_an_old_tail_has_replaced_the_entries_that_it_has_acknowledged(
            String log, long ackedIndex, long termOffset, boolean hasLost) {
        LineageGuard leader = member("1a 2b 3c 3c 4d 5e 6f 7g", 8);
        var notice = new Message.AckedIndexNotice(new Message.Header(TERM + termOffset, 2, 1), ackedIndex);

        assertThat(member(log, 2).showsLostEntries(notice, Objects.requireNonNull(leader.stampFor(notice))))
                .isEqualTo(hasLost);
    }

    @Test
    void a_term_that_an_excerpt_leaves_out_is_not_lost() {
        Lineage ahead = member("1a 2b 3c 4d", 4).own().current().excerpt(1, 0);

        assertThat(member("1a 2b", 2).own().current().divergenceFrom(ahead, false))
                .isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"9, 1", "0, 0"})
    void a_write_in_the_log_shows_that_its_term_has_a_committed_entry(long proposerId, long commitIndex) {
        List<Entry> entries = List.of(
                new Entry(1, 2, EntryKind.NOOP, LeaderMark.payloadOf(4)),
                new Entry(2, 2, EntryKind.COMMAND, ProposalHeader.prepend(proposerId, 1, new byte[1])));
        var log = new RecoveredLog(
                HardState.INITIAL, new SnapshotMeta(0, 0, Membership.EMPTY), entries, new WalIdentity(1, 1));

        var own = new OwnLineage(new LineageFile(file, dataDirId), log, 0, LeaderMark.payloadOf(0));

        assertThat(own.current().commitIndex()).isEqualTo(commitIndex);
    }

    @Test
    void a_dispute_stops_all_messages_until_its_evidence_is_old() {
        LineageGuard receiver = member("1a 2b", 2);

        assertThat(passes(member("1a 2c", 2), VOTE, receiver)).isFalse();
        assertThat(receiver.stampFor(new Message.TimeoutNow(new Message.Header(TERM, 1, 2))))
                .isNull();
        assertThat(receiver.disputes().expire()).hasSize(1);
        nowNs += 4_000_000_000L;

        assertThat(receiver.disputes().expire()).isEmpty();
        assertThat(passes(member("1a 2b", 2), VOTE, receiver)).isTrue();
    }

    @Test
    void the_stamp_of_a_request_covers_its_previous_entry_however_old_that_is() {
        Message request = new Message.AppendRequest(HEADER, 2, 2, List.of(), 0, 0);

        assertThat(passes(member("1a 2c 3c 4c 5c", 5), request, member("1a 2b", 1)))
                .isFalse();
    }

    @Test
    void an_uncommitted_entry_of_a_later_term_cannot_replace_a_committed_one() {
        LineageGuard holder = member("1a 2b", 2);
        LineageGuard rival = member("1a 4c", 1);

        assertThat(passes(rival, new Message.VoteRequest(HEADER, 2, 4, false, false), holder))
                .isFalse();
        assertThat(passes(rival, HEARTBEAT, holder)).isFalse();
        assertThat(passes(holder, VOTE, rival)).isFalse();
        assertThat(passes(holder, HEARTBEAT, rival)).isTrue();
    }

    @Test
    void the_sender_of_an_impossible_message_is_ignored_for_that_term() {
        LineageGuard guard = member("1a", 1);

        emit(guard, new Output.ImpossibleMessage(HEADER, Output.Contradiction.SECOND_LEADER));

        assertThat(guard.passes(HEARTBEAT, new byte[0])).isFalse();
        assertThat(guard.passes(new Message.TimeoutNow(new Message.Header(TERM + 1, 2, 1)), new byte[0]))
                .isTrue();
    }

    @Test
    void such_a_sender_is_heard_again_in_the_next_term() {
        LineageGuard guard = member("1a", 1);
        emit(guard, new Output.ImpossibleMessage(HEADER, Output.Contradiction.SECOND_LEADER));
        Message vote = new Message.VoteReply(new Message.Header(TERM + 1, 2, 1), true, false, 0, 0);
        assertThat(guard.passes(vote, new byte[0])).isFalse();

        emit(guard, new Output.Transition(RoleName.FOLLOWER, RoleName.CANDIDATE, TERM + 1, 0, "test"));

        assertThat(guard.passes(vote, new byte[0])).isTrue();
    }

    @Test
    void a_candidate_that_this_member_would_refuse_anyway_may_ask_for_its_vote() {
        LineageGuard holder = member("1a 2b 2b", 3);
        LineageGuard rival = member("1a 4c", 1);

        assertThat(passes(rival, new Message.VoteRequest(HEADER, 2, 2, false, false), holder))
                .isTrue();
        assertThat(passes(rival, new Message.VoteRequest(HEADER, 3, 2, false, false), holder))
                .isFalse();
    }

    @Test
    void a_leader_does_not_count_a_member_whose_committed_entry_it_would_replace() {
        LineageGuard holder = member("1a 2b", 2);
        LineageGuard leader = member("1a 4c", 1);
        emit(leader, new Output.Transition(RoleName.CANDIDATE, RoleName.LEADER, TERM, 1, "test"));

        assertThat(passes(holder, new Message.AppendReply(HEADER, true, 1, 0, 0, 0), leader))
                .isFalse();
        assertThat(passes(holder, new Message.VoteRequest(HEADER, 2, 2, false, false), leader))
                .isTrue();
    }

    @ParameterizedTest
    @CsvSource({"1a 5b, 2, true", "1a 5b, 1, false", "1a 4b, 2, false"})
    void a_stamp_is_short_only_if_the_first_entry_of_the_present_term_is_committed(
            String log, long commitIndex, boolean isShort) {
        assertThat(member(log, commitIndex).own().isSettledIn(TERM)).isEqualTo(isShort);
    }

    @Test
    void writes_wait_until_a_leader_has_committed_its_first_entry() {
        LineageGuard guard = member("1a", 1);

        emit(guard, new Output.Transition(RoleName.CANDIDATE, RoleName.LEADER, TERM, 1, "test"));
        assertThat(guard.own().awaitsFirstCommit()).isTrue();
        emit(guard, new Output.Persist(1, new HardState(TERM, 1, 2), List.of()));

        assertThat(guard.own().awaitsFirstCommit()).isFalse();
    }

    @Test
    void one_write_in_a_term_keeps_its_mark_over_compactions_and_a_restart() {
        OwnLineage before = member("1a 2b", 2).own();
        file.isFull = true;
        assertThat(before.saveThrough(2, Runnable::run)).isCompletedWithValue(false);
        file.isFull = false;
        before.saveThrough(2, Runnable::run);
        before.saveThrough(2, Runnable::run);

        assertThat(file.writeCount).isEqualTo(1);
        assertThat(member("1a 2b 2b 3c", 4, 3).own().current())
                .isEqualTo(member("1a 2b 2b 3c", 4).own().current());
    }

    @Test
    void a_file_of_version_1_is_read_but_only_in_its_own_data_dir() {
        file.content =
                Optional.of(ChecksummedText.encode("binnacle lineage, version 1\nid 7\nterm 2 mark c5 from 2 to 2\n"));

        assertThat(member("1a 2b 2b", 3, 3).own().current().spans()).containsExactly(new TermSpan(2, 0xc5, 2, 3));
        dataDirId++;
        assertThat(member("1a 2b 2b", 3, 3).own().current().spans()).containsExactly(new TermSpan(2, 0, 3, 3));
    }

    @Test
    void a_damaged_file_has_lost_its_marks_but_one_that_cannot_be_read_ends_the_start() {
        file.content = Optional.of(new byte[] {1});
        assertThat(member("1a 2b 2b", 3, 3).own().current().spans()).containsExactly(new TermSpan(2, 0, 3, 3));

        file.isUnreadable = true;
        assertThatThrownBy(() -> member("1a 2b 2b", 3, 3)).hasMessageContaining("cannot read the file member/lineage");
    }

    @Test
    void terms_that_an_earlier_release_has_compacted_cause_no_dispute() {
        member("1a 2b", 2).own().saveThrough(2, Runnable::run);
        String log = "1a 2b 2b 3c 4d 4d 5e";

        assertThat(member(log, 7, 6).findsDivergence(2, member(log, 7).own().current(), true, List.of()))
                .isFalse();
    }

    @Test
    void a_snapshot_brings_the_lineage_of_its_leader() {
        Lineage ofLeader = member("1a 3c 3c", 3).own().committed();
        OwnLineage follower = member("1a 2b", 1).own();
        SnapshotMeta snapshot = new SnapshotMeta(3, 3, Membership.EMPTY);

        follower.saveForSnapshot(snapshot, ofLeader);
        follower.onRestored(snapshot);

        assertThat(follower.current()).isEqualTo(ofLeader);
        assertThat(member("1a 3c 3c", 3, 3).own().current()).isEqualTo(ofLeader);
    }
}
