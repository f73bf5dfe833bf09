package dev.binnacle.raft.core;

import static dev.binnacle.raft.core.Messages.appendAccepted;
import static dev.binnacle.raft.core.Messages.entry;
import static dev.binnacle.raft.core.Messages.header;
import static org.assertj.core.api.Assertions.assertThat;

import dev.binnacle.raft.Input;
import dev.binnacle.raft.Message;
import dev.binnacle.raft.RaftConfig;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What the leader of term 2 sends to member 2, which has acknowledged entry 11. */
class ReplicatorTest {
    private static RaftConfig.Limits limits(int inflightCountMax, long inflightSizeBytesMax, long logSizeBytesMax) {
        return new RaftConfig.Limits(200, inflightCountMax, inflightSizeBytesMax, 4, 4000, logSizeBytesMax);
    }

    private static Message rejected(long index, long hintIndex) {
        return new Message.AppendReply(header(2, 2), false, index, hintIndex, 2, 0);
    }

    /** With a window of one request, of which member 2 has not acknowledged entry 12. Entry 13 is committed. */
    private static SteppedCore withFullWindow(long logSizeBytesMax) {
        SteppedCore leader = SteppedCore.leader(limits(1, 1000, logSizeBytesMax));
        leader.propose(6);
        leader.propose(6);
        leader.receive(appendAccepted(2, 3, 13));
        return leader;
    }

    @ParameterizedTest
    @CsvSource({"60, []", "61, [append 13+1]"})
    void entries_are_sent_while_less_than_the_limit_is_in_flight(long inflightSizeBytesMax, String third) {
        SteppedCore leader = SteppedCore.leader(limits(9, inflightSizeBytesMax, 100_000));

        assertThat(leader.propose(6)).containsExactly("append 11+1");
        assertThat(leader.propose(6)).containsExactly("append 12+1");
        assertThat(leader.propose(6)).hasToString(third);
    }

    @Test
    void each_reply_frees_the_requests_that_it_covers() {
        SteppedCore leader = SteppedCore.leader(limits(3, 1000, 100_000));
        leader.isDiskPaused = true;
        leader.propose(150, 150, 150, 150, 150, 150, 150, 150);

        assertThat(leader.receive(appendAccepted(2, 2, 13))).containsExactly("append 14+1", "append 15+1");
        assertThat(leader.receive(appendAccepted(2, 2, 13))).isEmpty();
        assertThat(leader.receive(appendAccepted(2, 2, 15))).containsExactly("append 16+1", "append 17+1");
    }

    @Test
    void a_new_commit_index_is_sent_once() {
        SteppedCore leader = SteppedCore.leader(TestNode.LIMITS);
        leader.propose(6);

        assertThat(leader.receive(appendAccepted(2, 2, 12))).containsExactly("append 12+0");
        assertThat(leader.receive(appendAccepted(2, 2, 12))).isEmpty();
    }

    @Test
    void a_heartbeat_names_the_last_sent_entry_even_if_the_snapshot_ends_with_it() {
        SteppedCore leader = withFullWindow(100_000);
        leader.compactThrough(12);

        assertThat(leader.tick(2)).containsExactly("append 12+0");
        assertThat(leader.receive(appendAccepted(2, 2, 11))).isEmpty();
    }

    @Test
    void requests_in_flight_are_given_up_when_no_heartbeat_can_name_their_last_entry() {
        SteppedCore leader = withFullWindow(100_000);
        leader.compactThrough(13);

        assertThat(leader.tick(2)).containsExactly("append 0+0");
        assertThat(leader.receive(appendAccepted(2, 2, 0))).containsExactly("read chunk 0@0");
    }

    @Test
    void after_a_lost_connection_one_request_probes_from_the_last_match() {
        SteppedCore leader = SteppedCore.leader(TestNode.LIMITS);
        leader.propose(6);

        leader.step(new Input.PeerUnreachable(2));
        assertThat(leader.propose(6)).containsExactly("append 11+2");
        leader.step(new Input.PeerUnreachable(2));

        assertThat(leader.propose(6)).isEmpty();
    }

    @Test
    void a_delayed_rejection_does_not_repeat_entries_that_were_sent_again() {
        SteppedCore leader = SteppedCore.leader(limits(9, 1000, 100_000));
        leader.isDiskPaused = true;
        leader.propose(6);
        leader.propose(6);
        leader.propose(6);
        assertThat(leader.receive(rejected(12, 11))).containsExactly("append 11+3");
        assertThat(leader.receive(appendAccepted(2, 2, 11))).containsExactly("append 11+3");

        assertThat(leader.receive(rejected(13, 11))).isEmpty();
        assertThat(leader.propose(6)).containsExactly("append 14+1");
        assertThat(leader.receive(rejected(14, 11))).containsExactly("append 11+4");
    }

    @Test
    void a_rejection_leads_back_to_its_hint_and_a_repeated_one_nowhere() {
        SteppedCore leader = SteppedCore.leader(TestNode.LIMITS);
        leader.propose(6, 6, 6);

        assertThat(leader.receive(rejected(14, 13))).containsExactly("append 13+1");
        assertThat(leader.receive(rejected(14, 13))).isEmpty();
        assertThat(leader.receive(rejected(13, 13))).containsExactly("append 12+2");
        assertThat(leader.receive(rejected(12, 5))).containsExactly("append 11+3");
        assertThat(leader.receive(rejected(11, 5))).containsExactly("AckedIndexNotice");
    }

    @Test
    void released_entries_are_read_once_and_only_the_requested_ones_are_sent() {
        SteppedCore leader = withFullWindow(0);

        assertThat(leader.receive(appendAccepted(2, 2, 12))).containsExactly("read entries 13..13");
        assertThat(leader.step(new Input.EntriesRead(2, 12, List.of(entry(2, 12)))))
                .isEmpty();
        assertThat(leader.step(new Input.EntriesRead(9, 13, List.of()))).isEmpty();
        assertThat(leader.step(new Input.EntriesRead(2, 13, List.of(entry(2, 13)))))
                .containsExactly("append 12+1");
    }

    @Test
    void entries_that_the_follower_has_got_during_their_read_are_not_sent() {
        SteppedCore leader = withFullWindow(0);
        leader.receive(appendAccepted(2, 2, 12));
        leader.receive(appendAccepted(2, 2, 13));
        leader.propose(6);

        assertThat(leader.step(new Input.EntriesRead(2, 13, List.of(entry(2, 13)))))
                .containsExactly("append 13+1");
    }

    @ParameterizedTest
    @CsvSource({"1, 13", "2, 12"})
    void other_entries_than_those_of_the_log_lead_to_a_snapshot(long term, long index) {
        SteppedCore leader = withFullWindow(0);
        leader.receive(appendAccepted(2, 2, 12));

        assertThat(leader.step(new Input.EntriesRead(2, 13, List.of(entry(term, index)))))
                .containsExactly("read chunk 0@0");
    }
}
