package dev.binnacle.etcd.service;

import static org.assertj.core.api.Assertions.assertThat;

import dev.binnacle.etcd.fixture.TestServer;
import dev.binnacle.etcd.memory.Share;
import dev.binnacle.statemachine.metrics.MetricFactory;
import dev.binnacle.statemachine.request.RequestFailure;
import dev.binnacle.statemachine.request.ResponseCallback;
import dev.binnacle.store.Result;
import dev.binnacle.store.StoreResponse;
import dev.binnacle.store.command.Command;
import dev.binnacle.store.command.CommandCodec;
import dev.binnacle.store.command.TxnOp;
import io.prometheus.metrics.model.registry.PrometheusRegistry;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import org.junit.jupiter.api.Test;

class CommandRunnerTest {
    private static final StoreResponse DONE = new StoreResponse(1, new Result.Done());
    private static final Command SMALL = new Command.Compact(1);

    private final Queue<ResponseCallback<StoreResponse>> proposals = new ArrayDeque<>();
    private final List<String> outcomes = new ArrayList<>();
    private final CommandRunner runner = new CommandRunner(
            (command, callback) -> proposals.add(callback),
            1000,
            new RequestMetrics(new MetricFactory(new PrometheusRegistry())),
            TestServer.ampleMemory().of(Share.WRITES));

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
}
