package dev.binnacle.ci;

import java.time.Duration;

/**
 * How a check has ended.
 *
 * @param cpuTime of the processes that the check has waited for
 * @param note why it has not passed, or else the last line that it has printed
 */
record Result(Check check, Verdict verdict, Duration time, Duration cpuTime, String note) {
    enum Verdict {
        PASSED("passed"),
        FAILED("FAILED"),
        NOT_RUN("NOT RUN");

        final String label;

        Verdict(String label) {
            this.label = label;
        }
    }

    static Result notRun(Check check, String reason) {
        return new Result(check, Verdict.NOT_RUN, Duration.ZERO, Duration.ZERO, reason);
    }

    boolean hasPassed() {
        return verdict == Verdict.PASSED;
    }
}
