package dev.binnacle.inspect;

import com.google.gson.Gson;
import com.google.gson.GsonBuilder;
import com.google.gson.JsonElement;
import dev.binnacle.inspect.kubernetes.EncryptionKeys;
import dev.binnacle.inspect.kubernetes.SecretHider;
import dev.binnacle.inspect.kubernetes.StoredValue;
import dev.binnacle.inspect.kubernetes.StoredValue.Format;
import dev.binnacle.inspect.kubernetes.YamlText;
import dev.binnacle.inspect.source.StoredRecord;
import org.jspecify.annotations.Nullable;

/**
 * Decodes values and prints them in the selected format.
 *
 * @param showsSecrets whether the values of Secrets are visible
 * @param printsJson JSON in place of YAML
 */
record ObjectReader(EncryptionKeys keys, boolean showsSecrets, boolean printsJson) {
    private static final Gson JSON = new GsonBuilder()
            .setPrettyPrinting()
            .serializeNulls()
            .disableHtmlEscaping()
            .create();

    StoredValue read(StoredRecord record) {
        return StoredValue.of(record.key(), record.value(), keys);
    }

    /** Hides the values of a Secret, unless they were asked for. */
    JsonElement visible(JsonElement content, @Nullable JsonElement previous) {
        return showsSecrets ? content : SecretHider.hide(content, previous);
    }

    /** Returns the value as text that ends with a line end. */
    String print(StoredValue value) {
        if (value.format() == Format.PROTOBUF || value.format() == Format.JSON) {
            return print(visible(value.content(), null));
        }
        String text = value.content().getAsString();
        String comment = value.format() == Format.ENCRYPTED
                ? "# " + text
                : value.format() == Format.BINARY ? "# binary, as base64:\n" + text : text;
        return comment.endsWith("\n") ? comment : comment + "\n";
    }

    String print(JsonElement content) {
        return printsJson ? JSON.toJson(content) + "\n" : YamlText.of(content);
    }
}
