package dev.binnacle.replication.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** When the {@link EventLoopAgentRunner} runs its agent. */
class AgentSchedulingTest {
    private final ManualClock clock = new ManualClock(TimeUnit.DAYS.toNanos(1));
    private final ManualExecutor loop = new ManualExecutor(clock);
    private final WakeupSignal signal = new WakeupSignal();
    private final List<Throwable> failures = new ArrayList<>();
    private final ScriptedAgent agent = new ScriptedAgent();
    private final EventLoopAgentRunner runner = new EventLoopAgentRunner(loop, clock, signal, failures::add, agent);

    private final class ScriptedAgent implements Agent {
        final Deque<Integer> workCounts = new ArrayDeque<>();
        final List<Boolean> wasParked = new ArrayList<>();
        Duration idleTime = Duration.ofSeconds(10);
        Runnable closing = () -> {};

        @Override
        public int doWork() {
            wasParked.add(signal.isParked());
            return workCounts.isEmpty() ? 0 : workCounts.remove();
        }

        @Override
        public long idleNs(long nowNs) {
            return idleTime.toNanos();
        }

        @Override
        public void onClose() {
            closing.run();
        }
    }

    /** An idle turn looks for work twice. */
    private int idleTurnsWithin(long durationMs) {
        agent.wasParked.clear();
        clock.advanceMs(durationMs);
        return agent.wasParked.size() / 2;
    }

    private void wake() {
        signal.wake();
        clock.settle();
    }

    @BeforeEach
    void start() {
        runner.start();
        clock.settle();
    }

    @Test
    void an_agent_looks_for_work_once_more_after_it_has_said_that_it_sleeps() {
        assertThat(agent.wasParked).containsExactly(false, true);
        assertThat(signal.isParked()).isTrue();
    }

    /** Otherwise a producer would wake the loop for an agent that runs anyway. */
    @Test
    void an_agent_that_has_found_work_does_not_count_as_sleeping() {
        List<Boolean> isParkedBetweenTurns = new ArrayList<>();
        agent.workCounts.addAll(List.of(0, 1));

        signal.wake();
        loop.execute(() -> isParkedBetweenTurns.add(signal.isParked()));
        clock.settle();

        assertThat(isParkedBetweenTurns).containsExactly(false);
    }

    @Test
    void a_busy_agent_goes_on_without_being_woken() {
        agent.workCounts.addAll(List.of(1, 1, 0, 1, 1));
        agent.wasParked.clear();

        clock.advanceMs(10_000);

        assertThat(agent.wasParked).containsExactly(false, true, false, true, false, true);
    }

    @Test
    void after_each_fourth_turn_with_work_no_wake_up_can_go_ahead_of_the_sockets() {
        List<Boolean> isParkedAfterTurn = new ArrayList<>();

        for (int turn = 0; turn < 8; turn++) {
            agent.workCounts.add(1);
            signal.wake();
            loop.execute(() -> isParkedAfterTurn.add(signal.isParked()));
            clock.settle();
        }

        assertThat(isParkedAfterTurn).containsExactly(true, true, true, false, true, true, true, false);
    }

    @Test
    void wake_ups_add_no_timers() {
        wake();
        clock.advanceMs(1_000);
        wake();

        assertThat(idleTurnsWithin(8_999)).isZero();
        assertThat(idleTurnsWithin(1)).isOne();
        assertThat(idleTurnsWithin(9_999)).isZero();
        assertThat(idleTurnsWithin(1)).isOne();
    }

    @Test
    void an_earlier_deadline_gets_a_timer_and_the_later_one_starts_no_second_series() {
        agent.idleTime = Duration.ofSeconds(3);
        wake();

        assertThat(idleTurnsWithin(2_999)).isZero();
        assertThat(idleTurnsWithin(1)).isOne();
        assertThat(idleTurnsWithin(7_000)).isEqualTo(3);
        assertThat(idleTurnsWithin(30_000)).isEqualTo(10);
    }

    @Test
    void a_failure_to_close_is_reported_and_the_agent_has_ended_all_the_same() {
        agent.closing = () -> {
            throw new IllegalStateException("cannot close");
        };

        CompletionStage<Void> stopped = runner.stop();
        clock.settle();

        assertThat(stopped.toCompletableFuture()).isCompleted();
        assertThat(idleTurnsWithin(60_000)).isZero();
        assertThat(failures).map(Throwable::getMessage).containsExactly("cannot close");
    }

    @Test
    void a_wake_up_after_the_end_of_the_loop_is_dropped() {
        loop.shutdown();

        signal.wake();

        assertThat(idleTurnsWithin(1)).isZero();
    }

    @Test
    void an_agent_has_the_name_of_its_class_and_by_default_sleeps_until_it_is_woken() {
        Agent plain = () -> 0;

        assertThat(agent.roleName()).isEqualTo("ScriptedAgent");
        assertThat(plain.idleNs(0)).isEqualTo(Long.MAX_VALUE);
    }
}
