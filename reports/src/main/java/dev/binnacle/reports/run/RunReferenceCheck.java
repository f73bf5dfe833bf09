package dev.binnacle.reports.run;

import dev.binnacle.reports.json.JsonDocument;
import dev.binnacle.reports.json.MalformedFileException;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Checks that the other files refer only to members, workloads and cases that {@code run.json} contains. */
final class RunReferenceCheck {
    private final RunSummary run;
    private final Set<String> members = new HashSet<>();
    private final List<String> workloads;
    private final List<String> cases;

    RunReferenceCheck(RunSummary run) {
        this.run = run;
        run.environment().systems().forEach(system -> members.addAll(system.members()));
        workloads = run.activity().workloads().stream()
                .map(Activity.WorkloadOutcomes::name)
                .toList();
        cases = run.activity().cases().stream().map(BenchCase::name).toList();
    }

    InjectedFault fault(JsonDocument line) throws MalformedFileException {
        InjectedFault fault = line.as(InjectedFault.class);
        for (InjectedFault.FaultTarget target : fault.targets()) {
            for (String memberName : target.name().split(">", -1)) {
                if (!memberName.equals("client")) {
                    member(line, memberName);
                }
            }
        }
        return fault;
    }

    TimelineSample sample(JsonDocument line) throws MalformedFileException {
        TimelineSample sample = line.as(TimelineSample.class);
        switch (sample) {
            case TimelineSample.LeaderChange leader -> member(line, leader.member());
            case TimelineSample.Throughput throughput
            when !workloads.contains(throughput.workload()) ->
                throw line.error("run.json has no workload \"" + throughput.workload() + "\", only " + workloads);
            case TimelineSample.Throughput _, TimelineSample.UnavailableWindow _ -> {}
        }
        return sample;
    }

    Measurement measurement(JsonDocument line) throws MalformedFileException {
        Measurement measurement = line.as(Measurement.class);
        if (measurement.metrics().isEmpty()) {
            throw line.error("\"metrics\" is empty");
        }
        run.environment().system(measurement.system());
        if (!cases.contains(measurement.benchCase())) {
            throw line.error("run.json has no case \"" + measurement.benchCase() + "\", only " + cases);
        }
        return measurement;
    }

    private void member(JsonDocument line, @Nullable String name) throws MalformedFileException {
        if (name != null && !members.contains(name)) {
            throw line.error("run.json has no member \"" + name + "\", only "
                    + members.stream().sorted().toList());
        }
    }
}
