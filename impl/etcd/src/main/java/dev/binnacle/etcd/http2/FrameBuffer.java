package dev.binnacle.etcd.http2;

import dev.binnacle.etcd.connection.SocketQueue;
import io.netty.buffer.ByteBuf;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelFutureListener;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelOutboundHandlerAdapter;
import io.netty.channel.ChannelPromise;
import io.netty.handler.codec.http2.Http2CodecUtil;
import io.netty.handler.codec.http2.Http2Exception;
import io.netty.handler.codec.http2.Http2Flags;
import io.netty.handler.codec.http2.Http2FrameTypes;
import io.netty.handler.codec.http2.Http2Headers;
import io.netty.handler.codec.http2.Http2HeadersEncoder;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Collects all frames of a connection in few buffers, which leave at the next flush. With buffers and promises for each
 * frame, a small response would take half as long again. Owned by the event loop.
 */
@SuppressWarnings("FutureReturnValueIgnored") // a failed write closes the connection, which the handlers observe
final class FrameBuffer extends ChannelOutboundHandlerAdapter {
    /** The socket's queue does not count the present buffer, so it must stay small. */
    private static final int BUFFER_BYTES_MAX = 65 << 10;

    /** A larger frame keeps its content in its own buffer, if the socket can take it from there. */
    private static final int COPIED_BYTES_MAX = 8 << 10;

    private static final int BUFFER_BYTES_MIN = 512;
    private static final int GROWTH_FACTOR = 4;

    /** Enough for the usual headers. A buffer grows for larger ones. */
    private static final int HEADERS_BYTES = 64;

    private final Http2HeadersEncoder hpack;
    private @Nullable ChannelHandlerContext context;
    private @Nullable Batch batch;
    private int nextBufferBytes = BUFFER_BYTES_MIN;
    private long streamBytes;

    /** No frame may follow one that is lost. */
    private final ChannelFutureListener closeOnFailure = written -> {
        if (!written.isSuccess() && written.channel().isOpen()) {
            SocketQueue.closeNow(written.channel());
        }
    };

    private record Batch(ByteBuf frames, ChannelPromise written) {}

    /** @param hpack the one that Netty's writer of frames has */
    FrameBuffer(Http2HeadersEncoder hpack) {
        this.hpack = hpack;
    }

    @Override
    public void handlerAdded(ChannelHandlerContext added) {
        context = added;
    }

    /** The sum of the frames of headers and data so far. */
    long streamBytes() {
        return streamBytes;
    }

    /** Takes the bytes from {@code source}. The future completes when the socket has them. */
    ChannelFuture addData(int streamId, ByteBuf source, int sizeBytes, boolean isLast) {
        boolean isCopied = sizeBytes <= COPIED_BYTES_MAX || !source.isDirect();
        Batch target = batchFor(Http2CodecUtil.FRAME_HEADER_LENGTH + (isCopied ? sizeBytes : 0));
        addFrameHeader(target.frames, sizeBytes, Http2FrameTypes.DATA, isLast ? Http2Flags.END_STREAM : 0, streamId);
        if (isCopied) {
            target.frames.writeBytes(source, sizeBytes);
        } else {
            ChannelHandlerContext own = Objects.requireNonNull(context);
            own.write(target.frames.readRetainedSlice(target.frames.readableBytes()));
            own.write(source.readRetainedSlice(sizeBytes)); // the rest of the batch follows, even if it is empty
        }
        return target.written;
    }

    /** @param headers must fit into one frame */
    ChannelFuture addHeaders(int streamId, Http2Headers headers, boolean isLast) {
        Batch target = batchFor(HEADERS_BYTES);
        int start = target.frames.writerIndex();
        int flags = Http2Flags.END_HEADERS | (isLast ? Http2Flags.END_STREAM : 0);
        addFrameHeader(target.frames, 0, Http2FrameTypes.HEADERS, flags, streamId);
        try {
            hpack.encodeHeaders(streamId, headers, target.frames);
            target.frames.setMedium(start, target.frames.writerIndex() - start - Http2CodecUtil.FRAME_HEADER_LENGTH);
        } catch (Http2Exception e) { // for lack of memory; the client's table of headers would differ from now on
            target.frames.writerIndex(start);
            Objects.requireNonNull(context).fireExceptionCaught(e);
        }
        return target.written;
    }

    private void addFrameHeader(ByteBuf frames, int contentBytes, byte type, int flags, int streamId) {
        frames.writeInt(contentBytes << Byte.SIZE | type).writeByte(flags).writeInt(streamId);
        streamBytes += Http2CodecUtil.FRAME_HEADER_LENGTH + contentBytes;
    }

    /** Netty's own frames count as written at once, so a reset frees its stream even if the socket is full. */
    @Override
    public void write(ChannelHandlerContext own, Object message, ChannelPromise promise) {
        ByteBuf bytes = (ByteBuf) message;
        try {
            batchFor(bytes.readableBytes()).frames.writeBytes(bytes);
        } finally {
            bytes.release();
        }
        promise.trySuccess();
    }

    private Batch batchFor(int sizeBytes) {
        ChannelHandlerContext own = Objects.requireNonNull(context);
        while (batch != null && batch.frames.writableBytes() < sizeBytes) {
            passOn(own);
        }
        if (batch == null) {
            int bufferBytes = Math.max(sizeBytes + HEADERS_BYTES, nextBufferBytes);
            nextBufferBytes = Math.min(BUFFER_BYTES_MAX, GROWTH_FACTOR * bufferBytes);
            batch = new Batch(own.alloc().ioBuffer(bufferBytes), own.newPromise());
            batch.written.addListener(closeOnFailure);
        }
        return batch;
    }

    private void passOn(ChannelHandlerContext own) {
        Batch full = batch;
        batch = null;
        if (full != null) {
            own.write(full.frames, full.written);
        }
    }

    @Override
    public void flush(ChannelHandlerContext own) {
        passOn(own);
        nextBufferBytes = BUFFER_BYTES_MIN;
        own.flush();
    }

    @Override
    public void close(ChannelHandlerContext own, ChannelPromise promise) {
        flush(own);
        own.close(promise);
    }

    /** On a closed connection, the write fails and frees the buffer. */
    @Override
    public void handlerRemoved(ChannelHandlerContext own) {
        passOn(own);
    }
}
