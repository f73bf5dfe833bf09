package dev.binnacle.spec.adapter;

import dev.binnacle.spec.observed.LogTerms;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Locale;
import java.util.StringJoiner;

/** Reads the words of an adapter's line in their order. Its methods throw IllegalArgumentException with a sentence. */
final class Fields {
    private static final int NUMBER_MAX = 1_000_000;

    private final Iterator<String> words;

    Fields(List<String> words) {
        this.words = words.iterator();
    }

    String word(String name) {
        if (!words.hasNext()) {
            throw new IllegalArgumentException("The field " + name + " is missing");
        }
        return words.next();
    }

    int number(String name) {
        return number(name, 0, NUMBER_MAX);
    }

    int number(String name, int min, int max) {
        String word = word(name);
        int value;
        try {
            value = Integer.parseInt(word);
        } catch (NumberFormatException e) {
            value = -1;
        }
        if (value < min || value > max) {
            throw invalid(name, "a number from " + min + " to " + max, word);
        }
        return value;
    }

    /** Returns the choice as the list spells it. */
    String choice(String name, List<String> choices) {
        String word = word(name);
        String plain = word.toLowerCase(Locale.ROOT).replace('_', '-');
        if (!choices.contains(plain)) {
            throw invalid(name, "one of " + String.join(", ", choices), word);
        }
        return plain;
    }

    boolean flag(String name) {
        return choice(name, List.of("true", "false")).equals("true");
    }

    /** Reads an index, its term, and the terms of the following entries up to the end of the line. */
    LogTerms entries(String base) {
        LogTerms log = LogTerms.after(number(base + "-INDEX"), number(base + "-TERM"));
        while (words.hasNext()) {
            log = log.plus(1, number("TERMS"));
        }
        return log;
    }

    /** The remaining words, of which there may be none. */
    List<String> all() {
        List<String> all = new ArrayList<>();
        words.forEachRemaining(all::add);
        return all;
    }

    String rest(String name) {
        var text = new StringJoiner(" ").add(word(name));
        words.forEachRemaining(text::add);
        return text.toString();
    }

    void end() {
        if (words.hasNext()) {
            throw new IllegalArgumentException("The line must end before " + AdaptedRaft.quoted(words.next()));
        }
    }

    private static IllegalArgumentException invalid(String name, String expected, String word) {
        return new IllegalArgumentException(
                "The field " + name + " must be " + expected + ", not " + AdaptedRaft.quoted(word));
    }
}
