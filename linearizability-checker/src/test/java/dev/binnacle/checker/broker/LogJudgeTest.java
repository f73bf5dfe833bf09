package dev.binnacle.checker.broker;

import static dev.binnacle.checker.broker.Promise.Delivery.AT_LEAST_ONCE;
import static dev.binnacle.checker.broker.Promise.Delivery.EXACTLY_ONCE;
import static org.assertj.core.api.Assertions.assertThat;

import dev.binnacle.checker.broker.Promise.Delivery;
import dev.binnacle.checker.broker.Promise.Ordering;
import dev.binnacle.checker.report.Report;
import org.junit.jupiter.api.Test;

/** The borders of each rule, and the words of the verdicts. */
class LogJudgeTest {
    private final Script script = new Script();

    private Report judge(Delivery delivery) {
        return Script.judgeLog(script.history(), new Promise(delivery, Ordering.TOTAL), 2);
    }

    @Test
    void a_message_that_one_node_lacks_in_the_end_is_lost() {
        script.send("a", 0).send("b", 1);
        script.finallyAs(1).fetch(0, "0:a", "1:b").drained();
        script.finallyAs(2).fetch(0, "0:a").drained();

        assertThat(judge(AT_LEAST_ONCE).text())
                .contains("Lost: 1 message (b).", "at offset 1, but the drain by client 2");
    }

    @Test
    void a_message_that_was_fetched_must_stay_even_if_its_send_had_no_answer() {
        script.unanswered(Brokers.SEND, "a")
                .fetch(0, "0:a")
                .finallyAs(1)
                .fetch(0)
                .drained();

        assertThat(judge(AT_LEAST_ONCE).text()).contains("Lost: 1 message (a).");
    }

    @Test
    void a_send_without_an_answer_may_arrive_between_two_drains() {
        script.unanswered(Brokers.SEND, "a").finallyAs(1).fetch(0).drained();
        script.finallyAs(2).fetch(0, "0:a").drained();

        assertThat(Script.headings(judge(EXACTLY_ONCE))).isEmpty();
    }

    @Test
    void two_nodes_with_different_messages_at_one_offset_have_lost_them() {
        script.unanswered(Brokers.SEND, "a").unanswered(Brokers.SEND, "b");
        script.finallyAs(1).fetch(0, "0:a").drained();
        script.finallyAs(2).fetch(0, "0:b").drained();

        assertThat(judge(AT_LEAST_ONCE).text()).contains("Lost: 2 messages");
    }

    @Test
    void a_message_that_a_fetch_has_skipped_is_lost_although_the_log_has_it() {
        script.send("a", 0).send("b", 1).fetch(0, "1:b");
        script.finallyAs(1).fetch(0, "0:a", "1:b").drained();

        assertThat(judge(AT_LEAST_ONCE).text()).contains("Lost: 1 message (a).", "the offsets 0 to 1 without it");
    }

    @Test
    void a_drain_that_has_not_ended_shows_no_loss_and_no_pass() {
        script.send("a", 0).send("b", 1).finallyAs(1).fetch(0, "0:a");

        assertThat(judge(AT_LEAST_ONCE).text()).startsWith("UNDECIDED").contains("at only 0 of 2 nodes");
    }

    @Test
    void an_entry_is_a_duplicate_if_one_fetch_has_it_twice_but_not_if_two_fetches_have_it() {
        script.send("a", 0).send("b", 1).fetch(0, "0:a").fetch(0, "0:a", "1:b", "1:b");

        assertThat(judge(EXACTLY_ONCE).text()).contains("Duplicated: 1 message (b).");
    }

    @Test
    void two_messages_cannot_share_an_offset() {
        script.send("a", 0).send("b", 0).fetch(0, "0:a", "0:b");

        assertThat(judge(AT_LEAST_ONCE).text()).contains("Reordered: 1 message (b).");
    }

    @Test
    void a_late_copy_breaks_no_order() {
        script.send("a", 0).send("b", 1);
        script.finallyAs(1).fetch(0, "0:a", "1:b", "2:a").drained();

        assertThat(Script.headings(judge(AT_LEAST_ONCE))).isEmpty();
    }
}
