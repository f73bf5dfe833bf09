package dev.binnacle.simulation.machine;

import static dev.binnacle.simulation.machine.EventQueue.NS_PER_MS;
import static org.assertj.core.api.Assertions.assertThat;

import dev.binnacle.simulation.scenario.SimulationRandom;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class MachineSpeedTest {
    private static final long END_MS = 5_000;

    private final EventQueue events = new EventQueue();
    private final MachineSpeed speed = new MachineSpeed(events, new SimulationRandom(1));
    private long lastRunMs;
    private long longestWaitMs;

    @ParameterizedTest
    @ValueSource(ints = {1_500_000, 6_000_000})
    void with_a_tenth_of_a_core_large_copies_hold_another_thread_up_for_half_a_second_at_a_time(int sizeBytes) {
        speed.setCpuPercent(10);
        events.scheduleNs(0, () -> copy(sizeBytes));
        events.scheduleNs(0, this::runOtherThread);

        while (events.runNext(END_MS)) {}

        assertThat(Math.max(longestWaitMs, END_MS - lastRunMs)).isBetween(490L, 501L);
    }

    /** Takes each period at its very start. */
    private void copy(int sizeBytes) {
        if (speed.throttledNs() <= 0) {
            speed.onTask();
            speed.onCopied(sizeBytes);
        }
        events.scheduleNs(Math.max(speed.throttledNs(), 2 * NS_PER_MS), () -> copy(sizeBytes));
    }

    private void runOtherThread() {
        if (speed.throttledNs() <= 0) {
            longestWaitMs = Math.max(longestWaitMs, events.nowMs() - lastRunMs);
            lastRunMs = events.nowMs();
        }
        events.scheduleNs(NS_PER_MS / 3, this::runOtherThread);
    }
}
