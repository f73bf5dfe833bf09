package dev.binnacle.simulation.scenario;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** An action on a cluster at a point of virtual time. As text: {@code at 1200 crash member=leader down-ms=300}. */
public record ScenarioAction(long atMs, ActionType type, List<Long> arguments) {
    /** Value of a member argument that stands for the current leader. */
    public static final long LEADER = 0;

    /** Value of a member argument that stands for every member. */
    public static final long ALL = -1;

    private static final List<String> MEMBERS = List.of("member", "from", "to");
    private static final String LEADER_NAME = "leader";
    private static final String ALL_NAME = "all";

    public ScenarioAction {
        arguments = List.copyOf(arguments);
        if (arguments.size() != type.argumentNames().size()) {
            throw new IllegalArgumentException(
                    type.word() + " takes " + type.argumentNames() + ", not " + arguments.size() + " arguments");
        }
    }

    static ScenarioAction of(long atMs, ActionType type, long... arguments) {
        List<Long> list = new ArrayList<>();
        for (long argument : arguments) {
            list.add(argument);
        }
        return new ScenarioAction(atMs, type, list);
    }

    public long argument(int position) {
        return arguments.get(position);
    }

    public boolean namesMember(int position) {
        return type == ActionType.REPORT_UNREACHABLE
                || MEMBERS.contains(type.argumentNames().get(position));
    }

    public boolean namesAll(int position) {
        return argument(position) == ALL
                && MEMBERS.contains(type.argumentNames().get(position));
    }

    /** The same action with another argument. */
    public ScenarioAction with(int position, long argument) {
        List<Long> changed = new ArrayList<>(arguments);
        changed.set(position, argument);
        return new ScenarioAction(atMs, type, changed);
    }

    /** The action as a line of a scenario file. */
    public String line() {
        return "at " + atMs + " " + text();
    }

    /** The action without its time. */
    public String text() {
        StringBuilder line = new StringBuilder(type.word());
        for (int i = 0; i < arguments.size(); i++) {
            String name = type.argumentNames().get(i);
            line.append(' ').append(name).append('=').append(format(name, argument(i)));
        }
        return line.toString();
    }

    /** @throws IllegalArgumentException if the line is not a valid action, with the reason */
    static ScenarioAction parse(String line) {
        String[] words = line.split(" ", 4);
        if (words.length < 3 || !words[0].equals("at")) {
            throw new IllegalArgumentException("an action starts with 'at MS NAME', not: " + line);
        }
        ActionType type = ActionType.of(words[2]);
        Map<String, String> fields = ScenarioFields.parse(words.length == 4 ? words[3] : "");
        List<Long> arguments = new ArrayList<>();
        for (String name : type.argumentNames()) {
            arguments.add(parseArgument(type, name, ScenarioFields.required(fields, name)));
        }
        ScenarioFields.requireEmpty(fields);
        return new ScenarioAction(ScenarioFields.number("at", words[1]), type, arguments);
    }

    private String format(String name, long argument) {
        List<String> words = wordsOf(type, name);
        if (argument >= 0 && argument < words.size()) {
            return words.get((int) argument);
        }
        if (MEMBERS.contains(name) && (argument == LEADER || argument == ALL)) {
            return argument == LEADER ? LEADER_NAME : ALL_NAME;
        }
        return Long.toString(argument);
    }

    private static long parseArgument(ActionType type, String name, String value) {
        if (MEMBERS.contains(name) && value.matches("m[1-9]")) {
            return Long.parseLong(value.substring(1));
        }
        List<String> words = wordsOf(type, name);
        if (!words.isEmpty() && !value.matches("[-+]?\\d+")) {
            return ScenarioFields.positionOf(name, value, words);
        }
        if (MEMBERS.contains(name) && (value.equals(LEADER_NAME) || value.equals(ALL_NAME))) {
            return value.equals(LEADER_NAME) ? LEADER : ALL;
        }
        return ScenarioFields.number(name, value);
    }

    /** The words for the values 0, 1, ... of an argument; none if it is a number. Older files have these values. */
    private static List<String> wordsOf(ActionType type, String name) {
        return switch (type.word() + " " + name) {
            case "conform step" -> ScenarioFields.wordsOf(ConformanceStep.values());
            case "wipe what" -> List.of("data-dir", "log", "database", "record", "bit-of-record");
            case "unmount what" -> List.of("data-dir", "log", "all-logs");
            default -> List.of();
        };
    }
}
