package dev.binnacle.inspect.kubernetes;

import com.google.gson.JsonArray;
import com.google.gson.JsonElement;
import com.google.gson.JsonNull;
import com.google.gson.JsonObject;
import com.google.gson.JsonPrimitive;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;

/** The fields in which two versions of an object differ. */
public final class ObjectDiff {
    private static final int VALUE_CHARS_MAX = 200;
    /** They change with every write and are not part of the content. */
    private static final List<String> IGNORED = List.of("metadata.managedFields", "metadata.resourceVersion");

    private final List<String> lines = new ArrayList<>();

    private ObjectDiff() {}

    /** A line for each field: {@code + path: new}, {@code - path: old} or {@code ~ path: old -> new}. */
    public static List<String> lines(JsonElement before, JsonElement after) {
        ObjectDiff diff = new ObjectDiff();
        diff.compare("", before, after);
        return diff.lines;
    }

    private void compare(String path, JsonElement before, JsonElement after) {
        if (before.equals(after) || IGNORED.contains(path)) {
            return;
        }
        if (before instanceof JsonObject one && after instanceof JsonObject other) {
            compareFields(path.isEmpty() ? "" : path + ".", one.asMap(), other.asMap());
        } else if (before instanceof JsonArray one && after instanceof JsonArray other) {
            compareFields(path, elements(one), elements(other));
        } else if (before.isJsonNull()) {
            lines.add("+ " + path + ": " + text(after));
        } else if (after.isJsonNull()) {
            lines.add("- " + path + ": " + text(before));
        } else {
            lines.add("~ " + path + ": " + text(before) + " -> " + text(after));
        }
    }

    private void compareFields(String prefix, Map<String, JsonElement> before, Map<String, JsonElement> after) {
        TreeSet<String> names = new TreeSet<>(before.keySet());
        names.addAll(after.keySet());
        for (String name : names) {
            compare(
                    prefix + name,
                    before.getOrDefault(name, JsonNull.INSTANCE),
                    after.getOrDefault(name, JsonNull.INSTANCE));
        }
    }

    /**
     * The elements of a list by name or type if all have a different one, as containers and conditions do, or by index.
     */
    private static Map<String, JsonElement> elements(JsonArray list) {
        for (String id : List.of("name", "type", "key", "ip")) {
            Map<String, JsonElement> elements = new LinkedHashMap<>();
            for (JsonElement element : list) {
                if (element instanceof JsonObject object && object.get(id) instanceof JsonPrimitive value) {
                    elements.put("[" + value.getAsString() + "]", element);
                }
            }
            if (elements.size() == list.size()) {
                return elements;
            }
        }
        Map<String, JsonElement> elements = new LinkedHashMap<>();
        for (int index = 0; index < list.size(); index++) {
            elements.put("[" + index + "]", list.get(index));
        }
        return elements;
    }

    private static String text(JsonElement value) {
        String text = value.toString();
        return text.length() <= VALUE_CHARS_MAX ? text : text.substring(0, VALUE_CHARS_MAX) + "…";
    }
}
