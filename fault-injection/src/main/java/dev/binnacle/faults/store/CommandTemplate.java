package dev.binnacle.faults.store;

import dev.binnacle.local.Shell;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** A line for the shell with placeholders such as <code>{client}</code>. The shell's own variables stay as they are. */
public record CommandTemplate(String text) {
    private static final Pattern PLACEHOLDER = Pattern.compile("(?<!\\$)\\{([a-zA-Z_-]+)}");

    /** @throws IllegalArgumentException if the text has another placeholder than the known ones */
    static CommandTemplate parse(String text, List<String> known) {
        PLACEHOLDER
                .matcher(text)
                .results()
                .filter(match -> !known.contains(match.group(1)))
                .findFirst()
                .ifPresent(match -> {
                    throw new IllegalArgumentException(
                            "unknown placeholder " + match.group() + "; expected {" + String.join("}, {", known) + "}");
                });
        return new CommandTemplate(text);
    }

    public boolean uses(String placeholder) {
        return PLACEHOLDER
                .matcher(text)
                .results()
                .anyMatch(match -> match.group(1).equals(placeholder));
    }

    /** Returns the command that runs the line in a folder, with the words of each placeholder filled in. */
    List<String> command(Path folder, Map<String, List<String>> words) {
        String line = PLACEHOLDER
                .matcher(text)
                .replaceAll(match -> Matcher.quoteReplacement(Objects.requireNonNull(words.get(match.group(1))).stream()
                        .map(Shell::quote)
                        .collect(Collectors.joining(" "))));
        return List.of("sh", "-c", "cd " + Shell.quote(folder.toString()) + " || exit; " + line);
    }
}
