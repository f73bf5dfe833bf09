package dev.binnacle.checker.broker;

import static dev.binnacle.checker.broker.Promise.Delivery.AT_LEAST_ONCE;
import static dev.binnacle.checker.broker.Promise.Delivery.AT_MOST_ONCE;
import static dev.binnacle.checker.broker.Promise.Delivery.EXACTLY_ONCE;
import static dev.binnacle.checker.broker.Promise.Ordering.NONE;
import static dev.binnacle.checker.broker.Promise.Ordering.PER_SENDER;
import static dev.binnacle.checker.broker.Promise.Ordering.TOTAL;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import dev.binnacle.checker.broker.Promise.Delivery;
import dev.binnacle.checker.broker.Promise.Ordering;
import org.junit.jupiter.api.Test;

/** The borders of each rule, and the words of the verdicts. */
class QueueJudgeTest {
    private final Script script = new Script();

    private String withAcks(Delivery delivery, Ordering ordering) {
        return Script.judgeQueue(script.traffic(10).drained().history(), new Promise(delivery, ordering), true, 1, 0)
                .text();
    }

    private String withoutAcks(Delivery delivery, Ordering ordering) {
        return Script.judgeQueue(script.traffic(10).drained().history(), new Promise(delivery, ordering), false, 1, 0)
                .text();
    }

    private String asItIs(Delivery delivery, int nodeCount) {
        return Script.judgeQueue(script.history(), new Promise(delivery, NONE), true, nodeCount, 0)
                .text();
    }

    @Test
    void a_receive_without_an_answer_excuses_no_loss_if_there_are_acks() {
        script.send("a").unanswered(Brokers.RECEIVE, null);

        assertThat(withAcks(AT_LEAST_ONCE, NONE))
                .startsWith("VIOLATION")
                .contains("Lost: 1 message (a).", "a was confirmed to client 0 (10 to 15), and never received.");
    }

    @Test
    void a_message_that_was_received_must_come_again_even_if_its_send_had_no_answer() {
        script.unanswered(Brokers.SEND, "a").receive("a");

        assertThat(withAcks(AT_LEAST_ONCE, NONE)).contains("was not acknowledged, and never came again");
    }

    @Test
    void a_send_or_an_ack_without_an_answer_may_have_happened_or_not() {
        script.unanswered(Brokers.SEND, "a").send("b").receive("b").unanswered(Brokers.ACK, "b");
        script.send("c").receive("c").unanswered(Brokers.ACK, "c").receive("c").ack("c");

        assertThat(withAcks(EXACTLY_ONCE, TOTAL)).startsWith("VALID");
    }

    @Test
    void a_receive_without_an_answer_excuses_a_missing_message_and_the_verdict_says_so() {
        script.send("a").unanswered(Brokers.RECEIVE, null);

        assertThat(withoutAcks(EXACTLY_ONCE, NONE))
                .startsWith("VALID")
                .contains("Not judged: 1 missing message, which receives without an answer may have taken");
    }

    @Test
    void a_receive_without_an_answer_excuses_only_one_message() {
        script.send("a").send("b").unanswered(Brokers.RECEIVE, null);

        assertThat(withoutAcks(EXACTLY_ONCE, NONE)).contains("Lost: 1 message", "or else as many of those above");
    }

    @Test
    void a_queue_does_not_pass_on_the_excuse_of_a_futile_receive() {
        script.send("a")
                .send("b")
                .unanswered(Brokers.RECEIVE, null)
                .unanswered(Brokers.RECEIVE, null)
                .traffic(10)
                .drained();

        assertThat(Script.judgeQueue(script.history(), new Promise(EXACTLY_ONCE, NONE), false, 1, 1)
                        .text())
                .startsWith("UNDECIDED")
                .contains("2 are missing or late, such as a, but only 1 receive without an answer");
    }

    @Test
    void a_receive_cannot_have_taken_a_message_that_was_overtaken_before_it_began() {
        script.send("a").send("b").receive("b").unanswered(Brokers.RECEIVE, null);

        assertThat(withoutAcks(EXACTLY_ONCE, TOTAL)).contains("Lost: 1 message (a).");
    }

