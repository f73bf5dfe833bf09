package dev.binnacle.etcd.http;

import dev.binnacle.etcd.connection.ClientConnections;
import dev.binnacle.etcd.connection.InputGate;
import dev.binnacle.etcd.memory.Reservation;
import dev.binnacle.etcd.memory.Share;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.handler.codec.DecoderResult;
import io.netty.handler.codec.http.DefaultLastHttpContent;
import io.netty.handler.codec.http.HttpContent;
import io.netty.handler.codec.http.HttpMessage;
import io.netty.handler.codec.http.HttpUtil;
import io.netty.handler.codec.http.LastHttpContent;
import io.netty.util.ReferenceCountUtil;
import java.io.IOException;
import java.util.concurrent.RejectedExecutionException;
import org.jspecify.annotations.Nullable;

/**
 * Reserves the body of an HTTP/1.1 request before it is read. Until then the socket is not read, which holds up
 * nothing else: the earlier requests of the connection are answered first. If the client stalls while others need the
 * memory, the request ends with {@link #NO_MEMORY}, and its rest is discarded. Owned by the event loop.
 */
final class Http1BodyLimiter extends ChannelInboundHandlerAdapter {
    static final DecoderResult NO_MEMORY = DecoderResult.failure(new IOException(LimitedHttpService.TOO_MANY_REQUESTS));

    /** A smaller body is part of the memory of its connection. */
    private static final int UNCOUNTED_BYTES_MAX = 8 << 10;

    private final LimitedHttpService service;
    private Runnable onWaitChanged = () -> {};
    private long declaredBytes; // negative for chunks
    private long receivedBytes;
    private @Nullable Reservation room;
    private boolean isWaiting;
    private boolean isDiscarding;

    Http1BodyLimiter(LimitedHttpService service) {
        this.service = service;
    }

    /** Runs {@code task} whenever {@link #isWaiting} has changed. */
    void onWaitChanged(Runnable task) {
        onWaitChanged = task;
    }

    /** Whether the body has no room yet. */
    boolean isWaiting() {
        return isWaiting;
    }

    @Override
    public void channelRead(ChannelHandlerContext context, Object message) {
        if (message instanceof HttpMessage head) {
            release(); // a request whose expectation has failed has no end

            declaredBytes = head.decoderResult().isSuccess() ? HttpUtil.getContentLength(head, -1L) : 0;
            receivedBytes = 0;
        }
        if (message instanceof HttpContent part) {
            receivedBytes += part.content().readableBytes();
        }
        if (isDiscarding) {
            isDiscarding = !(message instanceof LastHttpContent);
            ReferenceCountUtil.release(message);
        } else if (message instanceof LastHttpContent) {
            end(context, message);
        } else {
            onProgress();
            context.fireChannelRead(message);
        }
    }

    private void onProgress() {
        long knownBytes = Math.max(declaredBytes, receivedBytes);
        if (room != null) {
            room.setWaitingForClient(!isWaiting);
        } else if (!isWaiting && knownBytes > UNCOUNTED_BYTES_MAX && knownBytes <= service.bodyBytesMax()) {
            isWaiting = true;
            onWaitChanged.run();
        }
    }

    /** The connection has answered all earlier requests. */
    void onIdle(ChannelHandlerContext context) {
        if (!isWaiting || room != null) {
            return;
        }
        ChannelHandlerContext own = context.pipeline().context(this);
        Reservation wanted = service.requestMemory()
                .of(Share.REQUESTS)
                .newReservation(ClientConnections.of(context.channel()), context.executor(), () -> refuse(own));
        room = wanted;
        long sizeBytes = declaredBytes < 0 ? service.bodyBytesMax() : declaredBytes;
        if (wanted.tryAdd(sizeBytes)) {
            isWaiting = false;
            wanted.setWaitingForClient(true);
            return;
        }
        wanted.await(sizeBytes, isReserved -> {
            try {
                context.executor().execute(() -> onRoom(own, wanted, isReserved));
            } catch (RejectedExecutionException e) {
                wanted.close(); // the server has closed all connections
            }
        });
    }

    @SuppressWarnings("ReferenceEquality") // a later request has another reservation
    private void onRoom(ChannelHandlerContext own, Reservation wanted, boolean isReserved) {
        // A client that has given up may have repeated its write elsewhere, so this one must not follow.
        InputGate input = own.pipeline().get(InputGate.class);
        if (room == wanted && isReserved && input != null && !input.holdsEndOfInput()) {
            isWaiting = false;
            wanted.setWaitingForClient(true);
            onWaitChanged.run();
        } else if (room == wanted) {
            refuse(own);
        }
    }

    private void end(ChannelHandlerContext own, Object last) {
        if (isWaiting) {
            release();
        }
        own.fireChannelRead(last);
        release(); // unless the request has taken it
    }

    /** For the request that has just become complete. Returns the task that frees the room of its body. */
    Runnable takeRoom() {
        Reservation taken = room;
        room = null;
        if (taken == null) {
            return () -> {};
        }
        taken.setWaitingForClient(false);
        taken.trimTo(receivedBytes);
        return taken::close;
    }

    private void refuse(ChannelHandlerContext own) {
        release();
        isDiscarding = true;
        LastHttpContent end = new DefaultLastHttpContent();
        end.setDecoderResult(NO_MEMORY);
        own.fireChannelRead(end);
    }

    private void release() {
        isWaiting = false;
        takeRoom().run();
    }

    @Override
    public void handlerRemoved(ChannelHandlerContext context) {
        release();
    }
}
