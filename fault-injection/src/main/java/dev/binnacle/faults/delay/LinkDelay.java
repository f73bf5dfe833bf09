package dev.binnacle.faults.delay;

import dev.binnacle.local.FreePort;
import dev.binnacle.local.TcpRelay;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.LongAdder;
import java.util.concurrent.locks.LockSupport;

/** Relays in front of local ports, which hold all data back for half of a round trip in each direction. */
public final class LinkDelay implements AutoCloseable {
    private static final int BACKLOG = 100;

    private final long oneWayNs;
    private final List<TcpRelay> relays = new ArrayList<>();
    private final LongAdder count = new LongAdder();
    private final LongAdder totalNs = new LongAdder();

    public LinkDelay(long roundTripUs) {
        this.oneWayNs = TimeUnit.MICROSECONDS.toNanos(roundTripUs) / 2;
    }

    /** Returns the port through which callers reach {@code port} with the delay; without a delay, that port itself. */
    public int before(int port) throws IOException {
        if (oneWayNs == 0) {
            return port;
        }
        TcpRelay.Direction delayed = new TcpRelay.Direction(bytes -> {}, (sizeBytes, readNs) -> hold(readNs));
        TcpRelay relay = new TcpRelay(
                new ServerSocket(FreePort.next(), BACKLOG, InetAddress.getLoopbackAddress()),
                port,
                caller -> new TcpRelay.Route(delayed, delayed));
        relays.add(relay);
        return relay.port();
    }

    private boolean hold(long readNs) throws InterruptedException {
        while (System.nanoTime() - readNs < oneWayNs) {
            LockSupport.parkNanos(readNs + oneWayNs - System.nanoTime());
            if (Thread.interrupted()) {
                throw new InterruptedException();
            }
        }
        totalNs.add(System.nanoTime() - readNs);
        count.increment();
        return true;
    }

    /** The delays so far, each of one direction. */
    public AddedTime added() {
        return new AddedTime(count.sum(), TimeUnit.NANOSECONDS.toMicros(totalNs.sum()));
    }

    @Override
    public void close() throws IOException {
        for (TcpRelay relay : relays) {
            relay.close();
        }
    }
}
