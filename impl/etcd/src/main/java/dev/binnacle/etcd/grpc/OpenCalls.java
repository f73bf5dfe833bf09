package dev.binnacle.etcd.grpc;

import dev.binnacle.etcd.http2.ReceiveWindows;
import dev.binnacle.etcd.memory.ClientConnection;
import dev.binnacle.etcd.memory.ClientMemory;
import dev.binnacle.etcd.memory.MemoryAccount;
import dev.binnacle.etcd.memory.Reservation;
import dev.binnacle.etcd.memory.Share;
import dev.binnacle.etcd.refusal.Refusal;
import io.grpc.MethodDescriptor;
import io.grpc.Status;
import io.netty.util.AsciiString;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.SequencedSet;
import java.util.Set;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The memory of the open calls of one HTTP/2 connection. Calls that last for as long as their client wants are counted
 * apart, so that they never take the room of a get or a put. Owned by the event loop.
 */
public final class OpenCalls {
    /** Estimated for a call with a deadline that waits to run, without its metadata and its request. */
    static final int WAITING_BYTES = 768;

    /** What the handler of a call adds to that. */
    static final int RUNNING_BYTES = 1_536;

    /** Measured for a running stream with a deadline, without its metadata. */
    public static final int STREAM_BYTES = 2 << 10;

    /** So much is part of the connection, so that its few calls go on whatever other connections hold. */
    private static final int UNCOUNTED_BYTES = 8 << 10;

    /** So many waiting calls start in one step of a turn. */
    private static final int STEP_COUNT_MAX = 8;

    private static final Logger LOG = LoggerFactory.getLogger(OpenCalls.class);
    private static final String WATCH = "etcdserverpb.Watch/Watch";
    private static final AsciiString WATCH_PATH = AsciiString.of("/" + WATCH);
    private static final Set<String> LASTING = Set.of(
            WATCH,
            "etcdserverpb.Lease/LeaseKeepAlive",
            "v3lockpb.Lock/Lock",
            "v3electionpb.Election/Campaign",
            "v3electionpb.Election/Observe",
            "grpc.health.v1.Health/Watch");

    final ReceiveWindows windows;
    private final MemoryAccount memory;
    private final CallOrigin origin;
    private final Executor inputTurn;
    private final Group watches;
    private final Group lasting;
    private final Group others;
    private final Map<String, Lane> lanes = HashMap.newHashMap(0);

    public OpenCalls(MemoryAccount memory, CallOrigin origin, Executor inputTurn, ReceiveWindows windows) {
        this.memory = memory;
        this.origin = origin;
        this.inputTurn = inputTurn;
        this.windows = windows;
        this.watches = new Group(memory.of(Share.WATCHES), origin.connection());
        this.lasting = new Group(memory.of(Share.WATCHES), origin.connection());
        this.others = new Group(memory.of(Share.WAITING), origin.connection());
    }

    /** Whether the calls of this method stay as long as their clients want. */
    public static boolean isLasting(MethodDescriptor<?, ?> method) {
        return LASTING.contains(method.getFullMethodName());
    }

    static boolean isWatch(@Nullable CharSequence path) {
        return WATCH_PATH.contentEquals(path);
    }

    /** Returns null if there is no memory for the call, not even to wait. */
    @Nullable
    Admission tryOpen(MethodDescriptor<?, ?> method, int metadataBytes) {
        if (!isLasting(method)) {
            return tryOpen(method.getFullMethodName(), WAITING_BYTES + metadataBytes);
        }
        Group group = method.getFullMethodName().equals(WATCH) ? watches : lasting;
        int sizeBytes = STREAM_BYTES + metadataBytes;
        return group.tryAdd(sizeBytes) ? new Admission(this, group, null, sizeBytes) : null;
    }

    /**
     * As above, for a call that ends by itself.
     *
     * @param kind one of a few names; the calls of a kind start in their order, and do not wait for other kinds
     */
    public @Nullable Admission tryOpen(String kind, int sizeBytes) {
        return others.tryAdd(sizeBytes)
                ? new Admission(this, others, lanes.computeIfAbsent(kind, _ -> new Lane()), sizeBytes)
                : null;
    }

