package dev.binnacle.harness.zoo;

import dev.binnacle.harness.zoo.Packet.Kind;
import dev.binnacle.harness.zoo.Packet.Wire;
import java.io.IOException;
import java.util.BitSet;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantLock;

/** Measures a connection, for the defects that depend on its quality. Thread-safe. */
final class RoundTrips {
    /** TCP repeats a lost packet after 200 ms. */
    private static final long STALL_MS_MIN = 150;

    private static final int SMALL_REQUESTS = 5;
    private static final int LARGE_BITS = 32_000;
    private static final long SLOWER_MS = 300;
    private static final int SLOWER_IN_A_ROW = 3;

    private final Lock measuring = new ReentrantLock();
    private final Stalls stalls = new Stalls(STALL_MS_MIN);
    private final AtomicInteger slowerCount = new AtomicInteger();
    private final boolean watchesStalls;
    private final boolean watchesSizes;

    RoundTrips(boolean watchesStalls, boolean watchesSizes) {
        this.watchesStalls = watchesStalls;
        this.watchesSizes = watchesSizes;
    }

    boolean isWatching() {
        return watchesStalls || watchesSizes;
    }

    /** Returns at once while another thread measures, whose requests would hold up its own. */
    void measure(Wire wire) throws IOException {
        if (!measuring.tryLock()) {
            return;
        }
        try {
            for (int count = 0; watchesStalls && count < SMALL_REQUESTS; count++) {
                stalls.note(timeMs(wire, 0));
            }
            if (watchesSizes) {
                long smallMs = timeMs(wire, 0);
                slowerCount.set(timeMs(wire, LARGE_BITS) - smallMs > SLOWER_MS ? slowerCount.get() + 1 : 0);
            }
        } finally {
            measuring.unlock();
        }
    }

    private static long timeMs(Wire wire, int bits) throws IOException {
        BitSet padding = new BitSet();
        padding.set(bits);
        long startNs = System.nanoTime();
        wire.call(new Packet(Kind.HEARTBEAT, 0, padding));
        return (System.nanoTime() - startNs) / 1_000_000;
    }

    boolean areBad() {
        return stalls.areFrequent() || slowerCount.get() >= SLOWER_IN_A_ROW;
    }
}
