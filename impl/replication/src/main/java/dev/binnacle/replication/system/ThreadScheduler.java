package dev.binnacle.replication.system;

import dev.binnacle.replication.runtime.Agent;
import dev.binnacle.replication.runtime.AgentRunner;
import dev.binnacle.replication.runtime.Scheduler;
import dev.binnacle.replication.runtime.WakeupSignal;
import io.netty.channel.SingleThreadIoEventLoop;
import io.netty.channel.local.LocalIoHandler;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/** Gives each agent and the timers a thread, and each other executor one while it has work. */
public final class ThreadScheduler implements Scheduler {
    private static final long IDLE_SECONDS_MAX = 10;

    @Override
    public AgentRunner newRunner(String name, WakeupSignal wakeupSignal, Consumer<Throwable> onFailure, Agent agent) {
        return new AgentThread(name, wakeupSignal, onFailure, agent);
    }

    @Override
    public ScheduledExecutorService newExecutor(String name) {
        ClassLoader classLoader = Thread.currentThread().getContextClassLoader();
        ThreadFactory threads = task -> {
            Thread thread = new Thread(task, name);
            thread.setDaemon(true);
            thread.setContextClassLoader(classLoader);
            return thread;
        };
        if (name.equals(TIMERS)) {
            // The queue of Netty's event loop is lock-free, and that of the JDK's executor is not.
            return new SingleThreadIoEventLoop(null, threads, LocalIoHandler.newFactory());
        }
        var executor = new ScheduledThreadPoolExecutor(1, threads);
        executor.setKeepAliveTime(IDLE_SECONDS_MAX, TimeUnit.SECONDS);
        executor.allowCoreThreadTimeOut(true);
        executor.setExecuteExistingDelayedTasksAfterShutdownPolicy(false);
        return executor;
    }
}
