package dev.binnacle.replication.consensus.agent;

import static org.assertj.core.api.Assertions.assertThat;

import dev.binnacle.raft.Message;
import dev.binnacle.raft.Message.AppendReply;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class RepeatedReplyFilterTest {
    private static final Message.Header HEADER = new Message.Header(1, 2, 1);
    private static final Message ACKNOWLEDGEMENT = new AppendReply(HEADER, true, 7, 0, 0, 3);
    private static final long MS = 1_000_000;

    private final List<Message> sent = new ArrayList<>();
    private long nowNs = -40 * MS;
    private final RepeatedReplyFilter filter = new RepeatedReplyFilter(100, () -> nowNs, sent::add);

    @Test
    void the_same_acknowledgement_is_sent_once_in_each_twentieth_of_the_heartbeat_interval() {
        for (int elapsedMs = 0; elapsedMs <= 100; elapsedMs++) {
            filter.accept(ACKNOWLEDGEMENT);
            nowNs += MS;
        }

        assertThat(sent).hasSize(21);
    }

    @Test
    void an_acknowledgement_that_differs_in_anything_from_the_previous_one_is_sent() {
        List<Message> others = List.of(
                new AppendReply(new Message.Header(2, 2, 1), true, 7, 0, 0, 3),
                new AppendReply(HEADER, true, 8, 0, 0, 3),
                new AppendReply(HEADER, true, 7, AppendReply.WAITING_FOR_DISK, 0, 3),
                new AppendReply(HEADER, true, 7, 0, AppendReply.PROPOSALS_WAIT, 3),
                new AppendReply(HEADER, true, 7, 0, 0, 4));

        for (Message other : others) {
            filter.accept(ACKNOWLEDGEMENT);
            filter.accept(other);
        }

        assertThat(sent).hasSize(2 * others.size());
    }

    @Test
    void rejections_and_other_messages_are_never_dropped() {
        Message rejection = new AppendReply(HEADER, false, 7, 5, 1, 3);
        Message read = new Message.ReadIndexRequest(HEADER, 9);
        List<Message> messages = List.of(rejection, rejection, read, read);

        messages.forEach(filter);

        assertThat(sent).isEqualTo(messages);
    }
}
