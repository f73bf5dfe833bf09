package dev.binnacle.etcd.grpc;

import dev.binnacle.etcd.memory.Reservation;
import dev.binnacle.etcd.memory.Share;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * The way of one HTTP/2 stream to its handler: it waits for room for its request, and then for a place among the
 * running calls. Owned by the event loop.
 */
public final class Admission {
    /** A request up to this size counts with its call, and needs no room of its own. */
    static final int SMALL_BYTES_MAX = 1 << 10;

    private final OpenCalls calls;
    private final OpenCalls.Group group;
    private final OpenCalls.@Nullable Lane lane; // null for a lasting call
    private final int ownBytes;
    private @Nullable Caller caller;
    private int smallBytes;
    private @Nullable Reservation earlyBytes;
    private @Nullable Reservation room;
    private boolean awaitsRoom;
    private Stage stage = Stage.ARRIVING;

    /** The stream. */
    public interface Caller {
        /** A wait has ended. */
        void proceed();

        /** The client has stalled while others need the memory, or the member stops. */
        void refuse();
    }

    private enum Stage {
        ARRIVING,
        QUEUED,
        RUNNING,
        /** It counts only as an open stream. */
        RELEASED,
        CLOSED
    }

    Admission(OpenCalls calls, OpenCalls.Group group, OpenCalls.@Nullable Lane lane, int ownBytes) {
        this.calls = calls;
        this.group = group;
        this.lane = lane;
        this.ownBytes = ownBytes;
    }

    /** Precedes all other calls. */
    public void setCaller(Caller stream) {
        caller = stream;
    }

    private Caller caller() {
        return Objects.requireNonNull(caller);
    }

    boolean isLasting() {
        return lane == null;
    }

    boolean hasRoom() {
        return room != null && !awaitsRoom;
    }

    /** Whether the next request has room. If not, {@link Caller#proceed} follows when it has. */
    public boolean hasRoomFor(long sizeBytes) {
        if (room != null || sizeBytes <= SMALL_BYTES_MAX) {
            return !awaitsRoom;
        }
        Reservation wanted =
                calls.newReservation(Share.REQUESTS, caller()::refuse).excusedWhile(calls.windows::isClientSending);
        room = wanted;
        if (wanted.tryAdd(sizeBytes)) {
            calls.windows.onRoom(sizeBytes);
            return true;
        }
        awaitsRoom = true;
        calls.windows.onWait();
        wanted.await(sizeBytes, isReserved -> calls.inTurn(() -> onRoom(wanted, isReserved)));
        return false;
    }

    @SuppressWarnings("ReferenceEquality") // a later request has another reservation
    private void onRoom(Reservation wanted, boolean isReserved) {
        if (room != wanted) {
            return;
        }
        if (isReserved) {
            endWait();
            caller().proceed();
        } else {
            caller().refuse();
        }
    }

    private void endWait() {
        if (awaitsRoom) {
            awaitsRoom = false;
            calls.windows.onWaitEnded();
        }
    }

    /** The request has turned out to have this size. Returns false if it is larger than its room, and finds no more. */
    public boolean tryResizeRoom(long sizeBytes) {
        if (room == null && sizeBytes <= SMALL_BYTES_MAX) {
            return true;
        }
        if (room == null) {
            room = calls.newReservation(Share.REQUESTS, caller()::refuse);
        }
        room.trimTo(sizeBytes);
        return room.tryAddUsed(sizeBytes - room.sizeBytes());
    }

    void releaseRoom() {
        Reservation held = room;
        if (held != null) {
            room = null;
            held.close();
            endWait();
        }
    }

    /**
     * Counts what has arrived beyond the room, and returns false if there is no memory for that.
     *
     * @param sizeBytes all that the stream holds and its handler has not got
     * @param waitsForClient whether the next step is the client's
     */
    public boolean tryHold(long sizeBytes, boolean waitsForClient) {
        long restBytes = sizeBytes;
        if (room != null && !awaitsRoom) {
            room.setWaitingForClient(waitsForClient);
            restBytes = Math.max(0, sizeBytes - room.sizeBytes());
        }
        if (!isLasting() && !tryHoldSmall((int) Math.min(restBytes, SMALL_BYTES_MAX))) {
            return false;
        }
        restBytes = Math.max(0, restBytes - SMALL_BYTES_MAX);
        // The calls that wait must not end a stream, so it can also use the share in which it is counted itself.
        boolean isHeld = tryHoldIn(Share.WAITING, restBytes) || (isLasting() && tryHoldIn(Share.WATCHES, restBytes));
        if (earlyBytes != null) {
            earlyBytes.setWaitingForClient(waitsForClient && !awaitsRoom);
        }
        return isHeld;
    }

    private boolean tryHoldSmall(int sizeBytes) {
        if (sizeBytes < smallBytes) {
            group.release(smallBytes - sizeBytes);
        } else if (sizeBytes > smallBytes && !group.tryAdd(sizeBytes - smallBytes)) {
            return false;
        }
        smallBytes = sizeBytes;
        return true;
    }

    /** @param share counts the bytes, unless an earlier one still does; if that fails, none does */
    private boolean tryHoldIn(Share share, long sizeBytes) {
        if (sizeBytes > 0) {
            if (earlyBytes == null) {
                earlyBytes = calls.newReservation(share, caller()::refuse);
            }
            earlyBytes.trimTo(sizeBytes);
            if (earlyBytes.tryAdd(sizeBytes - earlyBytes.sizeBytes())) {
                return true;
            }
        }
        releaseEarlyBytes();
        return sizeBytes == 0;
    }

    private void releaseEarlyBytes() {
        if (earlyBytes != null) {
            earlyBytes.close();
            earlyBytes = null;
        }
    }

    /** Whether a call may run although its client has not finished, and could keep the place for ever. */
    boolean arePlacesAmple() {
        return stage != Stage.ARRIVING || !calls.isScarce(Share.CALLS);
    }

    /** Whether the handler may start. If not, {@link Caller#proceed} follows when it may. */
    public boolean mayRun() {
        if (stage == Stage.ARRIVING) {
            stage = lane == null || lane.tryEnter(this) ? Stage.RUNNING : Stage.QUEUED;
        }
        return stage == Stage.RUNNING;
    }

    void onPlace() {
        stage = Stage.RUNNING;
        caller().proceed();
    }

    /** The call is answered, so it needs no request any more. */
    void releaseRequests() {
        if (awaitsRoom || stage == Stage.QUEUED) {
            calls.countGivenUp();
        }
        releaseRoom();
        releaseEarlyBytes();
        if (lane != null && stage == Stage.QUEUED) {
            lane.cancel(this);
            stage = Stage.RELEASED;
        }
    }

    /** Frees all but the memory of the open stream. */
    public void release() {
        releaseRequests();
        if (lane != null && stage == Stage.RUNNING) {
            lane.leave();
        }
        stage = stage == Stage.CLOSED ? stage : Stage.RELEASED;
    }

    public void close() {
        if (stage != Stage.CLOSED) {
            release();
            stage = Stage.CLOSED;
            group.release(ownBytes + smallBytes);
        }
    }
}
