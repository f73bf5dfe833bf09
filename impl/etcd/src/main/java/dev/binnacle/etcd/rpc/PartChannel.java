package dev.binnacle.etcd.rpc;

import dev.binnacle.etcd.grpc.CallOrigin;
import dev.binnacle.etcd.grpc.PartWriter;
import dev.binnacle.etcd.grpc.TransportCall;
import dev.binnacle.etcd.memory.Reservation;
import io.netty.util.concurrent.EventExecutor;
import java.util.concurrent.Executor;

/**
 * The way to the client for one message that is sent in parts.
 *
 * @param turn runs the steps that write
 * @param description names the method and the client, for the log
 * @param memory what the call holds for the positions of the message
 */
public record PartChannel(
        PartWriter writer, EventExecutor eventLoop, Executor turn, String description, Reservation memory) {
    public PartChannel with(PartWriter other) {
        return new PartChannel(other, eventLoop, turn, description, memory);
    }

    static PartChannel of(TransportCall<?, ?> call, Reservation memory) {
        CallOrigin origin = call.origin();
        String description = "/" + call.getMethodDescriptor().getFullMethodName() + " to " + origin.remote();
        return new PartChannel(call.newPartWriter(), origin.eventLoop(), origin.outputTurn(), description, memory);
    }
}
