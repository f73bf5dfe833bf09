package dev.binnacle.transport.netty;

/**
 * Tells whether new frames on a connection would wait behind earlier ones. The buffers of the kernel and the network
 * hide that from the sender, so a ping follows each larger amount of data, and its pong shows that the data has
 * arrived. Owned by the event loop, except for {@link #isLate}.
 */
final class Backlog {
    /** Less than this delays nothing for long, even at 1 Mbit/s. */
    private static final int BYTES_MIN = 32 << 10;

    /** Half of the default time between two heartbeats. */
    private static final long DELAY_NS_MAX = 50_000_000;

    private long bytesSincePing;
    private volatile long pingNs;
    private volatile boolean isAwaitingPong;

    void onWritten(int bytes) {
        bytesSincePing += bytes;
    }

    boolean needsPing() {
        return !isAwaitingPong && bytesSincePing >= BYTES_MIN;
    }

    void onPing(long sentNs) {
        bytesSincePing = 0;
        pingNs = sentNs;
        isAwaitingPong = true;
    }

    /** Returns whether this is the pong that was awaited. */
    boolean onPong(long sentNs) {
        boolean isAwaited = isAwaitingPong && sentNs == pingNs;
        if (isAwaited) {
            isAwaitingPong = false;
        }
        return isAwaited;
    }

    void clear() {
        bytesSincePing = 0;
        isAwaitingPong = false;
    }

    /** Thread-safe. */
    boolean isLate() {
        return isAwaitingPong && System.nanoTime() - pingNs > DELAY_NS_MAX;
    }
}
