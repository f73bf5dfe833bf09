package dev.binnacle.faults.checks;

import static org.assertj.core.api.Assertions.assertThat;

import dev.binnacle.faults.cluster.MemberBuilds;
import dev.binnacle.faults.cluster.SystemUnderTest;
import dev.binnacle.harness.cluster.Verification;
import dev.binnacle.harness.nemesis.FaultRecord;
import dev.binnacle.harness.nemesis.ScheduledFault;
import dev.binnacle.reports.run.RunVerdict;
import dev.binnacle.reports.run.ValidatorResult;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

class RunChecksTest {
    private static final Verification VERIFIED = new Verification(true, "seen");
    private static final Verification NOT_VERIFIED = new Verification(false, "not observed");

    private static FaultRecord faultRecord(
            String fault, String skipped, @Nullable Verification injected, @Nullable Verification healed) {
        return new FaultRecord(
                new ScheduledFault(0, List.of(fault), 1),
                new FaultRecord.AffectedTargets(fault, List.of("n1"), List.of("leader")),
                5,
                9,
                skipped,
                new FaultRecord.Verifications(injected, healed));
    }

    @Test
    void a_workload_that_made_no_check_is_unknown() {
        assertThat(RunChecks.workloadViolations("auth", 0, List.of()).verdict()).isEqualTo(RunVerdict.UNKNOWN);
    }

    @Test
    void too_little_load_is_unknown() {
        assertThat(RunChecks.load(99, 100, 10, 2).verdict()).isEqualTo(RunVerdict.UNKNOWN);
        assertThat(RunChecks.load(100, 100, 10, 2).verdict()).isEqualTo(RunVerdict.VALID);
    }

    @Test
    void too_little_load_on_a_busy_machine_names_the_machine() {
        assertThat(RunChecks.load(99, 100, 10, 9.7).summary()).contains("The machine was busy", "97 %");
        assertThat(RunChecks.load(99, 100, 10, 2).summary()).doesNotContain("busy");
    }

    @Test
    void a_fault_counts_when_its_injection_and_its_healing_are_verified() {
        assertThat(coverage(faultRecord("kill", "", VERIFIED, VERIFIED))).isEqualTo(RunVerdict.VALID);
        assertThat(coverage(faultRecord("kill", "", NOT_VERIFIED, VERIFIED))).isEqualTo(RunVerdict.UNKNOWN);
        assertThat(coverage(faultRecord("kill", "", VERIFIED, NOT_VERIFIED))).isEqualTo(RunVerdict.UNKNOWN);
    }

    @Test
    void a_skipped_fault_is_reported_with_its_reason_and_is_not_enough_alone() {
        ValidatorResult skipped =
                RunChecks.coverage(List.of(faultRecord("clock", "libfaketime is missing", null, null)), 1);

        assertThat(skipped.verdict()).isEqualTo(RunVerdict.UNKNOWN);
        assertThat(skipped.evidence())
                .singleElement()
                .satisfies(each -> assertThat(each.text()).contains("libfaketime is missing"));
        assertThat(RunChecks.coverage(
                                List.of(
                                        faultRecord("clock", "libfaketime is missing", null, null),
                                        faultRecord("kill", "", VERIFIED, VERIFIED)),
                                2)
                        .verdict())
                .isEqualTo(RunVerdict.VALID);
    }

    @Test
    void a_run_without_a_fault_that_the_user_has_asked_for_is_unknown() {
        FaultRecord kill = faultRecord("kill", "", VERIFIED, VERIFIED);
        List<FaultRecord> withoutPowerCut = List.of(kill, faultRecord("power-cut", "it needs root", null, null));
        List<FaultRecord> withOneOfTwoKills = List.of(faultRecord("kill", "it is not running", null, null), kill);

        ValidatorResult result =
                RunChecks.unlessLeftOut(RunChecks.coverage(withoutPowerCut, 2), withoutPowerCut, List.of());

        assertThat(result.verdict()).isEqualTo(RunVerdict.UNKNOWN);
        assertThat(result.summary()).contains("'power-cut", "(it needs root)", "campaign doctor");
        assertThat(RunChecks.unlessLeftOut(RunChecks.coverage(withOneOfTwoKills, 2), withOneOfTwoKills, List.of())
                        .verdict())
                .isEqualTo(RunVerdict.VALID);
    }

