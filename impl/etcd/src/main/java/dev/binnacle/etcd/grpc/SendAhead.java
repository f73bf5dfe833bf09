package dev.binnacle.etcd.grpc;

import dev.binnacle.etcd.memory.ClientConnection;
import dev.binnacle.etcd.memory.ClientMemory;
import dev.binnacle.etcd.memory.Reservation;

/**
 * How far the streams of one connection may be ahead of their socket. Being far ahead saves system calls, and lets a
 * stream use its whole turn on a full link. But a client that stops reading keeps those responses in the heap, so only
 * one stream may always do it, and the others while memory is ample. Owned by the event loop.
 */
final class SendAhead {
    /** The memory of an open stream includes this much. */
    static final int NEAR_BYTES = 2 << 10;

    static final int FAR_BYTES = 32 << 10;

    private final ClientMemory share;
    private final Reservation memory;
    private int farCount;

    SendAhead(ClientMemory share, ClientConnection connection) {
        this.share = share;
        this.memory = share.newReservation(connection);
    }

    boolean tryGoFar() {
        boolean mayGo = farCount == 0 || (!share.isScarce() && memory.tryAdd(FAR_BYTES));
        farCount += mayGo ? 1 : 0;
        return mayGo;
    }

    void comeBack() {
        if (--farCount > 0) {
            memory.release(FAR_BYTES);
        }
    }
}
