package dev.binnacle.spec.trace;

import static org.assertj.core.api.Assertions.assertThat;

import dev.binnacle.raft.Message;
import dev.binnacle.raft.UrgentMessages;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import org.junit.jupiter.api.Test;

class TraceMergerTest {
    @Test
    void a_received_message_without_a_sender_is_reported() {
        List<TraceLine> receiver = List.of(
                TraceLine.parse("m1:1", "1 tick = FOLLOWER 0 0 0 0 0"),
                TraceLine.parse("m1:2", "1 receive timeout-now 1 2 1 = FOLLOWER 0 0 0 0 0"));

        TraceMerger.MergedTrace merged = TraceMerger.merge(List.of(receiver));

        assertThat(merged.lines()).hasSize(1);
        assertThat(merged.unsentMessage()).startsWith("m1:2: receives a message that no line sends");
    }

    @Test
    void a_heartbeat_may_arrive_at_index_0_but_only_with_the_term_and_the_receiver_that_the_leader_gave_it() {
        assertThat(unsentAfterHeartbeat("3 1 2 0 0 - 8 4")).isEmpty();
        assertThat(unsentAfterHeartbeat("4 1 2 0 0 - 8 4")).isNotEmpty();
        assertThat(unsentAfterHeartbeat("3 1 5 0 0 - 8 4")).isNotEmpty();
        assertThat(unsentAfterHeartbeat("3 1 2 0 0 - 8 0")).isNotEmpty();
        assertThat(unsentAfterHeartbeat("3 1 2 0 0 - 0 0")).isNotEmpty();
    }

    @Test
    void the_heartbeat_that_the_transport_sends_ahead_has_a_sender() {
        var heartbeat = new Message.AppendRequest(new Message.Header(3, 1, 2), 9, 3, List.of(), 8, 4);
        var ahead = (Message.AppendRequest) Objects.requireNonNull(UrgentMessages.aheadOf(heartbeat));

        assertThat(unsentAfterHeartbeat(String.format(
                        Locale.ROOT,
                        "3 1 2 %d %d - %d %d",
                        ahead.previousIndex(),
                        ahead.previousTerm(),
                        ahead.commitIndex(),
                        ahead.readRound())))
                .isEmpty();
    }

    @Test
    void the_line_that_blocks_the_other_traces_is_reported() {
        List<TraceLine> waiting = List.of(TraceLine.parse("m1:1", "1 receive timeout-now 1 2 1 = FOLLOWER 0 0 0 0 0"));
        List<TraceLine> cause = List.of(
                TraceLine.parse("m2:1", "2 receive timeout-now 1 3 2 ; send timeout-now 1 2 1 = FOLLOWER 0 0 0 0 0"));

        assertThat(TraceMerger.merge(List.of(waiting, cause)).unsentMessage()).startsWith("m2:1:");
    }

    private static String unsentAfterHeartbeat(String received) {
        TraceLine sender = TraceLine.parse("m1:1", "1 tick ; send append-request 3 1 2 9 3 - 8 4 = LEADER 3 1 8 9 1");
        TraceLine receiver = TraceLine.parse("m2:1", "2 receive append-request " + received + " = FOLLOWER 3 1 0 0 1");
        return TraceMerger.merge(List.of(List.of(receiver), List.of(sender))).unsentMessage();
    }
}
