package dev.binnacle.spec.script;

import static org.assertj.core.api.Assertions.assertThat;

import dev.binnacle.seeds.Seeds;
import dev.binnacle.spec.trace.ObservedProperties;
import dev.binnacle.spec.trace.ObservedTrace;
import dev.binnacle.spec.trace.TraceMerger;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** What the strict check accepts of Binnacle's core, the check of any Raft must accept too. */
class ObservedCoreTest {
    @Tag("full")
    @Test
    void random_runs_of_the_core_break_no_rule_of_any_raft() {
        var search = new RunSearch(DrivenRaft.CORE, line -> {});
        Seeds.stream(1, Integer.getInteger("binnacle.searchRuns", 60)).forEach(seed -> {
            List<String> lines = search.runOf(seed).trace();
            var trace = new ObservedTrace(TraceMerger.parse("trace", lines), id -> "m" + id);

            assertThat(trace.forbiddenStep()
                            .filter(step -> !step.reason().contains("changes of the membership"))
                            .map(step -> step.reason() + " " + lines.get(step.line())))
                    .as("seed %d", seed)
                    .isEmpty();
            trace.steps().forEach(new ObservedProperties(trace::nameOf)::check);
        });
    }
}
