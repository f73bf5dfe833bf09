package dev.binnacle.etcd.grpc;

import com.google.protobuf.ByteString;
import com.google.protobuf.CodedInputStream;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.Message;
import com.google.protobuf.MessageLite;
import io.grpc.MethodDescriptor;
import io.grpc.MethodDescriptor.PrototypeMarshaller;
import io.grpc.Status;
import java.util.Objects;

/** Parses the requests of one method. The errors have the texts of etcd's gRPC library. Thread-safe. */
public final class RequestParser<Q> {
    final int sizeBytesMax;
    private final Message prototype;
    private final Class<Q> type;
    private final boolean isUnary;

    public RequestParser(MethodDescriptor<Q, ?> method, int sizeBytesMax) {
        PrototypeMarshaller<Q> marshaller = (PrototypeMarshaller<Q>) method.getRequestMarshaller();
        this.prototype = (Message) Objects.requireNonNull(marshaller.getMessagePrototype());
        this.type = marshaller.getMessageClass();
        this.sizeBytesMax = sizeBytesMax;
        this.isUnary = method.getType() == MethodDescriptor.MethodType.UNARY;
    }

    public Message.Builder newMessage() {
        return prototype.newBuilderForType();
    }

    ReceivedMessage<Q> tooLarge(long sizeBytes) {
        return ReceivedMessage.tooLarge(
                "grpc: received message larger than max (" + sizeBytes + " vs. " + sizeBytesMax + ")");
    }

    /** The message shares its keys and values with {@code bytes}. */
    ReceivedMessage<Q> parse(ByteString bytes) {
        CodedInputStream input = bytes.newCodedInput();
        input.enableAliasing(true);
        try {
            MessageLite message = prototype.getParserForType().parseFrom(input);
            input.checkLastTagWas(0);
            return new ReceivedMessage<>(type.cast(message), Status.OK);
        } catch (InvalidProtocolBufferException e) {
            boolean isText = String.valueOf(e.getMessage()).contains("UTF-8");
            return ReceivedMessage.malformed((isUnary
                            ? "grpc: error unmarshalling request: "
                            : "grpc: failed to unmarshal the received message: ")
                    + (isText
                            ? "string field contains invalid UTF-8"
                            : "proto: cannot parse invalid wire-format data"));
        }
    }

    /** For a transport that has built the message by itself. */
    public ReceivedMessage<Q> check(MessageLite message) {
        int sizeBytes = message.getSerializedSize();
        return sizeBytes > sizeBytesMax ? tooLarge(sizeBytes) : new ReceivedMessage<>(type.cast(message), Status.OK);
    }
}
