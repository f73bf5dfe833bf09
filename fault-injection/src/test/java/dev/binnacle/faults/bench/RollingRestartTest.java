package dev.binnacle.faults.bench;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

class RollingRestartTest {
    private final List<Integer> attempts = new ArrayList<>();

    private CompletableFuture<String> writeAfterFailures(int failureCount) {
        return RollingRestart.untilSuccess(
                attempt -> {
                    attempts.add(attempt);
                    return attempt < failureCount
                            ? CompletableFuture.failedFuture(new IOException("down"))
                            : CompletableFuture.completedFuture("written");
                },
                0);
    }

    @Test
    void a_failed_write_is_repeated_until_it_succeeds() {
        assertThat(writeAfterFailures(2)).isCompletedWithValue("written");
        assertThat(attempts).containsExactly(0, 1, 2);
    }

    @Test
    void a_cluster_that_refuses_every_attempt_gets_no_figure() {
        CompletableFuture<Boolean> restarts = new CompletableFuture<>();

        assertThatThrownBy(() -> ClientLoad.pacedDuring(restarts, 1, 1_000, (client, number) -> {
                    restarts.complete(true);
                    return writeAfterFailures(Integer.MAX_VALUE);
                }))
                .hasMessageContaining("down");
        assertThat(attempts).hasSize(RollingRestart.ATTEMPT_COUNT_MAX);
    }
}
