package dev.binnacle.etcd.memory;

import java.time.Duration;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * What one call holds of a share. It is added before the memory is taken, and released once that is free. Thread-safe.
 */
public final class Reservation {
    private final ClientMemory memory;
    private final ClientConnection connection;
    private final Executor eventLoop;
    private final Runnable endCall;
    private final AtomicLong ownBytes = new AtomicLong();
    private final AtomicLong reserveBytes = new AtomicLong();
    private volatile boolean isWaitingForClient;
    private volatile long sinceNs;
    private volatile boolean isClosed;
    private @Nullable Reservation whole; // set before this one is used

    Reservation(ClientMemory memory, ClientConnection connection, Executor eventLoop, Runnable endCall) {
        this.memory = memory;
        this.connection = connection;
        this.eventLoop = eventLoop;
        this.endCall = endCall;
    }

    /** Further memory of the same call in another share. Whenever that waits for the client, so does this one. */
    public Reservation extendInto(ClientMemory other, Runnable end) {
        Reservation extension = other.newReservation(connection, eventLoop, end);
        extension.whole = this;
        return extension;
    }

    public ClientConnection connection() {
        return connection;
    }

    public long sizeBytes() {
        return ownBytes.get() + reserveBytes.get();
    }

    public boolean tryAdd(long sizeBytes) {
        boolean isAdded = sizeBytes == 0 || tryTake(sizeBytes);
        releaseIfClosed();
        if (!isAdded) {
            memory.shortfalls.increment();
        }
        return isAdded;
    }

    /** Adds a part of a request, whose rest the client has still to send. */
    public boolean tryAddReceived(long sizeBytes) {
        boolean isAdded = tryAdd(sizeBytes);
        if (sizeBytes > 0) {
            setWaitingForClient(true);
        }
        return isAdded;
    }

    boolean tryTake(long sizeBytes) {
        if (memory.tryTake(sizeBytes, ownBytes.get(), connection)) {
            ownBytes.addAndGet(sizeBytes);
        } else if (memory.tryTakeReserve(sizeBytes, connection)) {
            reserveBytes.addAndGet(sizeBytes);
        } else {
            return false;
        }
        connection.add(memory.share, sizeBytes);
        return true;
    }

    /**
     * Adds {@code sizeBytes} in the turn of its connection. It must hold nothing, or calls could wait for each other.
     *
     * @param countMax of the calls that wait for this share
     * @param onEnd short, on any thread; gets false after a minute, if too many wait, or if call or member have ended
     */
    public void await(long sizeBytes, int countMax, Consumer<Boolean> onEnd) {
        memory.await(new ClientMemory.Waiter(this, sizeBytes, memory.clockNs.getAsLong(), onEnd), countMax);
    }

    /**
     * Says whether the next step is the client's or the member's. Only the client's time counts towards a stall. Each
     * call starts that time again, so it must follow each progress of the client.
     */
    public void setWaitingForClient(boolean waits) {
        if (waits && sizeBytes() > 0) {
            sinceNs = memory.clockNs.getAsLong();
            isWaitingForClient = true;
            memory.waitingForClients.add(this);
        } else if (isWaitingForClient) {
            isWaitingForClient = false;
            memory.waitingForClients.remove(this);
        }
        if (whole != null) {
            whole.setWaitingForClient(waits);
        }
    }

    public boolean isWaitingForClient() {
        return isWaitingForClient;
    }

    public boolean hasWaitedForClient(Duration duration) {
        return isWaitingForClient && memory.clockNs.getAsLong() - sinceNs >= duration.toNanos();
    }

    void endIfStalled() {
        try {
            eventLoop.execute(() -> {
                if (hasWaitedForClient(ClientMemory.STALL)) {
                    setWaitingForClient(false);
                    endCall.run();
                }
            });
        } catch (RejectedExecutionException e) {
            close(); // the server has closed all connections
        }
    }

    /** Releases at most what it holds. */
    public void release(long sizeBytes) {
        long ofReserve = subtract(reserveBytes, sizeBytes);
        long ofOwn = subtract(ownBytes, sizeBytes - ofReserve);
        if (ofOwn + ofReserve > 0) {
            connection.add(memory.share, -ofOwn - ofReserve);
            memory.giveBack(ofOwn, ofReserve);
        }
    }

    private static long subtract(AtomicLong bytes, long wanted) {
        return bytes.get() == 0 ? 0 : Math.min(wanted, bytes.getAndUpdate(held -> Math.max(0, held - wanted)));
    }

    /** Releases everything. It can be used again. */
    public void release() {
        setWaitingForClient(false);
        release(Long.MAX_VALUE);
    }

    /** The call has ended. Whatever another thread still adds is released at once. */
    public void close() {
        isClosed = true;
        release();
    }

    void releaseIfClosed() {
        if (isClosed) {
            release();
        }
    }

    /** Whether the call or its connection has ended, so that work for it can be dropped. */
    public boolean isAbandoned() {
        return isClosed || (whole != null && whole.isClosed) || connection.isClosed();
    }
}
