package dev.binnacle.inspect.kubernetes;

import com.google.gson.JsonArray;
import com.google.gson.JsonElement;
import com.google.gson.JsonNull;
import com.google.gson.JsonPrimitive;
import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.UnknownFieldSet;
import com.google.protobuf.UnknownFieldSet.Field;
import java.math.BigDecimal;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/** Messages whose JSON form is not an object with their fields. */
final class SpecialTypes {
    private static final DateTimeFormatter SECONDS = formatter("yyyy-MM-dd'T'HH:mm:ss'Z'");
    private static final DateTimeFormatter MICROSECONDS = formatter("yyyy-MM-dd'T'HH:mm:ss.SSSSSS'Z'");
    private static final long NS_PER_SECOND = 1_000_000_000;

    private SpecialTypes() {}

    private static DateTimeFormatter formatter(String pattern) {
        return DateTimeFormatter.ofPattern(pattern, Locale.ROOT).withZone(ZoneOffset.UTC);
    }

    /** The JSON form of a message, or null if it is an object with the fields of the type. */
    static @Nullable JsonElement value(MessageDecoder decoder, String type, ByteString message)
            throws InvalidProtocolBufferException {
        String name = type.substring(type.lastIndexOf('.') + 1);
        return switch (name) {
            case "Time" -> time(UnknownFieldSet.parseFrom(message), SECONDS);
            case "MicroTime" -> time(UnknownFieldSet.parseFrom(message), MICROSECONDS);
            case "Duration" -> new JsonPrimitive(duration(number(message, 1)));
            case "Quantity" -> quantity(text(message, 1));
            case "IntOrString" ->
                number(message, 1) == 0
                        ? new JsonPrimitive(number(message, 2))
                        : new JsonPrimitive(text(message, 3).toStringUtf8());
            case "FieldsV1", "RawExtension", "JSON" -> StoredValue.embedded(text(message, 1));
            case "JSONSchemaPropsOrBool" ->
                schemaOr(decoder, type, message, 2, new JsonPrimitive(number(message, 1) != 0));
            case "JSONSchemaPropsOrArray" -> schemaOr(decoder, type, message, 1, schemas(decoder, type, message));
            case "JSONSchemaPropsOrStringArray" -> schemaOr(decoder, type, message, 1, texts(message));
            default -> null;
        };
    }

    private static Field field(ByteString message, int number) throws InvalidProtocolBufferException {
        return UnknownFieldSet.parseFrom(message).getField(number);
    }

    private static ByteString text(ByteString message, int number) throws InvalidProtocolBufferException {
        return MessageDecoder.message(field(message, number));
    }

    private static long number(ByteString message, int number) throws InvalidProtocolBufferException {
        return MessageDecoder.number(field(message, number));
    }

    private static JsonElement time(UnknownFieldSet time, DateTimeFormatter formatter) {
        long seconds = MessageDecoder.number(time.getField(1));
        long nanoseconds = MessageDecoder.number(time.getField(2));
        return seconds == 0 && nanoseconds == 0
                ? JsonNull.INSTANCE
                : new JsonPrimitive(formatter.format(Instant.ofEpochSecond(seconds, nanoseconds)));
    }

    private static JsonPrimitive quantity(ByteString text) {
        return new JsonPrimitive(text.isEmpty() ? "0" : text.toStringUtf8());
    }

    /** Formats a duration as Go does, such as {@code 1h30m1.5s}. */
    static String duration(long nanoseconds) {
        long rest = Math.abs(nanoseconds);
        String sign = nanoseconds < 0 ? "-" : "";
        if (rest == 0) {
            return "0s";
        }
        if (rest < NS_PER_SECOND) {
            String unit = rest < 1_000 ? "ns" : rest < 1_000_000 ? "µs" : "ms";
            return sign + decimal(rest, rest < 1_000 ? 1 : rest < 1_000_000 ? 1_000 : 1_000_000) + unit;
        }
        long minutes = rest / NS_PER_SECOND / 60;
        String hours = minutes >= 60 ? minutes / 60 + "h" : "";
        String minutesText = minutes > 0 ? minutes % 60 + "m" : "";
        return sign + hours + minutesText + decimal(rest % (60 * NS_PER_SECOND), NS_PER_SECOND) + "s";
    }

    private static String decimal(long value, long unit) {
        return BigDecimal.valueOf(value)
                .divide(BigDecimal.valueOf(unit))
                .stripTrailingZeros()
                .toPlainString();
    }

    /** A schema, if the message has one in field {@code number}, or the other value. */
    private static JsonElement schemaOr(
            MessageDecoder decoder, String type, ByteString message, int number, JsonElement other)
            throws InvalidProtocolBufferException {
        Field schema = field(message, number);
        return schema.getLengthDelimitedList().isEmpty() || other instanceof JsonArray
                ? other
                : decoder.decode(schemaType(type), MessageDecoder.message(schema));
    }

    private static String schemaType(String type) {
        return type.substring(0, type.lastIndexOf('.')) + ".JSONSchemaProps";
    }

    private static JsonElement schemas(MessageDecoder decoder, String type, ByteString message)
            throws InvalidProtocolBufferException {
        JsonArray schemas = new JsonArray();
        for (ByteString schema : field(message, 2).getLengthDelimitedList()) {
            schemas.add(decoder.decode(schemaType(type), schema));
        }
        return schemas.isEmpty() ? JsonNull.INSTANCE : schemas;
    }

    private static JsonElement texts(ByteString message) throws InvalidProtocolBufferException {
        JsonArray texts = new JsonArray();
        field(message, 2).getLengthDelimitedList().forEach(text -> texts.add(text.toStringUtf8()));
        return texts.isEmpty() ? JsonNull.INSTANCE : texts;
    }
}
