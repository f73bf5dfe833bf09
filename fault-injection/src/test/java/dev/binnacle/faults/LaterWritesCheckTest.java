package dev.binnacle.faults;

import static org.assertj.core.api.Assertions.assertThat;

import dev.binnacle.faults.checks.LaterWritesCheck;
import dev.binnacle.reports.run.RunVerdict;
import java.util.Map;
import org.junit.jupiter.api.Test;

class LaterWritesCheckTest {
    private final LaterWritesCheck check = new LaterWritesCheck();

    @Test
    void a_write_counts_only_once_it_was_read() {
        check.onWrite("n1", "a", 5);
        assertThat(check.result().verdict()).isEqualTo(RunVerdict.UNKNOWN);

        check.onRead("n2", 6, Map.of("a", 5L, "unconfirmed", 6L));
        assertThat(check.result().verdict()).isEqualTo(RunVerdict.VALID);
    }

    @Test
    void a_lost_write_is_a_violation() {
        check.onWrite("n1", "a", 5);
        check.onRead("n2", 9, Map.of());

        assertThat(check.result().summary()).startsWith("n2 lacks a,");
    }

    @Test
    void a_revision_that_is_confirmed_twice_is_a_violation() {
        check.onWrite("n1", "a", 5);
        check.onWrite("n2", "b", 5);

        assertThat(check.result().verdict()).isEqualTo(RunVerdict.INVALID);
    }

    @Test
    void members_that_differ_in_an_earlier_write_are_a_violation() {
        check.onRead("n1", 9, Map.of("earlier", 3L));
        check.onRead("n2", 9, Map.of());

        assertThat(check.result().summary()).startsWith("n2 has other keys at revision 9");
    }
}
