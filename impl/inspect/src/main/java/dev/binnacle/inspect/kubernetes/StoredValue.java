package dev.binnacle.inspect.kubernetes;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.gson.JsonElement;
import com.google.gson.JsonNull;
import com.google.gson.JsonObject;
import com.google.gson.JsonParseException;
import com.google.gson.JsonParser;
import com.google.gson.JsonPrimitive;
import com.google.gson.Strictness;
import com.google.gson.stream.JsonReader;
import com.google.gson.stream.JsonToken;
import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.UnknownFieldSet;
import java.io.IOException;
import java.io.StringReader;
import java.util.Arrays;
import java.util.Base64;

/**
 * A value in readable form.
 *
 * @param format how the value is stored
 * @param content an object of Kubernetes or other JSON; for {@link Format#TEXT} a string, for {@link Format#BINARY}
 *     base64, for {@link Format#ENCRYPTED} how it is encrypted
 */
public record StoredValue(Format format, JsonElement content) {
    private static final byte[] PROTOBUF_PREFIX = {'k', '8', 's', 0};
    /** The API server sorts the fields. Other YAML is shown as the text that it is. */
    static final byte[] YAML_PREFIX = "apiVersion: ".getBytes(UTF_8);

    private static final String OBJECT_META = "meta/v1.ObjectMeta";

    /** How a value is stored. */
    public enum Format {
        PROTOBUF,
        JSON,
        CBOR,
        YAML,
        TEXT,
        BINARY,
        ENCRYPTED
    }

    /**
     * Decodes a value.
     *
     * @param key of the value: some encryptions include it
     */
    public static StoredValue of(byte[] key, byte[] value, EncryptionKeys keys) {
        if (EncryptedValue.isEncrypted(value)) {
            EncryptedValue encrypted = EncryptedValue.of(value, keys);
            byte[] plain = keys.decrypt(key, encrypted);
            return plain.length == 0
                    ? new StoredValue(Format.ENCRYPTED, new JsonPrimitive(encrypted.describe(keys)))
                    : of(key, plain, keys);
        }
        try {
            if (startsWith(value, PROTOBUF_PREFIX)) {
                return new StoredValue(Format.PROTOBUF, envelope(value));
            }
            if (startsWith(value, CborValue.PREFIX)) {
                return new StoredValue(Format.CBOR, CborValue.decode(value));
            }
        } catch (IOException e) {
            return binary(value); // it only starts like an object
        }
        if (!PlainText.isPrintable(value)) {
            return binary(value);
        }
        String text = new String(value, UTF_8);
        if (startsWith(value, YAML_PREFIX) && YamlText.parse(text) instanceof JsonObject object && object.has("kind")) {
            return new StoredValue(Format.YAML, object);
        }
        JsonElement json = parse(text);
        return json.isJsonObject() || json.isJsonArray()
                ? new StoredValue(Format.JSON, json)
                : new StoredValue(Format.TEXT, new JsonPrimitive(text));
    }

    private static StoredValue binary(byte[] value) {
        return new StoredValue(
                Format.BINARY, new JsonPrimitive(Base64.getEncoder().encodeToString(value)));
    }

    static boolean startsWith(byte[] value, byte[] prefix) {
        return value.length >= prefix.length && Arrays.equals(value, 0, prefix.length, prefix, 0, prefix.length);
    }

    /** Decodes the message {@code runtime.Unknown}: type, encoded object, content encoding and type. */
    private static JsonObject envelope(byte[] value) throws InvalidProtocolBufferException {
        UnknownFieldSet envelope = UnknownFieldSet.parseFrom(
                ByteString.copyFrom(value, PROTOBUF_PREFIX.length, value.length - PROTOBUF_PREFIX.length));
        UnknownFieldSet type = UnknownFieldSet.parseFrom(MessageDecoder.message(envelope.getField(1)));
        String apiVersion = MessageDecoder.message(type.getField(1)).toStringUtf8();
        String kind = MessageDecoder.message(type.getField(2)).toStringUtf8();
        JsonObject object = new JsonObject();
        object.addProperty("apiVersion", apiVersion);
        object.addProperty("kind", kind);
        ByteString message = MessageDecoder.message(envelope.getField(2));
        var messageType = KubernetesTypes.get().typeOf(apiVersion, kind);
        JsonObject fields = messageType.isPresent()
                ? new MessageDecoder().decode(messageType.get(), message)
                : unknownKind(UnknownFieldSet.parseFrom(message));
        fields.entrySet().forEach(field -> object.add(field.getKey(), field.getValue()));
        return object;
    }

    /** The first field of every kind is its metadata. */
    private static JsonObject unknownKind(UnknownFieldSet message) throws InvalidProtocolBufferException {
        JsonObject object = UntypedMessage.object(message);
        JsonObject metadata = new MessageDecoder().decode(OBJECT_META, MessageDecoder.message(message.getField(1)));
        if (MessageDecoder.unknownFields(metadata).isEmpty()) {
            object.remove(MessageDecoder.UNKNOWN_FIELD + 1);
            object.add("metadata", metadata);
        }
        return object;
    }

    /** JSON or an object of Kubernetes within a message; null if there is none. */
    static JsonElement embedded(ByteString bytes) {
        return bytes.isEmpty()
                ? JsonNull.INSTANCE
                : of(new byte[0], bytes.toByteArray(), EncryptionKeys.NONE).parsed();
    }

    private JsonElement parsed() {
        return format == Format.TEXT ? parse(content.getAsString()) : content;
    }

    /** Parses JSON strictly; returns null's element if the text is not JSON. */
    static JsonElement parse(String text) {
        JsonReader reader = new JsonReader(new StringReader(text));
        reader.setStrictness(Strictness.STRICT);
        try {
            JsonElement json = JsonParser.parseReader(reader);
            return reader.peek() == JsonToken.END_DOCUMENT ? json : JsonNull.INSTANCE;
        } catch (JsonParseException | IOException e) {
            return JsonNull.INSTANCE;
        }
    }

    /** Whether the value is an object of Kubernetes, custom resources included. */
    public boolean isKubernetesObject() {
        return content instanceof JsonObject object && object.has("apiVersion") && object.has("kind");
    }
}
