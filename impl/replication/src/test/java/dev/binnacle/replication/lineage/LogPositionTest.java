package dev.binnacle.replication.lineage;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

class LogPositionTest {
    private static final TermSpan FIRST = new TermSpan(2, 0x22, 1, 10);
    private static final TermSpan LONGER = FIRST.through(12);
    private static final TermSpan NEXT = new TermSpan(3, 0x33, 11, 15);

    private static LogPosition position(long commitIndex, long lastWriteIndex, TermSpan... spans) {
        return new LogPosition(9, 0, new Lineage(List.of(spans), commitIndex), lastWriteIndex);
    }

    @Test
    void a_further_write_makes_a_log_newer_although_its_commitment_is_unknown() {
        assertThat(position(10, 12, LONGER).isNewerThan(position(10, 10, FIRST)))
                .isTrue();
        assertThat(position(10, 10, FIRST).isNewerThan(position(10, 12, LONGER)))
                .isFalse();
    }

    @Test
    void further_entries_without_a_write_make_no_log_newer() {
        assertThat(position(15, 10, FIRST, NEXT).isNewerThan(position(10, 10, FIRST)))
                .isFalse();
    }

    @Test
    void the_tail_of_a_deposed_leader_counts_for_nothing() {
        LogPosition deposed = position(10, 12, LONGER);

        assertThat(position(15, 15, FIRST, NEXT).isNewerThan(deposed)).isTrue();
        assertThat(deposed.isNewerThan(position(15, 10, FIRST, NEXT))).isFalse();
    }

    @Test
    void a_committed_write_counts_against_a_disk_that_went_back_and_has_seen_a_later_term() {
        assertThat(position(12, 12, LONGER).isNewerThan(position(15, 10, FIRST, NEXT)))
                .isTrue();
    }

    @Test
    void neither_log_is_newer_if_each_has_committed_writes_of_its_own() {
        LogPosition one = position(15, 15, FIRST, NEXT);
        LogPosition other = position(20, 20, FIRST, new TermSpan(3, 0x34, 11, 20));

        assertThat(one.isNewerThan(other)).isFalse();
        assertThat(other.isNewerThan(one)).isFalse();
    }

    @Test
    void what_only_a_leader_has_was_never_acknowledged_if_enough_others_lack_it() {
        var behind = new LogPosition(9, 0, new Lineage(List.of(FIRST), 10), 10, 3, false);
        var leader = new LogPosition(9, 0, new Lineage(List.of(LONGER), 10), 12, 3, true);
        var follower = new LogPosition(9, 0, leader.lineage(), 12, 3, false);

        assertThat(leader.hasOnlyTailBeyond(behind, List.of(leader, behind, behind)))
                .isTrue();
        assertThat(leader.hasOnlyTailBeyond(behind, List.of(leader, behind))).isFalse();
        assertThat(leader.hasOnlyTailBeyond(behind, List.of(leader, behind, follower)))
                .isFalse();
        assertThat(follower.hasOnlyTailBeyond(behind, List.of(follower, behind, behind)))
                .isFalse();
    }

    @Test
    void the_logs_of_different_restores_are_not_compared() {
        var restored = new LogPosition(9, 77, new Lineage(List.of(LONGER), 12), 12);

        assertThat(restored.isNewerThan(position(10, 10, FIRST))).isFalse();
        assertThat(LogPosition.decode(restored.encode())).isEqualTo(restored);
    }
}
