package dev.binnacle.faults.bench;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

class ClientLoadAttemptsTest {
    private int sentCount;

    private CompletableFuture<String> failTwice() {
        return ++sentCount <= 2
                ? CompletableFuture.failedFuture(new IOException("request timed out"))
                : CompletableFuture.completedFuture("written");
    }

    @Test
    void a_request_is_repeated_until_it_succeeds() {
        assertThat(ClientLoad.withAttempts(10, this::failTwice)).isCompletedWithValue("written");
        assertThat(sentCount).isEqualTo(3);
    }

    @Test
    void a_request_fails_with_its_last_attempt() {
        assertThat(ClientLoad.withAttempts(2, this::failTwice)).isCompletedExceptionally();
        assertThat(sentCount).isEqualTo(2);
    }
}
