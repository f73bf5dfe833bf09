package dev.binnacle.reports.run;

import dev.binnacle.reports.json.FieldException;
import dev.binnacle.reports.json.JsonDocument;
import dev.binnacle.reports.json.MalformedFileException;
import dev.binnacle.reports.json.MayBeAbsent;
import dev.binnacle.reports.run.RunIdentity.RunKind;
import java.math.BigInteger;
import java.time.DateTimeException;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

/**
 * The fields of {@code run.json}, which {@link RunSummary} has in groups.
 *
 * @param seed has 64 bits; unlike a {@code long} of these files, it may be negative
 */
record RunFile(
        String format,
        long version,
        RunKind kind,
        String id,
        @MayBeAbsent String title,
        @Nullable BigInteger seed,
        RunVerdict verdict,
        String started,
        long durationMs,
        List<TestedSystem> systems,
        String backend,
        @MayBeAbsent List<RunEnvironment.CapabilityStatus> capabilities,
        String repeat,
        Map<String, String> environment,
        List<ValidatorResult> validators,
        List<Activity.WorkloadOutcomes> workloads,
        Activity.@Nullable OperationRate load,
        @Nullable FaultPlan faults,
        @Nullable List<BenchCase> cases) {
    private static final String FORMAT = "binnacle-run";
    private static final int VERSION = 1;

    static RunFile of(RunSummary run) {
        RunIdentity identity = run.identity();
        RunEnvironment environment = run.environment();
        Activity activity = run.activity();
        return new RunFile(
                FORMAT,
                VERSION,
                identity.kind(),
                identity.id(),
                identity.title(),
                identity.seed() == null ? null : BigInteger.valueOf(identity.seed()),
                run.verdict(),
                run.timing().started().toString(),
                run.timing().durationMs(),
                environment.systems(),
                environment.backend(),
                environment.capabilities(),
                environment.repeat(),
                environment.properties(),
                run.validators(),
                activity.workloads(),
                activity.load(),
                run.isBench() ? null : activity.faults(),
                run.isBench() ? activity.cases() : null);
    }

    /** Comes before the mapping, because another version may have any fields. */
    static void requireKnownFormat(JsonDocument file) throws MalformedFileException {
        JsonNode format = file.tree().path("format");
        if (format.isString() && !format.stringValue().equals(FORMAT)) {
            throw file.error("format", "\"format\" is " + format + "; expected \"" + FORMAT + "\"");
        }
        JsonNode version = file.tree().path("version");
        if (version.isIntegralNumber() && !version.asString().equals(String.valueOf(VERSION))) {
            throw file.error("version", "unsupported version " + version + "; expected " + VERSION);
        }
    }

    RunSummary toSummary() {
        RunSummary run = new RunSummary(
                new RunIdentity(kind, id, title, seed == null ? null : seed.longValueExact()),
                new RunEnvironment(systems, backend, capabilities, repeat, environment),
                new RunSummary.RunTiming(startTime(), durationMs),
                validators,
                activity());
        if (verdict != run.verdict()) {
            throw new FieldException(
                    "verdict", "is " + verdict + ", but the worst verdict of the validators is " + run.verdict());
        }
        return run;
    }

    private Instant startTime() {
        try {
            return OffsetDateTime.parse(started).toInstant();
        } catch (DateTimeException e) {
            throw new FieldException("started", "is \"" + started + "\"; expected a time such as 2026-11-25T03:15:00Z");
        }
    }

    private Activity activity() {
        if (kind == RunKind.BENCH) {
            FieldException.requireAbsent("faults", faults, "a bench");
            return new Activity(workloads, load, FaultPlan.NONE, FieldException.required("cases", cases));
        }
        FieldException.requireAbsent("cases", cases, "a campaign");
        return Activity.ofCampaign(workloads, load, FieldException.required("faults", faults));
    }
}
