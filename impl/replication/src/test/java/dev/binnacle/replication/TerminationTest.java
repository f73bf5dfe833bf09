package dev.binnacle.replication;

import static org.assertj.core.api.Assertions.assertThat;

import dev.binnacle.replication.config.StartException;
import dev.binnacle.replication.storage.DataLostException;
import dev.binnacle.statemachine.storage.BackendException;
import dev.binnacle.wal.format.WalException;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class TerminationTest {
    @Test
    void a_failure_of_the_start_has_another_exit_code_than_a_later_one() {
        Exception failure = new StartException("the port is in use");

        assertThat(Termination.ofStart(failure).exitCode()).isOne();
        assertThat(Termination.ofFailure(failure).exitCode()).isEqualTo(2);
    }

    @Test
    void a_failure_without_a_message_is_named_by_its_type() {
        assertThat(Termination.ofFailure(new IllegalStateException()).reason()).isEqualTo("IllegalStateException");
    }

    @Test
    void trouble_with_flags_and_files_is_no_bug() {
        assertThat(Stream.<Throwable>of(
                        new StartException("flag"),
                        new WalException(WalException.Reason.DISK_FULL, "log", null),
                        new BackendException("database", null),
                        new DataLostException("data")))
                .noneMatch(failure -> Termination.ofFailure(failure).isBug());
        assertThat(Termination.ASKED_TO_STOP.isBug()).isFalse();
        assertThat(Termination.ofFailure(new AssertionError("invariant")).isBug())
                .isTrue();
    }

    @Test
    void a_removal_differs_from_a_stop() {
        assertThat(Termination.REMOVED.isRemoval()).isTrue();
        assertThat(Termination.ASKED_TO_STOP.isRemoval()).isFalse();
    }
}
