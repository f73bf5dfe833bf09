package dev.binnacle.faults.checks;

import static org.assertj.core.api.Assertions.assertThat;

import dev.binnacle.harness.nemesis.FaultRecord;
import dev.binnacle.harness.nemesis.ScheduledFault;
import dev.binnacle.reports.run.RunVerdict;
import dev.binnacle.reports.run.ValidatorResult;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class MemberFailureChecksTest {
    @TempDir
    private Path logs;

    private static MemberFailureChecks afterFaultOfN1(String fault, boolean promisesHealing) {
        FaultRecord faultRecord = new FaultRecord(
                new ScheduledFault(0, List.of(fault), 1),
                new FaultRecord.AffectedTargets(fault, List.of("n1"), List.of("leader")),
                5,
                9,
                "",
                new FaultRecord.Verifications(null, null));
        return new MemberFailureChecks(List.of(faultRecord), promisesHealing);
    }

    @ParameterizedTest
    @CsvSource({
        "kill,      n1, leader changed,                     VALID",
        "kill,      n1, panic: tocommit(9) is out of range, INVALID",
        "fail-disk, n1, panic: input/output error,          VALID",
        "fail-disk, n3, panic: input/output error,          INVALID",
        "slow-disk, n3, java.lang.AssertionError: no gap,   INVALID",
        "power-cut, n1, java.lang.AssertionError: no gap,   INVALID",
        "flip-bit,  n1, A fatal error has been detected,    INVALID"
    })
    void a_disk_fault_excuses_only_a_panic_of_its_target(String fault, String member, String line, RunVerdict verdict)
            throws IOException {
        Files.writeString(logs.resolve(member + ".log"), "ready\n" + line + "\n");

        assertThat(afterFaultOfN1(fault, false).logs(logs).verdict()).isEqualTo(verdict);
    }

    @Test
    void an_excused_panic_does_not_hide_a_bug_after_it() throws IOException {
        Files.writeString(logs.resolve("n1.log"), "FATAL: input/output error\njava.lang.AssertionError: no gap\n");

        assertThat(afterFaultOfN1("fail-disk", true).logs(logs).summary())
                .isEqualTo("n1.log: java.lang.AssertionError: no gap");
    }

    @ParameterizedTest
    @CsvSource({
        "fill-disk,   n1, true,  no space left,                            VALID",
        "shrink,      n2, true,  this member was removed from the cluster, VALID",
        "fill-disk,   n2, true,  no space left,                            INVALID",
        "small-disk,  n1, true,  no space left,                            INVALID",
        "freeze-disk, n1, true,  timed out,                                INVALID",
        "wipe log,    n1, true,  no log,                                   INVALID",
        "wipe log,    n1, false, no log,                                   VALID"
    })
    void a_member_may_end_only_if_it_cannot_write_or_was_removed(
            String fault, String member, boolean promisesHealing, String line, RunVerdict verdict) throws IOException {
        Path log = Files.writeString(logs.resolve(member + ".log"), line);

        assertThat(afterFaultOfN1(fault, promisesHealing)
                        .exits(3, Map.of(member, log))
                        .verdict())
                .isEqualTo(verdict);
    }

    @ParameterizedTest
    @CsvSource({
        "small-disk, stopping: cannot write /data/member/wal/3.cq4 after entry 5: No space left on device, VALID",
        "small-disk, stopping: cannot write /data/member/kv/incoming: No space left on device,             INVALID",
        "kill,       stopping: cannot write /data/member/wal/3.cq4 after entry 5: No space left on device, INVALID"
    })
    void a_small_disk_excuses_only_a_member_whose_log_has_filled_it(String fault, String line, RunVerdict verdict)
            throws IOException {
        Path log = Files.writeString(logs.resolve("n1.log"), line);

        assertThat(afterFaultOfN1(fault, true).exits(3, Map.of("n1", log)).verdict())
                .isEqualTo(verdict);
    }

    @Test
    void a_line_in_the_log_of_an_unknown_store_is_shown_but_not_judged() throws IOException {
        Files.writeString(logs.resolve("n1.log"), "FATAL:  the database system is starting up\n");

        ValidatorResult result = afterFaultOfN1("kill", false).logsOfUnknownStore(logs);

        assertThat(result.verdict()).isEqualTo(RunVerdict.NOT_APPLICABLE);
        assertThat(result.details()).containsExactly("n1.log: FATAL:  the database system is starting up");
    }
}
