package dev.binnacle.etcd.memory;

import java.time.Duration;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BooleanSupplier;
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
    private volatile ClientMemory.@Nullable Waiter waiter; // of the last wait
    // Set before this one is used.
    private @Nullable Reservation whole;
    private BooleanSupplier isExcused = () -> false;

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
        return extension.excusedWhile(isExcused);
    }

    /** The client does not count as stalled while it is busy with its other calls, which the event loop is asked. */
    public Reservation excusedWhile(BooleanSupplier isClientBusy) {
        isExcused = isClientBusy;
        return this;
    }

    public ClientConnection connection() {
        return connection;
    }

    public long sizeBytes() {
        return ownBytes.get() + reserveBytes.get();
    }

    public boolean tryAdd(long sizeBytes) {
        boolean isAdded = sizeBytes == 0 || tryTake(sizeBytes, false);
        releaseIfClosed();
        if (!isAdded) {
            memory.shortfalls.increment();
        }
        return isAdded;
    }

    /** As {@link #tryAdd}, for memory that is in use already and so cannot wait. It may exceed the share. */
    public boolean tryAddUsed(long sizeBytes) {
        if (tryAdd(sizeBytes)) {
            return true;
        }
        if (!memory.tryOverdraw(sizeBytes)) {
            return false;
        }
        ownBytes.addAndGet(sizeBytes);
        connection.add(memory.share, sizeBytes);
        releaseIfClosed();
        return true;
    }

    boolean tryTake(long sizeBytes, boolean hasTurn) {
        if (memory.tryTake(this, sizeBytes, ownBytes.get(), hasTurn)) {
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
     * Adds {@code sizeBytes} in the turn of its connection. What it holds must be released without this wait, or calls
     * could wait for each other. The waiting call must be counted elsewhere, because nothing here limits their number.
     *
     * @param onEnd short, on any thread; gets false if the call or the member has ended
     */
    public void await(long sizeBytes, Consumer<Boolean> onEnd) {
        ClientMemory.Waiter next = new ClientMemory.Waiter(this, sizeBytes, memory.clockNs.getAsLong(), onEnd);
        waiter = next;
        memory.await(next);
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
                    boolean isBusy = isExcused.getAsBoolean();
                    setWaitingForClient(isBusy);
                    if (!isBusy) {
                        memory.countStalled();
                        endCall.run();
                    }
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

    /** Releases what it holds beyond {@code sizeBytes}. */
    public void trimTo(long sizeBytes) {
        release(Math.max(0, sizeBytes() - sizeBytes));
    }

    /** Releases everything. It can be used again. */
    public void release() {
        setWaitingForClient(false);
        release(Long.MAX_VALUE);
    }

    /** The call has ended. Whatever another thread still adds is released at once. */
    public void close() {
        isClosed = true;
        ClientMemory.Waiter last = waiter;
        if (last != null) {
            waiter = null;
            memory.cancel(last);
        }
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
