package dev.binnacle.transport;

import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;

/**
 * Tells whether new frames on a connection would wait behind earlier ones. The buffers of the kernel and the network
 * hide that from the sender, so a ping follows each larger amount of data, and its pong shows that the data has
 * arrived. Owned by the event loop, except for {@link #isPending} and {@link #isLate}.
 *
 * <p>A pong that comes quickly shows a fast link. For a moment after it, only a much larger amount gets a ping, since
 * each ping costs both members a TLS record and a system call. A heartbeat or its reply follows soon, and takes along
 * the ping for what remains.
 *
 * <p>A link that loses large packets looks like a slow one until its connection times out. From then on no backlog
 * counts as late, until one has arrived: urgent messages would make the peer trust a link that carries no data.
 */
public final class Backlog {
    /** Less than this delays nothing for long, even at 1 Mbit/s. */
    private static final int BYTES_MIN = 32 << 10;

    private static final long PING_INTERVAL_NS = 20_000_000;

    /** A link that has carried {@link #BYTES_MIN} within that interval needs at most 160 ms for this. */
    private static final int BYTES_MAX = 256 << 10;

    /** Half of the default time between two heartbeats. */
    private static final long DELAY_NS_MAX = 50_000_000;

    private final LongSupplier clockNs;
    private final long silenceNsMax;
    private long heardNs;
    private volatile boolean hasHung;
    private long bytesSincePing;
    private volatile long pingNs;
    private volatile boolean isAwaitingPong;

    /** A receiver that still gets data sends a pong after half of {@code idleTimeoutMs} at the latest. */
    public Backlog(LongSupplier clockNs, int idleTimeoutMs) {
        this.clockNs = clockNs;
        this.silenceNsMax = TimeUnit.MILLISECONDS.toNanos(idleTimeoutMs) * 3 / 4;
        this.heardNs = clockNs.getAsLong();
        this.pingNs = heardNs - PING_INTERVAL_NS;
    }

    public void onWritten(int bytes) {
        bytesSincePing += bytes;
    }

    /** A ping follows each chunk of a snapshot, because even a small one can be too large for the link. */
    public void onChunkWritten() {
        bytesSincePing += BYTES_MAX;
    }

    public boolean needsPing() {
        return !isAwaitingPong
                && bytesSincePing >= BYTES_MIN
                && (bytesSincePing >= BYTES_MAX || clockNs.getAsLong() - pingNs >= PING_INTERVAL_NS);
    }

    public void onPing(long sentNs) {
        bytesSincePing = 0;
        pingNs = sentNs;
        isAwaitingPong = true;
    }

    /** Returns whether this is the pong that was awaited. */
    public boolean onPong(long sentNs) {
        heardNs = clockNs.getAsLong();
        boolean isAwaited = isAwaitingPong && sentNs == pingNs;
        if (isAwaited) {
            hasHung = false;
            isAwaitingPong = false;
        }
        return isAwaited;
    }

    public void onClosed() {
        if (isAwaitingPong && clockNs.getAsLong() - heardNs > silenceNsMax) {
            hasHung = true;
        }
        bytesSincePing = 0;
        isAwaitingPong = false;
    }

    /** Whether a connection has fallen silent with data on it, and no such amount has arrived since. */
    public boolean hasHung() {
        return hasHung;
    }

    /** Whether a larger amount of data is under way. */
    public boolean isPending() {
        return isAwaitingPong && !hasHung;
    }

    /** Whether that data takes long enough to delay heartbeats. */
    public boolean isLate() {
        return isPending() && clockNs.getAsLong() - pingNs > DELAY_NS_MAX;
    }
}
