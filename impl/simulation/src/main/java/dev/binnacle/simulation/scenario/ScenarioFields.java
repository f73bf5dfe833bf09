package dev.binnacle.simulation.scenario;

import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/** {@code name=value} pairs of a scenario file. */
public final class ScenarioFields {
    private ScenarioFields() {}

    public static Map<String, String> parse(String text) {
        Map<String, String> fields = new LinkedHashMap<>();
        for (String pair : text.trim().split(" +", -1)) {
            int equals = pair.indexOf('=');
            if (equals > 0) {
                fields.put(pair.substring(0, equals), pair.substring(equals + 1));
            } else if (!pair.isEmpty()) {
                throw new IllegalArgumentException("expected name=value, not " + pair);
            }
        }
        return fields;
    }

    static String required(Map<String, String> fields, String name) {
        String value = fields.remove(name);
        if (value == null) {
            throw new IllegalArgumentException(name + " is missing");
        }
        return value;
    }

    public static int integer(Map<String, String> fields, String name) {
        long number = number(name, required(fields, name));
        if (number != (int) number) {
            throw new IllegalArgumentException(name + "=" + number + " exceeds the limit of " + Integer.MAX_VALUE);
        }
        return (int) number;
    }

    static double decimal(Map<String, String> fields, String name) {
        String value = required(fields, name);
        try {
            return Double.parseDouble(value);
        } catch (NumberFormatException e) {
            throw new IllegalArgumentException(name + " is a number, not " + value, e);
        }
    }

    public static boolean yesOrNo(Map<String, String> fields, String name) {
        String value = required(fields, name);
        if (!value.equals("yes") && !value.equals("no")) {
            throw new IllegalArgumentException(name + " is yes or no, not " + value);
        }
        return value.equals("yes");
    }

    static long number(String name, String value) {
        try {
            return Long.parseLong(value);
        } catch (NumberFormatException e) {
            throw new IllegalArgumentException(name + " is a number, not " + value, e);
        }
    }

    public static void requireEmpty(Map<String, String> fields) {
        if (!fields.isEmpty()) {
            throw new IllegalArgumentException(
                    "unknown field " + fields.keySet().iterator().next());
        }
    }

    static String wordOf(Enum<?> constant) {
        return constant.name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    static List<String> wordsOf(Enum<?>[] constants) {
        return Arrays.stream(constants).map(ScenarioFields::wordOf).toList();
    }

    static int positionOf(String name, String word, List<String> words) {
        if (!words.contains(word)) {
            throw new IllegalArgumentException(name + " is one of " + words + ", not " + word);
        }
        return words.indexOf(word);
    }
}
