package dev.binnacle.inspect.kubernetes;

import static dev.binnacle.inspect.kubernetes.JsonFields.child;

import com.google.gson.JsonArray;
import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonPrimitive;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Replaces the values of Secrets by their sizes. Tools copy these values into annotations, in encodings of their own,
 * so a field of a Secret is hidden unless it is known to be harmless.
 */
public final class SecretHider {
    private static final Set<String> SHOWN_FIELDS = Set.of("apiVersion", "kind", "metadata", "type", "immutable");
    private static final List<String> SHOWN_ANNOTATIONS = List.of("kubernetes.io/service-account.", "meta.helm.sh/");

    private SecretHider() {}

    /** Whether it is a Secret, or has one with values within it, as a list or a bundle of manifests may. */
    public static boolean hasSecret(JsonElement content) {
        return isOfKind(content) || childrenOf(content).anyMatch(SecretHider::embedsSecret);
    }

    private static boolean embedsSecret(JsonElement content) {
        return isEmbeddedSecret(content) || childrenOf(content).anyMatch(SecretHider::embedsSecret);
    }

    /** A mere reference to a Secret has the same kind. */
    private static boolean isEmbeddedSecret(JsonElement content) {
        return isOfKind(content) && Stream.of("data", "stringData").anyMatch(content.getAsJsonObject()::has);
    }

    private static boolean isOfKind(JsonElement content) {
        return content instanceof JsonObject object
                && JsonFields.text(object, "kind").equals("Secret");
    }

    private static Stream<JsonElement> childrenOf(JsonElement content) {
        if (content instanceof JsonObject object) {
            return object.asMap().values().stream();
        }
        return content instanceof JsonArray list ? list.asList().stream() : Stream.empty();
    }

    /** Hides all of a value that has the key of a Secret, but cannot be read as one. */
    public static StoredValue hideIfUnreadable(String key, StoredValue value) {
        boolean isUnreadable = KubernetesKey.isOfKubernetes(key)
                && KubernetesKey.of(key).resource().equals("secrets")
                && value.format() != StoredValue.Format.ENCRYPTED
                && !isOfKind(value.content());
        return isUnreadable
                ? new StoredValue(StoredValue.Format.TEXT, new JsonPrimitive("<hidden: an unreadable Secret>"))
                : value;
    }

    /**
     * Returns a copy without secret values, or the content itself if it has no Secret.
     *
     * @param previous an earlier version: values that differ from it are marked, so that a comparison shows them
     */
    public static JsonElement hide(JsonElement content, @Nullable JsonElement previous) {
        if (!hasSecret(content)) {
            return content;
        }
        JsonElement hidden = content.deepCopy();
        hideWithin(hidden, previous, isOfKind(hidden));
        return hidden;
    }

    private static void hideWithin(JsonElement content, @Nullable JsonElement previous, boolean isSecret) {
        if (content instanceof JsonArray list) {
            JsonArray before = previous instanceof JsonArray old ? old : new JsonArray();
            for (int i = 0; i < list.size(); i++) {
                hideWithin(list.get(i), i < before.size() ? before.get(i) : null, isEmbeddedSecret(list.get(i)));
            }
        } else if (content instanceof JsonObject object && (isSecret || embedsSecret(object))) {
            JsonObject before = previous instanceof JsonObject old ? old : new JsonObject();
            hideValues(
                    child(child(object, "metadata"), "annotations"),
                    child(child(before, "metadata"), "annotations"),
                    name -> SHOWN_ANNOTATIONS.stream().anyMatch(name::startsWith));
            for (Map.Entry<String, JsonElement> field : object.entrySet()) {
                JsonElement old = before.get(field.getKey());
                if (!isSecret) {
                    hideWithin(field.getValue(), old, isEmbeddedSecret(field.getValue()));
                } else if (!SHOWN_FIELDS.contains(field.getKey())) {
                    field.setValue(hideField(field.getValue(), old));
                }
            }
        }
    }

    /** The names within a map stay. */
    private static JsonElement hideField(JsonElement value, @Nullable JsonElement old) {
        if (value instanceof JsonObject values) {
            hideValues(values, old instanceof JsonObject before ? before : new JsonObject(), name -> false);
            return values;
        }
        return placeholder(value, old);
    }

    private static void hideValues(JsonObject values, JsonObject before, Predicate<String> isShown) {
        for (Map.Entry<String, JsonElement> value : values.entrySet()) {
            if (!isShown.test(value.getKey())) {
                value.setValue(placeholder(value.getValue(), before.get(value.getKey())));
            }
        }
    }

    private static JsonElement placeholder(JsonElement value, @Nullable JsonElement old) {
        String change = old == null || old.equals(value) ? "" : ", changed";
        int base64Chars =
                value instanceof JsonPrimitive text ? text.getAsString().length() : 0;
        return new JsonPrimitive("<hidden: about " + base64Chars / 4 * 3 + " bytes" + change + ">");
    }
}
