package dev.binnacle.etcd.rpc;

import com.google.protobuf.CodedInputStream;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.MessageLite;
import com.google.protobuf.UnsafeByteOperations;
import io.grpc.KnownLength;
import io.grpc.MethodDescriptor.Marshaller;
import io.grpc.MethodDescriptor.MethodType;
import io.grpc.MethodDescriptor.PrototypeMarshaller;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import org.jspecify.annotations.Nullable;

/**
 * A received request message.
 *
 * @param message null if it is malformed or exceeds the size limit
 * @param error OK if there is a message
 */
public record ReceivedMessage<Q>(@Nullable Q message, Status error) {

    /** A whole message in an array that nobody changes. The parsed message shares its keys and values with the array. */
    public static final class ArrayStream extends ByteArrayInputStream implements KnownLength {
        public ArrayStream(byte[] bytes) {
            super(bytes);
        }

        private <M> M parse(MessageLite prototype, Class<M> type) {
            CodedInputStream input = UnsafeByteOperations.unsafeWrap(buf).newCodedInput();
            input.enableAliasing(true);
            try {
                MessageLite message = prototype.getParserForType().parseFrom(input);
                input.checkLastTagWas(0);
                return type.cast(message);
            } catch (InvalidProtocolBufferException e) {
                throw Status.INTERNAL.withCause(e).asRuntimeException();
            }
        }
    }

    /**
     * Parses messages up to a size. gRPC has such a limit too, but its error text differs from etcd's, and it reports
     * malformed messages as errors of the server.
     */
    public record SizeLimitedMarshaller<Q>(Marshaller<Q> marshaller, int sizeBytesMax, MethodType type)
            implements Marshaller<ReceivedMessage<Q>> {
        @Override
        public ReceivedMessage<Q> parse(InputStream stream) {
            int sizeBytes = stream instanceof KnownLength ? availableBytes(stream) : 0; // unknown if compressed
            if (sizeBytes > sizeBytesMax) {
                return new ReceivedMessage<>(null, EtcdErrors.messageTooLarge(sizeBytes, sizeBytesMax));
            }
            try {
                return new ReceivedMessage<>(parseMessage(stream), Status.OK);
            } catch (StatusRuntimeException e) {
                return new ReceivedMessage<>(null, EtcdErrors.malformedMessage(type == MethodType.UNARY, e.getCause()));
            }
        }

        /** gRPC's marshaller would copy the message, and then each value. */
        private Q parseMessage(InputStream stream) {
            if (stream instanceof ArrayStream array
                    && marshaller instanceof PrototypeMarshaller<Q> typed
                    && typed.getMessagePrototype() instanceof MessageLite prototype) {
                return array.parse(prototype, typed.getMessageClass());
            }
            return marshaller.parse(stream);
        }

        private static int availableBytes(InputStream stream) {
            try {
                return stream.available();
            } catch (IOException e) {
                throw new UncheckedIOException(e); // not possible: the message is in memory
            }
        }

        @Override
        public InputStream stream(ReceivedMessage<Q> value) {
            throw new UnsupportedOperationException("a server does not serialize requests");
        }
    }
}
