package dev.binnacle.transport;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class BacklogLimitsTest {
    private long nowNs = 1_000_000_000_000L;
    private final Backlog backlog = new Backlog(() -> nowNs, 4_000);

    @Test
    void a_ping_follows_32_kibibytes_and_no_second_one_until_its_pong() {
        backlog.onWritten((32 << 10) - 1);
        assertThat(backlog.needsPing()).isFalse();
        backlog.onWritten(1);
        assertThat(backlog.needsPing()).isTrue();

        backlog.onPing(nowNs);
        backlog.onWritten(1 << 20);
        assertThat(backlog.onPong(nowNs - 1)).as("the pong of another ping").isFalse();
        assertThat(backlog.needsPing()).isFalse();

        assertThat(backlog.onPong(nowNs)).isTrue();
        assertThat(backlog.needsPing()).isTrue();
    }

    @ParameterizedTest
    @CsvSource({"19999999, 262143, false", "19999999, 262144, true", "20000000, 32767, false", "20000000, 32768, true"})
    void within_20_ms_of_an_answered_ping_the_next_one_waits_for_256_kibibytes(
            long elapsedNs, int writtenBytes, boolean needsPing) {
        backlog.onPing(nowNs);
        backlog.onPong(nowNs);

        nowNs += elapsedNs;
        backlog.onWritten(writtenBytes);

        assertThat(backlog.needsPing()).isEqualTo(needsPing);
    }

    @Test
    void a_ping_follows_each_chunk_of_a_snapshot_at_once() {
        backlog.onPing(nowNs);
        backlog.onPong(nowNs);

        backlog.onChunkWritten();

        assertThat(backlog.needsPing()).isTrue();
    }

    @Test
    void data_is_late_after_50_ms() {
        backlog.onPing(nowNs);

        nowNs += 50_000_000;
        assertThat(backlog.isLate()).isFalse();
        nowNs++;
        assertThat(backlog.isLate()).isTrue();
    }

    @ParameterizedTest
    @CsvSource({"3000000000, true", "3000000001, false"})
    void a_connection_has_hung_if_it_was_silent_for_more_than_three_quarters_of_its_timeout(
            long silenceNs, boolean isTrusted) {
        backlog.onPing(nowNs);
        nowNs += silenceNs;
        backlog.onClosed();

        backlog.onPing(nowNs);

        assertThat(backlog.isPending()).isEqualTo(isTrusted);
    }
}
