package dev.binnacle.etcd.gateway;

import com.google.gson.Gson;
import com.google.gson.JsonElement;
import com.google.gson.Strictness;
import com.google.gson.TypeAdapter;
import com.google.gson.stream.JsonReader;
import com.google.gson.stream.JsonToken;
import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Message;
import com.google.protobuf.util.JsonFormat;
import java.io.ByteArrayInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Queue;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Parses the JSON messages of a request. Each message is parsed when it is requested, so that many small ones do not
 * accumulate. As in etcd, unknown fields are ignored.
 */
final class JsonRequestReader {
    private static final JsonFormat.Parser PARSER = JsonFormat.parser().ignoringUnknownFields();
    private static final TypeAdapter<JsonElement> JSON_ADAPTER = new Gson().getAdapter(JsonElement.class);

    /** The position in an error message of Gson. The rest of that message is meant for users of Gson. */
    private static final Pattern POSITION = Pattern.compile(" at line \\d+ column \\d+");

    private static final int QUEUED_MAX = 100;

    private final boolean takesOneMessage;
    private final boolean isWebSocket;
    private final Queue<byte[]> queued = new ArrayDeque<>();
    private JsonReader reader;
    private boolean isOver;

    /** @param isWebSocket whether the client may send more messages after {@code body} */
    JsonRequestReader(boolean takesOneMessage, byte[] body, boolean isWebSocket) {
        this.takesOneMessage = takesOneMessage;
        this.isWebSocket = isWebSocket;
        this.reader = reader(body);
    }

    private static JsonReader reader(byte[] text) {
        return new JsonReader(new InputStreamReader(new ByteArrayInputStream(text), StandardCharsets.UTF_8));
    }

    /** Adds a websocket message. Returns false if too many messages are waiting. */
    boolean add(byte[] text) {
        return queued.size() < QUEUED_MAX && queued.add(text);
    }

    /** Whether there are no more messages. */
    boolean isOver() {
        return isOver;
    }

    /**
     * Builds the next message, or returns null if there is none at the moment. A method with a
     * single request message always gets one: an empty body is an empty message, and anything after the first message
     * is ignored.
     *
     * @throws IOException if the text is not valid JSON or does not match the message type; the exception's message has
     *     the reason and the position
     */
    @Nullable
    Message next(Message.Builder message) throws IOException {
        if (isOver) {
            return null;
        }

        if (hasNext()) {
            JsonElement json = read();
            rejectNonStringBytes(json, message.getDescriptorForType());
            PARSER.merge(json.toString(), message);
        } else if (isWebSocket || !takesOneMessage) {
            isOver = !isWebSocket;
            return null;
        }
        isOver = takesOneMessage;
        if (isOver) {
            reader = reader(new byte[0]); // frees the text while the call waits
        }
        return message.build();
    }

    private boolean hasNext() throws IOException {
        while (isAtEnd()) {
            byte[] text = queued.poll();
            if (text == null) {
                return false;
            }
            reader = reader(text);
        }
        return true;
    }

    private boolean isAtEnd() throws IOException {
        reader.setStrictness(Strictness.LENIENT); // strict mode allows only one value
        try {
            return reader.peek() == JsonToken.END_DOCUMENT;
        } catch (EOFException e) {
            return true; // an empty body
        } finally {
            reader.setStrictness(Strictness.STRICT);
        }
    }

    private JsonElement read() throws IOException {
        try {
            return JSON_ADAPTER.read(reader);
        } catch (IOException e) {
            Matcher position = POSITION.matcher(String.valueOf(e.getMessage()));
            throw new IOException("the request is not valid JSON" + (position.find() ? position.group() : ""), e);
        }
    }

    /**
     * Rejects JSON numbers and booleans for bytes fields. The parser would decode their digits as base64, which would
     * hide a missing encoding.
     */
    private static void rejectNonStringBytes(JsonElement json, Descriptor type) throws IOException {
        if (!json.isJsonObject()) {
            return; // the parser rejects it
        }
        for (FieldDescriptor field : type.getFields()) {
            JsonElement named = json.getAsJsonObject().get(field.getName());
            JsonElement value = named == null ? json.getAsJsonObject().get(field.getJsonName()) : named;
            if (value == null) {
                continue;
            }
            for (JsonElement element : value.isJsonArray() ? value.getAsJsonArray() : List.of(value)) {
                if (field.getJavaType() == FieldDescriptor.JavaType.MESSAGE) {
                    rejectNonStringBytes(element, field.getMessageType());
                } else if (field.getType() == FieldDescriptor.Type.BYTES && !isTextOrNull(element)) {
                    throw new IOException(field.getName() + " must be a base64 string, not " + element);
                }
            }
        }
    }

    private static boolean isTextOrNull(JsonElement json) {
        return json.isJsonNull()
                || (json.isJsonPrimitive() && json.getAsJsonPrimitive().isString());
    }
}
