package dev.binnacle.faults;

import static org.assertj.core.api.Assertions.assertThat;

import dev.binnacle.faults.cluster.SystemUnderTest;
import dev.binnacle.reports.run.RunVerdict;
import dev.binnacle.reports.run.ValidatorResult;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class KnownIssueTest {
    private static final SystemUnderTest OLD_ETCD = system("etcd", "3.4.23");

    private static SystemUnderTest system(String name, String version) {
        return new SystemUnderTest(name, version, List.of("run"), List.of(), List.of(), Map.of());
    }

    private static KnownIssue knownIssue(String name) {
        return KnownIssue.ALL.stream()
                .filter(each -> each.name().equals(name))
                .findFirst()
                .orElseThrow();
    }

    private static ValidatorResult result(String name, RunVerdict verdict) {
        return ValidatorResult.of(name, verdict, "", 1);
    }

    @Test
    void each_scenario_heals_its_faults_before_the_run_ends() throws IOException {
        for (KnownIssue issueName : KnownIssue.ALL) {
            var scenario = issueName.plannedRun(1).scenario();

            assertThat(scenario.faults())
                    .as(issueName.name())
                    .allSatisfy(scheduled -> assertThat(scheduled.atNs() + scheduled.durationNs())
                            .isLessThan(scenario.durationNs()));
        }
    }

    @ParameterizedTest
    @CsvSource(textBlock = """
                    future-range,            etcd,     3.4.23, INVALID by linearizability or replica-agreement
                    future-range,            etcd,     3.4.34, VALID
                    watch-from-tombstone,   etcd,     3.4.23, INVALID by watch
                    watch-from-tombstone,   etcd,     3.4.33, VALID
                    future-range,            etcd,     3.7.1,  VALID
                    future-range,            binnacle, 0.1.0,  VALID
                    lock-without-fencing,    binnacle, 0.1.0,  INVALID by lock-unfenced
                    lock-with-fencing,       etcd,     3.4.23, VALID
                    power-cut-without-fsync, etcd,     3.7.1,  INVALID by linearizability or replica-agreement or availability
                    power-cut-without-fsync, binnacle, 0.1.0,  INVALID by linearizability or replica-agreement or availability
                    """)
    void the_expected_verdict_depends_on_the_system(String issueName, String name, String version, String expected) {
        assertThat(knownIssue(issueName).expectedVerdict(system(name, version))).isEqualTo(expected);
    }

    @ParameterizedTest
    @CsvSource(textBlock = """
                    INVALID, VALID,   VALID
                    INVALID, UNKNOWN, VALID
                    VALID,   VALID,   INVALID
                    VALID,   INVALID, INVALID
                    VALID,   UNKNOWN, UNKNOWN
                    """)
    void a_known_issue_must_be_reported_by_an_expected_validator(
            RunVerdict replicaVerdict, RunVerdict otherVerdict, RunVerdict expected) {
        List<ValidatorResult> results =
                List.of(result("replica-agreement", replicaVerdict), result("logs", otherVerdict));

        assertThat(knownIssue("future-range").compareWithExpected(OLD_ETCD, results))
                .isEqualTo(expected);
    }

    @ParameterizedTest
    @CsvSource({"VALID, VALID", "UNKNOWN, UNKNOWN", "INVALID, INVALID"})
    void a_run_without_the_issue_must_be_valid(RunVerdict actual, RunVerdict expected) {
        List<ValidatorResult> results = List.of(result("linearizability", actual));

        assertThat(knownIssue("power-cut").compareWithExpected(OLD_ETCD, results))
                .isEqualTo(expected);
    }
}
