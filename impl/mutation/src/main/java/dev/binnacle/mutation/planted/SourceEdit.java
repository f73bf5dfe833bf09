package dev.binnacle.mutation.planted;

import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Replaces a text that occurs exactly once in a source file. White space is ignored, because the formatter moves it.
 *
 * @param type the path of the class below {@code dev/binnacle}
 * @param isSetup whether the change is harmless and only makes the bug likelier, so that the control run has it too
 */
record SourceEdit(String type, String original, String replacement, boolean isSetup) {
    String applyTo(String source) {
        String pattern = original.replaceAll("\\s", "")
                .codePoints()
                .mapToObj(character -> Pattern.quote(Character.toString(character)))
                .collect(Collectors.joining("\\s*"));
        List<MatchResult> places =
                Pattern.compile(pattern).matcher(source).results().toList();
        if (places.size() != 1) {
            throw new IllegalArgumentException(
                    type + " has this text " + places.size() + " times, but must have it once: " + original);
        }
        return source.substring(0, places.get(0).start())
                + replacement
                + source.substring(places.get(0).end());
    }
}
