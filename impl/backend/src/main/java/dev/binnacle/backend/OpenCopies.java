package dev.binnacle.backend;

import java.io.IOException;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import java.util.function.LongSupplier;

/** The copies of a database that are being read. Thread-safe. */
final class OpenCopies {
    static final int COUNT_MAX = 32;

    private final LongSupplier clockNs;
    private final long idleNsMax;
    private final Set<EncodedCopy> copies = new HashSet<>();
    private boolean isClosed;

    /**
     * @param clockNs such as {@link System#nanoTime}
     * @param idleNsMax how long a copy may stay unread while the database changes
     */
    OpenCopies(LongSupplier clockNs, long idleNsMax) {
        this.clockNs = clockNs;
        this.idleNsMax = idleNsMax;
    }

    long nowNs() {
        return clockNs.getAsLong();
    }

    synchronized boolean isClosed() {
        return isClosed;
    }

    /** Opens a copy. Closes {@code state} if that fails. */
    EncodedCopy open(ReadSnapshot state, long sizeBytes, Function<ReadSnapshot, EncodedCopy.EncoderFactory> encoders)
            throws IOException {
        EncodedCopy copy = new EncodedCopy(state, sizeBytes, encoders.apply(state), this);
        if (!add(copy)) {
            copy.close();
            throw new IOException("cannot copy the database: " + COUNT_MAX
                    + " copies are already being read, or the member stops; try again later");
        }
        return copy;
    }

    private synchronized boolean add(EncodedCopy copy) {
        return !isClosed && copies.size() < COUNT_MAX && copies.add(copy);
    }

    synchronized void remove(EncodedCopy copy) {
        copies.remove(copy);
    }

    private synchronized List<EncodedCopy> all() {
        return List.copyOf(copies);
    }

    void closeIdle() {
        long sinceNs = nowNs() - idleNsMax;
        for (EncodedCopy copy : all()) {
            copy.closeIfIdle(
                    sinceNs,
                    "the copy of the database was not read for " + idleNsMax / 1_000_000 + " ms and was closed");
        }
    }

    /** Closes all copies and refuses new ones. */
    void close() {
        synchronized (this) {
            isClosed = true;
        }
        for (EncodedCopy copy : all()) {
            copy.abort("the member stops");
        }
    }
}
