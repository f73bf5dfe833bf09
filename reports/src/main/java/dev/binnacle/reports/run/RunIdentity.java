package dev.binnacle.reports.run;

import dev.binnacle.reports.json.JsonObjectReader;
import dev.binnacle.reports.json.MalformedFileException;
import java.util.Map;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Identifies a run.
 *
 * @param id unique among the runs in a directory; sorts by time
 * @param title one line for display; may be empty
 */
public record RunIdentity(
        RunKind kind, String id, String title, @Nullable Long seed) {
    /** The kind of a run. */
    public enum RunKind {
        CAMPAIGN,
        BENCH;

        @Override
        public String toString() {
            return this == CAMPAIGN ? "campaign" : "bench";
        }
    }

    private static final Pattern ID = Pattern.compile("[A-Za-z0-9][A-Za-z0-9._-]*");

    public RunIdentity {
        if (!ID.matcher(id).matches()) {
            throw new IllegalArgumentException(
                    "\"id\" is \"" + id + "\"; it must consist of letters, digits, '.', '_' and '-'");
        }
    }

    static RunIdentity read(JsonObjectReader fields) throws MalformedFileException {
        Long seed = fields.has("seed") ? (Long) fields.number("seed") : null;
        return new RunIdentity(
                fields.enumValue("kind", RunKind.class), fields.text("id"), fields.text("title", ""), seed);
    }

    void write(Map<String, @Nullable Object> json) {
        json.put("kind", kind);
        json.put("id", id);
        json.put("title", title.isEmpty() ? null : title);
        json.put("seed", seed);
    }
}
