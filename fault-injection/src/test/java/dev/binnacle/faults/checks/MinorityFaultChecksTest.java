package dev.binnacle.faults.checks;

import static org.assertj.core.api.Assertions.assertThat;

import dev.binnacle.faults.nemesis.SelfHealing;
import dev.binnacle.faults.workload.ServiceProbe.EndedLease;
import dev.binnacle.faults.workload.ServiceProbe.RequestKind;
import dev.binnacle.faults.workload.ServiceProbe.ServedRequest;
import dev.binnacle.harness.nemesis.FaultRecord;
import dev.binnacle.harness.nemesis.ScheduledFault;
import dev.binnacle.reports.run.RunVerdict;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class MinorityFaultChecksTest {
    private static final long SECOND_NS = 1_000_000_000L;
    private static final long WAIT_MS_MAX = 3_000;
    private static final List<String> MEMBERS = List.of("n1", "n2", "n3");
    private static final FaultRecord HANG = fault("freeze-disk", 10, 20, "n1");

    private static FaultRecord fault(String name, long fromSecond, long toSecond, String... targets) {
        List<String> roles = List.of(targets).stream()
                .map(each -> each.contains(">") ? "link" : "leader")
                .toList();
        return new FaultRecord(
                new ScheduledFault(fromSecond * SECOND_NS, List.of(name), (toSecond - fromSecond) * SECOND_NS),
                new FaultRecord.AffectedTargets(name, List.of(targets), roles),
                fromSecond * SECOND_NS,
                toSecond * SECOND_NS,
                "",
                new FaultRecord.Verifications(null, null));
    }

    /** Every member serves a write and a renewal each second, but {@code silent} serves none between the two times. */
    private static MinorityFaultChecks checks(String silent, long fromSecond, long toSecond, FaultRecord... faults) {
        List<ServedRequest> writes = new ArrayList<>();
        for (long second = 0; second < 30; second++) {
            for (String member : MEMBERS) {
                if (!member.equals(silent) || second <= fromSecond || second >= toSecond) {
                    for (RequestKind kind : RequestKind.values()) {
                        writes.add(new ServedRequest(member, kind, second * SECOND_NS, second * SECOND_NS));
                    }
                }
            }
        }
        return new MinorityFaultChecks(MEMBERS, List.of(faults), writes);
    }

    private static RunVerdict verdictOf(MinorityFaultChecks checks) {
        return checks.availability(WAIT_MS_MAX).verdict();
    }

    @Test
    void the_other_members_must_serve_again_within_the_limit() {
        assertThat(verdictOf(checks("n2", 10, 13, HANG))).isEqualTo(RunVerdict.VALID);
        assertThat(checks("n2", 10, 14, HANG).availability(WAIT_MS_MAX).summary())
                .isEqualTo("n2 served no write for 4000 ms during 'at 10s freeze-disk for 10s'; the limit is 3000 ms.");
    }

    @Test
    void writes_do_not_make_up_for_renewals() {
        List<ServedRequest> writes = new ArrayList<>();
        for (long ns = 0; ns < 30 * SECOND_NS; ns += SECOND_NS) {
            for (String member : MEMBERS) {
                writes.add(new ServedRequest(member, RequestKind.WRITE, ns, ns));
            }
        }

        assertThat(new MinorityFaultChecks(MEMBERS, List.of(HANG), writes)
                        .availability(WAIT_MS_MAX)
                        .summary())
                .startsWith("n2 served no renewal for 10000 ms");
    }

    @Test
    void a_wait_that_begins_later_or_outlasts_the_fault_counts_too() {
        assertThat(verdictOf(checks("n2", 16, 25, HANG))).isEqualTo(RunVerdict.INVALID);
    }

    @Test
    void the_target_itself_need_not_serve() {
        FaultRecord isolation = fault("partition isolate", 10, 20, "n1>n2", "n2>n1", "n1>n3", "n3>n1");

        assertThat(verdictOf(checks("n1", 10, 25, HANG))).isEqualTo(RunVerdict.VALID);
        assertThat(verdictOf(checks("n1", 10, 25, isolation))).isEqualTo(RunVerdict.VALID);
        assertThat(verdictOf(checks("n2", 10, 25, isolation))).isEqualTo(RunVerdict.INVALID);
    }

    @Test
    void a_fault_is_not_judged_if_it_hits_a_majority_or_a_cluster_that_has_not_recovered() {
        assertThat(verdictOf(checks("n3", 10, 20, fault("kill", 10, 20, "n1", "n2"))))
                .isEqualTo(RunVerdict.NOT_APPLICABLE);
        assertThat(verdictOf(checks("n2", 2, 20, fault("kill", 3, 4, "n2", "n3"), HANG)))
                .isEqualTo(RunVerdict.NOT_APPLICABLE);
    }

    @Test
    void a_fault_is_judged_until_the_next_begins() {
        assertThat(verdictOf(checks("n2", 12, 20, HANG, fault("kill", 12, 20, "n3"))))
                .isEqualTo(RunVerdict.VALID);
    }

    @Test
    void a_renewed_lease_must_not_end_during_the_fault() {
        MinorityFaultChecks checks = checks("n1", 10, 20, HANG);

        assertThat(checks.leases(List.of(new EndedLease(7, 9 * SECOND_NS, 13 * SECOND_NS)))
                        .verdict())
                .isEqualTo(RunVerdict.INVALID);
        assertThat(checks.leases(List.of(new EndedLease(7, 25 * SECOND_NS, 29 * SECOND_NS)))
                        .verdict())
                .isEqualTo(RunVerdict.VALID);
    }

    @Test
    void a_member_that_does_not_heal_is_invalid() {
        SelfHealing healed = new SelfHealing(HANG.scheduled(), 900, "");
        SelfHealing stuck = new SelfHealing(HANG.scheduled(), 30_000, "n1 is not running");

        assertThat(MinorityFaultChecks.selfHealing(List.of(healed)).verdict()).isEqualTo(RunVerdict.VALID);
        assertThat(MinorityFaultChecks.selfHealing(List.of(healed, stuck)).verdict())
                .isEqualTo(RunVerdict.INVALID);
    }

    @Test
    void during_a_long_partial_cut_some_member_must_serve_writes() {
        FaultRecord cut = fault("drop-large", 2, 28, "n1>n2", "n1>n3");
        List<ServedRequest> onlyBefore = MEMBERS.stream()
                .map(member -> new ServedRequest(member, RequestKind.WRITE, 0, 0))
                .toList();

        assertThat(checks("n2", 2, 28, cut).progress(WAIT_MS_MAX).map(result -> result.verdict()))
                .hasValue(RunVerdict.VALID);
        assertThat(new MinorityFaultChecks(MEMBERS, List.of(cut), onlyBefore)
                        .progress(WAIT_MS_MAX)
                        .map(result -> result.verdict()))
                .hasValue(RunVerdict.INVALID);
        assertThat(checks("n2", 2, 28, fault("drop-large", 2, 22, "n1>n2", "n1>n3"))
                        .progress(WAIT_MS_MAX))
                .isEmpty();
    }
}
