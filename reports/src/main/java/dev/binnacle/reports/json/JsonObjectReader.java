package dev.binnacle.reports.json;

import java.io.BufferedReader;
import java.io.IOException;
import java.nio.charset.CharacterCodingException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Reads the fields of a JSON object. Missing fields, fields of the wrong type and unknown fields cause a {@link
 * MalformedFileException} with file, line and field.
 */
public final class JsonObjectReader {
    /** Creates a value from the fields of an object. */
    @FunctionalInterface
    public interface ObjectMapping<T> {
        T of(JsonObjectReader fields) throws MalformedFileException;
    }

    private final Path file;
    private final int line;
    private final Map<String, JsonValue> values;
    private final Set<String> readNames = new HashSet<>();

    private JsonObjectReader(Path file, int line, Map<String, JsonValue> values) {
        this.file = file;
        this.line = line;
        this.values = values;
    }

    /** Reads a file that contains one object. */
    public static <T> T readFile(Path file, ObjectMapping<T> mapping) throws IOException, MalformedFileException {
        try {
            return read(file, JsonValueParser.parse(file, Files.readString(file), 1), mapping);
        } catch (CharacterCodingException e) {
            throw new MalformedFileException(file, 0, "is not UTF-8");
        }
    }

    /** Reads a file with one object per line. */
    public static <T> List<T> readLines(Path file, ObjectMapping<T> mapping)
            throws IOException, MalformedFileException {
        try (BufferedReader reader = Files.newBufferedReader(file)) {
            return readLines(file, reader, mapping);
        } catch (CharacterCodingException e) {
            throw new MalformedFileException(file, 0, "is not UTF-8");
        }
    }

    /** Reads one object per line; {@code file} is only used in messages. */
    public static <T> List<T> readLines(Path file, BufferedReader reader, ObjectMapping<T> mapping)
            throws IOException, MalformedFileException {
        List<T> values = new ArrayList<>();
        int number = 0;
        for (String text = reader.readLine(); text != null; text = reader.readLine()) {
            number++;
            if (text.isBlank()) {
                throw new MalformedFileException(file, number, "the line is empty; each line must contain one object");
            }
            values.add(read(file, JsonValueParser.parse(file, text, number), mapping));
        }
        return values;
    }

    private static <T> T read(Path file, JsonValue value, ObjectMapping<T> mapping) throws MalformedFileException {
        JsonObjectReader fields = new JsonObjectReader(file, value.line(), fieldsOf(file, value));
        T result;
        try {
            result = mapping.of(fields);
        } catch (IllegalArgumentException e) {
            throw new MalformedFileException(file, value.line(), String.valueOf(e.getMessage()));
        }
        fields.rejectUnknownFields();
        return result;
    }

    // The parser creates only such maps.
    @SuppressWarnings("unchecked")
    private static Map<String, JsonValue> fieldsOf(Path file, JsonValue value) throws MalformedFileException {
        if (value.value() instanceof Map<?, ?> map) {
            return (Map<String, JsonValue>) map;
        }
        throw new MalformedFileException(file, value.line(), "expected an object, found " + value.kind());
    }

    /** The line on which this object starts, counted from 1. */
    public int line() {
        return line;
    }

    public boolean has(String name) {
        return values.containsKey(name);
    }

    /** Creates an exception with this reason. */
    public MalformedFileException error(String reason) {
        return new MalformedFileException(file, line, reason);
    }

    /** Creates an exception with this reason and the line of the field. */
    public MalformedFileException error(String name, String reason) {
        return new MalformedFileException(file, lineOf(name), reason);
    }

    public String text(String name) throws MalformedFileException {
        return typed(name, String.class, "a string");
    }

    /** Returns the text, or {@code defaultValue} if the field is absent. */
    public String text(String name, String defaultValue) throws MalformedFileException {
        return has(name) ? text(name) : defaultValue;
    }

    public @Nullable String optionalText(String name) throws MalformedFileException {
        return has(name) ? text(name) : null;
    }

    public boolean flag(String name) throws MalformedFileException {
        return typed(name, Boolean.class, "true or false");
    }

    public long number(String name) throws MalformedFileException {
        return typed(name, Long.class, "a whole number");
    }

