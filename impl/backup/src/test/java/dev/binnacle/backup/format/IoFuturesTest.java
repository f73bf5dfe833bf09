package dev.binnacle.backup.format;

import static java.util.concurrent.CompletableFuture.failedFuture;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.util.concurrent.CompletionException;
import org.junit.jupiter.api.Test;

class IoFuturesTest {
    @Test
    void the_result_of_a_task_is_returned() throws IOException {
        assertThat(IoFutures.await(IoFutures.start(() -> "done", Runnable::run)))
                .isEqualTo("done");
    }

    @Test
    void the_exception_of_a_task_is_thrown_as_it_is_and_an_error_is_wrapped() {
        IOException expected = new IOException();
        RuntimeException unexpected = new IllegalStateException();
        IoFutures.Task<String> failing = () -> {
            throw expected;
        };

        assertThatThrownBy(() -> IoFutures.await(IoFutures.start(failing, Runnable::run)))
                .isSameAs(expected);
        assertThatThrownBy(() -> IoFutures.await(failedFuture(unexpected))).isSameAs(unexpected);
        assertThatThrownBy(() -> IoFutures.await(failedFuture(new AssertionError())))
                .isInstanceOf(CompletionException.class);
    }
}
