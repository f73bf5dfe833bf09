package dev.binnacle.faults.bench;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

class WarmUpTest {
    @Test
    void it_ends_with_the_first_window_that_is_hardly_cheaper_than_the_one_before() throws Exception {
        Deque<Double> costs = new ArrayDeque<>(List.of(900.0, 600.0, 560.0, 540.0, 100.0));

        WarmUp.untilLevel(costs::remove);

        assertThat(costs).containsExactly(100.0);
    }

    @Test
    void a_store_that_never_gets_warm_is_not_measured() {
        AtomicInteger windowCount = new AtomicInteger();

        assertThatThrownBy(() -> WarmUp.untilLevel(() -> Math.pow(0.9, windowCount.incrementAndGet())))
                .hasMessageContaining("still falling after 20 windows");
    }
}
