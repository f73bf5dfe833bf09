package dev.binnacle.replication.feature;

import static org.assertj.core.api.Assertions.assertThat;

import dev.binnacle.replication.feature.WaitHistory.Progress;
import dev.binnacle.statemachine.request.RequestWaits;
import org.junit.jupiter.api.Test;

class WaitHistoryTest {
    private static final long MS = 1_000_000;
    private static final long ORIGIN_NS = -7_000 * MS;

    private final WaitHistory waits = new WaitHistory();
    private long nowNs = ORIGIN_NS;

    private void tick(int count, Progress progress) {
        for (int i = 0; i < count; i++) {
            nowNs += 50 * MS;
            waits.onTick(nowNs, 0, progress);
        }
    }

    @Test
    void each_tick_counts_for_the_stage_in_which_an_entry_waits() {
        tick(2, new Progress(5, 4, 4, 4, true));
        long startNs = nowNs;

        tick(20, new Progress(5, 4, 4, 4, true));
        tick(6, new Progress(9, 5, 4, 4, true));
        tick(2, new Progress(9, 5, 5, 4, true));
        tick(1, new Progress(9, 9, 9, 9, false));

        assertThat(waits.since(startNs)).isEqualTo(new RequestWaits(1_000, 300, 100, 0));
        assertThat(waits.since(startNs + 600 * MS).diskMs()).isEqualTo(400);
    }

    @Test
    void a_busy_member_whose_entries_pass_within_a_tick_waits_for_nothing() {
        for (long index = 10; index < 500; index += 10) {
            tick(1, new Progress(index, index - 1, index - 2, index - 3, true));
        }

        assertThat(waits.since(ORIGIN_NS)).isEqualTo(RequestWaits.NONE);
    }

    @Test
    void a_request_that_has_no_entry_here_waits_for_the_peers() {
        tick(11, new Progress(4, 4, 4, 4, true));

        assertThat(waits.since(ORIGIN_NS)).isEqualTo(new RequestWaits(0, 500, 0, 0));
    }

    @Test
    void a_late_tick_is_a_pause_and_no_wait_for_the_disk_but_the_first_tick_is_neither() {
        waits.onTick(nowNs, 9_000 * MS, new Progress(5, 4, 4, 4, true));
        tick(1, new Progress(5, 4, 4, 4, true));
        long startNs = nowNs;

        waits.onTick(nowNs + 2_050 * MS, 2_000 * MS, new Progress(5, 4, 4, 4, true));

        assertThat(waits.since(startNs)).isEqualTo(new RequestWaits(50, 0, 0, 2_000));
        assertThat(waits.pausedNs()).isEqualTo(2_000 * MS);
        assertThat(waits.longestPauseNs(startNs)).isEqualTo(2_000 * MS);
        assertThat(waits.longestPauseNs(startNs + 2_050 * MS)).isZero();
    }
}
