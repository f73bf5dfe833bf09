package dev.binnacle.spec.trace;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.binnacle.raft.RoleName;
import dev.binnacle.spec.observed.Deed;
import dev.binnacle.spec.observed.LogTerms;
import dev.binnacle.spec.observed.MemberStep;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** The leader m1 has applied the writes 1 and 2 as the entries 1 and 2. The follower m2 has applied nothing. */
class StateMachinesTest {
    private final ObservedProperties properties = new ObservedProperties(number -> "m" + number);

    StateMachinesTest() {
        step(1, true, 0, 0);
        step(2, true, 0, 0);
        step(1, false, 0, 1, new Deed.Propose("write 1"), apply(1, 1));
        step(1, false, 0, 2, new Deed.Propose("write 2"), apply(2, 2));
    }

    /** All entries are committed. */
    private void step(int member, boolean isStart, int baseIndex, int lastIndex, Deed... deeds) {
        LogTerms base = LogTerms.after(baseIndex, Math.min(baseIndex, 1));
        LogTerms log = lastIndex == baseIndex ? base : base.plus(lastIndex - baseIndex, 1);
        RoleName role = member == 1 ? RoleName.LEADER : RoleName.FOLLOWER;
        properties.check(
                new MemberStep(0, member, isStart, role, 1, 1, lastIndex, log, true, lastIndex, List.of(deeds)));
    }

    private static Deed apply(int index, int value) {
        return new Deed.Apply(index, "write " + value);
    }

    private static Deed hold(int... values) {
        return new Deed.Hold(
                IntStream.of(values).mapToObj(value -> "write " + value).toList());
    }

    @Test
    void a_snapshot_must_have_all_writes_up_to_its_end() {
        assertThatThrownBy(() -> step(2, false, 2, 2, hold(1)))
                .hasMessageContaining("nothing in its state machine in place of write 2");
    }

    @Test
    void a_state_machine_must_keep_the_order() {
        assertThatThrownBy(() -> step(2, false, 2, 2, hold(2, 1))).hasMessageContaining("in place of write 1");
    }

    @Test
    void a_state_machine_must_have_no_further_write() {
        assertThatThrownBy(() -> step(2, false, 2, 2, hold(1, 2, 2)))
                .hasMessageContaining("after all committed writes");
    }

    @Test
    void a_write_of_a_restored_snapshot_must_not_be_applied_again() {
        step(2, false, 2, 2);

        assertThatThrownBy(() -> step(2, false, 2, 2, apply(2, 2)))
                .hasMessageContaining("applies entry 2 after entry 2");
    }

    @Test
    void a_compaction_must_not_pass_writes_that_are_not_applied() {
        step(2, false, 0, 2, apply(1, 1));

        assertThatThrownBy(() -> step(2, false, 2, 2)).hasMessageContaining("m2 has skipped entry 2");
    }

    @Test
    void a_write_must_have_been_proposed() {
        assertThatThrownBy(() -> step(1, false, 0, 3, apply(3, 9))).hasMessageContaining("never proposed");
    }

    @Test
    void a_write_that_its_leader_has_appended_must_be_applied_once() {
        assertThatThrownBy(() -> step(1, false, 0, 3, apply(3, 2))).hasMessageContaining("as entry 2 and as entry 3");
    }

    @Test
    void a_state_machine_that_shows_its_writes_may_outlast_a_crash() {
        step(2, false, 0, 1, apply(1, 1));

        step(2, true, 0, 2, apply(2, 2), hold(1, 2));

        assertThat(properties.machines().missingReplay()).isEmpty();
    }

    @Test
    void a_restart_may_resume_at_a_snapshot_whose_entries_the_log_has_kept() {
        step(2, false, 0, 1, apply(1, 1), new Deed.TakeSnapshot(0));

        step(2, true, 0, 2, apply(2, 2));

        assertThat(properties.machines().missingReplay()).isEmpty();
    }
}
