package dev.binnacle.etcd.service;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.binnacle.etcd.fixture.TestServer;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.Semaphore;
import java.util.concurrent.ThreadPoolExecutor;
import org.junit.jupiter.api.Test;

class ServiceEnvironmentTest {
    private final ServiceEnvironment environment =
            ServiceEnvironment.ofSystem(new ScheduledThreadPoolExecutor(0), TestServer.ampleMemory());

    @Test
    void the_threads_of_a_pool_have_its_name_and_keep_no_process_alive() throws Exception {
        ExecutorService pool = environment.pools().create("reader", 1, 1);
        try {
            Thread thread = pool.submit(Thread::currentThread).get();

            assertThat(thread.getName()).isEqualTo("reader-1");
            assertThat(thread.isDaemon()).isTrue();
            assertThat(((ThreadPoolExecutor) pool).allowsCoreThreadTimeOut()).isTrue();
        } finally {
            pool.shutdown();
        }
    }

    @Test
    void a_pool_rejects_tasks_beyond_those_that_may_wait() {
        ExecutorService pool = environment.pools().create("reader", 1, 1);
        Semaphore mayEnd = new Semaphore(0);
        try {
            pool.execute(mayEnd::acquireUninterruptibly);
            pool.execute(() -> {});

            assertThatThrownBy(() -> pool.execute(() -> {})).isInstanceOf(RejectedExecutionException.class);
        } finally {
            mayEnd.release();
            pool.shutdown();
        }
    }
}
