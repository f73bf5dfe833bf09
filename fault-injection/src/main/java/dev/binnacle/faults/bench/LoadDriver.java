package dev.binnacle.faults.bench;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.locks.LockSupport;
import org.HdrHistogram.Histogram;

/**
 * Sends requests to one member for a given time, from one thread. A closed loop keeps a constant number of requests
 * pending on each connection. An open loop starts request {@code n} at {@code n / rate} and measures its latency from
 * that time even if it was sent later, so that a stall of the server counts for every request it delayed (no
 * coordinated omission).
 */
final class LoadDriver implements BenchConnection.ResponseListener {
    /** The time to wait for responses after the measured time. */
    private static final long DRAIN_TIMEOUT_NS = 1_000_000_000L;

    static final long LATENCY_MAX_US = 60_000_000;

    /** The target, the requests and the times of a load. */
    record LoadOptions(
            InetSocketAddress address,
            PreparedRequest request,
            int connections,
            LoadModel model,
            long warmUpNs,
            long measureNs) {}

    /**
     * A closed loop with {@code streams} pending requests on each connection, or an open loop if {@code
     * requestsPerSecond} is not 0.
     */
    record LoadModel(int streams, double requestsPerSecond) {
        boolean isOpen() {
            return requestsPerSecond > 0;
        }
    }

    private final LoadOptions options;
    private final long drainTimeoutNs;
    private final Selector selector;
    private final List<BenchConnection> connections = new ArrayList<>();
    private final Histogram latenciesUs = new Histogram(LATENCY_MAX_US, 3);

    private long beginNs;
    private long fromNs;
    private long toNs;
    private long nowNs;
    private long sent;
    private long ok;
    private long totalOk;
    private long failed;

    private LoadDriver(LoadOptions options, long drainTimeoutNs, Selector selector) {
        this.drainTimeoutNs = drainTimeoutNs;
        this.options = options;
        this.selector = selector;
    }

    /** Returns when the measured time is over and all responses have arrived or timed out. */
    static LoadResult run(LoadOptions options) throws IOException {
        return run(options, DRAIN_TIMEOUT_NS);
    }

    /** @param drainTimeoutNs how long to wait for responses after the end of the load */
    static LoadResult run(LoadOptions options, long drainTimeoutNs) throws IOException {
        try (Selector selector = Selector.open()) {
            return new LoadDriver(options, drainTimeoutNs, selector).run();
        }
    }

    private LoadResult run() throws IOException {
        Thread wakeupThread = null;
        try {
            for (int number = 0; number < options.connections(); number++) {
                connections.add(BenchConnection.open(options.address(), selector, options.request(), this));
            }
            beginNs = System.nanoTime();
            fromNs = beginNs + options.warmUpNs();
            toNs = fromNs + options.measureNs();
            if (options.model().isOpen()) {
                wakeupThread = startWakeupThread();
            }
            runUntil(toNs);
            if (options.model().isOpen()) {
                sendDueRequests(toNs - 1); // requests that became due during the last wait
            }
            drain();
            return new LoadResult(latenciesUs, ok, failed, options.measureNs(), totalOk);
        } finally {
            if (wakeupThread != null) {
                wakeupThread.interrupt();
            }
            for (BenchConnection connection : connections) {
                connection.close();
            }
        }
    }

    private void runUntil(long endNs) throws IOException {
        for (nowNs = System.nanoTime(); nowNs < endNs; nowNs = System.nanoTime()) {
            sendRequests(nowNs);
            receiveResponses(endNs);
        }
    }

    /** Sends the requests that are due (open loop) or that fill the connections (closed loop). */
    private void sendRequests(long untilNs) throws IOException {
        if (options.model().isOpen()) {
            sendDueRequests(untilNs);
        } else {
            for (BenchConnection connection : connections) {
                while (connection.outstanding() < options.model().streams() && connection.hasRoom()) {
                    connection.send(System.nanoTime(), sent++);
                }
            }
        }
        for (BenchConnection connection : connections) {
            connection.flush();
        }
    }

    private void sendDueRequests(long untilNs) {
        int busyConnections = 0;
        while (intendedNs(sent) <= untilNs && busyConnections < connections.size()) {
            BenchConnection connection = connections.get((int) ((sent + busyConnections) % connections.size()));
            if (connection.hasRoom()) {
                connection.send(intendedNs(sent), sent);
                sent++;
                busyConnections = 0;
            } else {
                busyConnections++;
            }
        }
    }

    private long intendedNs(long number) {
        return beginNs + (long) (number * 1e9 / options.model().requestsPerSecond());
    }

    private void receiveResponses(long endNs) throws IOException {
        long restMs = Math.max(1, (endNs - System.nanoTime()) / 1_000_000);
        selector.select(Math.min(restMs, options.model().isOpen() ? 1 : 100));
        for (SelectionKey key : selector.selectedKeys()) {
            BenchConnection connection = (BenchConnection) key.attachment();
            if (key.isValid() && key.isReadable()) {
                connection.receive();
            }
        }
        selector.selectedKeys().clear();
    }

    /**
     * Waits for pending responses. Requests without a response, and those that could not be sent, count as failed with
     * the time waited so far.
     */
    private void drain() throws IOException {
        long endNs = toNs + drainTimeoutNs;
        while (System.nanoTime() < endNs && connections.stream().anyMatch(each -> each.outstanding() > 0)) {
            for (BenchConnection connection : connections) {
                connection.flush();
            }
            receiveResponses(endNs);
        }
        for (BenchConnection connection : connections) {
            for (long startNs : connection.unansweredNs()) {
                addUnanswered(startNs);
            }
        }
        while (options.model().isOpen() && intendedNs(sent) < toNs) {
            addUnanswered(intendedNs(sent++));
        }
    }

    private void addUnanswered(long startNs) {
        if (startNs >= fromNs && (options.model().isOpen() || startNs < toNs)) {
            failed++;
            recordLatency(System.nanoTime() - startNs);
        }
    }

    @Override
    public void onResponse(BenchConnection connection, long startNs, boolean isOk) {
        long now = System.nanoTime();
        totalOk += isOk ? 1 : 0;
        if (now >= fromNs && now < toNs) {
            ok += isOk ? 1 : 0;
            failed += isOk ? 0 : 1;
        }
        boolean isMeasured = options.model().isOpen() ? startNs >= fromNs : now >= fromNs && now < toNs;
        if (isMeasured) {
            recordLatency(now - startNs);
        }
    }

    private void recordLatency(long latencyNs) {
        latenciesUs.recordValue(Math.min(LATENCY_MAX_US, Math.max(1, latencyNs / 1000)));
    }

    /** Wakes the selector when a request is due; the time-outs of the selector are too coarse. */
    private Thread startWakeupThread() {
        double perSecond = options.model().requestsPerSecond();
        long stepNs = Math.max(100_000L, (long) (1e9 / perSecond));
        Thread thread = new Thread(
                () -> {
                    long nextNs = beginNs;
                    while (!Thread.currentThread().isInterrupted() && selector.isOpen()) {
                        nextNs = Math.max(nextNs + stepNs, System.nanoTime());
                        LockSupport.parkNanos(nextNs - System.nanoTime());
                        selector.wakeup();
                    }
                },
                "metronome");
        thread.setDaemon(true);
        thread.start();
        return thread;
    }
}
