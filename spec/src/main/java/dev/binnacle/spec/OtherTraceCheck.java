package dev.binnacle.spec;

import dev.binnacle.cli.ExitCodes;
import dev.binnacle.spec.invariant.InvariantViolation;
import dev.binnacle.spec.observed.MemberStep;
import dev.binnacle.spec.observed.RunCounts;
import dev.binnacle.spec.page.RunVerdict;
import dev.binnacle.spec.page.TracePage;
import dev.binnacle.spec.trace.ForbiddenStep;
import dev.binnacle.spec.trace.ObservedProperties;
import dev.binnacle.spec.trace.ObservedTrace;
import dev.binnacle.spec.trace.TraceMerger;
import java.util.Optional;

/** Judges the traces of another Raft by Raft's properties, and by what the model of the proof allows. */
final class OtherTraceCheck {
    private final TraceMerger.MergedTrace merged;
    private final TracePage page;
    private final Optional<ForbiddenStep> forbidden;
    private final RunCounts counts;
    private String violation = "";
    private int violationLine;

    /** @throws IllegalArgumentException if the trace is empty, or exceeds a limit */
    OtherTraceCheck(TraceMerger.MergedTrace merged) {
        if (merged.lines().isEmpty()) {
            throw new IllegalArgumentException("the trace is empty");
        }
        this.merged = merged;
        this.page = new TracePage(merged.lines());
        var trace = new ObservedTrace(merged.lines(), id -> "m" + page.numberOf(id));
        this.forbidden = trace.forbiddenStep();
        this.counts = new RunCounts().add(trace.steps());
        var properties = new ObservedProperties(trace::nameOf);
        try {
            for (MemberStep step : trace.steps()) {
                violationLine = step.line();
                properties.check(step);
            }
        } catch (InvariantViolation e) {
            violation = InvariantViolation.describe(e);
        }
    }

    int exitCode() {
        if (!violation.isEmpty()
                || !merged.unsentMessage().isEmpty()
                || forbidden.filter(step -> !step.isUnmodelled()).isPresent()) {
            return ExitCodes.FAILURE;
        }
        return forbidden.isPresent() || counts.of(RunCounts.Event.COMMITS) == 0
                ? ExitCodes.UNDECIDED
                : ExitCodes.SUCCESS;
    }

    String summary() {
        String reason =
                forbidden.map(step -> sourceOf(step.line()) + step.reason()).orElse(merged.unsentMessage());
        if (!violation.isEmpty()) {
            return ("REJECTED, with harm: " + sourceOf(violationLine) + violation + "\n" + reason).strip();
        }
        return switch (exitCode()) {
            case ExitCodes.SUCCESS -> "ACCEPTED: " + merged.lines().size() + " lines, " + counts;
            case ExitCodes.FAILURE -> "REJECTED, without harm in this run: " + reason;
            default -> "UNDECIDED: " + (reason.isEmpty() ? "no rule is broken, but the trace commits nothing" : reason);
        };
    }

    private String sourceOf(int line) {
        return merged.lines().get(line).source() + ": ";
    }

    String html() {
        return page.html(new RunVerdict(violation, TracePage.eventOf(violationLine), forbidden));
    }
}
