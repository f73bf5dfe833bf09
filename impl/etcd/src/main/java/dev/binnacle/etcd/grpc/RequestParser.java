package dev.binnacle.etcd.grpc;

import com.google.protobuf.ByteString;
import com.google.protobuf.CodedInputStream;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.MessageLite;
import com.google.protobuf.Parser;
import com.google.protobuf.UnsafeByteOperations;
import io.grpc.MethodDescriptor;
import io.grpc.MethodDescriptor.Marshaller;
import io.grpc.MethodDescriptor.PrototypeMarshaller;
import io.grpc.Status;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.Objects;

/** Parses the requests of one method. The errors have the texts of etcd's gRPC library. Thread-safe. */
public final class RequestParser<Q> implements Marshaller<ReceivedMessage<Q>> {
    final int sizeBytesMax;
    private final Parser<? extends MessageLite> parser;
    private final Class<Q> type;
    private final boolean isUnary;

    public RequestParser(MethodDescriptor<Q, ?> method, int sizeBytesMax) {
        PrototypeMarshaller<Q> marshaller = (PrototypeMarshaller<Q>) method.getRequestMarshaller();
        this.parser = ((MessageLite) Objects.requireNonNull(marshaller.getMessagePrototype())).getParserForType();
        this.type = marshaller.getMessageClass();
        this.sizeBytesMax = sizeBytesMax;
        this.isUnary = method.getType() == MethodDescriptor.MethodType.UNARY;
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
            MessageLite message = parser.parseFrom(input);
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

    /** @param stream is in memory, and knows its size */
    @Override
    public ReceivedMessage<Q> parse(InputStream stream) {
        try {
            int sizeBytes = stream.available();
            return sizeBytes > sizeBytesMax
                    ? tooLarge(sizeBytes)
                    : parse(UnsafeByteOperations.unsafeWrap(stream.readNBytes(sizeBytes)));
        } catch (IOException e) {
            throw new UncheckedIOException(e); // not possible: the message is in memory
        }
    }

    @Override
    public InputStream stream(ReceivedMessage<Q> value) {
        throw new UnsupportedOperationException("a server does not serialize requests");
    }
}
