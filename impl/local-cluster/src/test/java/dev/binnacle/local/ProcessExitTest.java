package dev.binnacle.local;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertTimeoutPreemptively;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ForkJoinPool;
import java.util.concurrent.Semaphore;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;

@Isolated("occupies the common pool")
class ProcessExitTest {
    private static final Duration TIMEOUT = Duration.ofSeconds(30);

    @Test
    void processes_are_ended_while_the_common_pool_is_busy(@TempDir Path temp) throws Exception {
        ManagedProcess killed = ManagedProcess.start(List.of("sleep", "60"), Map.of(), temp.resolve("log"));
        ManagedProcess stopped = ManagedProcess.start(List.of("sleep", "60"), Map.of(), temp.resolve("log"));
        int threadCount = ForkJoinPool.getCommonPoolParallelism();
        CountDownLatch busy = new CountDownLatch(threadCount);
        Semaphore released = new Semaphore(0);
        try {
            for (int i = 0; i < threadCount; i++) {
                ForkJoinPool.commonPool().execute(() -> {
                    busy.countDown();
                    released.acquireUninterruptibly();
                });
            }
            busy.await();

            assertTimeoutPreemptively(TIMEOUT, () -> {
                killed.kill();
                stopped.terminate(2 * TIMEOUT.toMillis());
                assertThat(ProcessExit.await(new ProcessBuilder("false").start()))
                        .isOne();
            });
        } finally {
            released.release(threadCount);
        }

        assertThat(List.of(killed, stopped)).noneMatch(ManagedProcess::isAlive);
    }

    @Test
    void an_interrupt_does_not_end_the_wait_and_stays_set() throws IOException {
        Process process = new ProcessBuilder("sh", "-c", "sleep 0.1; exit 3").start();
        Thread.currentThread().interrupt();

        int code = ProcessExit.await(process);

        assertThat(Thread.interrupted()).isTrue();
        assertThat(code).isEqualTo(3);
    }

    @Test
    void a_limited_wait_reports_a_process_that_still_runs() throws Exception {
        Process process = new ProcessBuilder("sleep", "60").start();
        try {
            assertThat(ProcessExit.await(process.toHandle(), Duration.ofMillis(5)))
                    .isFalse();
        } finally {
            process.destroyForcibly();
        }
    }
}
