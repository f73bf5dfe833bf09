package dev.binnacle.checker.reference;

import static dev.binnacle.checker.Verdict.LINEARIZABLE;
import static dev.binnacle.checker.Verdict.UNDECIDED;
import static dev.binnacle.checker.Verdict.VIOLATION;
import static dev.binnacle.checker.reference.JepsenRuns.assertEachFile;
import static dev.binnacle.checker.reference.JepsenRuns.assertFiles;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import dev.binnacle.checker.CheckOptions;
import dev.binnacle.checker.Verdict;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Queues and logs as public tests of Jepsen and Maelstrom record them, in the notation of {@link JepsenRuns}. */
class RunsOfBrokersTest {
    private static final String THREE = "[0 enqueue 1 ok][0 enqueue 2 ok][0 enqueue 3 ok][1 dequeue nil ok 1]";
    private static final String SENT = "[0 send [[send k 7]] ok [[send k [0 7]]]][0 send [[send k 8]] ok"
            + " [[send k [2 8]]]][0 send [[send k 9]] ok [[send k [5 9]]]]";

    private static String withPromise(String promise, String run) throws IOException {
        return JepsenRuns.check(FileFormat.EDN, run, CheckOptions.defaults().withConsistency(promise))
                .text();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            [1 drain nil ok [3 1 2 3]]                                | LINEARIZABLE | 2 duplicated as the promise allows
            [1 drain nil ok [3]]                                      | VIOLATION    | Lost: 1 message (2).
            [1 drain nil ok [2 3 4]]                                  | VIOLATION    | Invented: 1 message (4).
            [0 enqueue 4 fail][1 drain nil ok [2 3 4]]                | LINEARIZABLE | although the enqueue had failed
            [2 enqueue 4 info][1 drain nil ok [2 3]]                  | LINEARIZABLE | 4 sent, 3 confirmed, 3 delivered
            [2 enqueue 4 info][0 enqueue 4 ok][1 drain nil ok [2 3 4]] | LINEARIZABLE | 4 sent, 4 confirmed
            [0 enqueue 3 ok][1 drain nil ok [2 3]]                    | VIOLATION    | received only 1 of 2 times
            [2 dequeue nil info][1 drain nil ok [3]]                  | VIOLATION    | which the model broker-queue accepts
            [2 drain nil fail nil closed][1 drain nil ok [3]]         | VIOLATION    | Lost: 1 message (2).
            [2 drain nil info][1 drain nil ok [3]]                    | UNDECIDED    | A drain has no response
            [2 drain nil info][1 drain nil ok [2 3]]                  | LINEARIZABLE | 3 delivered
            [1 drain nil ok [2 3]][0 enqueue 4 ok]                    | UNDECIDED    | End the run with a drain
            [1 dequeue nil ok][1 dequeue nil ok 2]                    | UNDECIDED    | End the run with a drain
            [1 dequeue nil ok 2][1 dequeue nil fail exhausted]        | VIOLATION    | Lost: 1 message (3).
            """)
    void total_queue_asks_that_each_confirmed_message_comes_out(String end, Verdict verdict, String text)
            throws IOException {
        assertEachFile("total-queue", THREE + end, verdict, text);
    }

    @Test
    void broker_queue_lets_a_dequeue_without_a_response_take_one_message() throws IOException {
        assertEachFile("broker-queue", THREE + "[2 dequeue nil info][1 drain nil ok [3]]", LINEARIZABLE, "1 missing");
        assertEachFile("broker-queue", THREE + "[2 dequeue nil info][1 drain nil ok []]", VIOLATION, "Lost: 1");
    }

    @ParameterizedTest
    @ValueSource(strings = {"queue", "unordered-queue", "total-queue", "broker-queue"})
    void a_drain_may_record_its_steps_as_dequeues(String model) throws IOException {
        String open = "[1 drain nil invoke]";
        String exhausted = "[1 drain nil only-ok exhausted]";
        String nested = open + "[1 dequeue nil ok 2]%s[1 dequeue nil fail]" + exhausted;
        String interleaved = open + "[1 dequeue nil only-ok 2]%s" + exhausted;

        assertEachFile(model, THREE + nested.formatted("[1 dequeue nil ok 3]"), LINEARIZABLE, "");
        assertEachFile(model, THREE + nested.formatted(""), VIOLATION, "");
        assertEachFile(model, THREE + interleaved.formatted(open + "[1 dequeue nil only-ok 3]"), LINEARIZABLE, "");
        assertEachFile(model, THREE + interleaved.formatted(""), VIOLATION, "");
    }

    @ParameterizedTest
    @ValueSource(strings = {"queue", "unordered-queue", "total-queue", "broker-queue"})
    void a_drain_that_returns_a_set_has_no_order(String model) throws IOException {
        assertFiles(List.of(FileFormat.EDN), model, THREE + "[1 drain nil ok #{3 2}]", LINEARIZABLE, "");
        assertFiles(List.of(FileFormat.EDN), model, THREE + "[1 drain nil ok #{3}]", VIOLATION, "");
    }

    @Test
    void a_promise_replaces_linearizability_and_also_holds_within_a_drain() throws IOException {
        String swapped = THREE + "[1 drain nil ok [3 2]]";
        String repeated = THREE + "[1 drain nil ok [2 3 2]]";

        assertThat(withPromise("exactly-once", swapped)).startsWith("VALID");
        assertThat(withPromise("at-least-once,per-sender", swapped)).contains("Reordered: 1 message (2).");
        assertThat(withPromise("at-least-once in total order", repeated)).startsWith("VALID");
        assertThat(withPromise("at-most-once", repeated)).contains("Duplicated: 1 message (2).");
        assertThat(withPromise("at-most-once,total", THREE)).startsWith("VALID");
    }

    @Test
    void a_promise_that_does_not_exist_is_refused_with_those_that_do() {
        CheckOptions options = CheckOptions.defaults().withModel("total-queue").withConsistency("serializable");

        assertThatIllegalArgumentException()
                .isThrownBy(() -> JepsenRuns.check(FileFormat.EDN, THREE, options))
                .withMessageContaining("name at-least-once, at-most-once or exactly-once");
    }

    @Test
    void each_key_is_a_queue_of_its_own() throws IOException {
        String run = "[0 enqueue [a 1] ok][0 enqueue [b 1] ok][0 drain [a nil] ok [a [1]]][0 drain [b nil] ok [b %s]]";

        assertEachFile("total-queue", run.formatted("[1]"), LINEARIZABLE, "2 delivered");
        assertEachFile("total-queue", run.formatted("[]"), VIOLATION, "Lost: 1 message ([b 1]).");
    }

    @Test
    void a_queue_that_fails_only_as_fifo_gets_a_hint_unless_the_model_is_named() throws IOException {
        String swapped = THREE + "[1 drain nil ok [3 2]]";
        CheckOptions inferred = CheckOptions.defaults();

        assertEachFile("", swapped, VIOLATION, "passes with --model unordered-queue");
        assertEachFile("", THREE + "[1 drain nil ok [1 2 3]]", VIOLATION, "passes with --model total-queue");
        assertThat(JepsenRuns.check(FileFormat.EDN, swapped, inferred.withModel("queue"))
                        .text())
                .doesNotContain("--model");
        assertThat(JepsenRuns.check(FileFormat.EDN, THREE + "[1 drain nil ok [3]]", inferred)
                        .text())
                .doesNotContain("--model");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            [1 dequeue nil fail exhausted]                         | VIOLATION
            [1 dequeue nil fail]                                   | UNDECIDED
            [1 dequeue nil fail nil no-message]                    | UNDECIDED
            [1 dequeue nil fail timeout]                           | LINEARIZABLE
            [1 dequeue nil fail nil [connection-refused "n1"]]     | LINEARIZABLE
            [1 dequeue nil fail nil odd][0 enqueue 4 fail nil odd] | LINEARIZABLE
            [1 dequeue nil fail][0 enqueue 4 fail]                 | LINEARIZABLE
            """)
    void a_failed_dequeue_of_unknown_meaning_must_pass_under_both_readings(String failure, Verdict verdict)
            throws IOException {
        assertEachFile("", THREE + failure + "[1 dequeue nil ok 2]", verdict, "");
        assertEachFile("", failure + THREE, LINEARIZABLE, "");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            [[0 7][2 8]]       | [[5 9]]        | LINEARIZABLE | 3 delivered
            [[0 7]]            | [[5 9]]        | VIOLATION    | Lost: 1 message ([k 8]).
            [[0 7][2 8]]       | []             | UNDECIDED    | 1 confirmed message, such as [k 9]
            [[0 7][2 8]]       | [[2 8][5 9]]   | VIOLATION    | after offset 2
            [[0 7][5 9][2 8]]  | []             | VIOLATION    | Reordered
            [[0 7][2 8][5 9]]  | [[6 7]]        | VIOLATION    | Duplicated: 1 message ([k 7]).
            [[0 7][2 8][5 9]]  | [[6 4]]        | VIOLATION    | Invented: 1 message ([k 4]).
            [[0 7][3 8]]       | [[5 9]]        | VIOLATION    | at offset 3 instead
            """)
    void two_polls_of_kafka_are_judged_as_fetches_of_a_log(String first, String second, Verdict verdict, String text)
            throws IOException {
        assertEachFile("", SENT + "[1 assign [k] ok]" + poll(1, first) + poll(1, second), verdict, text);
    }

    @Test
    void a_consumer_of_kafka_may_go_on_elsewhere_only_after_an_assignment() throws IOException {
        String run = SENT + poll(2, "[[0 7][2 8][5 9]]") + poll(1, "[[0 7]]") + "%s" + poll(1, "[[5 9]]");

        assertEachFile("kafka", run.formatted("[1 assign [k] ok]"), LINEARIZABLE, "");
        assertEachFile("kafka", run.formatted(""), VIOLATION, "got the offsets 1 to 5 without it");
    }

    @Test
    void two_messages_of_kafka_cannot_have_one_offset() throws IOException {
        String run = SENT + "[2 send [[send k 6]] info]" + poll(1, "[[0 7][2 8][5 9]]");

        assertEachFile("kafka", run + poll(3, "[[6 6]]"), LINEARIZABLE, "");
        assertEachFile("kafka", run + poll(3, "[[5 6]]"), VIOLATION, "Lost: ");
        assertEachFile("kafka", run + "[3 send [[send k 4]] ok [[send k [5 4]]]]", VIOLATION, "Lost: 1");
        assertEachFile("kafka", "[1 send [[send k 4]] ok [[send k [0 4]]]]", UNDECIDED, "no final read");
    }

    private static String poll(int client, String entries) {
        return "[" + client + " poll [[poll]] ok [[poll {k " + entries + "}]]]";
    }
}
