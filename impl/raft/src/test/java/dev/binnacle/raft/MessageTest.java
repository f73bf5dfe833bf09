package dev.binnacle.raft;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

class MessageTest {
    private static final Message.Header HEADER = new Message.Header(1, 2, 3);

    @Test
    void the_size_of_a_message_is_that_of_its_payloads() {
        Entry entry = new Entry(1, 1, EntryKind.COMMAND, new byte[6]);
        SnapshotMeta meta = new SnapshotMeta(1, 1, Membership.EMPTY);
        ConfigurationChange change = new ConfigurationChange(ConfigurationChange.Kind.UPDATE, 1, new byte[5]);

        assertThat(List.<Message>of(
                        new Message.AppendRequest(HEADER, 0, 0, List.of(entry, entry), 0, 0),
                        new Message.SnapshotChunk(HEADER, meta, 9, new byte[4], false),
                        new Message.ForwardedProposals(HEADER, List.of(new byte[1], new byte[2])),
                        new Message.ForwardedChange(HEADER, change),
                        new Message.TimeoutNow(HEADER)))
                .map(Message::payloadBytes)
                .containsExactly(60L, 4L, 3L, 5L, 0L);
    }

    @Test
    void a_change_is_its_kind_its_member_and_its_context() {
        ConfigurationChange change = new ConfigurationChange(ConfigurationChange.Kind.REMOVE, 258, new byte[] {7});

        assertThat(change.encode()).containsExactly(3, 0, 0, 0, 0, 0, 0, 1, 2, 7);
        assertThat(ConfigurationChange.decode(change.encode()))
                .usingRecursiveComparison()
                .isEqualTo(change);
    }
}
