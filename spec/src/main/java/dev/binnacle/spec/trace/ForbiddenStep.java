package dev.binnacle.spec.trace;

import dev.binnacle.spec.observed.MemberStep;
import dev.binnacle.spec.replay.ObservedPlayer;
import java.util.List;
import java.util.Optional;
import java.util.function.IntFunction;
import java.util.function.LongFunction;

/**
 * The first step of a run that the model of the proof cannot take.
 *
 * @param line the number of trace lines before it
 * @param reason what the member does, and which rule forbids that
 * @param isUnmodelled whether the model only lacks the step, so that it may well be correct
 */
public record ForbiddenStep(int line, String reason, boolean isUnmodelled) {
    public ForbiddenStep(int line, String reason) {
        this(line, reason, false);
    }

    /** The reason without what belongs to one run. */
    public String rule() {
        String rule = reason.replaceFirst(" \\[\\w+ requires .*| In the model, .*", "")
                .replaceFirst("^.*?\\. ", "");
        return isUnmodelled ? rule : rule.replaceAll("\\d+", "N");
    }

    /** Judges by what Raft allows; the other methods also require the habits of Binnacle's core. */
    public static Optional<ForbiddenStep> firstIn(List<MemberStep> steps, int voterCount, IntFunction<String> names) {
        return ObservedPlayer.play(steps, voterCount, names)
                .map(step -> new ForbiddenStep(step.line(), String.valueOf(step.getMessage()), step.isUnmodelled()));
    }

    /** @param names of the members, by the ids of their servers */
    public static Optional<ForbiddenStep> firstIn(List<String> trace, LongFunction<String> names) {
        return firstIn(new TraceTranslator(TraceMerger.parse("trace", trace)), names);
    }

    public static Optional<ForbiddenStep> firstIn(TraceTranslator translator, LongFunction<String> names) {
        return translator.play(names);
    }
}
