package dev.binnacle.inspect.kubernetes;

import com.google.gson.JsonArray;
import com.google.gson.JsonElement;
import com.google.gson.JsonNull;
import com.google.gson.JsonObject;
import com.google.gson.JsonPrimitive;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JacksonException;
import tools.jackson.core.JsonToken;
import tools.jackson.core.ObjectReadContext;
import tools.jackson.dataformat.cbor.CBORFactory;
import tools.jackson.dataformat.cbor.CBORParser;

/** Decodes Kubernetes' CBOR (RFC 8949), in which texts are byte strings, and real bytes have a tag. */
final class CborValue {
    /** The tag by which a value describes itself as CBOR. */
    static final byte[] PREFIX = {(byte) 0xd9, (byte) 0xd9, (byte) 0xf7};

    private static final int BASE64_TAG = 22;

    private CborValue() {}

    static JsonElement decode(byte[] value) throws IOException {
        try (CBORParser parser = (CBORParser) new CBORFactory().createParser(ObjectReadContext.empty(), value)) {
            return decode(parser, parser.nextToken());
        } catch (JacksonException e) {
            throw new IOException(e.getOriginalMessage(), e);
        }
    }

    private static JsonElement decode(CBORParser parser, @Nullable JsonToken token) throws IOException {
        if (token == null) {
            throw new IOException("the value ends early");
        }
        return switch (token) {
            case START_OBJECT -> {
                JsonObject object = new JsonObject();
                while (parser.nextToken() == JsonToken.PROPERTY_NAME) {
                    object.add(parser.currentName(), decode(parser, parser.nextToken()));
                }
                yield object;
            }
            case START_ARRAY -> {
                JsonArray list = new JsonArray();
                for (JsonToken next = parser.nextToken(); next != JsonToken.END_ARRAY; next = parser.nextToken()) {
                    list.add(decode(parser, next));
                }
                yield list;
            }
            case VALUE_EMBEDDED_OBJECT ->
                new JsonPrimitive(
                        parser.getCurrentTags().contains(BASE64_TAG)
                                ? Base64.getEncoder().encodeToString(parser.getBinaryValue())
                                : new String(parser.getBinaryValue(), StandardCharsets.UTF_8));
            case VALUE_STRING -> new JsonPrimitive(parser.getString());
            case VALUE_NUMBER_INT -> new JsonPrimitive(parser.getNumberValue());
            case VALUE_NUMBER_FLOAT -> new JsonPrimitive(parser.getDoubleValue());
            case VALUE_TRUE, VALUE_FALSE -> new JsonPrimitive(parser.getBooleanValue());
            default -> JsonNull.INSTANCE;
        };
    }
}
