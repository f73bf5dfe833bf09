package dev.binnacle.faults.liveness;

import static org.assertj.core.api.Assertions.assertThat;

import dev.binnacle.faults.liveness.TimeLimit.WaitResult;
import dev.binnacle.harness.nemesis.RunClock;
import dev.binnacle.reports.run.RunVerdict;
import dev.binnacle.reports.run.ValidatorResult;
import java.util.List;
import org.junit.jupiter.api.Test;

class TimeLimitTest {
    private static RunVerdict verdictOf(WaitResult wait) {
        LivenessFindings findings = new LivenessFindings();
        findings.require(wait, "Nothing came.");
        return findings.result("check", "It came.", 1).verdict();
    }

    @Test
    void an_overloaded_machine_excuses_a_missed_limit_and_still_passes_nothing() {
        WaitResult wait = new TimeLimit(0, () -> () -> true).await(new RunClock(), () -> false);

        assertThat(verdictOf(wait)).isEqualTo(RunVerdict.UNKNOWN);
    }

    @Test
    void a_missed_limit_is_a_violation() {
        assertThat(verdictOf(WaitResult.MISSED)).isEqualTo(RunVerdict.INVALID);
    }

    @Test
    void what_has_happened_passes_on_any_machine() {
        WaitResult wait = new TimeLimit(0, () -> () -> true).await(new RunClock(), () -> true);

        assertThat(verdictOf(wait)).isEqualTo(RunVerdict.VALID);
    }

    @Test
    void a_wait_that_is_excused_does_not_hide_the_violation_of_another_check() {
        LivenessFindings findings = new LivenessFindings();
        findings.require(WaitResult.EXCUSED, "A key stayed.");

        ValidatorResult result =
                findings.addedTo(ValidatorResult.ofViolations("leases", "", 1, List.of("A key went early.")));

        assertThat(result.verdict()).isEqualTo(RunVerdict.INVALID);
        assertThat(result.summary()).isEqualTo("A key went early.");
    }
}
