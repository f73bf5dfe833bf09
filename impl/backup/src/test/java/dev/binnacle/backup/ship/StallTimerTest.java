package dev.binnacle.backup.ship;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class StallTimerTest {
    private long nowMs = 1_000;
    private final StallTimer timer = new StallTimer(() -> nowMs);

    @Test
    void the_time_of_a_pause_does_not_count() {
        nowMs += 1;
        timer.pause();
        nowMs += 20;
        timer.resume();
        nowMs += 300;
        timer.resume();

        assertThat(timer.elapsedMs()).isEqualTo(301);
    }

    @Test
    void a_reset_forgets_the_time_and_ends_a_pause() {
        nowMs += 1;
        timer.pause();
        timer.reset();
        nowMs += 20;

        assertThat(timer.elapsedMs()).isEqualTo(20);
    }
}