    @Test
    void a_fault_with_a_time_of_its_own_is_not_made_up_for_by_another_of_its_kind() {
        FaultRecord skipped = faultRecord("kill", "it is not running", null, null);
        List<FaultRecord> kills = List.of(faultRecord("kill", "", VERIFIED, VERIFIED), skipped);

        ValidatorResult result =
                RunChecks.unlessLeftOut(RunChecks.coverage(kills, 2), kills, List.of(skipped.scheduled()));

        assertThat(result.verdict()).isEqualTo(RunVerdict.UNKNOWN);
        assertThat(result.summary()).contains("'at 0s kill", "(it is not running)", "take it out of the scenario");
    }

    @Test
    void an_unfinished_schedule_is_unknown() {
        assertThat(RunChecks.coverage(List.of(faultRecord("kill", "", VERIFIED, VERIFIED)), 2)
                        .verdict())
                .isEqualTo(RunVerdict.UNKNOWN);
    }

    @Test
    void without_planned_faults_the_check_does_not_apply() {
        assertThat(RunChecks.coverage(List.of(), 0).verdict()).isEqualTo(RunVerdict.NOT_APPLICABLE);
    }

    private static RunVerdict coverage(FaultRecord faultRecord) {
        return RunChecks.coverage(List.of(faultRecord), 1).verdict();
    }

    @Test
    void a_healed_cluster_that_does_not_serve_is_invalid() {
        assertThat(RunChecks.availability(120, 60_000, Map.of()).verdict()).isEqualTo(RunVerdict.VALID);
        assertThat(RunChecks.availability(-1, 60_000, Map.of("n2", "no leader")).verdict())
                .isEqualTo(RunVerdict.INVALID);
    }

    @Test
    void a_violated_time_limit_is_unknown_on_a_busy_machine() {
        ValidatorResult late = ValidatorResult.ofViolations("limit", "", 1, List.of("late"));

        assertThat(RunChecks.unlessBusy(late, 10, 9.7).verdict()).isEqualTo(RunVerdict.UNKNOWN);
        assertThat(RunChecks.unlessBusy(late, 10, 2).verdict()).isEqualTo(RunVerdict.INVALID);
    }

    @Test
    void a_harness_failure_is_unknown() {
        assertThat(RunChecks.harness(List.of("failed to heal a fault")).verdict())
                .isEqualTo(RunVerdict.UNKNOWN);
    }

    @Test
    void the_verdict_of_a_run_is_the_worst_of_its_checks() {
        assertThat(RunVerdict.worst(List.of(RunVerdict.VALID, RunVerdict.UNKNOWN, RunVerdict.INVALID)))
                .isEqualTo(RunVerdict.INVALID);
        assertThat(RunVerdict.worst(List.of(RunVerdict.VALID, RunVerdict.UNKNOWN)))
                .isEqualTo(RunVerdict.UNKNOWN);
        assertThat(RunVerdict.worst(List.of(RunVerdict.VALID, RunVerdict.NOT_APPLICABLE)))
                .isEqualTo(RunVerdict.VALID);
        assertThat(RunVerdict.worst(List.of(RunVerdict.NOT_APPLICABLE))).isEqualTo(RunVerdict.UNKNOWN);
    }

    @Test
    void no_check_is_valid_with_a_count_of_zero() {
        assertThat(ValidatorResult.ofViolations("any", "", 0, List.of()).verdict())
                .isEqualTo(RunVerdict.UNKNOWN);
    }

    @Test
    void two_builds_are_conclusive_only_if_each_has_led_a_member_of_the_other() {
        MemberBuilds builds =
                new MemberBuilds(new SystemUnderTest("binnacle", "1", List.of(), List.of(), List.of(), Map.of()));
        builds.noteLeader(
                MemberBuilds.BuildAge.PREVIOUS, List.of(MemberBuilds.BuildAge.PREVIOUS, MemberBuilds.BuildAge.NEW));
        builds.noteLeader(MemberBuilds.BuildAge.NEW, List.of(MemberBuilds.BuildAge.NEW));

        assertThat(RunChecks.builds(builds.leadersOfOtherBuild()).verdict()).isEqualTo(RunVerdict.UNKNOWN);

        builds.noteLeader(MemberBuilds.BuildAge.NEW, List.of(MemberBuilds.BuildAge.PREVIOUS));

        assertThat(RunChecks.builds(builds.leadersOfOtherBuild()).verdict()).isEqualTo(RunVerdict.VALID);
    }
}
