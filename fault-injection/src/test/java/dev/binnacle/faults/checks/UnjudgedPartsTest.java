package dev.binnacle.faults.checks;

import static org.assertj.core.api.Assertions.assertThat;

import dev.binnacle.faults.recording.RequestCoverage;
import dev.binnacle.faults.store.StoreApi;
import dev.binnacle.harness.host.Capability;
import dev.binnacle.harness.nemesis.FaultRecord;
import dev.binnacle.harness.nemesis.ScheduledFault;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class UnjudgedPartsTest {
    private static FaultRecord powerCutOf(String... members) {
        return new FaultRecord(
                new ScheduledFault(0, List.of("power-cut", "all"), 1),
                new FaultRecord.AffectedTargets("power-cut", List.of(members), List.of()),
                0,
                1,
                "",
                new FaultRecord.Verifications(null, null));
    }

    @Test
    void durability_is_judged_only_by_a_power_cut_of_all_members() {
        assertThat(UnjudgedParts.ofFaults(List.of(powerCutOf("n1")), 3, Map.of())
                        .get(0))
                .startsWith("durability");
        assertThat(UnjudgedParts.ofFaults(List.of(powerCutOf("n1", "n2", "n3")), 3, Map.of()))
                .noneMatch(part -> part.startsWith("durability"));
    }

    @Test
    void the_reason_why_there_was_no_power_cut_is_given() {
        assertThat(UnjudgedParts.ofFaults(List.of(), 1, Map.of(Capability.POWER_CUT, "loop mounts need root"))
                        .get(0))
                .contains("durability", "loop mounts need root");
    }

    @Test
    void requests_that_never_succeeded_are_not_judged() {
        assertThat(UnjudgedParts.ofRequests(StoreApi.ETCD, new RequestCoverage(List.of()), List.of()))
                .contains("leases", "compaction", "the service Lock");
    }
}
