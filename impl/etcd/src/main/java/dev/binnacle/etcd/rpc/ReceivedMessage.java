package dev.binnacle.etcd.rpc;

import com.google.protobuf.MessageLite;
import dev.binnacle.etcd.direct.RequestBytes;
import io.grpc.KnownLength;
import io.grpc.MethodDescriptor.Marshaller;
import io.grpc.MethodDescriptor.MethodType;
import io.grpc.MethodDescriptor.PrototypeMarshaller;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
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
            if (stream instanceof RequestBytes array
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
