package dev.binnacle.config;

import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Reads the usual command lines of a member without picocli, which would take a third of the start. {@link FlagOptions}
 * reads all others.
 */
public final class PlainFlags {
    private PlainFlags() {}

    /**
     * The flags by name, if all arguments are known flags in the forms {@code --name=value}, {@code --name value} and
     * {@code --boolean}.
     */
    public static Optional<Map<String, String>> parse(List<String> arguments) {
        Map<String, String> values = new HashMap<>();
        for (Iterator<String> rest = arguments.iterator(); rest.hasNext(); ) {
            String[] parts = rest.next().split("=", 2);
            String name = parts[0].startsWith("--") ? parts[0].substring(2) : "";
            if (!FlagTable.FLAGS.contains(name)) {
                return Optional.empty();
            }
            String value = parts.length == 2 ? parts[1] : separateValue(FlagTable.FLAGS.get(name), rest);
            if (value.isEmpty() || value.startsWith("-") || value.startsWith("@")) {
                return Optional.empty(); // may be another flag, or a file of arguments
            }
            values.put(name, value);
        }
        return Optional.of(values);
    }

    private static String separateValue(Flag flag, Iterator<String> rest) {
        if (flag.isBoolean()) {
            return "true";
        }
        return rest.hasNext() ? rest.next() : "";
    }
}
