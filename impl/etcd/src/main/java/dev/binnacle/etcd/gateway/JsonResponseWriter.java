package dev.binnacle.etcd.gateway;

import com.google.protobuf.Message;
import dev.binnacle.etcd.grpc.PartWriter;
import dev.binnacle.etcd.grpc.SharedEvent;
import dev.binnacle.etcd.http.HttpExchange;
import dev.binnacle.etcd.http.HttpResponse;
import dev.binnacle.etcd.parts.JsonEncoding;
import io.grpc.Status;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Objects;
import java.util.StringJoiner;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Writes the responses of a call as JSON: a single message as such, messages of a stream in a line each. */
final class JsonResponseWriter {
    private static final String CONTENT_TYPE = "application/json";
    /**
     * Larger messages are converted by the executor, so that they do not delay other connections of this event loop.
     */
    private static final int INLINE_BYTES_MAX = 64 * 1024;

    private final HttpExchange exchange;
    private final boolean isStream;
    private final Executor executor;
    private @Nullable Message unaryResponse;
    private boolean hasBegun;
    private boolean isInsideMessage;

    JsonResponseWriter(HttpExchange exchange, boolean isStream, Executor executor) {
        this.exchange = exchange;
        this.isStream = isStream;
        this.executor = executor;
    }

    void send(Message message) {
        if (isStream) {
            sendLine(JsonEncoding.print(message));
        } else {
            unaryResponse = message; // sent only if the call succeeds
        }
    }

    /** The events are the last field of their response, whose head always has another. */
    void sendEvents(Message head, List<SharedEvent> events) {
        String text = JsonEncoding.print(head);
        StringJoiner message = new StringJoiner(",", text.substring(0, text.length() - 1) + ",\"events\":[", "]}");
        events.forEach(event -> message.add(event.json(JsonEncoding::print)));
        sendLine(message.setEmptyValue(text).toString());
    }

    private void sendLine(String message) {
        beginResponse();
        exchange.sendChunk(utf8("{\"result\":" + message + "}\n"));
    }

    PartWriter newPartWriter() {
        int droppedNewlineBytes = isStream && exchange.isWebSocket() ? 1 : 0;
        return new PartWriter() {
            private boolean isFirst = true;
            private long messageBytes;

            // Simple clients of a stream parse each chunk as one message, and those of a websocket each frame.
            @Override
            public boolean needsSize() {
                return exchange.isWebSocket() || (isStream && exchange.needsSizeOfParts());
            }

            @Override
            public void setSize(long sizeBytes) {
                messageBytes = sizeBytes - droppedNewlineBytes;
            }

            @Override
            public void write(ByteBuf part, boolean isLast, Consumer<Boolean> onWritten) {
                int sizeBytes = part.readableBytes() - (isLast ? droppedNewlineBytes : 0);
                byte[] bytes = ByteBufUtil.getBytes(part, part.readerIndex(), sizeBytes);
                part.release();
                beginResponse();
                exchange.sendPart(bytes, messageBytes, isFirst, isLast, onWritten);
                isFirst = false;
                isInsideMessage = !isLast;
                if (isLast && !isStream) {
                    exchange.endResponse();
                }
            }

            @Override
            public void reset() {
                exchange.reset();
            }
        };
    }

    /** Begins the response with its first line, so that a call that fails earlier can still set the HTTP status. */
    private void beginResponse() {
        if (!hasBegun) {
            hasBegun = true;
            addMetadata();
            exchange.beginResponse(200, CONTENT_TYPE);
        }
    }

    /** etcd's gateway passes on the headers of the gRPC response, which a call that fails at once does not have. */
    private void addMetadata() {
        exchange.addHeader("grpc-metadata-content-type", "application/grpc");
    }

    void close(Status status) {
        if (isInsideMessage) {
            exchange.reset(); // no status can follow a part of a message
        } else if (!status.isOk()) {
            fail(status);
        } else if (isStream) {
            if (!hasBegun) {
                exchange.beginResponse(200, "");
            }
            exchange.endResponse();
        } else {
            Message message = Objects.requireNonNull(unaryResponse, "a successful unary call has a response message");
            addMetadata();
            respond(message);
        }
    }

    private void respond(Message message) {
        Runnable task = () -> exchange.respond(HttpResponse.of(200, CONTENT_TYPE, utf8(JsonEncoding.print(message))));
        if (message.getSerializedSize() <= INLINE_BYTES_MAX) {
            task.run();
            return;
        }
        try {
            executor.execute(task);
        } catch (RejectedExecutionException e) {
            task.run(); // the executor is full
        }
    }

    private void fail(Status status) {
        String error = JsonEncoding.print(com.google.rpc.Status.newBuilder()
                .setCode(status.getCode().value())
                .setMessage(Objects.requireNonNullElse(status.getDescription(), "")));
        byte[] body = utf8(isStream ? "{\"error\":" + error + "}\n" : error);
        if (isStream && !hasBegun) {
            hasBegun = true;
            exchange.beginResponse(httpStatus(status.getCode()), CONTENT_TYPE);
        }
        if (hasBegun) {
            exchange.sendChunk(body);
            exchange.endResponse();
        } else {
            exchange.respond(HttpResponse.of(httpStatus(status.getCode()), CONTENT_TYPE, body));
        }
    }

    private static byte[] utf8(String text) {
        return text.getBytes(StandardCharsets.UTF_8);
    }

    /** The mapping of google.rpc.Code. */
    private static int httpStatus(Status.Code code) {
        return switch (code) {
            case OK -> 200;
            case INVALID_ARGUMENT, FAILED_PRECONDITION, OUT_OF_RANGE -> 400;
            case UNAUTHENTICATED -> 401;
            case PERMISSION_DENIED -> 403;
            case NOT_FOUND -> 404;
            case ALREADY_EXISTS, ABORTED -> 409;
            case RESOURCE_EXHAUSTED -> 429;
            case CANCELLED -> 499;
            case UNKNOWN, INTERNAL, DATA_LOSS -> 500;
            case UNIMPLEMENTED -> 501;
            case UNAVAILABLE -> 503;
            case DEADLINE_EXCEEDED -> 504;
        };
    }
}
