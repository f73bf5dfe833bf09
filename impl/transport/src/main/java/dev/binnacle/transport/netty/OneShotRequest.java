package dev.binnacle.transport.netty;

import dev.binnacle.transport.ConnectionFailure;
import dev.binnacle.transport.HandshakeRefusal;
import io.netty.buffer.ByteBuf;
import io.netty.channel.EventLoop;
import java.net.URI;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** A single request on a connection of its own, to a member whose id is unknown. */
@SuppressWarnings("FutureReturnValueIgnored") // a failed write or close ends the channel, which its handlers notice
final class OneShotRequest implements OutboundConnection.Listener {
    private final PendingRequest request;
    private final int pingIntervalMs;

    private OneShotRequest(PendingRequest request, int pingIntervalMs) {
        this.pingIntervalMs = pingIntervalMs;
        this.request = request;
    }

    /**
     * Connects to {@code url}, sends {@code request} and closes the connection after the response. Runs on
     * {@code loop}.
     */
    static void run(PendingRequest request, URI url, PeerConnector connector, EventLoop loop) {
        int pingIntervalMs = connector.transportContext().config.timing().pingIntervalMs();
        OutboundConnection connection =
                connector.openConnection(url, 0, loop, new OneShotRequest(request, pingIntervalMs));
        request.response()
                .whenComplete((body, failure) -> loop.execute(() -> connection.close("the request is complete")));
    }

    @Override
    public void onReady(OutboundConnection connection) {
        ByteBuf out = connection.channel().alloc().ioBuffer((int) request.sizeBytes());
        request.encode(connection, out);
        connection.channel().writeAndFlush(out);
        // The response may wait for slow disks. Without pongs, the connection would be closed for its silence.
        ScheduledFuture<?> pings = connection
                .channel()
                .eventLoop()
                .scheduleAtFixedRate(connection::ping, pingIntervalMs, pingIntervalMs, TimeUnit.MILLISECONDS);
        var _ = request.response().whenComplete((body, failure) -> pings.cancel(false));
    }

    @Override
    public void onClosed(ConnectionFailure failure, @Nullable HandshakeRefusal refusal) {
        request.onDropped(failure.reason());
    }
}
