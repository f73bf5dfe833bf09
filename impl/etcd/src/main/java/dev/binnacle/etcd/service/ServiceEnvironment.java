package dev.binnacle.etcd.service;

import dev.binnacle.etcd.memory.MemoryAccount;
import java.security.SecureRandom;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.LongSupplier;
import java.util.random.RandomGenerator;

/**
 * The time, threads, memory and random numbers that the services use. A simulation passes its own.
 *
 * @param timer runs short tasks after a delay
 * @param clockNs a monotonic clock
 * @param random thread-safe; tokens and salts depend on it being unpredictable
 */
public record ServiceEnvironment(
        ScheduledExecutorService timer,
        ThreadPools pools,
        LongSupplier clockNs,
        RandomGenerator random,
        MemoryAccount memory) {
    private static final long IDLE_SECONDS_MAX = 10;

    /** Creates threads for work that would delay an event loop. */
    @FunctionalInterface
    public interface ThreadPools {
        /** The pool rejects tasks while {@code waitingCountMax} of them wait. */
        ExecutorService create(String name, int threadCount, int waitingCountMax);
    }

    public static ServiceEnvironment ofSystem(ScheduledExecutorService timer, MemoryAccount memory) {
        return new ServiceEnvironment(timer, ServiceEnvironment::newPool, System::nanoTime, new SecureRandom(), memory);
    }

    private static ExecutorService newPool(String name, int threadCount, int waitingCountMax) {
        AtomicInteger number = new AtomicInteger();
        ThreadPoolExecutor pool = new ThreadPoolExecutor(
                threadCount,
                threadCount,
                IDLE_SECONDS_MAX,
                TimeUnit.SECONDS,
                new LinkedBlockingQueue<>(waitingCountMax),
                task -> {
                    Thread thread = new Thread(task, name + "-" + number.incrementAndGet());
                    thread.setDaemon(true);
                    return thread;
                });
        pool.allowCoreThreadTimeOut(true);
        return pool;
    }
}
