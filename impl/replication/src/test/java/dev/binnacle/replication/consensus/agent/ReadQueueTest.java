package dev.binnacle.replication.consensus.agent;

import static org.assertj.core.api.Assertions.assertThat;

import dev.binnacle.raft.Input;
import dev.binnacle.raft.Output;
import dev.binnacle.replication.consensus.ReadRequest;
import dev.binnacle.replication.runtime.ManualClock;
import dev.binnacle.replication.runtime.WaitingList;
import dev.binnacle.statemachine.request.RequestFailure;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

class ReadQueueTest {
    private static final Duration TIMEOUT = Duration.ofSeconds(7);

    private final ManualClock clock = new ManualClock();
    private final ReadQueue queue = new ReadQueue(clock.timers(), 2);
    private final List<RequestFailure> failures = new ArrayList<>();

    private ReadRequest read() {
        ReadRequest request =
                new ReadRequest((view, failure) -> failures.add(failure), clock.nowNs() + TIMEOUT.toNanos());
        queue.add(request);
        return request;
    }

    private Input.@Nullable ReadRequested roundAfter(Duration pause) {
        clock.advance(pause);
        queue.retryStale(clock.nowNs());
        return queue.startRound(clock.nowNs());
    }

    private List<ReadRequest> servedBy(Input.@Nullable ReadRequested round) {
        var result = new Output.ServeRead(Objects.requireNonNull(round).readId(), 1);
        return queue.removeCoveredBy(queue.gate().onResult(result));
    }

    @Test
    void a_round_serves_no_read_that_arrived_after_it_began() {
        ReadRequest early = read();
        var first = roundAfter(Duration.ZERO);
        ReadRequest late = read();
        var second = roundAfter(Duration.ZERO);

        assertThat(servedBy(first)).containsExactly(early);
        assertThat(servedBy(second)).containsExactly(late);
    }

    @Test
    void a_round_without_a_result_is_repeated_after_half_a_second() {
        ReadRequest request = read();
        var lost = roundAfter(Duration.ZERO);

        assertThat(roundAfter(Duration.ofMillis(499))).isNull();
        assertThat(servedBy(roundAfter(Duration.ofMillis(1)))).containsExactly(request);
        assertThat(servedBy(lost)).isEmpty();
        assertThat(roundAfter(TIMEOUT)).isNull();
    }

    @Test
    void reads_are_limited_in_number_and_time_out_without_the_consensus_thread() {
        read();
        read();
        read();
        clock.advance(TIMEOUT.plus(WaitingList.CHECK_INTERVAL));

        assertThat(failures)
                .containsExactly(RequestFailure.TOO_MANY_REQUESTS, RequestFailure.TIMEOUT, RequestFailure.TIMEOUT);
    }
}
