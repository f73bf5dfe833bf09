package dev.binnacle.replication.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class TaskQueueTest {
    private final WakeupSignal signal = new WakeupSignal();
    private final TaskQueue<String> queue = new TaskQueue<>(2, signal);
    private final List<String> handled = new ArrayList<>();

    @Test
    void a_full_queue_refuses_offers_but_takes_the_work_of_the_member() {
        assertThat(List.of(queue.offer("a"), queue.offer("b"), queue.offer("c")))
                .containsExactly(true, true, false);
        queue.add("d");

        assertThat(queue.drain(handled::add, 2)).isEqualTo(2);
        assertThat(queue.isFull()).isFalse();
        assertThat(queue.drain(handled::add, 2)).isOne();
        assertThat(handled).containsExactly("a", "b", "d");
    }

    @Test
    void only_the_first_task_for_a_sleeping_agent_wakes_it() {
        signal.setWakeup(() -> handled.add("woken"));
        queue.add("a");
        signal.prepareToPark();

        queue.add("b");
        queue.add("c");

        assertThat(handled).containsExactly("woken");
    }
}
