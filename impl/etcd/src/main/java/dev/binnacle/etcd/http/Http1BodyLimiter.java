package dev.binnacle.etcd.http;

import dev.binnacle.etcd.connection.ClientConnections;
import dev.binnacle.etcd.memory.ClientMemory;
import dev.binnacle.etcd.memory.Reservation;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.handler.codec.DecoderResult;
import io.netty.handler.codec.http.DefaultLastHttpContent;
import io.netty.handler.codec.http.HttpContent;
import io.netty.handler.codec.http.LastHttpContent;
import io.netty.util.ReferenceCountUtil;
import java.io.IOException;
import org.jspecify.annotations.Nullable;

/**
 * Counts the body of an HTTP/1.1 request until it is complete. Without memory, it ends the request with {@link
 * #NO_MEMORY} and discards the rest.
 */
final class Http1BodyLimiter extends ChannelInboundHandlerAdapter {
    static final DecoderResult NO_MEMORY = DecoderResult.failure(new IOException(LimitedHttpService.TOO_MANY_REQUESTS));

    private final ClientMemory memory;
    private @Nullable Reservation reservation;
    private boolean isDiscarding;

    Http1BodyLimiter(ClientMemory memory) {
        this.memory = memory;
    }

    @Override
    public void channelRead(ChannelHandlerContext context, Object message) {
        if (message instanceof LastHttpContent) {
            release();
        } else if (message instanceof HttpContent part && !isDiscarding && !tryAdd(context, part)) {
            refuse(context);
        }
        if (isDiscarding) {
            isDiscarding = !(message instanceof LastHttpContent);
            ReferenceCountUtil.release(message);
        } else {
            context.fireChannelRead(message);
        }
    }

    private boolean tryAdd(ChannelHandlerContext context, HttpContent part) {
        if (reservation == null) {
            reservation = memory.newReservation(
                    ClientConnections.of(context.channel()), context.executor(), () -> refuse(context));
        }
        return reservation.tryAddReceived(part.content().readableBytes());
    }

    private void refuse(ChannelHandlerContext context) {
        release();
        isDiscarding = true;
        LastHttpContent end = new DefaultLastHttpContent();
        end.setDecoderResult(NO_MEMORY);
        context.fireChannelRead(end);
    }

    private void release() {
        if (reservation != null) {
            reservation.release();
        }
    }

    @Override
    public void handlerRemoved(ChannelHandlerContext context) {
        release();
    }
}
