package dev.binnacle.faults;

import static org.assertj.core.api.Assertions.assertThat;

import dev.binnacle.reports.run.RunVerdict;
import dev.binnacle.reports.run.ValidatorResult;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class KnownIssueTest {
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
                    lock-without-fencing,    INVALID by lock-unfenced
                    lock-with-fencing,       VALID
                    power-cut-without-fsync, INVALID by linearizability or replica-agreement or availability
                    """)
    void the_expected_verdict_names_the_validators_that_may_report_it(String issueName, String expected) {
        assertThat(knownIssue(issueName).expectedVerdict()).isEqualTo(expected);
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

        assertThat(knownIssue("power-cut-without-fsync").compareWithExpected(results))
                .isEqualTo(expected);
    }

    @ParameterizedTest
    @CsvSource({"VALID, VALID", "UNKNOWN, UNKNOWN", "INVALID, INVALID"})
    void a_run_without_the_issue_must_be_valid(RunVerdict actual, RunVerdict expected) {
        List<ValidatorResult> results = List.of(result("linearizability", actual));

        assertThat(knownIssue("power-cut").compareWithExpected(results)).isEqualTo(expected);
    }
}
