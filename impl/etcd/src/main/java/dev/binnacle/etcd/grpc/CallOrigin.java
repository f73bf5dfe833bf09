package dev.binnacle.etcd.grpc;

import dev.binnacle.etcd.memory.ClientConnection;
import io.netty.util.concurrent.EventExecutor;
import java.net.SocketAddress;
import java.util.concurrent.Executor;
import org.jspecify.annotations.Nullable;

/**
 * What the calls of one connection have in common.
 *
 * @param outputTurn runs the steps of output that goes on without further requests, such as events
 * @param remote null if it is unknown
 * @param commonName of the client's certificate; empty if there is none, or if it does not count
 */
public record CallOrigin(
        EventExecutor eventLoop,
        Executor outputTurn,
        ClientConnection connection,
        @Nullable SocketAddress remote,
        String commonName,
        boolean isJson) {}
