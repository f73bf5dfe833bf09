package dev.binnacle.simulation.machine;

import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelPromise;
import io.netty.channel.DefaultChannelPromise;
import io.netty.channel.EventLoop;
import io.netty.channel.EventLoopGroup;
import io.netty.util.concurrent.Future;
import io.netty.util.concurrent.Ticker;
import java.util.concurrent.TimeUnit;

/** The thread of the shipped transport. */
final class SimulatedEventLoop extends SimulatedExecutor implements EventLoop {
    private final Ticker ticker;
    private boolean isAwaited;

    SimulatedEventLoop(SimulatedProcess process) {
        super(process, "peers");
        this.ticker = new Ticker() {
            private long lastNs = process.nowNs();

            @Override
            public long initialNanoTime() {
                return 0;
            }

            // No virtual time passes within a task, but the transport tells its pings apart by their times.
            @Override
            public long nanoTime() {
                lastNs = Math.max(lastNs + 1, process.nowNs());
                return lastNs;
            }

            @Override
            public void sleep(long delay, TimeUnit unit) {
                throw new UnsupportedOperationException("members do not sleep");
            }
        };
    }

    /** A transport waits for its thread when it starts and when it closes. Meanwhile, tasks run at once. */
    void setAwaited(boolean awaited) {
        isAwaited = awaited;
    }

    @Override
    public void execute(Runnable task) {
        super.execute(task);
        while (isAwaited && runNextTask()) {
            // Each task may add further ones.
        }
    }

    @Override
    public Ticker ticker() {
        return ticker;
    }

    @Override
    public EventLoopGroup parent() {
        return this;
    }

    @Override
    public EventLoop next() {
        return this;
    }

    @Override
    public ChannelFuture register(Channel channel) {
        return register(new DefaultChannelPromise(channel, this));
    }

    @Override
    public ChannelFuture register(ChannelPromise promise) {
        promise.channel().unsafe().register(this, promise);
        return promise;
    }

    @Override
    @SuppressWarnings("deprecation") // the interface still requires it
    public ChannelFuture register(Channel channel, ChannelPromise promise) {
        return register(promise);
    }

    /** Netty keeps each loop that has opened a connection in a static map until this completes, and a run with it. */
    @Override
    public Future<?> terminationFuture() {
        return newSucceededFuture(true);
    }

    @Override
    public Future<?> shutdownGracefully(long quietPeriod, long timeout, TimeUnit unit) {
        shutdown();
        return newSucceededFuture(true);
    }
}
