package dev.binnacle.reports.json;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import tools.jackson.core.JacksonException;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;
import tools.jackson.core.ObjectReadContext;
import tools.jackson.core.StreamReadConstraints;
import tools.jackson.core.StreamReadFeature;
import tools.jackson.core.TokenStreamLocation;
import tools.jackson.core.json.JsonFactory;

/**
 * Parses a JSON text into values with line numbers. Duplicate fields, whole numbers that do not fit 64 bits, and text
 * after the value are errors. Whole numbers become {@code Long}, so that seeds and times keep all digits.
 */
final class JsonValueParser {
    private static final int DEPTH_MAX = 64;
    private static final JsonFactory FACTORY = JsonFactory.builder()
            .enable(StreamReadFeature.STRICT_DUPLICATE_DETECTION)
            .streamReadConstraints(
                    StreamReadConstraints.builder().maxNestingDepth(DEPTH_MAX).build())
            .build();

    private final Path file;
    private final JsonParser parser;
    private final int firstLine;

    private JsonValueParser(Path file, JsonParser parser, int firstLine) {
        this.file = file;
        this.parser = parser;
        this.firstLine = firstLine;
    }

    /** @param firstLine the line number of the start of the text in the file */
    static JsonValue parse(Path file, String text, int firstLine) throws MalformedFileException {
        try (JsonParser parser = FACTORY.createParser(ObjectReadContext.empty(), text)) {
            return new JsonValueParser(file, parser, firstLine).parse();
        }
    }

    private JsonValue parse() throws MalformedFileException {
        try {
            return onlyValue();
        } catch (JacksonException e) {
            TokenStreamLocation location = e.getLocation() == null ? parser.currentLocation() : e.getLocation();
            throw new MalformedFileException(file, line(location), e.getOriginalMessage());
        }
    }

    private int line(TokenStreamLocation location) {
        return firstLine - 1 + location.getLineNr();
    }

    private JsonValue onlyValue() throws MalformedFileException {
        if (parser.nextToken() == null) {
            throw error("there is no value");
        }
        JsonValue value = value();
        if (parser.nextToken() != null) {
            throw error("unexpected text after the value");
        }
        return value;
    }

    private JsonValue value() throws MalformedFileException {
        int line = line(parser.currentTokenLocation());
        Object value = switch (parser.currentToken()) {
            case START_OBJECT -> object();
            case START_ARRAY -> list();
            case VALUE_STRING -> parser.getString();
            case VALUE_NUMBER_INT -> wholeNumber();
            case VALUE_NUMBER_FLOAT -> decimal();
            case VALUE_TRUE -> true;
            case VALUE_FALSE -> false;
            case VALUE_NULL -> JsonValue.JsonNull.NULL;
            default -> throw new IllegalStateException("no value starts with " + parser.currentToken());
        };
        return new JsonValue(value, line);
    }

    private Map<String, JsonValue> object() throws MalformedFileException {
        Map<String, JsonValue> fields = new LinkedHashMap<>();
        while (parser.nextToken() != JsonToken.END_OBJECT) {
            String name = parser.currentName();
            parser.nextToken();
            fields.put(name, value());
        }
        return fields;
    }

    private List<JsonValue> list() throws MalformedFileException {
        List<JsonValue> values = new ArrayList<>();
        while (parser.nextToken() != JsonToken.END_ARRAY) {
            values.add(value());
        }
        return values;
    }

    private Long wholeNumber() throws MalformedFileException {
        if (parser.getNumberType() == JsonParser.NumberType.BIG_INTEGER) {
            throw error(parser.getString() + " does not fit 64 bits");
        }
        return parser.getLongValue();
    }

    private Double decimal() throws MalformedFileException {
        double value = parser.getDoubleValue();
        if (Double.isInfinite(value)) {
            throw error(parser.getString() + " is too large");
        }
        return value;
    }

    private MalformedFileException error(String reason) {
        return new MalformedFileException(file, line(parser.currentTokenLocation()), reason);
    }
}
