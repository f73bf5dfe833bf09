package dev.binnacle.inspect.kubernetes;

import static dev.binnacle.inspect.kubernetes.JsonFields.child;

import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonPrimitive;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Replaces the values of Secrets by their sizes. */
public final class SecretHider {
    private static final String LAST_APPLIED = "kubectl.kubernetes.io/last-applied-configuration";

    private SecretHider() {}

    public static boolean isSecret(JsonElement content) {
        return content instanceof JsonObject object
                && object.has("kind")
                && object.get("kind").equals(new JsonPrimitive("Secret"));
    }

    /**
     * Returns a copy without secret values, or the content itself if it is not a Secret.
     *
     * @param previous an earlier version: values that differ from it are marked, so that a comparison shows them
     */
    public static JsonElement hide(JsonElement content, @Nullable JsonElement previous) {
        if (!isSecret(content)) {
            return content;
        }
        JsonObject hidden = content.deepCopy().getAsJsonObject();
        JsonObject before = previous instanceof JsonObject object ? object : new JsonObject();
        for (String field : List.of("data", "stringData")) {
            hideAll(child(hidden, field), child(before, field));
        }
        JsonObject annotations = child(child(hidden, "metadata"), "annotations");
        if (annotations.has(LAST_APPLIED)) {
            annotations.addProperty(LAST_APPLIED, "<hidden: it contains the values>");
        }
        return hidden;
    }

    private static void hideAll(JsonObject values, JsonObject before) {
        for (Map.Entry<String, JsonElement> value : values.entrySet()) {
            JsonElement old = before.get(value.getKey());
            String change = old == null || old.equals(value.getValue()) ? "" : ", changed";
            int base64Chars = value.getValue() instanceof JsonPrimitive text
                    ? text.getAsString().length()
                    : 0;
            value.setValue(new JsonPrimitive("<hidden: about " + base64Chars / 4 * 3 + " bytes" + change + ">"));
        }
    }
}
