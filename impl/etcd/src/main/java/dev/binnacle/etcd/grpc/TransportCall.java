package dev.binnacle.etcd.grpc;

import com.google.protobuf.ByteString;
import com.google.protobuf.CodedInputStream;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.MessageLite;
import com.google.protobuf.UnsafeByteOperations;
import io.grpc.Attributes;
import io.grpc.Grpc;
import io.grpc.MethodDescriptor.PrototypeMarshaller;
import io.grpc.ServerCall;
import io.grpc.ServerMethodDefinition;
import io.netty.handler.codec.http2.Http2Error;
import java.util.List;
import java.util.Objects;

/**
 * A call as its handler gets it from any transport: gRPC, the JSON gateway or the simulation. Owned by the event loop
 * of its origin.
 */
public abstract class TransportCall<Q, R> extends ServerCall<ReceivedMessage<Q>, R> {
    /** Before each message of gRPC: whether it is compressed (1 byte) and its size (4). */
    public static final int PREFIX_BYTES = 5;

    /** @param method must have a {@link RequestParser} */
    @SuppressWarnings("unchecked")
    public static <Q, R> ServerMethodDefinition<ReceivedMessage<Q>, R> typed(ServerMethodDefinition<?, R> method) {
        return (ServerMethodDefinition<ReceivedMessage<Q>, R>) method;
    }

    /** Any thread. */
    public abstract CallOrigin origin();

    /** For the next response. Nothing else may be sent until its last part is written. */
    public abstract PartWriter newPartWriter();

    /** Ends the call without waiting for its client, to free the memory of what that has not read. */
    public abstract void reset(Http2Error error);

    /** Sends a response whose fields are already encoded. Other calls may share the arrays. */
    public void sendEncoded(List<byte[]> fields) {
        ByteString message = ByteString.copyFrom(
                fields.stream().map(UnsafeByteOperations::unsafeWrap).toList());
        MessageLite prototype =
                (MessageLite) Objects.requireNonNull(responseMarshaller().getMessagePrototype());
        try {
            CodedInputStream input = message.newCodedInput();
            input.enableAliasing(true);
            sendMessage(responseMarshaller()
                    .getMessageClass()
                    .cast(prototype.getParserForType().parseFrom(input)));
        } catch (InvalidProtocolBufferException e) {
            throw new IllegalArgumentException("the fields are no response of this method", e);
        }
    }

    private PrototypeMarshaller<R> responseMarshaller() {
        return (PrototypeMarshaller<R>) getMethodDescriptor().getResponseMarshaller();
    }

    /** The address of the client, for the log. */
    @Override
    public Attributes getAttributes() {
        return Attributes.newBuilder()
                .set(Grpc.TRANSPORT_ATTR_REMOTE_ADDR, origin().remote())
                .build();
    }
}
