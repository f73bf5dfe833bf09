package dev.binnacle.inspect.kubernetes;

import static dev.binnacle.inspect.kubernetes.JsonFields.child;
import static dev.binnacle.inspect.kubernetes.JsonFields.children;
import static dev.binnacle.inspect.kubernetes.JsonFields.text;

import com.google.gson.JsonArray;
import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Finds who wrote a version of an object, from its {@code managedFields}. Their times have whole seconds, and kubectl
 * and a controller often write within one, so the entries are compared with those of the version before.
 */
public final class FieldManagers {
    private FieldManagers() {}

    /**
     * Returns a name such as {@code kubectl-edit}, several joined by "or" if the object does not tell them apart, or an
     * empty text if the write left no trace there, as the removal of a field does.
     *
     * @param before the previous version; null's element if there is none
     */
    public static String writerOf(JsonElement before, JsonElement after) {
        List<JsonObject> earlier = entries(before);
        List<JsonObject> touched = entries(after).stream()
                .filter(entry -> earlier.stream().noneMatch(old -> isUnchangedOrReduced(old, entry)))
                .toList();
        List<JsonObject> writers = touched.isEmpty()
                ? newest(entries(after)).stream()
                        .filter(entry -> ownsChange(child(entry, "fieldsV1"), before, after))
                        .toList()
                : newest(touched);
        return writers.stream().map(FieldManagers::name).distinct().collect(Collectors.joining(" or "));
    }

    private static List<JsonObject> entries(JsonElement object) {
        return children(child(object, "metadata"), "managedFields");
    }

    private static List<JsonObject> newest(List<JsonObject> entries) {
        String time = entries.stream()
                .map(entry -> text(entry, "time"))
                .max(Comparator.naturalOrder())
                .orElse("");
        return entries.stream()
                .filter(entry -> text(entry, "time").equals(time))
                .toList();
    }

    private static String name(JsonObject entry) {
        String part = text(entry, "subresource");
        return text(entry, "manager") + (part.isEmpty() ? "" : " (" + part + ")");
    }

    /** A manager loses the fields that another one writes. */
    private static boolean isUnchangedOrReduced(JsonObject old, JsonObject entry) {
        return name(old).equals(name(entry))
                && text(old, "operation").equals(text(entry, "operation"))
                && text(old, "time").equals(text(entry, "time"))
                && containsAll(child(old, "fieldsV1"), child(entry, "fieldsV1"));
    }

    private static boolean containsAll(JsonObject fields, JsonObject others) {
        return others.keySet().stream()
                .allMatch(name -> fields.has(name) && containsAll(child(fields, name), child(others, name)));
    }

    private static boolean ownsChange(JsonObject fields, @Nullable JsonElement before, @Nullable JsonElement after) {
        for (String step : fields.keySet()) {
            JsonElement old = select(before, step);
            JsonElement value = select(after, step);
            JsonObject inner = child(fields, step);
            if (!Objects.equals(old, value) && (inner.isEmpty() || ownsChange(inner, old, value))) {
                return true;
            }
        }
        return false;
    }

    /** A step is {@code f:NAME} for a field, or {@code k:OBJECT} for the element of a list that has these fields. */
    private static @Nullable JsonElement select(@Nullable JsonElement parent, String step) {
        if (step.startsWith("f:") && parent instanceof JsonObject object) {
            return object.get(step.substring(2));
        }
        if (step.startsWith("k:") && parent instanceof JsonArray list) {
            Map<String, JsonElement> key =
                    StoredValue.parse(step.substring(2)) instanceof JsonObject fields ? fields.asMap() : Map.of();
            return list.asList().stream()
                    .filter(element -> element instanceof JsonObject object
                            && object.entrySet().containsAll(key.entrySet()))
                    .findFirst()
                    .orElse(null);
        }
        return null;
    }
}
