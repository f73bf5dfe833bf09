package dev.binnacle.etcd.service;

import static org.assertj.core.api.Assertions.assertThat;

import dev.binnacle.etcd.fixture.SteppedPool;
import dev.binnacle.etcd.fixture.TestServer;
import dev.binnacle.statemachine.metrics.MetricFactory;
import dev.binnacle.statemachine.request.RequestFailure;
import dev.binnacle.statemachine.request.ResponseCallback;
import dev.binnacle.store.Result;
import dev.binnacle.store.StoreResponse;
import dev.binnacle.store.command.Command;
import dev.binnacle.store.command.CommandCodec;
import dev.binnacle.store.command.TxnOp;
import io.netty.channel.embedded.EmbeddedChannel;
import io.prometheus.metrics.model.registry.PrometheusRegistry;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.Random;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class CommandRunnerTest {
    private static final StoreResponse DONE = new StoreResponse(1, new Result.Done());
    private static final Command SMALL = new Command.Compact(1);

    private final Queue<ResponseCallback<StoreResponse>> proposals = new ArrayDeque<>();
    private final List<String> outcomes = new ArrayList<>();
    private final EmbeddedChannel loop = new EmbeddedChannel();
    private long nowNs;
    private final CommandRunner runner = new CommandRunner(
            (command, callback) -> proposals.add(callback),
            1000,
            new RequestMetrics(new MetricFactory(new PrometheusRegistry())),
            new ServiceEnvironment(
                    loop.eventLoop(),
                    (_, _, _) -> new SteppedPool(),
                    () -> nowNs,
                    new Random(1),
                    TestServer.ampleMemory()));

    private void advance(Duration duration) {
        nowNs += duration.toNanos();
        loop.advanceTimeBy(duration.toNanos(), TimeUnit.NANOSECONDS);
        loop.runPendingTasks();
    }

    private void refuseAll() {
        while (!proposals.isEmpty()) {
            proposals.remove().fail(RequestFailure.TOO_MANY_REQUESTS);
        }
    }

    private void run(Command command, int requestBytes) {
        runner.run(command, requestBytes, (response, failure) -> outcomes.add(failure == null ? "ok" : failure.name()));
    }

    private static Command encodedIn(int sizeBytes) {
        Command command = new TxnOp.Put(new byte[1], new byte[sizeBytes - 8], 0, false, false, false);
        assertThat(CommandCodec.encode(command)).hasSize(sizeBytes);
        return command;
    }

    @Test
    void a_command_is_pending_until_it_has_its_outcome() {
        run(SMALL, 0);
        run(SMALL, 0);
        assertThat(runner.pendingCount()).isEqualTo(2);

        proposals.remove().succeed(DONE);
        assertThat(runner.pendingCount()).isOne();
        assertThat(runner.failedCount()).isZero();
        proposals.remove().fail(RequestFailure.TIMEOUT);

        assertThat(runner.pendingCount()).isZero();
        assertThat(runner.failedCount()).isOne();
        assertThat(outcomes).containsExactly("ok", "TIMEOUT");
    }

    @Test
    void the_limit_includes_what_etcd_puts_around_a_request() {
        run(SMALL, 983);
        assertThat(outcomes).isEmpty();

        run(SMALL, 984);

        assertThat(outcomes).containsExactly("REQUEST_TOO_LARGE");
        assertThat(proposals).hasSize(1);
        assertThat(runner.pendingCount()).isOne();
        assertThat(runner.failedCount()).isOne();
    }

    @Test
    void the_encoded_command_has_the_same_limit() {
        run(encodedIn(1000), 0);
        assertThat(outcomes).isEmpty();

        run(encodedIn(1001), 0);

        assertThat(outcomes).containsExactly("REQUEST_TOO_LARGE");
    }

    @Test
    void commands_that_the_log_refuses_are_proposed_again_as_quickly_as_others_complete() {
        loop.freezeTime();
        IntStream.range(0, 11).forEach(_ -> run(SMALL, 0));
        refuseAll();
        List<Integer> attemptCounts = new ArrayList<>();

        while (outcomes.size() < 11) {
            advance(Duration.ofMillis(RefusedCommands.INTERVAL_MS));
            attemptCounts.add(proposals.size());
            assertThat(proposals).isNotEmpty().allSatisfy(proposal -> proposal.succeed(DONE));
            proposals.clear();
        }

        assertThat(attemptCounts).containsExactly(1, 3, 7);
        assertThat(outcomes).containsOnly("ok");
    }

    @Test
    void a_log_that_stays_full_for_a_minute_refuses_the_client() {
        loop.freezeTime();
        run(SMALL, 0);
        refuseAll();
        advance(RefusedCommands.WAIT_MAX.minusSeconds(1));
        refuseAll();
        assertThat(outcomes).isEmpty();

        advance(Duration.ofSeconds(1));

        assertThat(proposals).isEmpty();
        assertThat(outcomes).containsExactly("TOO_MANY_REQUESTS");
    }

    @ParameterizedTest
    @EnumSource(mode = EnumSource.Mode.EXCLUDE, names = "TOO_MANY_REQUESTS")
    void a_command_that_fails_otherwise_may_have_had_an_effect_and_is_never_repeated(RequestFailure failure) {
        run(SMALL, 0);

        proposals.remove().fail(failure);
        advance(Duration.ofSeconds(1));

        assertThat(proposals).isEmpty();
        assertThat(outcomes).containsExactly(failure.name());
    }
}
