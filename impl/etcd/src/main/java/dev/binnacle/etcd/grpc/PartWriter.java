package dev.binnacle.etcd.grpc;

import io.netty.buffer.ByteBuf;
import java.util.function.Consumer;

/**
 * Writes a response message in parts. The parts contain the whole message in the format of the
 * call: with gRPC's prefix, or as JSON. The last part ends a unary call. Used only on the event loop of the connection.
 */
public interface PartWriter {

    /** Whether the parts must hold a gRPC message that is compressed with gzip. */
    default boolean isGzipped() {
        return false;
    }

    /** Counts the message in the metrics, with its size in protobuf. */
    default void countMessage(long sizeBytes) {}

    /** Whether {@link #setSize} must precede the first part. */
    default boolean needsSize() {
        return false;
    }

    /** @param sizeBytes of all parts */
    default void setSize(long sizeBytes) {}

    /**
     * Takes over the buffer.
     *
     * @param onWritten gets true when the part has left this member, and false if the call has ended before that
     */
    void write(ByteBuf part, boolean isLast, Consumer<Boolean> onWritten);

    /** Ends the call with an error. No status can follow a part of a message. */
    void reset();
}
