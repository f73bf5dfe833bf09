package dev.binnacle.config;

import com.google.gson.JsonPrimitive;
import java.util.Collection;
import java.util.stream.Collectors;

/** Writes text as a string of JSON. */
public final class JsonString {
    private JsonString() {}

    public static String of(String text) {
        return new JsonPrimitive(text).toString();
    }

    /** An array of strings. */
    public static String ofAll(Collection<?> values) {
        return values.stream().map(value -> of(String.valueOf(value))).collect(Collectors.joining(",", "[", "]"));
    }
}
