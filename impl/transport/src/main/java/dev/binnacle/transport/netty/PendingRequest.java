package dev.binnacle.transport.netty;

import dev.binnacle.transport.PeerException;
import dev.binnacle.transport.codec.FrameEncoder;
import dev.binnacle.transport.codec.FrameType;
import dev.binnacle.transport.codec.VarintCodec;
import io.netty.buffer.ByteBuf;
import io.netty.channel.EventLoop;
import io.netty.util.concurrent.ScheduledFuture;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** A request to another member and its future response. */
@SuppressWarnings("FutureReturnValueIgnored") // a failed write or close ends the channel, which its handlers notice
final class PendingRequest implements OutboundFrame {
    private final String recipient;
    private final int method;
    private final byte[] body;
    private final CompletableFuture<byte[]> response = new CompletableFuture<>();

    // Owned by the event loop of the connection.
    private @Nullable OutboundConnection connection;
    private long id;

    /** @param recipient description of the receiving member for error messages */
    PendingRequest(String recipient, int method, byte[] body) {
        this.recipient = recipient;
        this.method = method;
        this.body = body;
    }

    CompletableFuture<byte[]> response() {
        return response;
    }

    void expireAfter(Duration timeout, EventLoop loop) {
        long timeoutMs = Math.max(1, timeout.toMillis());
        ScheduledFuture<?> expiry = loop.schedule(() -> onTimeout(timeoutMs), timeoutMs, TimeUnit.MILLISECONDS);
        response.whenComplete((body, failure) -> expiry.cancel(false));
    }

    private void onTimeout(long timeoutMs) {
        if (connection != null) {
            connection.removePending(id);
        }
        fail(PeerException.Kind.TIMEOUT, recipient + " did not respond within " + timeoutMs + " ms");
    }

    void succeed(byte[] responseBody) {
        response.complete(responseBody);
    }

    void refuse(String text) {
        fail(PeerException.Kind.REFUSED, text);
    }

    private void fail(PeerException.Kind kind, String message) {
        response.completeExceptionally(new PeerException(kind, message));
    }

    @Override
    public long sizeBytes() {
        return body.length + 2L * VarintCodec.VARINT_BYTES_MAX + FrameEncoder.OVERHEAD_BYTES;
    }

    @Override
    public void encode(OutboundConnection newConnection, ByteBuf out) {
        if (response.isDone()) {
            return; // timed out in the queue
        }
        connection = newConnection;
        id = newConnection.addPending(this);
        int start = newConnection.encoder.beginFrame(out, FrameType.REQUEST);
        VarintCodec.writeVarint(out, id);
        VarintCodec.writeVarint(out, method);
        out.writeBytes(body);
        newConnection.encoder.endFrame(out, start);
    }

    @Override
    public void onDropped(String reason) {
        if (connection != null) {
            connection.removePending(id);
        }
        fail(PeerException.Kind.UNREACHABLE, recipient + " is unreachable: " + reason);
    }
}
