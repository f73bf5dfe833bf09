package dev.binnacle.reports.json;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import tools.jackson.core.JacksonException;
import tools.jackson.core.type.TypeReference;

/** Writes records, maps, collections, strings, numbers, booleans and enum constants as JSON. */
public final class JsonText {
    private JsonText() {}

    /** Writes one line. Maps keep their order; fields with the value null are omitted, list elements are not. */
    public static String of(Object value) {
        try {
            return StrictMapper.MAPPER.writeValueAsString(value);
        } catch (JacksonException e) {
            throw new IllegalArgumentException(e.getOriginalMessage(), e);
        }
    }

    /** As {@link #of}, with an escape for the only character that could end a script element. */
    public static String inScript(Object value) {
        return of(value).replace("<", "\\u003c");
    }

    /** Returns the fields that a record or a map has in JSON. The map may be changed. */
    public static Map<String, Object> fieldsOf(Object object) {
        return StrictMapper.MAPPER.convertValue(object, new TypeReference<LinkedHashMap<String, Object>>() {});
    }

    /** Writes one line for each field of the object, and for each object in a list. */
    public static String lines(Object object) {
        return fieldsOf(object).entrySet().stream()
                .map(field -> "  " + of(field.getKey()) + ": " + valueLines(field.getValue()))
                .collect(Collectors.joining(",\n", "{\n", "\n}\n"));
    }

    private static String valueLines(Object value) {
        return value instanceof List<?> list && !list.isEmpty() && list.getFirst() instanceof Map
                ? list.stream().map(JsonText::of).collect(Collectors.joining(",\n    ", "[\n    ", "\n  ]"))
                : of(value);
    }
}
