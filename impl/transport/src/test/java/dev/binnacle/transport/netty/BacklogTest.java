package dev.binnacle.transport.netty;

import static org.assertj.core.api.Assertions.assertThat;

import dev.binnacle.transport.Backlog;
import org.junit.jupiter.api.Test;

class BacklogTest {
    private long nowNs;
    private final Backlog backlog = new Backlog(() -> nowNs, 5_000);

    /** Returns the time of the ping that follows the data. */
    private long sendAndWait(long durationMs) {
        long sentNs = nowNs;
        backlog.onPing(sentNs);
        nowNs += durationMs * 1_000_000;
        return sentNs;
    }

    @Test
    void after_a_connection_has_hung_nothing_overtakes_data_until_some_has_arrived() {
        sendAndWait(5_000);
        assertThat(backlog.isLate()).isTrue();
        backlog.onClosed();
        backlog.onPong(-1);

        long sentNs = sendAndWait(100);
        assertThat(backlog.isLate()).isFalse();

        backlog.onPong(sentNs);
        sendAndWait(100);
        assertThat(backlog.isLate()).isTrue();
    }

    @Test
    void a_slow_connection_that_breaks_has_not_hung() {
        sendAndWait(10_000);
        backlog.onPong(-1);
        backlog.onClosed();

        sendAndWait(100);

        assertThat(backlog.isLate()).isTrue();
    }
}