    @Test
    void a_delivery_after_the_ack_is_a_duplicate() {
        script.send("a").receive("a").ack("a").receive("a");

        assertThat(withAcks(AT_MOST_ONCE, NONE)).contains("Duplicated: 1 message (a).", "and later received by");
    }

    @Test
    void a_delivery_that_overlaps_the_ack_is_no_duplicate() {
        script.send("a").receive("a").ack("a").overlapping().as(1).receive("a");

        assertThat(withAcks(EXACTLY_ONCE, NONE)).startsWith("VALID");
    }

    @Test
    void two_acks_that_succeed_are_a_duplicate() {
        script.send("a").receive("a").as(1).receive("a").ack("a").as(0).ack("a");

        assertThat(withAcks(EXACTLY_ONCE, NONE)).contains("Duplicated: 1 message (a).");
    }

    @Test
    void a_pass_counts_what_the_promise_allows() {
        script.send("a").receive("a").receive("a");

        assertThat(withoutAcks(AT_LEAST_ONCE, NONE))
                .contains("Messages: 11 sent, 11 confirmed, 11 delivered, 1 duplicated as the promise allows.");
    }

    @Test
    void messages_of_two_senders_may_swap_under_the_order_of_each_sender() {
        script.send("a").as(1).send("b").receive("b").receive("a");

        assertThat(withoutAcks(EXACTLY_ONCE, PER_SENDER)).startsWith("VALID");
    }

    @Test
    void messages_of_two_senders_may_not_swap_under_a_total_order() {
        script.send("a").as(1).send("b").receive("b").receive("a");

        assertThat(withoutAcks(EXACTLY_ONCE, TOTAL)).contains("Reordered: 1 message (a).", "before b, but that");
    }

    @Test
    void a_late_message_may_be_a_redelivery_after_a_receive_without_an_answer() {
        script.send("a").send("b").unanswered(Brokers.RECEIVE, null);
        script.receive("b").ack("b").receive("a").ack("a");

        assertThat(withAcks(EXACTLY_ONCE, TOTAL))
                .startsWith("VALID")
                .contains("Not judged: the order of 1 message,")
                .doesNotContain("missing");
    }

    @Test
    void a_late_message_is_no_redelivery_in_a_queue_that_never_redelivers() {
        script.send("a")
                .send("b")
                .unanswered(Brokers.RECEIVE, null)
                .receive("b")
                .receive("a");

        assertThat(withoutAcks(EXACTLY_ONCE, TOTAL)).contains("Reordered: 1 message (a).");
    }

    @Test
    void a_message_that_comes_before_its_send_is_invented() {
        script.receive("a").send("a").receive("x".repeat(1_000));

        assertThat(withoutAcks(AT_MOST_ONCE, NONE))
                .contains("Invented: 2 messages", "it was sent only later", "nobody has sent it")
                .doesNotContain("x".repeat(100));
    }

    @Test
    void without_a_drain_at_each_node_a_missing_message_is_neither_lost_nor_a_pass() {
        script.traffic(10).send("a").drained();

        assertThat(asItIs(AT_LEAST_ONCE, 2)).startsWith("UNDECIDED").contains("at only 1 of 2 nodes");
    }

    @Test
    void a_queue_that_delivers_almost_nothing_does_not_pass() {
        script.traffic(9).send("a").drained();

        assertThat(asItIs(AT_MOST_ONCE, 1)).startsWith("UNDECIDED").contains("a pass needs 10 delivered messages");
    }

    @Test
    void a_queue_that_drops_all_new_messages_after_a_fault_does_not_pass() {
        script.traffic(10).send("a").fault().send("b").receive("a").ack("a").drained();

        assertThat(asItIs(AT_MOST_ONCE, 1)).startsWith("UNDECIDED").contains("sent after the faults");
    }

    @Test
    void a_call_that_nothing_would_judge_is_refused() {
        script.unanswered("purge", null);

        assertThatIllegalArgumentException()
                .isThrownBy(() -> withAcks(EXACTLY_ONCE, NONE))
                .withMessageContaining("no function 'purge'");
    }
}
