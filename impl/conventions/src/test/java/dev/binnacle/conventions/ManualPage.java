package dev.binnacle.conventions;

import java.nio.file.Path;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * The links and the anchors of a Markdown file, as GitHub shows them.
 *
 * @param prose the text without its blocks of code
 */
record ManualPage(Path file, String prose) {
    private static final Pattern CODE_BLOCK = Pattern.compile("(?ms)^ *```.*?^ *```$");
    private static final Pattern CODE_SPAN = Pattern.compile("`[^`\\n]*`");
    private static final Pattern LINK = Pattern.compile("]\\(([^)\\s]+)[^)]*\\)");
    private static final Pattern HEADING = Pattern.compile("(?m)^#{1,6} +(.*?) *$");

    /** A relative link. The anchor is empty if the link leads to a whole file. */
    record Link(String text, Path target, String anchor) {}

    static ManualPage read(Path file) {
        return of(file, SourceTree.read(file));
    }

    static ManualPage of(Path file, String markdown) {
        return new ManualPage(file, CODE_BLOCK.matcher(markdown).replaceAll(""));
    }

    List<Link> relativeLinks() {
        return LINK.matcher(CODE_SPAN.matcher(prose).replaceAll("code"))
                .results()
                .map(link -> link.group(1))
                .filter(text -> !text.contains("://") && !text.startsWith("mailto:"))
                .map(this::resolve)
                .toList();
    }

    private Link resolve(String text) {
        String[] parts = text.split("#", 2);
        Path target = parts[0].isEmpty() ? file : file.resolveSibling(parts[0]).normalize();
        return new Link(text, target, parts.length == 2 ? parts[1] : "");
    }

    /** The second heading with the same words gets the suffix {@code -1}, and so on. */
    Set<String> anchors() {
        Map<String, Integer> counts = new HashMap<>();
        Set<String> anchors = new LinkedHashSet<>();
        HEADING.matcher(prose).results().forEach(heading -> {
            String anchor = LINK.matcher(heading.group(1))
                    .replaceAll("")
                    .toLowerCase(Locale.ROOT)
                    .replaceAll("[^\\p{L}\\p{N} _-]", "")
                    .replace(' ', '-');
            int earlier = counts.merge(anchor, 1, Integer::sum) - 1;
            anchors.add(earlier == 0 ? anchor : anchor + "-" + earlier);
        });
        return anchors;
    }
}
