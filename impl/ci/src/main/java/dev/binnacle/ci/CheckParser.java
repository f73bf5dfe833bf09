package dev.binnacle.ci;

import dev.binnacle.ci.Check.Company;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Reads the format that the first lines of {@code .ci/checks} describe. */
final class CheckParser {
    private static final Set<String> FIELDS =
            Set.of("claim", "part", "needs", "alone", "covers", "gate", "night", "short", "prepare");

    private final List<Check> checks = new ArrayList<>();
    private final Map<String, String> fields = new HashMap<>();
    private String name = "";
    private String lastField = "";

    private CheckParser() {}

    static List<Check> parse(String text) {
        CheckParser parser = new CheckParser();
        text.lines().filter(line -> !line.isBlank() && !line.startsWith("#")).forEach(parser::read);
        parser.endRow();
        return List.copyOf(parser.checks);
    }

    private void read(String line) {
        String[] words = line.split(" +", 2);
        if (line.matches("\\[[a-z][a-z0-9-]*]")) {
            endRow();
            name = line.substring(1, line.length() - 1);
        } else if (line.startsWith(" ") && !lastField.isEmpty()) {
            fields.merge(lastField, "\n" + line.strip(), String::concat);
        } else if (!name.isEmpty() && words.length == 2 && FIELDS.contains(words[0]) && !fields.containsKey(words[0])) {
            lastField = words[0];
            fields.put(lastField, words[1].strip());
        } else {
            throw refusal("this line is neither a name nor a new field: " + line);
        }
    }

    private void endRow() {
        if (name.isEmpty()) {
            return;
        }
        if (field("claim").isEmpty()) {
            throw refusal("it has no claim");
        }
        String part = fields.containsKey("prepare") ? "" : fields.getOrDefault("part", name);
        checks.add(new Check(name, field("claim"), part, commands(), words("needs"), company(), words("covers")));
        fields.clear();
        lastField = "";
    }

    private Map<Form, String> commands() {
        Map<Form, String> commands = new EnumMap<>(Form.class);
        commands.put(Form.GATE, fields.getOrDefault("gate", field("prepare")));
        commands.put(Form.NIGHT, fields.getOrDefault("night", field("prepare")));
        commands.put(Form.SHORT, fields.getOrDefault("short", commands.get(Form.NIGHT)));
        commands.values().removeIf(command -> command.isEmpty() || command.equals("none"));
        if (commands.isEmpty()) {
            throw refusal("it has no command");
        }
        return commands;
    }

    private Company company() {
        return switch (field("alone")) {
            case "" -> Company.ANY;
            case "clock" -> Company.NONE_FOR_THE_CLOCK;
            case "build" -> Company.NONE_FOR_THE_BUILD;
            default -> throw refusal("alone must be clock or build");
        };
    }

    private String field(String key) {
        return fields.getOrDefault(key, "");
    }

    private List<String> words(String key) {
        return fields.containsKey(key) ? List.of(field(key).split("\\s+", -1)) : List.of();
    }

    private IllegalArgumentException refusal(String reason) {
        return new IllegalArgumentException("in the table of checks, at [" + name + "]: " + reason);
    }
}
