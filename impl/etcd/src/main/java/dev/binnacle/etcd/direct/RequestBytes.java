package dev.binnacle.etcd.direct;

import com.google.protobuf.CodedInputStream;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.MessageLite;
import com.google.protobuf.UnsafeByteOperations;
import dev.binnacle.etcd.refusal.Refusal;
import io.grpc.KnownLength;
import io.grpc.Status;
import java.io.ByteArrayInputStream;

/** The whole request of a {@link DirectCall}, in an array that nobody changes. */
public final class RequestBytes extends ByteArrayInputStream implements KnownLength {
    RequestBytes(byte[] bytes) {
        super(bytes);
    }

    /**
     * Returns a message that shares its keys and values with the array.
     *
     * @throws io.grpc.StatusRuntimeException if it is malformed, with the same cause as from gRPC's marshaller
     */
    public <M> M parse(MessageLite prototype, Class<M> type) {
        CodedInputStream input = UnsafeByteOperations.unsafeWrap(buf).newCodedInput();
        input.enableAliasing(true);
        try {
            MessageLite message = prototype.getParserForType().parseFrom(input);
            input.checkLastTagWas(0);
            return type.cast(message);
        } catch (InvalidProtocolBufferException e) {
            throw Refusal.INVALID_REQUEST
                    .status(Status.Code.INTERNAL, null)
                    .withCause(e)
                    .asRuntimeException();
        }
    }
}
