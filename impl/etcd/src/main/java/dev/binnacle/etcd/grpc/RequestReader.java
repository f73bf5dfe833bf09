package dev.binnacle.etcd.grpc;

import com.google.protobuf.ByteString;
import com.google.protobuf.UnsafeByteOperations;
import io.netty.buffer.ByteBuf;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.util.function.LongConsumer;
import java.util.zip.GZIPInputStream;

/**
 * Cuts the bytes of one stream into its requests. It copies the frames, because each would keep the whole buffer into
 * which it was read. The requests share that copy, so no byte of it is ever overwritten. Owned by the event loop.
 */
final class RequestReader<Q> {
    private static final byte[] EMPTY = {};

    private final RequestParser<Q> parser;
    private final boolean isGzipped;
    private final LongConsumer byteCounter;
    private byte[] bytes = EMPTY;
    private int start;
    private int end;
    private int lastBytes;
    private boolean isOver;

    /** @param byteCounter gets the uncompressed size of each request */
    RequestReader(RequestParser<Q> parser, boolean isGzipped, LongConsumer byteCounter) {
        this.parser = parser;
        this.isGzipped = isGzipped;
        this.byteCounter = byteCounter;
    }

    /** The array grows with what has arrived, or at once if {@code hasRoom}, but not beyond an incomplete message. */
    void add(ByteBuf frame, boolean isLast, boolean hasRoom) {
        int frameBytes = frame.readableBytes();
        int unreadBytes = end - start;
        if (frameBytes > bytes.length - end) {
            long sizeBytes = (long) unreadBytes + unreadBytes / 8 + frameBytes;
            if (hasPrefix() && unreadBytes + frameBytes <= nextBytes()) {
                sizeBytes = hasRoom && !isNextTooLarge() ? nextBytes() : Math.min(sizeBytes, nextBytes());
            }
            byte[] larger = new byte[Math.toIntExact(sizeBytes)];
            System.arraycopy(bytes, start, larger, 0, unreadBytes);
            bytes = larger;
            start = 0;
            end = unreadBytes;
        }
        frame.getBytes(frame.readerIndex(), bytes, end, frameBytes);
        end += frameBytes;
        isOver = isLast;
    }

    private boolean hasPrefix() {
        return end - start >= TransportCall.PREFIX_BYTES;
    }

    private long contentBytes() {
        return Integer.toUnsignedLong(ByteBuffer.wrap(bytes).getInt(start + 1));
    }

    private long nextBytes() {
        return TransportCall.PREFIX_BYTES + contentBytes();
    }

    int heldBytes() {
        return bytes.length;
    }

    /** The memory that the next request takes, once its size is known. A refused one takes none. */
    long nextRoomBytes() {
        if (!hasPrefix() || isNextTooLarge()) {
            return 0;
        }
        return nextBytes() + (isNextCompressed() ? Math.min(parser.sizeBytesMax, nextPlainBytes()) : 0);
    }

    /** gzip names the size in its last bytes (RFC 1952 §2.3.1). Before those have arrived, only a limit is known. */
    private long nextPlainBytes() {
        if (missingBytes() > 0) {
            return Gzip.RATIO_MAX * contentBytes();
        }
        int sizeOffset = start + (int) nextBytes() - Integer.BYTES;
        return Integer.toUnsignedLong(
                Integer.reverseBytes(ByteBuffer.wrap(bytes).getInt(sizeOffset)));
    }

    /** What the client must still send of the next request, as far as that is known. */
    long missingBytes() {
        return (hasPrefix() ? nextBytes() : TransportCall.PREFIX_BYTES) - (end - start);
    }

    /** Whether the member needs no further frame to answer a call with one request. */
    boolean isFinal() {
        return isOver || isNextTooLarge();
    }

    private boolean isNextTooLarge() {
        return hasPrefix() && contentBytes() > parser.sizeBytesMax;
    }

    /** The memory that the last request of {@link #next} keeps. */
    int lastBytes() {
        return lastBytes;
    }

    /** Whether the client has ended the stream, and all its requests are read. */
    boolean isAtEnd() {
        return isOver && start == end;
    }

    /** Whether {@link #next} needs no further frame. A request that is too large is refused by its prefix. */
    boolean hasNext() {
        return (isOver && start < end) || (hasPrefix() && nextBytes() <= end - start) || isNextTooLarge();
    }

    boolean isNextCompressed() {
        return isGzipped && bytes[start] == 1;
    }

    ReceivedMessage<Q> next() {
        if (!hasPrefix() || contentBytes() > Math.min(parser.sizeBytesMax, end - start - TransportCall.PREFIX_BYTES)) {
            ReceivedMessage<Q> failure =
                    isNextTooLarge() ? parser.tooLarge(contentBytes()) : ReceivedMessage.malformed("unexpected EOF");
            clear();
            return failure;
        }
        int format = Byte.toUnsignedInt(bytes[start]);
        ByteString content =
                UnsafeByteOperations.unsafeWrap(bytes, start + TransportCall.PREFIX_BYTES, (int) contentBytes());
        start += (int) nextBytes();
        if (start == end) {
            clear();
        }
        return switch (format) {
            case 0 -> parse(content);
            case 1 ->
                isGzipped
                        ? decompress(content)
                        : ReceivedMessage.malformed("grpc: compressed flag set with identity or empty encoding");
            default -> ReceivedMessage.malformed("grpc: received unexpected payload format " + format);
        };
    }

    private ReceivedMessage<Q> decompress(ByteString content) {
        try (InputStream plain = new GZIPInputStream(content.newInput(), Gzip.BUFFER_BYTES)) {
            byte[] message = plain.readNBytes(parser.sizeBytesMax);
            return plain.read() < 0
                    ? parse(UnsafeByteOperations.unsafeWrap(message))
                    : ReceivedMessage.tooLarge(
                            "grpc: received message after decompression larger than max " + parser.sizeBytesMax);
        } catch (IOException e) {
            return ReceivedMessage.malformed("grpc: failed to decompress the message: " + e.getMessage());
        }
    }

    private ReceivedMessage<Q> parse(ByteString message) {
        byteCounter.accept(message.size());
        lastBytes = message.size();
        return parser.parse(message);
    }

    void clear() {
        bytes = EMPTY;
        start = 0;
        end = 0;
    }
}
