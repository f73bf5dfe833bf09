package dev.binnacle.reports.run;

import dev.binnacle.reports.json.JsonObjectReader;
import dev.binnacle.reports.json.MalformedFileException;
import dev.binnacle.reports.run.RunIdentity.RunKind;
import java.time.DateTimeException;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The contents of {@code run.json}. */
public record RunSummary(
        RunIdentity identity,
        RunEnvironment environment,
        RunTiming timing,
        List<ValidatorResult> validators,
        Activity activity) {
    static final String FORMAT = "binnacle-run";
    static final int VERSION = 1;

    /**
     * The times of a run.
     *
     * @param started the wall-clock time of instant 0
     * @param durationMs until the end of the load
     */
    public record RunTiming(Instant started, long durationMs) {
        static RunTiming read(JsonObjectReader fields) throws MalformedFileException {
            String started = fields.text("started");
            try {
                return new RunTiming(OffsetDateTime.parse(started).toInstant(), fields.count("durationMs"));
            } catch (DateTimeException e) {
                throw fields.error(
                        "started", "\"started\" is \"" + started + "\"; expected a time such as 2026-11-25T03:15:00Z");
            }
        }
    }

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

    static RunSummary read(JsonObjectReader fields) throws MalformedFileException {
        String format = fields.text("format");
        if (!format.equals(FORMAT)) {
            throw fields.error("format", "\"format\" is \"" + format + "\"; expected \"" + FORMAT + "\"");
        }
        long version = fields.number("version");
        if (version != VERSION) {
            throw fields.error("version", "unsupported version " + version + "; expected " + VERSION);
        }
        RunIdentity identity = RunIdentity.read(fields);
        RunSummary run = new RunSummary(
                identity,
                RunEnvironment.read(fields),
                RunTiming.read(fields),
                fields.objects("validators", ValidatorResult::read),
                Activity.read(fields, identity.kind() == RunKind.BENCH));
        RunVerdict statedVerdict = fields.enumValue("verdict", RunVerdict.class);
        if (statedVerdict != run.verdict()) {
            throw fields.error(
                    "verdict",
                    "\"verdict\" is " + statedVerdict + ", but the worst verdict of the validators is "
                            + run.verdict());
        }
        return run;
    }

    /** Returns the fields of {@code run.json}; absent ones are null. */
    public Map<String, @Nullable Object> json() {
        Map<String, @Nullable Object> json = new LinkedHashMap<>();
        json.put("format", FORMAT);
        json.put("version", VERSION);
        identity.write(json);
        json.put("verdict", verdict());
        json.put("started", timing.started().toString());
        json.put("durationMs", timing.durationMs());
        environment.write(json);
        json.put("validators", validators.stream().map(ValidatorResult::json).toList());
        activity.write(json, isBench());
        return json;
    }
}
