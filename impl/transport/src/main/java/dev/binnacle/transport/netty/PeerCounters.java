package dev.binnacle.transport.netty;

import dev.binnacle.transport.ConnectionFailure;
import dev.binnacle.transport.PeerStats;
import io.netty.util.concurrent.Ticker;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;

/** Counters for the connections to and from one member. Thread-safe. */
final class PeerCounters {
    private static final long NOT_CONNECTED = Long.MIN_VALUE;

    final AtomicLong sentBytes = new AtomicLong();
    final AtomicLong receivedBytes = new AtomicLong();
    final AtomicLong sendFailures = new AtomicLong();
    final AtomicLong receiveFailures = new AtomicLong();
    private final Ticker clock;
    private volatile long roundTripNs;
    private volatile long connectedSinceNs = NOT_CONNECTED;
    private volatile long pingSinceNs = NOT_CONNECTED;
    private volatile ConnectionFailure lastFailure = ConnectionFailure.NONE;

    PeerCounters(Ticker clock) {
        this.clock = clock;
    }

    void setConnected() {
        connectedSinceNs = clock.nanoTime();
    }

    void setDisconnected() {
        connectedSinceNs = NOT_CONNECTED;
        pingSinceNs = NOT_CONNECTED;
    }

    /** Only the oldest ping without a pong counts. */
    void onPing() {
        if (pingSinceNs == NOT_CONNECTED) {
            pingSinceNs = clock.nanoTime();
        }
    }

    void setLastFailure(ConnectionFailure failure) {
        lastFailure = failure;
    }

    void setRoundTrip(long newRoundTripNs) {
        roundTripNs = newRoundTripNs;
        pingSinceNs = NOT_CONNECTED;
    }

    PeerStats stats() {
        long sinceNs = connectedSinceNs;
        long connectedForMs = sinceNs == NOT_CONNECTED
                ? PeerStats.NOT_CONNECTED
                : TimeUnit.NANOSECONDS.toMillis(clock.nanoTime() - sinceNs);
        long pingNs = pingSinceNs;
        return new PeerStats(
                connectedForMs,
                sentBytes.get(),
                receivedBytes.get(),
                sendFailures.get(),
                receiveFailures.get(),
                roundTripNs,
                pingNs == NOT_CONNECTED ? 0 : clock.nanoTime() - pingNs,
                lastFailure);
    }
}
