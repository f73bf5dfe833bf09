package dev.binnacle.reports.json;

import com.google.gson.Gson;
import com.google.gson.GsonBuilder;
import com.google.gson.JsonPrimitive;
import com.google.gson.JsonSerializer;
import com.google.gson.Strictness;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/** Writes maps, collections, strings, numbers, booleans and enum constants as JSON. */
public final class JsonText {
    /** A whole value has no decimal point. */
    private static final JsonSerializer<Double> DECIMAL =
            (value, type, context) -> value == Math.rint(value) && Math.abs(value) < 1e15
                    ? new JsonPrimitive(value.longValue())
                    : new JsonPrimitive(value);

    private static final JsonSerializer<Enum<?>> CONSTANT =
            (value, type, context) -> new JsonPrimitive(value.toString());

    private static final Gson FOR_PAGES = new GsonBuilder()
            .setStrictness(Strictness.STRICT)
            .registerTypeAdapter(Double.class, DECIMAL)
            .registerTypeHierarchyAdapter(Enum.class, CONSTANT)
            .create();

    private static final Gson FOR_FILES =
            FOR_PAGES.newBuilder().disableHtmlEscaping().create();

    private JsonText() {}

    /** Writes one line. Maps keep their order; fields with the value null are omitted, list elements are not. */
    public static String of(Object value) {
        return FOR_FILES.toJson(value);
    }

    /** As {@link #of}, with escapes for the characters that could end a script element. */
    public static String inScript(Object value) {
        return FOR_PAGES.toJson(value);
    }

    /** Writes one line for each field of the object, and for each object in a list. */
    public static String lines(Map<String, ?> object) {
        List<String> fields = new ArrayList<>();
        object.forEach((name, value) -> {
            if (value != null) {
                fields.add("  " + of(name) + ": " + (isListOfObjects(value) ? listLines((List<?>) value) : of(value)));
            }
        });
        return "{\n" + String.join(",\n", fields) + "\n}\n";
    }

    private static boolean isListOfObjects(Object value) {
        return value instanceof List<?> list && !list.isEmpty() && list.get(0) instanceof Map;
    }

    private static String listLines(List<?> list) {
        return list.stream().map(JsonText::of).collect(Collectors.joining(",\n    ", "[\n    ", "\n  ]"));
    }

    /** Returns the value as text for display, without quotes. */
    static String toDisplayText(JsonValue value) {
        if (value.value() instanceof List<?> list) {
            return list.stream()
                    .map(each -> toDisplayText((JsonValue) each))
                    .collect(Collectors.joining(" ", "[", "]"));
        }
        if (value.value() instanceof Map<?, ?> map) {
            return map.entrySet().stream()
                    .map(field -> field.getKey() + "=" + toDisplayText((JsonValue) field.getValue()))
                    .collect(Collectors.joining(" ", "{", "}"));
        }
        return String.valueOf(value.value());
    }
}
