package dev.binnacle.spec.page;

import dev.binnacle.spec.trace.ForbiddenStep;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * What went wrong in a run.
 *
 * @param violation the name of a property, a colon and a sentence; empty if all have held
 * @param event the position of the event at which it showed, or {@link #AT_END}
 */
public record RunVerdict(String violation, int event, Optional<ForbiddenStep> forbidden) {
    public static final int AT_END = Integer.MAX_VALUE;

    private static final Pattern CLIENT = Pattern.compile("[Cc]lient (\\d{1,9})");

    private static final Pattern MEMBER = Pattern.compile("\\bm(\\d{1,2})\\b");

    /** The clients that the violation names. */
    public Set<Integer> clients() {
        return numbersOf(CLIENT);
    }

    /** The members that the violation names. */
    Set<Integer> members() {
        return numbersOf(MEMBER);
    }

    private Set<Integer> numbersOf(Pattern name) {
        return name.matcher(violation)
                .results()
                .map(match -> Integer.valueOf(match.group(1)))
                .collect(Collectors.toSet());
    }
}
