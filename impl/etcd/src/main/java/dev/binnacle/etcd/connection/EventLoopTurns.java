package dev.binnacle.etcd.connection;

import io.netty.util.concurrent.EventExecutor;
import java.util.concurrent.Executor;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;

/**
 * Shares an event loop among its connections. Work that a client can make arbitrarily long is cut into steps, which
 * run in the turns of its connection. Input and output have a {@link TurnQueue} each, so that a request does not wait
 * for the events of a thousand other connections. Owned by the event loop.
 */
public final class EventLoopTurns {
    /** A turn has at least one step, and begins no further one after this time. */
    public static final long TURN_NS = 2_000_000;

    final EventExecutor eventLoop;
    private final LongSupplier clockNs;
    private final TurnQueue input = new TurnQueue(this);
    private final TurnQueue output = new TurnQueue(this);
    private long allTurnsNs;

    public EventLoopTurns(EventExecutor eventLoop, LongSupplier clockNs) {
        this.eventLoop = eventLoop;
        this.clockNs = clockNs;
    }

    TurnQueue.Turn newInputTurn(Runnable flush) {
        return input.new Turn(() -> {
            flush.run();
            return false;
        });
    }

    /**
     * For one connection.
     *
     * @param flush returns whether output still waits for the client
     */
    public Executor newOutputTurn(BooleanSupplier flush) {
        return output.new Turn(flush);
    }

    long nowNs() {
        return clockNs.getAsLong();
    }

    /** Returns the duration of the steps that have just run. */
    long countSince(long startNs) {
        long durationNs = nowNs() - startNs;
        allTurnsNs += durationNs;
        return durationNs;
    }

    /** A clock that stands still during turns. */
    long otherWorkNs() {
        return nowNs() - allTurnsNs;
    }
}
