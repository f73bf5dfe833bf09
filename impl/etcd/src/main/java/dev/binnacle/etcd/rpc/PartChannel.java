package dev.binnacle.etcd.rpc;

import dev.binnacle.etcd.grpc.PartWriter;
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
}
