package dev.binnacle.etcd.grpc;

import dev.binnacle.etcd.memory.ClientConnection;
import dev.binnacle.etcd.memory.MemoryAccount;
import dev.binnacle.etcd.memory.Reservation;
import dev.binnacle.etcd.memory.Share;
import dev.binnacle.etcd.refusal.Refusal;
import io.grpc.Status;
import io.netty.handler.codec.http2.Http2Headers;
import io.netty.util.AsciiString;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The memory of the open gRPC calls of one connection. Calls that last for as long as their client wants are counted
 * apart, so that they never take the room of a get or a put. Owned by the event loop.
 */
public final class OpenCalls {
    /** So much is part of the connection, so that its few calls go on whatever other connections hold. */
    private static final int UNCOUNTED_BYTES = 8 << 10;

    /** Measured for a stream with a deadline, without its headers. */
    private static final int CALL_BYTES = 2 << 10;

    private static final AsciiString WATCH = AsciiString.of("/etcdserverpb.Watch/Watch");
    private static final List<AsciiString> LASTING = List.of(
            AsciiString.of("/etcdserverpb.Lease/LeaseKeepAlive"),
            AsciiString.of("/v3lockpb.Lock/Lock"),
            AsciiString.of("/v3electionpb.Election/Campaign"),
            AsciiString.of("/v3electionpb.Election/Observe"),
            AsciiString.of("/grpc.health.v1.Health/Watch"));

    private final Group watches;
    private final Group lasting;
    private final Group others;

    public OpenCalls(MemoryAccount memory, ClientConnection connection) {
        this.watches = new Group(memory.of(Share.WATCHES).newReservation(connection));
        this.lasting = new Group(memory.of(Share.WATCHES).newReservation(connection));
        this.others = new Group(memory.of(Share.CALLS).newReservation(connection));
    }

    /** Returns the task that must run once when the call has ended, or null if there is no memory for the call. */
    public @Nullable Runnable tryOpen(@Nullable CharSequence path, int sizeBytes) {
        return groupOf(path).tryAdd(sizeBytes);
    }

    static int sizeBytesOf(Http2Headers headers) {
        int sizeBytes = CALL_BYTES;
        for (Map.Entry<CharSequence, CharSequence> header : headers) {
            sizeBytes += header.getKey().length() + header.getValue().length();
        }
        return sizeBytes;
    }

    static boolean isWatch(@Nullable CharSequence path) {
        return WATCH.contentEquals(path);
    }

    private Group groupOf(@Nullable CharSequence path) {
        for (AsciiString each : LASTING) {
            if (each.contentEquals(path)) {
                return lasting;
            }
        }
        return isWatch(path) ? watches : others;
    }

    /** For a call that {@link #tryOpen} has refused. */
    static Status refusalOf(CharSequence path) {
        return isWatch(path)
                ? Refusal.TOO_MANY_WATCHES.status()
                : Refusal.forMethod(path.toString().substring(1), Refusal.OVERLOAD);
    }

    private static final class Group {
        private final Reservation memory;
        private long totalBytes;

        Group(Reservation memory) {
            this.memory = memory;
        }

        @Nullable
        Runnable tryAdd(int sizeBytes) {
            if (!memory.tryAdd(Math.max(0, totalBytes + sizeBytes - UNCOUNTED_BYTES) - memory.sizeBytes())) {
                return null;
            }
            totalBytes += sizeBytes;
            return () -> {
                totalBytes -= sizeBytes;
                memory.release(sizeBytes);
            };
        }
    }
}