    /** Returns a whole number that is not negative. */
    public long count(String name) throws MalformedFileException {
        long number = number(name);
        if (number < 0) {
            throw new MalformedFileException(
                    file, lineOf(name), "\"" + name + "\" is " + number + "; it must not be negative");
        }
        return number;
    }

    public @Nullable Long optionalCount(String name) throws MalformedFileException {
        return has(name) ? (Long) count(name) : null;
    }

    /** Returns any number. */
    public double decimal(String name) throws MalformedFileException {
        return typed(name, Number.class, "a number").doubleValue();
    }

    /** Returns the constant whose {@code toString()} equals the text. */
    public <E extends Enum<E>> E enumValue(String name, Class<E> enumType) throws MalformedFileException {
        String text = text(name);
        for (E constant : enumType.getEnumConstants()) {
            if (constant.toString().equals(text)) {
                return constant;
            }
        }
        throw new MalformedFileException(
                file,
                lineOf(name),
                "\"" + name + "\" is \"" + text + "\"; expected one of " + List.of(enumType.getEnumConstants()));
    }

    public List<String> texts(String name) throws MalformedFileException {
        List<String> texts = new ArrayList<>();
        for (Object each : typed(name, List.class, "a list")) {
            JsonValue value = (JsonValue) each;
            if (!(value.value() instanceof String text)) {
                throw new MalformedFileException(
                        file, value.line(), "\"" + name + "\" must contain strings, not " + value.kind());
            }
            texts.add(text);
        }
        return texts;
    }

    public <T> T object(String name, ObjectMapping<T> mapping) throws MalformedFileException {
        return read(file, value(name), mapping);
    }

    public <T> @Nullable T optionalObject(String name, ObjectMapping<T> mapping) throws MalformedFileException {
        return has(name) ? object(name, mapping) : null;
    }

    public <T> List<T> objects(String name, ObjectMapping<T> mapping) throws MalformedFileException {
        List<T> objects = new ArrayList<>();
        for (Object each : typed(name, List.class, "a list")) {
            objects.add(read(file, (JsonValue) each, mapping));
        }
        return objects;
    }

    /** Returns the objects; none if the field is absent. */
    public <T> List<T> optionalObjects(String name, ObjectMapping<T> mapping) throws MalformedFileException {
        return has(name) ? objects(name, mapping) : List.of();
    }

    /** Returns all fields of this object as text. */
    public Map<String, String> allTexts() throws MalformedFileException {
        Map<String, String> texts = new LinkedHashMap<>();
        for (String name : values.keySet()) {
            texts.put(name, text(name));
        }
        return texts;
    }

    /** Returns all fields of this object as numbers. */
    public Map<String, Double> allDecimals() throws MalformedFileException {
        Map<String, Double> decimals = new LinkedHashMap<>();
        for (String name : values.keySet()) {
            decimals.put(name, decimal(name));
        }
        return decimals;
    }

    /** Returns the object as text for display: {@code name=value} for every field except the given ones. */
    public String remainingAsText(Set<String> excludedFields) {
        StringBuilder text = new StringBuilder();
        for (Map.Entry<String, JsonValue> field : values.entrySet()) {
            readNames.add(field.getKey());
            if (!excludedFields.contains(field.getKey())) {
                text.append(text.isEmpty() ? "" : " ").append(field.getKey()).append('=');
                text.append(JsonText.toDisplayText(field.getValue()));
            }
        }
        return text.toString();
    }

    private JsonValue value(String name) throws MalformedFileException {
        readNames.add(name);
        JsonValue value = values.get(name);
        if (value == null) {
            throw error("\"" + name + "\" is missing");
        }
        return value;
    }

    private <T> T typed(String name, Class<T> type, String expected) throws MalformedFileException {
        JsonValue value = value(name);
        if (!type.isInstance(value.value())) {
            throw new MalformedFileException(
                    file, value.line(), "\"" + name + "\" must be " + expected + ", not " + value.kind());
        }
        return type.cast(value.value());
    }

    private int lineOf(String name) {
        JsonValue value = values.get(name);
        return value == null ? line : value.line();
    }

    private void rejectUnknownFields() throws MalformedFileException {
        for (String name : values.keySet()) {
            if (!readNames.contains(name)) {
                throw new MalformedFileException(
                        file,
                        lineOf(name),
                        "\"" + name + "\" is unknown; expected one of "
                                + readNames.stream().sorted().toList());
            }
        }
    }
}
