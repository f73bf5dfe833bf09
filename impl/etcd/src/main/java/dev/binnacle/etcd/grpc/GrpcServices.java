package dev.binnacle.etcd.grpc;

import dev.binnacle.etcd.refusal.Refusal;
import io.grpc.ServerMethodDefinition;
import io.grpc.ServerServiceDefinition;
import io.grpc.Status;
import io.netty.util.AsciiString;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.LongConsumer;
import org.jspecify.annotations.Nullable;

/** The methods that a port serves. Thread-safe. */
public final class GrpcServices {
    /** Each gets the uncompressed size of every message. */
    public record ByteCounters(LongConsumer received, LongConsumer sent) {}

    final ByteCounters byteCounters;
    private final Map<AsciiString, ServerMethodDefinition<?, ?>> byPath = new HashMap<>();
    private final Set<String> serviceNames = new HashSet<>();
    private final BooleanSupplier acceptsCalls;

    /** @param services each method must have a {@link RequestParser} */
    public GrpcServices(
            List<ServerServiceDefinition> services, ByteCounters byteCounters, BooleanSupplier acceptsCalls) {
        this.byteCounters = byteCounters;
        this.acceptsCalls = acceptsCalls;
        for (ServerServiceDefinition service : services) {
            serviceNames.add(service.getServiceDescriptor().getName());
            for (ServerMethodDefinition<?, ?> method : service.getMethods()) {
                byPath.put(AsciiString.of("/" + method.getMethodDescriptor().getFullMethodName()), method);
            }
        }
    }

    /** Until it does, connections wait for the settings of the server, so that clients choose another one. */
    public boolean acceptsCalls() {
        return acceptsCalls.getAsBoolean();
    }

    @Nullable
    ServerMethodDefinition<?, ?> find(CharSequence path) {
        return byPath.get(AsciiString.of(path));
    }

    /** For a path that {@link #find} does not know, in the words of etcd's gRPC library. */
    Status unknown(String path) {
        int slash = path.lastIndexOf('/');
        String text = "malformed method name: \"" + path + "\"";
        if (path.startsWith("/") && slash > 0) {
            String service = path.substring(1, slash);
            text = serviceNames.contains(service)
                    ? "unknown method " + path.substring(slash + 1) + " for service " + service
                    : "unknown service " + service;
        }
        return Refusal.INVALID_REQUEST.status(Status.Code.UNIMPLEMENTED, text);
    }
}
