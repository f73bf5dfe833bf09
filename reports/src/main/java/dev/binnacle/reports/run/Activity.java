package dev.binnacle.reports.run;

import dev.binnacle.reports.json.JsonObjectReader;
import dev.binnacle.reports.json.MalformedFileException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** What the systems processed: the load and the faults of a campaign, or the cases of a bench. */
public record Activity(
        List<WorkloadOutcomes> workloads, @Nullable OperationRate load, FaultPlan faults, List<BenchCase> cases) {
    /** The number of operations of a workload by outcome. */
    public record WorkloadOutcomes(String name, OutcomeCounts outcomes) {
        static WorkloadOutcomes read(JsonObjectReader fields) throws MalformedFileException {
            return new WorkloadOutcomes(fields.text("name"), OutcomeCounts.read(fields));
        }

        Map<String, Object> json() {
            Map<String, Object> json = new LinkedHashMap<>();
            json.put("name", name);
            outcomes.write(json);
            return json;
        }
    }

    /** The rates of operations: intended, reached, and the minimum for a conclusive run. */
    public record OperationRate(
            double intendedPerSecond,
            double reachedPerSecond,
            @Nullable Double minimumPerSecond) {
        static OperationRate read(JsonObjectReader fields) throws MalformedFileException {
            return new OperationRate(
                    fields.decimal("intendedPerSecond"),
                    fields.decimal("reachedPerSecond"),
                    fields.has("minimumPerSecond") ? (Double) fields.decimal("minimumPerSecond") : null);
        }

        Map<String, @Nullable Object> json() {
            Map<String, @Nullable Object> json = new LinkedHashMap<>();
            json.put("intendedPerSecond", intendedPerSecond);
            json.put("reachedPerSecond", reachedPerSecond);
            json.put("minimumPerSecond", minimumPerSecond);
            return json;
        }
    }

    public Activity {
        workloads = List.copyOf(workloads);
        cases = List.copyOf(cases);
        UniqueNames.requireUnique(
                "workload", workloads.stream().map(WorkloadOutcomes::name).toList());
        UniqueNames.requireUnique("case", cases.stream().map(BenchCase::name).toList());
    }

    public static Activity ofCampaign(
            List<WorkloadOutcomes> workloads, @Nullable OperationRate load, FaultPlan faults) {
        return new Activity(workloads, load, faults, List.of());
    }

    public static Activity ofBench(List<BenchCase> cases) {
        return new Activity(List.of(), null, FaultPlan.NONE, cases);
    }

    static Activity read(JsonObjectReader fields, boolean isBench) throws MalformedFileException {
        return new Activity(
                fields.objects("workloads", WorkloadOutcomes::read),
                fields.optionalObject("load", OperationRate::read),
                isBench ? FaultPlan.NONE : fields.object("faults", FaultPlan::read),
                isBench ? fields.objects("cases", BenchCase::read) : List.of());
    }

    void write(Map<String, @Nullable Object> json, boolean isBench) {
        json.put("workloads", workloads.stream().map(WorkloadOutcomes::json).toList());
        json.put("load", load == null ? null : load.json());
        json.put("faults", isBench ? null : faults.json());
        json.put("cases", isBench ? cases.stream().map(BenchCase::json).toList() : null);
    }
}
