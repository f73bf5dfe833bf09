package dev.binnacle.replication.consensus.agent;

import static org.assertj.core.api.Assertions.assertThat;

import dev.binnacle.raft.Entry;
import dev.binnacle.raft.EntryKind;
import dev.binnacle.raft.Message;
import dev.binnacle.replication.storage.ProposalHeader;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class CommitIndexCoalescerTest {
    private static final long LEADER = 1;
    private static final long FOLLOWER = 2;
    private static final Message.Header HEADER = new Message.Header(1, LEADER, FOLLOWER);

    private final List<Message> sent = new ArrayList<>();
    private final List<Runnable> timers = new ArrayList<>();
    private long nowNs;
    private final CommitIndexCoalescer coalescer = new CommitIndexCoalescer(sent::add, () -> nowNs, timers::add);

    private static Message commit(long index, long readRound) {
        return new Message.AppendRequest(HEADER, index, 1, List.of(), index, readRound);
    }

    private void write(long index, long proposer) {
        write(index, proposer, 0);
    }

    private void write(long index, long proposer, long commitDurationNs) {
        Entry entry = new Entry(index, 1, EntryKind.COMMAND, ProposalHeader.prepend(proposer, index, new byte[0]));
        coalescer.accept(new Message.AppendRequest(HEADER, index - 1, 1, List.of(entry), index - 1, 0));
        nowNs += commitDurationNs;
        coalescer.accept(commit(index, 0));
    }

    @BeforeEach
    void writeTwice() {
        write(1, LEADER);
        write(2, LEADER);
    }

    @Test
    void of_close_writes_only_the_first_and_last_commit_get_a_message_of_their_own() {
        write(3, LEADER);
        timers.forEach(Runnable::run);

        assertThat(sent).hasSize(5).contains(commit(1, 0)).endsWith(commit(3, 0));
    }

    @Test
    void the_commit_of_a_write_after_a_pause_is_sent_at_once() {
        nowNs += CommitIndexCoalescer.DELAY_NS;
        write(3, LEADER);

        assertThat(sent).endsWith(commit(3, 0));
    }

    @Test
    void writes_are_not_close_because_one_follows_soon_after_the_slow_commit_of_another() {
        write(3, LEADER, CommitIndexCoalescer.DELAY_NS);
        write(4, LEADER, CommitIndexCoalescer.DELAY_NS);

        assertThat(sent).endsWith(commit(4, 0));
    }

    @Test
    void a_follower_learns_the_commit_of_its_own_proposal_at_once() {
        write(3, FOLLOWER);

        assertThat(sent).endsWith(commit(3, 0));
    }

    @Test
    void a_follower_learns_the_commit_index_before_a_read_index() {
        Message reply = new Message.ReadIndexReply(HEADER, 7, 2);
        coalescer.accept(reply);

        assertThat(sent).endsWith(commit(2, 0), reply);
    }

    @Test
    void heartbeats_and_read_rounds_are_sent_at_once() {
        coalescer.accept(commit(2, 0));
        coalescer.accept(commit(3, 1));

        assertThat(sent).endsWith(commit(2, 0), commit(3, 1));
    }

    @Test
    void close_writes_after_a_pause_share_one_new_timer() {
        timers.remove(0).run();
        nowNs += 10 * CommitIndexCoalescer.DELAY_NS;

        write(3, LEADER);
        write(4, LEADER);
        write(5, LEADER);

        assertThat(sent).doesNotContain(commit(4, 0), commit(5, 0));
        assertThat(timers).hasSize(1);
    }

    @Test
    void the_commit_of_an_entry_without_a_command_is_sent_at_once() {
        Entry empty = new Entry(3, 1, EntryKind.COMMAND, new byte[0]);

        coalescer.accept(new Message.AppendRequest(HEADER, 2, 1, List.of(empty), 2, 0));
        coalescer.accept(commit(3, 0));

        assertThat(sent).endsWith(commit(3, 0));
    }

    @Test
    void a_commit_after_that_of_the_followers_own_proposal_can_wait_again() {
        write(3, FOLLOWER);
        write(4, LEADER);

        assertThat(sent).doesNotContain(commit(4, 0));
    }

    @Test
    void a_new_term_sends_what_was_held_back_and_begins_without_close_writes() {
        Message other = new Message.TimeoutNow(new Message.Header(2, LEADER, 3));
        Message next = new Message.AppendRequest(new Message.Header(2, LEADER, FOLLOWER), 3, 1, List.of(), 3, 0);

        coalescer.accept(other);
        coalescer.accept(next);

        assertThat(sent).endsWith(commit(2, 0), other, next);
    }
}
