package dev.binnacle.etcd.memory;

import io.netty.handler.codec.http2.Http2CodecUtil;
import java.util.LinkedHashMap;
import java.util.SequencedMap;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;

/**
 * The HTTP/2 connections that may send a large request without asking, which saves a round trip. If all of them did
 * that while the share of requests is full, the bytes would still fit into {@link Share#WAITING}. So the places are
 * limited, and go to new connections and to those that have sent large requests lately. Thread-safe.
 */
public final class WideWindows {
    private static final int PLACE_COUNT_MIN = 4;

    /** A connection keeps its place so long after a large request. Otherwise busy ones would displace each other. */
    private static final long KEPT_NS = TimeUnit.SECONDS.toNanos(1);

    private final long heapBytes;
    private final int placeCount;
    private final ClientMemory requests;
    private final LongSupplier clockNs;

    // Guarded by this.
    private final SequencedMap<Holder, Long> keptUntilNs = new LinkedHashMap<>(); // without those that are leaving
    private int takenCount;

    /** A connection. */
    public interface Holder {
        /** Asks it to narrow its windows, and to call {@link #giveBack} when its client has confirmed that. */
        void askToLeave();
    }

    WideWindows(long heapBytes, ClientMemory requests, LongSupplier clockNs) {
        this.heapBytes = heapBytes;
        this.placeCount = (int) Math.max(PLACE_COUNT_MIN, heapBytes * 3 / 8 / connectionBytes());
        this.requests = requests;
        this.clockNs = clockNs;
    }

    /** The most that a connection sends before it hears of narrower windows. etcd lets it grow to the same limit. */
    public int connectionBytes() {
        return Math.clamp(heapBytes / 64, 4 << 20, 16 << 20);
    }

    /**
     * The window of each stream of a connection without a place. A client may send HTTP/2's default before it has read
     * the settings, and Python's httpx fails if these make its window negative.
     */
    public int usualStreamBytes() {
        return Math.clamp(heapBytes / 16_384, Http2CodecUtil.DEFAULT_WINDOW_SIZE, 256 << 10);
    }

    /** A place is free only a round trip after its holder was asked to leave, so a quarter of them is kept ready. */
    public synchronized boolean tryTake(Holder holder) {
        long nowNs = clockNs.getAsLong();
        while (keptUntilNs.size() >= placeCount * 3 / 4
                && keptUntilNs.firstEntry().getValue() - nowNs <= 0) {
            keptUntilNs.pollFirstEntry().getKey().askToLeave();
        }
        if (takenCount == placeCount || requests.hasWaiters()) {
            return false;
        }
        takenCount++;
        keptUntilNs.put(holder, nowNs);
        return true;
    }

    /** The holder has used its place. */
    public synchronized void keep(Holder holder) {
        if (keptUntilNs.containsKey(holder)) {
            keptUntilNs.putLast(holder, clockNs.getAsLong() + KEPT_NS);
        }
    }

    public synchronized void giveBack(Holder holder) {
        keptUntilNs.remove(holder);
        takenCount--;
    }
}
