package dev.binnacle.etcd.grpc;

import dev.binnacle.etcd.refusal.Refusal;
import io.grpc.Status;
import io.netty.util.AsciiString;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BooleanSupplier;
import java.util.function.LongConsumer;
import org.jspecify.annotations.Nullable;

/** The methods that a port serves. Thread-safe. */
public final class GrpcServices {
    /** Each gets the uncompressed size of every message. */
    public record ByteCounters(LongConsumer received, LongConsumer sent) {}

    final ByteCounters byteCounters;
    private final Map<AsciiString, ServedMethod<?, ?>> byPath = new HashMap<>();
    private final BooleanSupplier acceptsCalls;

    public GrpcServices(List<ServedMethod<?, ?>> methods, ByteCounters byteCounters, BooleanSupplier acceptsCalls) {
        this.byteCounters = byteCounters;
        this.acceptsCalls = acceptsCalls;
        methods.forEach(
                method -> byPath.put(AsciiString.of("/" + method.descriptor().getFullMethodName()), method));
    }

    /** Until it does, connections wait for the settings of the server, so that clients choose another one. */
    public boolean acceptsCalls() {
        return acceptsCalls.getAsBoolean();
    }

    @Nullable
    ServedMethod<?, ?> find(CharSequence path) {
        return byPath.get(AsciiString.of(path));
    }

    /** For a path that {@link #find} does not know, in the words of etcd's gRPC library. */
    Status unknown(String path) {
        int slash = path.lastIndexOf('/');
        String text = "malformed method name: \"" + path + "\"";
        if (path.startsWith("/") && slash > 0) {
            String service = path.substring(1, slash);
            text = byPath.values().stream()
                            .anyMatch(known -> service.equals(known.descriptor().getServiceName()))
                    ? "unknown method " + path.substring(slash + 1) + " for service " + service
                    : "unknown service " + service;
        }
        return Refusal.INVALID_REQUEST.status(Status.Code.UNIMPLEMENTED, text);
    }
}
