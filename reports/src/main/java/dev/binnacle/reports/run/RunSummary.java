package dev.binnacle.reports.run;

import com.fasterxml.jackson.annotation.JsonCreator;
import com.fasterxml.jackson.annotation.JsonValue;
import dev.binnacle.reports.run.RunIdentity.RunKind;
import java.time.Instant;
import java.util.List;

/** The contents of {@code run.json}. */
public record RunSummary(
        RunIdentity identity,
        RunEnvironment environment,
        RunTiming timing,
        List<ValidatorResult> validators,
        Activity activity) {
    /**
     * The times of a run.
     *
     * @param started the wall-clock time of instant 0
     * @param durationMs until the end of the load
     */
    public record RunTiming(Instant started, long durationMs) {}

    public RunSummary {
        validators = List.copyOf(validators);
        UniqueNames.requireUnique(
                "validator", validators.stream().map(ValidatorResult::name).toList());
        if (identity.kind() == RunKind.CAMPAIGN && environment.systems().size() != 1) {
            throw new IllegalArgumentException("a campaign has exactly one system, not "
                    + environment.systems().size());
        }
    }

    /** The worst verdict of the validators. */
    public RunVerdict verdict() {
        return RunVerdict.worst(
                validators.stream().map(ValidatorResult::verdict).toList());
    }

    public boolean isBench() {
        return identity.kind() == RunKind.BENCH;
    }

    @JsonCreator(mode = JsonCreator.Mode.DELEGATING)
    static RunSummary of(RunFile file) {
        return file.toSummary();
    }

    @JsonValue
    RunFile toFile() {
        return RunFile.of(this);
    }
}
