package dev.binnacle.etcd.memory;

import java.util.concurrent.atomic.AtomicLongArray;

/** The unit of fairness: connections take turns, and the reserves go to those that hold little. Thread-safe. */
public final class ClientConnection {
    private final AtomicLongArray heldBytes = new AtomicLongArray(Share.values().length);

    private final UsualRequest usualCall = new UsualRequest();
    private final UsualRequest usualWatch = new UsualRequest();
    private volatile boolean isClosed;
    private volatile boolean hasForeignRevision;

    /** All calls of this connection are abandoned from now on, including those that have yet to begin. */
    public void markClosed() {
        isClosed = true;
    }

    boolean isClosed() {
        return isClosed;
    }

    /** The client has watched from a revision of another history of this store. */
    public void markForeignRevision() {
        hasForeignRevision = true;
    }

    public boolean hasForeignRevision() {
        return hasForeignRevision;
    }

    public UsualRequest usualCall() {
        return usualCall;
    }

    public UsualRequest usualWatch() {
        return usualWatch;
    }

    public long heldBytes(Share share) {
        return heldBytes.get(share.ordinal());
    }

    void add(Share share, long sizeBytes) {
        heldBytes.addAndGet(share.ordinal(), sizeBytes);
    }
}
