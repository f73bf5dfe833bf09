package dev.binnacle.spec.adapter;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;

/** The rules that the author of a safe variant of Raft has accepted as broken, by the names of {@code rules.txt}. */
public final class AcceptedRules {
    public static final AcceptedRules NONE = new AcceptedRules(List.of());

    /** The beginning of each rule's sentence, by its name. */
    static final Map<String, String> ALL = load();

    private final List<String> names;

    private AcceptedRules(List<String> names) {
        this.names = names;
    }

    /** @throws IllegalArgumentException if a name is not that of a rule, with a sentence */
    public static AcceptedRules of(List<String> names) {
        for (String name : names) {
            if (!ALL.containsKey(name)) {
                throw new IllegalArgumentException("there is no rule '" + name + "', and harm cannot be"
                        + " accepted. The rules are " + String.join(", ", ALL.keySet()));
            }
        }
        return new AcceptedRules(names.stream().distinct().toList());
    }

    private static Map<String, String> load() {
        try (InputStream in = Objects.requireNonNull(AcceptedRules.class.getResourceAsStream("rules.txt"))) {
            Map<String, String> rules = new LinkedHashMap<>();
            new String(in.readAllBytes(), StandardCharsets.UTF_8)
                    .lines()
                    .filter(line -> !line.isBlank() && !line.startsWith("#"))
                    .map(line -> line.split(" +", 2))
                    .forEach(parts -> rules.put(parts[0], parts[1]));
            return Collections.unmodifiableMap(rules);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** @param rule its sentence; it has no name if it cannot be accepted */
    static Optional<String> nameOf(String rule) {
        return ALL.entrySet().stream()
                .filter(named -> rule.startsWith(named.getValue()))
                .map(Map.Entry::getKey)
                .findFirst();
    }

    boolean accepts(String rule) {
        return nameOf(rule).filter(names::contains).isPresent();
    }

    List<String> names() {
        return names;
    }
}
