package dev.binnacle.reports.json;

import java.io.BufferedReader;
import java.io.IOException;
import java.nio.charset.CharacterCodingException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import tools.jackson.core.JacksonException;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonPointer;
import tools.jackson.databind.JsonNode;

/** One JSON object of a file. Whatever is wrong with it is reported with the file, the line and the reason. */
public final class JsonDocument {
    /** Creates a value from one line. An {@link IllegalArgumentException} counts as an error of that line. */
    @FunctionalInterface
    public interface LineReader<T> {
        T read(JsonDocument line) throws MalformedFileException;
    }

    private final Path file;
    private final int firstLine;
    private final String text;
    private final JsonNode tree;

    private JsonDocument(Path file, int firstLine, String text) throws MalformedFileException {
        this.file = file;
        this.firstLine = firstLine;
        this.text = text;
        try {
            this.tree = StrictMapper.MAPPER.readTree(text);
        } catch (JacksonException e) {
            int line = e.getLocation() == null ? 1 : Math.max(1, e.getLocation().getLineNr());
            throw new MalformedFileException(file, firstLine - 1 + line, e.getOriginalMessage());
        }
        if (!tree.isObject()) {
            throw error("expected an object, found " + MappingProblem.kindOf(tree));
        }
    }

    /** Reads a file that contains one object. */
    public static JsonDocument read(Path file) throws IOException, MalformedFileException {
        try {
            return new JsonDocument(file, 1, Files.readString(file));
        } catch (CharacterCodingException e) {
            throw new MalformedFileException(file, 0, "is not UTF-8");
        }
    }

    /** Reads a file with one object per line. */
    public static <T> List<T> readLines(Path file, LineReader<T> reader) throws IOException, MalformedFileException {
        try (BufferedReader lines = Files.newBufferedReader(file)) {
            return readLines(file, lines, reader);
        } catch (CharacterCodingException e) {
            throw new MalformedFileException(file, 0, "is not UTF-8");
        }
    }

    /** Reads one object per line; {@code file} is only used in messages. */
    public static <T> List<T> readLines(Path file, BufferedReader lines, LineReader<T> reader)
            throws IOException, MalformedFileException {
        List<T> values = new ArrayList<>();
        for (String text = lines.readLine(); text != null; text = lines.readLine()) {
            int number = values.size() + 1;
            if (text.isBlank()) {
                throw new MalformedFileException(file, number, "the line is empty; each line must contain one object");
            }
            try {
                values.add(reader.read(new JsonDocument(file, number, text)));
            } catch (IllegalArgumentException e) {
                throw new MalformedFileException(file, number, String.valueOf(e.getMessage()));
            }
        }
        return values;
    }

    /** For objects whose fields are not known beforehand. */
    public JsonNode tree() {
        return tree;
    }

    /** Maps the object to a record. It must have all required fields, no other ones, and no {@code null}. */
    public <T> T as(Class<T> type) throws MalformedFileException {
        requireUsableValues(tree, JsonPointer.empty());
        try {
            return StrictMapper.MAPPER.treeToValue(tree, type);
        } catch (JacksonException e) {
            throw error(MappingProblem.of(e, tree));
        }
    }

    private void requireUsableValues(JsonNode node, JsonPointer place) throws MalformedFileException {
        if (node.isNull()) {
            throw error(MappingProblem.at(place, "must not be null"));
        }
        if (node.isIntegralNumber() ? !node.canConvertToLong() : node.isNumber() && isInfinite(node)) {
            throw error(MappingProblem.at(place, "does not fit 64 bits"));
        }
        for (Map.Entry<String, JsonNode> field : node.properties()) {
            requireUsableValues(field.getValue(), place.appendProperty(field.getKey()));
        }
        for (int index = 0; node.isArray() && index < node.size(); index++) {
            requireUsableValues(node.get(index), place.appendIndex(index));
        }
    }

    private static boolean isInfinite(JsonNode number) {
        return Double.isInfinite(number.numberValue().doubleValue());
    }

    /** Creates an exception with this reason and the first line of the object. */
    public MalformedFileException error(String reason) {
        return new MalformedFileException(file, firstLine, reason);
    }

    /** Creates an exception with this reason and the line of the field. */
    public MalformedFileException error(String field, String reason) {
        return error(new MappingProblem(JsonPointer.empty().appendProperty(field), reason));
    }

    private MalformedFileException error(MappingProblem problem) {
        return new MalformedFileException(file, lineOf(problem.place()), problem.reason());
    }

    /** A tree has no lines, so this reads the text again. For a missing field, it finds the object that lacks it. */
    private int lineOf(JsonPointer place) {
        JsonPointer present = tree.at(place).isMissingNode() ? place.head() : place;
        try (JsonParser parser = StrictMapper.MAPPER.createParser(text)) {
            while (parser.nextToken() != null) {
                if (parser.streamReadContext().pathAsPointer().equals(present)) {
                    return firstLine - 1 + parser.currentTokenLocation().getLineNr();
                }
            }
        }
        return firstLine;
    }
}
