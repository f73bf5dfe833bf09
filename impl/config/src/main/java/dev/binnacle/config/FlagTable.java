package dev.binnacle.config;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.Collection;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;

/** All flags, in the order of the help. They are read from the resource {@code flags.txt}. */
final class FlagTable {
    static final FlagTable FLAGS = load();

    private final Map<String, Flag> byName;

    private FlagTable(Map<String, Flag> byName) {
        this.byName = byName;
    }

    private static FlagTable load() {
        try (InputStream table = FlagTable.class.getResourceAsStream("flags.txt")) {
            if (table == null) {
                throw new AssertionError("flags.txt is missing in the jar");
            }
            Map<String, Flag> flags = new LinkedHashMap<>();
            String text = new String(table.readAllBytes(), StandardCharsets.UTF_8);
            text.lines()
                    .filter(line -> !line.isBlank() && !line.startsWith("#"))
                    .forEach(line -> {
                        Flag flag = Flag.parse(line);
                        flags.put(flag.name(), flag);
                    });
            return new FlagTable(flags);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    Collection<Flag> all() {
        return Collections.unmodifiableCollection(byName.values());
    }

    boolean contains(String name) {
        return byName.containsKey(name);
    }

    /** The protection that an unknown name stands for, if it differs only in its capitals and separators. */
    Optional<Flag> protectionSpelled(String name) {
        String letters = lettersOf(name);
        return byName.values().stream()
                .filter(flag -> flag.protects() && lettersOf(flag.name()).equals(letters))
                .findAny();
    }

    private static String lettersOf(String name) {
        return name.toLowerCase(Locale.ROOT).replaceAll("[^a-z0-9]", "");
    }

    Flag get(String name) {
        Flag flag = byName.get(name);
        if (flag == null) {
            throw new AssertionError("there is no flag " + name);
        }
        return flag;
    }
}
