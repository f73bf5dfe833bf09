package dev.binnacle.reports.run;

import com.fasterxml.jackson.annotation.JsonInclude;
import dev.binnacle.reports.json.MayBeAbsent;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The result of one validator.
 *
 * @param summary one sentence
 * @param checked the number of items checked
 */
public record ValidatorResult(
        String name,
        RunVerdict verdict,
        String summary,
        @Nullable Long checked,
        @Nullable Long tookMs,

        @MayBeAbsent @JsonInclude(JsonInclude.Include.ALWAYS)
        List<Evidence> evidence) {
    private static final int VIOLATIONS_MAX = 20;
    private static final String NOT_JUDGED = "not-judged";

    /**
     * Evidence for a verdict.
     *
     * @param atNs the position on the time axis
     * @param file a file of the run directory, relative to it
     */
    public record Evidence(
            String text, @Nullable Long atNs, @Nullable String file) {
        public Evidence {
            if (file != null && (file.startsWith("/") || file.contains(".."))) {
                throw new IllegalArgumentException("\"file\" is \"" + file + "\"; it must be in the run directory");
            }
        }

        /** Evidence without a position or a file. */
        public static Evidence of(String text) {
            return new Evidence(text, null, null);
        }
    }

    public ValidatorResult {
        evidence = List.copyOf(evidence);
    }

    /** A validator that has judged nothing is UNKNOWN instead of VALID. */
    public static ValidatorResult of(String name, RunVerdict verdict, String summary, long checked) {
        return new ValidatorResult(name, verdict, summary, checked, null, List.of())
                .unlessNothingJudged(checked, "The run has nothing that this check could judge.");
    }

    /** Turns VALID into UNKNOWN with this reason, if the count of what the verdict rests on is 0. */
    public ValidatorResult unlessNothingJudged(long count, String reason) {
        return verdict == RunVerdict.VALID && count == 0
                ? new ValidatorResult(name, RunVerdict.UNKNOWN, reason, 0L, tookMs, List.of())
                : this;
    }

    /** Lists what the user has excluded from the checks; nothing if there is no such part. */
    public static Optional<ValidatorResult> notJudged(List<String> parts) {
        return parts.isEmpty()
                ? Optional.empty()
                : Optional.of(
                        of(NOT_JUDGED, RunVerdict.NOT_APPLICABLE, "Not judged: " + String.join("; ", parts) + ".", 0));
    }

    /** Whether this is a result of {@link #notJudged}, which even a summary of a run must show. */
    public boolean listsExclusions() {
        return name.equals(NOT_JUDGED);
    }

    /** The texts of the evidence that do not repeat the summary. */
    public List<String> details() {
        return evidence.stream()
                .map(Evidence::text)
                .filter(text -> !text.equals(summary))
                .toList();
    }

    /** VALID with this summary if there are no violations; otherwise INVALID with the first 20 of them as evidence. */
    public static ValidatorResult ofViolations(String name, String summary, long checked, List<String> violations) {
        return violations.isEmpty()
                ? of(name, RunVerdict.VALID, summary, checked)
                : of(name, RunVerdict.INVALID, violations.get(0), checked)
                        .withEvidence(violations.stream()
                                .limit(VIOLATIONS_MAX)
                                .map(Evidence::of)
                                .toList());
    }

    public ValidatorResult withEvidence(List<Evidence> newEvidence) {
        return new ValidatorResult(name, verdict, summary, checked, tookMs, newEvidence);
    }

    public ValidatorResult withDuration(long newTookMs) {
        return new ValidatorResult(name, verdict, summary, checked, newTookMs, evidence);
    }
}
