package dev.binnacle.etcd.connection;

import io.netty.buffer.ByteBuf;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.handler.ssl.SslCloseCompletionEvent;

/**
 * Lets a client of TLS 1.2 close only its sending side, as etcd does. The JDK would answer its {@code close_notify} at
 * once, and send no response afterwards. So an alert that follows data ends the input here, before the JDK sees it. In
 * TLS 1.3, alerts look like data, and the JDK goes on sending. Belongs before the handler of TLS.
 */
public final class ClosureAlert extends ChannelInboundHandlerAdapter {
    // RFC 5246 §6.2.1: a record begins with its type, its version (2 bytes) and its length (2).
    private static final int ALERT = 21;
    private static final int HANDSHAKE = 22;
    private static final int DATA = 23;
    private static final int HEADER_BYTES = 5;

    private int headerBytes;
    private int contentBytes;
    private boolean hasBegun;
    private boolean hasData;
    private boolean hasEnded;

    @Override
    public void channelRead(ChannelHandlerContext context, Object message) {
        ByteBuf bytes = (ByteBuf) message;
        if (hasEnded) {
            bytes.release();
        } else if (!hasBegun && bytes.isReadable() && bytes.getByte(bytes.readerIndex()) != HANDSHAKE) {
            context.fireChannelRead(bytes); // the port also serves connections without TLS
            context.pipeline().remove(this);
        } else {
            context.fireChannelRead(bytes.writerIndex(endOfRecords(bytes)));
            if (hasEnded) {
                context.fireUserEventTriggered(SslCloseCompletionEvent.SUCCESS);
            }
        }
    }

    private int endOfRecords(ByteBuf bytes) {
        int index = bytes.readerIndex();
        while (index < bytes.writerIndex()) {
            if (headerBytes == HEADER_BYTES) {
                int skippedBytes = Math.min(contentBytes, bytes.writerIndex() - index);
                index += skippedBytes;
                contentBytes -= skippedBytes;
                headerBytes = contentBytes == 0 ? 0 : HEADER_BYTES;
            } else if (headerBytes == 0 && hasData && bytes.getByte(index) == ALERT) {
                hasEnded = true;
                break;
            } else {
                hasBegun = true;
                hasData |= headerBytes++ == 0 && bytes.getByte(index) == DATA;
                contentBytes = (char) (contentBytes << Byte.SIZE | bytes.getUnsignedByte(index++)); // the last two
            }
        }
        return index;
    }
}
