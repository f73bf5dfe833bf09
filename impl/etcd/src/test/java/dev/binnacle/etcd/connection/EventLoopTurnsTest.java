package dev.binnacle.etcd.connection;

import static dev.binnacle.etcd.connection.EventLoopTurns.TURN_NS;
import static org.assertj.core.api.Assertions.assertThat;

import io.netty.channel.embedded.EmbeddedChannel;
import java.util.Iterator;
import java.util.List;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Each step writes its letter. A bar stands for the reading of the sockets, with which a round begins. */
class EventLoopTurnsTest {
    private final EmbeddedChannel loop = new EmbeddedChannel();
    private long nowNs;
    private final EventLoopTurns turns = new EventLoopTurns(loop.eventLoop(), () -> nowNs);
    private final StringBuilder seen = new StringBuilder();

    @BeforeEach
    void freezeTime() {
        loop.freezeTime();
    }

    private Executor output() {
        return turns.newOutputTurn(() -> false);
    }

    private Executor output(Runnable flush) {
        return turns.newOutputTurn(() -> {
            flush.run();
            return false;
        });
    }

    private void add(Executor turn, String letters, long eachNs) {
        letters.chars().forEach(letter -> turn.execute(() -> work((char) letter, eachNs)));
    }

    private void work(char letter, long durationNs) {
        seen.append(letter);
        nowNs += durationNs;
    }

    private void runRounds(int count, long otherWorkNs) {
        for (int i = 0; i < count; i++) {
            var _ = loop.eventLoop().schedule(() -> work('|', otherWorkNs), 0, TimeUnit.NANOSECONDS);
            loop.runPendingTasks();
        }
    }

    @Test
    void steps_run_in_their_order_and_end_the_round_after_each_turn() {
        add(output(), "abcde", TURN_NS / 2);

        runRounds(2, 0);

        assertThat(seen).hasToString("ab|cd|e");
    }

    @Test
    void a_connection_with_many_steps_gets_no_more_than_one_with_few() {
        add(output(), "aaaaaa", TURN_NS / 2);
        add(output(), "bbb", TURN_NS / 2);

        runRounds(3, 0);

        assertThat(seen).hasToString("aa|bb|aa|ba");
    }

    @Test
    void beside_much_other_work_the_turns_get_as_much_time_as_that() {
        add(output(), "abcdefgh", TURN_NS);

        runRounds(2, 3 * TURN_NS);

        assertThat(seen).hasToString("a|bcd|efg");
    }

    @Test
    void input_does_not_wait_for_the_output_of_other_connections_and_neither_lengthens_the_other() {
        "abcd".chars().forEach(letter -> add(output(), Character.toString(letter), TURN_NS));
        add(turns.newInputTurn(() -> {}), "1234", TURN_NS);

        runRounds(2, 0);

        assertThat(seen).hasToString("a1|b2|c3");
    }

    @Test
    void a_busy_connection_gets_as_much_time_as_a_crowd_of_brief_ones() {
        add(output(), "BBBBBB", TURN_NS);
        for (int count = 0; count < 6; count++) {
            Executor brief = output();
            brief.execute(() -> {
                work('c', TURN_NS / 2);
                loop.eventLoop().execute(() -> add(brief, "c", TURN_NS / 2));
            });
        }

        runRounds(7, 0);

        assertThat(seen.toString().replace("|", "")).startsWith("BcBccBccBccB");
    }

    @Test
    void a_connection_that_has_waited_for_its_client_does_not_wait_for_the_crowd_too() {
        Executor behind = turns.newOutputTurn(() -> true);
        add(behind, "B", TURN_NS / 2);
        for (int count = 0; count < 6; count++) {
            add(output(), "c", TURN_NS / 2);
        }
        loop.runPendingTasks();

        add(behind, "B", TURN_NS / 2);
        runRounds(4, 0);

        assertThat(seen.toString().replace("|", "")).isEqualTo("BccccBcc");
    }

    @Test
    void a_busy_connection_that_returns_in_each_round_gets_no_more_time_than_the_crowd() {
        Executor behind = turns.newOutputTurn(() -> true);
        add(behind, "B", 0);
        for (int count = 0; count < 100; count++) {
            add(output(), "c", TURN_NS / 8);
        }

        for (int count = 0; count < 8; count++) {
            add(behind, "B", TURN_NS * 3 / 4);
            runRounds(1, 0);
        }

        long busyCount = seen.chars().filter(letter -> letter == 'B').count();
        assertThat(seen.chars().filter(letter -> letter == 'c').count()).isGreaterThanOrEqualTo(6 * (busyCount - 3));
    }

    @Test
    void a_brief_turn_does_not_wait_for_all_busy_connections() {
        "abc".chars().forEach(letter -> add(output(), Character.toString(letter).repeat(5), TURN_NS));
        runRounds(6, 0);
        seen.setLength(0);

        add(output(), "1", TURN_NS);
        runRounds(2, 0);

        assertThat(seen.toString()).startsWith("|1");
    }

    @Test
    void a_connection_whose_flush_lets_it_send_more_keeps_its_turn() {
        Executor[] busy = new Executor[1];
        Iterator<String> unsent = List.of("B", "B", "").iterator();
        busy[0] = output(() -> add(busy[0], unsent.next(), TURN_NS / 4));
        add(busy[0], "B", TURN_NS / 4);
        add(output(), "c", TURN_NS / 8);

        loop.runPendingTasks();

        assertThat(seen).hasToString("BBBc");
    }

    @Test
    void the_flush_counts_as_a_part_of_the_turn() {
        add(output(() -> work('F', 2 * TURN_NS)), "a", TURN_NS);
        add(output(), "b", TURN_NS);

        runRounds(3, 0);

        assertThat(seen).hasToString("aF|||b");
    }

    @Test
    void the_steps_of_a_turn_share_one_flush() {
        add(output(() -> work('F', 0)), "abc", 0);

        loop.runPendingTasks();

        assertThat(seen).hasToString("abcF");
    }

    @Test
    void a_step_that_fails_does_not_stop_the_later_ones() {
        Executor turn = output();
        turn.execute(() -> {
            throw new IllegalStateException("planted");
        });
        add(turn, "a", 0);

        runRounds(1, 0);

        assertThat(seen).hasToString("a|");
    }
}
