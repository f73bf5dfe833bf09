package dev.binnacle.inspect;

import static dev.binnacle.inspect.TextTable.printable;
import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.gson.Gson;
import com.google.gson.GsonBuilder;
import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import dev.binnacle.inspect.kubernetes.EncryptionKeys;
import dev.binnacle.inspect.kubernetes.SecretHider;
import dev.binnacle.inspect.kubernetes.StoredValue;
import dev.binnacle.inspect.kubernetes.StoredValue.Format;
import dev.binnacle.inspect.kubernetes.YamlText;
import dev.binnacle.inspect.source.InspectionException;
import dev.binnacle.inspect.source.StoredRecord;
import org.jspecify.annotations.Nullable;

/**
 * How the views turn stored values into text.
 *
 * @param keys open encrypted values
 */
record ValueFormat(EncryptionKeys keys, Secrets secrets, Syntax syntax) {
    enum Secrets {
        HIDDEN,
        SHOWN
    }

    enum Syntax {
        YAML,
        JSON
    }

    private static final Gson GSON = new GsonBuilder()
            .setPrettyPrinting()
            .serializeNulls()
            .disableHtmlEscaping()
            .create();

    StoredValue decode(StoredRecord record) {
        StoredValue value = StoredValue.of(record.key(), record.value(), keys);
        return secrets == Secrets.SHOWN ? value : SecretHider.hideIfUnreadable(new String(record.key(), UTF_8), value);
    }

    /** Hides the values of a Secret, unless they were asked for. */
    JsonElement visible(JsonElement content, @Nullable JsonElement previous) {
        return secrets == Secrets.SHOWN ? content : SecretHider.hide(content, previous);
    }

    /** Returns the object for a manifest, which needs it whole. */
    JsonObject kubernetesObject(StoredRecord record) throws InspectionException {
        String key = new String(record.key(), UTF_8);
        StoredValue value = decode(record);
        if (!value.isKubernetesObject()) {
            throw new InspectionException(key + " is not an object of Kubernetes"
                    + (value.format() == Format.ENCRYPTED
                            ? ": " + value.content().getAsString()
                            : ""));
        }
        if (SecretHider.hasSecret(value.content()) && secrets == Secrets.HIDDEN) {
            throw new InspectionException(key + " is a Secret: add --show-secrets, the manifest needs its values");
        }
        return value.content().getAsJsonObject();
    }

    /** Returns the value as text that ends with a line end. */
    String text(StoredValue value) {
        if (syntax == Syntax.JSON || !value.content().isJsonPrimitive()) {
            return text(visible(value.content(), null));
        }
        String introduction = switch (value.format()) {
            case ENCRYPTED -> "# ";
            case BINARY -> "# binary, as base64:\n";
            default -> "";
        };
        String text = introduction + value.content().getAsString();
        return text.endsWith("\n") ? text : text + "\n";
    }

    String text(JsonElement content) {
        return syntax == Syntax.JSON ? GSON.toJson(content) + "\n" : YamlText.of(content);
    }

    /** Makes the text of a record one of several documents. In YAML, a comment names its key and revision. */
    String document(StoredRecord record, String text) {
        String key = printable(new String(record.key(), UTF_8));
        return syntax == Syntax.JSON ? text : "---\n# " + key + " at revision " + record.main() + "\n" + text;
    }
}
