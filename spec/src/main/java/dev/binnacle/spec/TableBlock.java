package dev.binnacle.spec;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * One block of a table: a line {@code kind name}, followed by indented lines {@code key value}. Blank lines separate
 * blocks; lines that start with {@code #} are comments.
 *
 * @param line line number of its first line, for messages
 */
record TableBlock(String kind, String name, Map<String, String> fields, int line) {

    static List<TableBlock> parse(String text) {
        List<TableBlock> blocks = new ArrayList<>();
        int lineNumber = 0;
        for (String line : text.lines().toList()) {
            lineNumber++;
            if (line.isBlank() || line.startsWith("#")) {
                continue;
            }
            String[] parts = line.strip().split("\\s+", 2);
            if (parts.length < 2) {
                throw new IllegalArgumentException("line " + lineNumber + ": a key needs a value: " + line);
            }
            if (!Character.isWhitespace(line.charAt(0))) {
                blocks.add(new TableBlock(parts[0], parts[1], new LinkedHashMap<>(), lineNumber));
            } else if (blocks.isEmpty() || blocks.getLast().fields.put(parts[0], parts[1]) != null) {
                throw new IllegalArgumentException(
                        "line " + lineNumber + ": no block for this key, or a duplicate key: " + line);
            }
        }
        return blocks;
    }

    /** The value of a required key. */
    String text(String key) {
        String value = fields.get(key);
        if (value == null) {
            throw new IllegalArgumentException("line " + line + ": " + kind + " " + name + " needs " + key);
        }
        return value;
    }

    String textOr(String key, String defaultValue) {
        return fields.getOrDefault(key, defaultValue);
    }

    /** The value split at spaces; empty if the key is absent. */
    List<String> words(String key) {
        String value = fields.get(key);
        return value == null ? List.of() : Arrays.asList(value.split("\\s+", -1));
    }

    /** Pairs of the form {@code name=value}, in order. */
    Map<String, String> pairs(String key) {
        Map<String, String> pairs = new LinkedHashMap<>();
        for (String word : words(key)) {
            int equals = word.indexOf('=');
            if (equals < 1) {
                throw new IllegalArgumentException("line " + line + ": " + word + " is not of the form name=value");
            }
            pairs.put(word.substring(0, equals), word.substring(equals + 1));
        }
        return pairs;
    }

    /** Rejects unknown keys, which are probably misspelt. */
    void checkKeys(Set<String> known) {
        for (String key : fields.keySet()) {
            if (!known.contains(key)) {
                throw new IllegalArgumentException(
                        "line " + line + ": " + kind + " " + name + " has no " + key + ", only " + known);
            }
        }
    }
}
