package dev.binnacle.replication.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import dev.binnacle.replication.fake.LogLines;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.slf4j.LoggerFactory;
import org.slf4j.event.Level;

class ConditionLogTest {
    @RegisterExtension
    final LogLines lines = new LogLines(ConditionLogTest.class);

    private final ManualClock clock = new ManualClock(-1L << 50);
    private final ConditionLog log =
            new ConditionLog(LoggerFactory.getLogger(ConditionLogTest.class), Level.WARN, clock::nowNs);

    private void holdFor(int seconds, boolean holds) {
        for (int second = 0; second < seconds; second++) {
            log.update("key", holds, () -> "slow", "quick");
            clock.advanceMs(1_000);
        }
    }

    @Test
    void a_condition_has_a_line_when_it_begins_one_each_minute_and_one_when_it_ends() {
        holdFor(5, false);
        holdFor(121, true);
        holdFor(5, false);

        assertThat(lines.take()).containsExactly("WARN slow", "WARN slow", "WARN slow", "INFO quick");
    }

    @Test
    void a_condition_that_comes_and_goes_begins_once_in_ten_seconds() {
        for (int round = 0; round < 10; round++) {
            holdFor(1, true);
            holdFor(1, false);
        }

        assertThat(lines.take()).containsExactly("WARN slow", "INFO quick", "WARN slow", "INFO quick");
    }
}