    /** For a call that {@link #tryOpen} has refused. */
    static Status refusalOf(MethodDescriptor<?, ?> method) {
        return method.getFullMethodName().equals(WATCH)
                ? Refusal.TOO_MANY_WATCHES.status()
                : Refusal.forMethod(method.getFullMethodName(), Refusal.OVERLOAD);
    }

    Reservation newReservation(Share share, Runnable endCall) {
        return memory.of(share).newReservation(origin.connection(), origin.eventLoop(), endCall);
    }

    /** A call has ended while it waited. The metrics show that as a refusal. */
    void countGivenUp() {
        memory.of(Share.WAITING).countShortfall();
    }

    boolean isScarce(Share share) {
        return memory.of(share).isScarce();
    }

    /** Any thread. */
    void inTurn(Runnable step) {
        try {
            origin.eventLoop().execute(() -> inputTurn.execute(step));
        } catch (RejectedExecutionException e) {
            LOG.debug("event loop already stopped", e); // all connections are closed
        }
    }

    /** Calls whose memory is reserved together. */
    public static final class Group {
        private final Reservation memory;
        private long totalBytes;

        public Group(ClientMemory share, ClientConnection connection) {
            this.memory = share.newReservation(connection);
        }

        public boolean tryAdd(int sizeBytes) {
            boolean fits = memory.tryAdd(Math.max(0, totalBytes + sizeBytes - UNCOUNTED_BYTES - memory.sizeBytes()));
            totalBytes += fits ? sizeBytes : 0;
            return fits;
        }

        public void release(int sizeBytes) {
            totalBytes -= sizeBytes;
            memory.release(sizeBytes);
        }
    }

    /** The calls of one kind. One of them may always run, and the others need room in {@link Share#CALLS}. */
    final class Lane {
        private final Reservation running = memory.of(Share.CALLS).newReservation(origin.connection());
        private final SequencedSet<Admission> waiting = new LinkedHashSet<>();
        private int runningCount;
        private int placeCount = 1;
        private boolean awaitsPlace;
        private boolean awaitsTurn;

        /** Otherwise the call waits for {@link Admission#onPlace}. */
        boolean tryEnter(Admission call) {
            if (waiting.isEmpty() && tryTakePlace()) {
                return true;
            }
            waiting.add(call);
            awaitPlace();
            return false;
        }

        private boolean tryTakePlace() {
            if (runningCount == placeCount && !running.tryAdd(RUNNING_BYTES)) {
                return false;
            }
            placeCount = Math.max(placeCount, ++runningCount);
            return true;
        }

        private void awaitPlace() {
            if (!awaitsPlace) {
                awaitsPlace = true;
                running.await(
                        RUNNING_BYTES,
                        isReserved -> inTurn(() -> {
                            awaitsPlace = !isReserved; // then the connection or the member has ended
                            placeCount += isReserved ? 1 : 0;
                            startWaiting();
                        }));
            }
        }

        void cancel(Admission call) {
            waiting.remove(call);
        }

        /** The memory goes back to the share, where other connections may wait for it. */
        void leave() {
            runningCount--;
            releaseUnused();
            startSoon();
        }

        private void releaseUnused() {
            int unusedCount = placeCount - Math.max(1, runningCount);
            placeCount -= unusedCount;
            running.release((long) unusedCount * RUNNING_BYTES);
        }

        private void startSoon() {
            if (!waiting.isEmpty() && !awaitsTurn) {
                awaitsTurn = true;
                inputTurn.execute(() -> {
                    awaitsTurn = false;
                    startWaiting();
                });
            }
        }

        private void startWaiting() {
            for (int count = 0; count < STEP_COUNT_MAX; count++) {
                if (waiting.isEmpty()) {
                    releaseUnused();
                    return;
                }
                if (!tryTakePlace()) {
                    awaitPlace();
                    return;
                }
                waiting.removeFirst().onPlace();
            }
            startSoon();
        }
    }
}
