package dev.binnacle.simulation.serving;

import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Words of the form {@code name=value}, as {@code identity-walks.txt} prints them. A set is a row of digits. */
record Fields(Map<String, String> values) {
    static Fields parse(String text) {
        return new Fields(Stream.of(text.strip().split(" ", -1))
                .map(word -> word.split("=", -1))
                .collect(Collectors.toMap(pair -> pair[0], pair -> pair[1])));
    }

    String text(String name) {
        return Objects.requireNonNull(values.get(name), name);
    }

    boolean is(String name, String... choices) {
        return List.of(choices).contains(text(name));
    }

    boolean holds(String name) {
        return is(name, "TRUE");
    }

    int number(String name) {
        return Integer.parseInt(text(name));
    }

    List<Integer> set(String name) {
        return text(name).chars().map(digit -> digit - '0').boxed().toList();
    }
}
