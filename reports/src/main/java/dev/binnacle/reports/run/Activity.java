package dev.binnacle.reports.run;

import java.util.List;
import org.jspecify.annotations.Nullable;

/** What the systems processed: the load and the faults of a campaign, or the cases of a bench. */
public record Activity(
        List<WorkloadOutcomes> workloads, @Nullable OperationRate load, FaultPlan faults, List<BenchCase> cases) {
    /** The number of operations of a workload by outcome. */
    public record WorkloadOutcomes(String name, long ok, long fail, long info) {
        public WorkloadOutcomes(String name, OutcomeCounts outcomes) {
            this(name, outcomes.ok(), outcomes.fail(), outcomes.info());
        }

        public OutcomeCounts outcomes() {
            return new OutcomeCounts(ok, fail, info);
        }
    }

    /** The rates of operations: intended, reached, and the minimum for a conclusive run. */
    public record OperationRate(
            double intendedPerSecond,
            double reachedPerSecond,
            @Nullable Double minimumPerSecond) {}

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
}
