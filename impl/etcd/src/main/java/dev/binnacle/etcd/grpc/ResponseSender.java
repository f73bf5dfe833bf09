package dev.binnacle.etcd.grpc;

import com.google.protobuf.CodedOutputStream;
import com.google.protobuf.MessageLite;
import dev.binnacle.etcd.http2.StreamOutput;
import dev.binnacle.etcd.refusal.Refusal;
import io.grpc.Status;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.WriteBufferWaterMark;
import io.netty.handler.codec.http2.Http2Headers;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.function.Consumer;

/** Encodes the responses of one call, and knows whether its client is ready for more. Owned by the event loop. */
final class ResponseSender implements StreamOutput.WriteListener {
    /** The objects of a message that waits, beside its bytes. */
    private static final int MESSAGE_HEAP_BYTES = 128;

    /** Up to this size, a new array costs less than a buffer of the pool. */
    private static final int ARRAY_BYTES_MAX = 512;

    /** A small message takes less time to copy or to compress than the request took to decode. */
    private static final int SMALL_BYTES_MAX = 8 << 10;

    /** With Netty's default, a part would take four system calls, and wake the client as often. */
    private static final WriteBufferWaterMark LIMITS_FOR_PARTS = new WriteBufferWaterMark(512 << 10, 1 << 20);

    private final GrpcConnection connection;
    private final StreamOutput output;
    private final boolean isUnary;
    private final boolean isGzipped;
    private final Runnable onReady;
    private boolean isFarAhead;
    private long unsentBytes;
    private boolean awaitsTurn;

    ResponseSender(
            GrpcConnection connection, StreamOutput output, boolean isUnary, boolean isGzipped, Runnable onReady) {
        this.connection = connection;
        this.output = output;
        this.isUnary = isUnary;
        this.isGzipped = isGzipped;
        this.onReady = onReady;
    }

    void sendHeaders() {
        if (!output.stream().isHeadersSent()) {
            output.writeHeaders(isGzipped ? GrpcHeaders.GZIP_RESPONSE : GrpcHeaders.PLAIN_RESPONSE);
        }
    }

    /** Streams send in the turns of their connection anyway. */
    void send(MessageLite message) {
        sendHeaders();
        if (isUnary && isGzipped && message.getSerializedSize() > SMALL_BYTES_MAX) {
            awaitsTurn = true;
            connection.origin.outputTurn().execute(() -> sendInTurn(message));
        } else if (output.isOpen()) {
            send(encode(message, 0, 0));
        }
    }

    private void sendInTurn(MessageLite message) {
        try {
            if (output.isOpen()) {
                send(encode(message, 0, 0));
            }
        } catch (RuntimeException | Error e) {
            output.reset(Refusal.INTERNAL_ERROR.reset()); // no success may follow
            throw e;
        }
    }

    /** Further fields of {@code restBytes} follow. The buffer has room for {@code copiedBytes} of them. */
    private ByteBuf encode(MessageLite message, int restBytes, int copiedBytes) {
        int sizeBytes = message.getSerializedSize();
        ByteBuf data = allocate(TransportCall.PREFIX_BYTES + sizeBytes + copiedBytes);
        try {
            CodedOutputStream target = CodedOutputStream.newInstance(
                    data.writeByte(0).writeInt(sizeBytes + restBytes).nioBuffer(TransportCall.PREFIX_BYTES, sizeBytes));
            message.writeTo(target);
            target.flush();
            return data.writerIndex(TransportCall.PREFIX_BYTES + sizeBytes);
        } catch (IOException e) {
            data.release();
            throw new UncheckedIOException(e); // not possible: the buffer has the size of the message
        }
    }

    void send(MessageLite head, List<SharedEvent> events) {
        byte[][] fields = new byte[events.size()][];
        int restBytes = 0;
        for (int i = 0; i < fields.length; i++) {
            fields[i] = events.get(i).field();
            restBytes += fields[i].length;
        }
        if (restBytes > SMALL_BYTES_MAX) {
            send(Unpooled.wrappedBuffer(encode(head, restBytes, 0), Unpooled.wrappedBuffer(fields)));
            return;
        }
        ByteBuf data = encode(head, restBytes, restBytes);
        for (byte[] field : fields) {
            data.writeBytes(field);
        }
        send(data);
    }

    private ByteBuf allocate(int sizeBytes) {
        return sizeBytes <= ARRAY_BYTES_MAX
                ? Unpooled.wrappedBuffer(new byte[sizeBytes]).clear()
                : connection.http2.context().alloc().ioBuffer(sizeBytes);
    }

    private void send(ByteBuf message) {
        int sizeBytes = message.readableBytes() - TransportCall.PREFIX_BYTES;
        connection.byteCounters.sent().accept(sizeBytes);
        ByteBuf data = isGzipped && sizeBytes > 0 ? Gzip.compress(message) : message;
        unsentBytes += MESSAGE_HEAP_BYTES + data.readableBytes();
        if (!isUnary && !isReady() && unsentBytes < SendAhead.FAR_BYTES) {
            isFarAhead = connection.sendAhead.tryGoFar();
        }
        sendHeaders();
        output.writeData(data, false, this);
    }

    @Override
    public void onEnd(int sizeBytes, boolean isSent) {
        boolean wasReady = isReady();
        unsentBytes -= MESSAGE_HEAP_BYTES + sizeBytes;
        if (isFarAhead && unsentBytes < SendAhead.NEAR_BYTES) {
            isFarAhead = false;
            connection.sendAhead.comeBack();
        }
        if (isSent && !wasReady && isReady()) {
            onReady.run();
        }
    }

    boolean isReady() {
        return unsentBytes < (isFarAhead ? SendAhead.FAR_BYTES : SendAhead.NEAR_BYTES);
    }

    void sendStatus(Status status, StreamOutput.WriteListener listener) {
        Http2Headers trailers = GrpcHeaders.trailers(status, output.stream().isHeadersSent());
        if (awaitsTurn) {
            connection.origin.outputTurn().execute(() -> output.writeTrailers(trailers, listener));
        } else {
            output.writeTrailers(trailers, listener);
        }
    }

    PartWriter newPartWriter(TransportCall<?, ?> call) {
        connection.http2.context().channel().config().setWriteBufferWaterMark(LIMITS_FOR_PARTS);
        return new PartWriter() {
            @Override
            public boolean isGzipped() {
                return isGzipped;
            }

            @Override
            public void countMessage(long sizeBytes) {
                connection.byteCounters.sent().accept(sizeBytes);
            }

            @Override
            public void write(ByteBuf part, boolean isLast, Consumer<Boolean> onWritten) {
                sendHeaders();
                output.writeData(
                        part, false, (_, isSent) -> call.origin().eventLoop().execute(() -> onWritten.accept(isSent)));
                if (isLast && isUnary) {
                    call.close(Refusal.SUCCESS);
                }
            }

            @Override
            public void reset() {
                call.reset((isUnary ? Refusal.RESPONSE_NOT_READ : Refusal.WATCH_NOT_READ).reset());
            }
        };
    }
}
