package dev.binnacle.spec.trace;

import java.util.List;
import java.util.Optional;
import java.util.function.LongFunction;

/**
 * The first step of a run that the model of the proof cannot take.
 *
 * @param line the number of trace lines before it
 * @param reason what the member does, and which rule forbids that
 */
public record ForbiddenStep(int line, String reason) {
    /** @param names of the members, by the ids of their servers */
    public static Optional<ForbiddenStep> firstIn(List<String> trace, LongFunction<String> names) {
        return firstIn(new TraceTranslator(TraceMerger.parse("trace", trace)), names);
    }

    public static Optional<ForbiddenStep> firstIn(TraceTranslator translator, LongFunction<String> names) {
        return translator
                .play(names)
                .map(refusal -> new ForbiddenStep(translator.lineOf(refusal.position()), refusal.reason()));
    }
}
