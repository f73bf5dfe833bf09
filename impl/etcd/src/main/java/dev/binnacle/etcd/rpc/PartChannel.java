package dev.binnacle.etcd.rpc;

import dev.binnacle.etcd.direct.PartWriter;
import dev.binnacle.etcd.memory.Reservation;
import io.grpc.Grpc;
import io.grpc.ServerCall;
import io.netty.util.concurrent.EventExecutor;

/**
 * The way to the client for one message that is sent in parts.
 *
 * @param description names the method and the client, for the log
 * @param memory what the call holds for the positions of the message
 */
public record PartChannel(PartWriter writer, EventExecutor eventLoop, String description, Reservation memory) {
    public PartChannel with(PartWriter other) {
        return new PartChannel(other, eventLoop, description, memory);
    }

    static String describe(ServerCall<?, ?> call) {
        return "/" + call.getMethodDescriptor().getFullMethodName() + " to "
                + call.getAttributes().get(Grpc.TRANSPORT_ATTR_REMOTE_ADDR);
    }
}
