package dev.binnacle.raft.core;

import static dev.binnacle.raft.core.Messages.appendAccepted;
import static dev.binnacle.raft.core.Messages.appendRequest;
import static dev.binnacle.raft.core.Messages.entry;
import static dev.binnacle.raft.core.Messages.header;
import static org.assertj.core.api.Assertions.assertThat;

import dev.binnacle.raft.Message;
import dev.binnacle.raft.Output;
import dev.binnacle.raft.Output.Contradiction;
import dev.binnacle.raft.RaftStatus;
import dev.binnacle.raft.SnapshotMeta;
import java.util.List;
import org.junit.jupiter.api.Test;

/** These messages arise only after a disk has gone back in time. The core reports them, and goes on unchanged. */
class ImpossibleMessageTest {
    private static void assertRefused(SteppedCore core, Message message, Contradiction contradiction) {
        RaftStatus before = core.status();

        assertThat(core.receive(message))
                .containsExactly(new Output.ImpossibleMessage(message.header(), contradiction).toString());
        assertThat(core.status()).isEqualTo(before);
    }

    /** Follows member 2 in term 3, and has committed the entry 11 of term 2. */
    private static SteppedCore follower() {
        SteppedCore follower = SteppedCore.follower();
        follower.receive(appendRequest(3, 2, 1, 10, 11, entry(2, 11)));
        return follower;
    }

    private static Message chunk(long term, long from, long snapshotTerm) {
        return new Message.SnapshotChunk(
                header(term, from), new SnapshotMeta(11, snapshotTerm, SteppedCore.THREE), 0, new byte[1], true);
    }

    @Test
    void a_leader_counts_no_acknowledgement_beyond_its_log() {
        SteppedCore leader = SteppedCore.newLeader(TestNode.LIMITS, SteppedCore.THREE);

        assertRefused(leader, appendAccepted(2, 2, 12), Contradiction.ACKNOWLEDGEMENT_BEYOND_LOG);
        assertRefused(
                leader, new Message.SnapshotReply(header(2, 2), 12, 0, true), Contradiction.ACKNOWLEDGEMENT_BEYOND_LOG);
        leader.receive(appendAccepted(2, 3, 11));

        assertThat(leader.status().positions().commitIndex()).isEqualTo(11);
    }

    @Test
    void a_second_leader_of_a_term_is_not_followed() {
        assertRefused(SteppedCore.leader(TestNode.LIMITS), appendRequest(2, 3, 1, 10, 0), Contradiction.SECOND_LEADER);
        assertRefused(SteppedCore.leader(TestNode.LIMITS), chunk(2, 3, 2), Contradiction.SECOND_LEADER);
        assertRefused(follower(), appendRequest(3, 3, 2, 11, 12, entry(3, 12)), Contradiction.SECOND_LEADER);
        assertRefused(follower(), chunk(3, 3, 2), Contradiction.SECOND_LEADER);
    }

    @Test
    void a_leader_that_contradicts_a_committed_entry_gets_no_reply() {
        for (Message message : List.of(
                appendRequest(3, 2, 1, 10, 0, entry(3, 11)),
                appendRequest(3, 2, 3, 11, 0),
                appendRequest(3, 2, 3, 5, 0),
                chunk(3, 2, 3))) {
            assertRefused(follower(), message, Contradiction.COMMITTED_ENTRY_DIFFERS);
        }
    }

    @Test
    void the_vote_of_a_member_that_has_committed_another_entry_is_not_counted() {
        SteppedCore candidate = follower();
        candidate.tick(10);

        assertRefused(
                candidate,
                new Message.VoteReply(header(4, 2), true, false, 11, 1),
                Contradiction.COMMITTED_ENTRY_DIFFERS);
    }
}
