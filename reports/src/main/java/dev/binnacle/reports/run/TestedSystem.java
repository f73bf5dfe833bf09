package dev.binnacle.reports.run;

import dev.binnacle.reports.json.JsonObjectReader;
import dev.binnacle.reports.json.MalformedFileException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * A cluster of a run.
 *
 * @param command the command that started a member; may be empty
 */
public record TestedSystem(String name, String version, List<String> members, String command) {
    public TestedSystem {
        members = List.copyOf(members);
        UniqueNames.requireUnique("member", members);
    }

    /** The name, and the version if it is known. */
    public String title() {
        return (name + " " + version).strip();
    }

    static TestedSystem read(JsonObjectReader fields) throws MalformedFileException {
        return new TestedSystem(
                fields.text("name"), fields.text("version"), fields.texts("members"), fields.text("command", ""));
    }

    Map<String, @Nullable Object> json() {
        Map<String, @Nullable Object> json = new LinkedHashMap<>();
        json.put("name", name);
        json.put("version", version);
        json.put("members", members);
        json.put("command", command.isEmpty() ? null : command);
        return json;
    }
}
