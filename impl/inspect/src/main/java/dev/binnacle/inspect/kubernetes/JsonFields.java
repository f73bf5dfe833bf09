package dev.binnacle.inspect.kubernetes;

import com.google.gson.JsonArray;
import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonPrimitive;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Reads fields of objects that may lack them, or have other types in them. */
final class JsonFields {
    private JsonFields() {}

    /** Returns the object in a field; a new, empty one if there is none. */
    static JsonObject child(@Nullable JsonElement parent, String name) {
        return parent instanceof JsonObject object && object.get(name) instanceof JsonObject child
                ? child
                : new JsonObject();
    }

    /** Returns the objects of the list in a field. */
    static List<JsonObject> children(JsonObject parent, String name) {
        return parent.get(name) instanceof JsonArray list
                ? list.asList().stream()
                        .filter(JsonObject.class::isInstance)
                        .map(JsonObject.class::cast)
                        .toList()
                : List.of();
    }

    /** Returns the text, number or truth value in a field as text; an empty text if there is none. */
    static String text(JsonObject parent, String name) {
        return parent.get(name) instanceof JsonPrimitive value ? value.getAsString() : "";
    }

    /** Moves a field if it exists. */
    static void move(JsonObject from, String name, JsonObject to, String newName) {
        JsonElement value = from.remove(name);
        if (value != null) {
            to.add(newName, value);
        }
    }
}
