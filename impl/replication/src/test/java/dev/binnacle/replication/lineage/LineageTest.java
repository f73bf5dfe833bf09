package dev.binnacle.replication.lineage;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class LineageTest {
    private static final TermSpan FIRST = new TermSpan(2, 0x12, 1, 10);
    private static final TermSpan SECOND = new TermSpan(4, 0x34, 11, 20);
    private static final TermSpan THIRD = new TermSpan(6, 0x56, 21, 30);

    private static Lineage lineage(long commitIndex, TermSpan... spans) {
        return new Lineage(List.of(spans), commitIndex);
    }

    private static TermSpan unmarked(long term, long index) {
        return new TermSpan(term, TermSpan.UNKNOWN_MARK, index, index);
    }

    @ParameterizedTest
    @ValueSource(longs = {11, 20, 25})
    void a_snapshot_in_a_known_term_keeps_the_marks_and_commits_its_index(long index) {
        assertThat(lineage(5, FIRST, SECOND).ofSnapshot(index, 4))
                .isEqualTo(lineage(index, FIRST, SECOND.through(index)));
    }

    @Test
    void a_snapshot_of_a_later_term_beyond_the_log_continues_it() {
        assertThat(lineage(5, FIRST, SECOND).ofSnapshot(21, 5)).isEqualTo(lineage(21, FIRST, SECOND, unmarked(5, 21)));
    }

    @ParameterizedTest
    @CsvSource({"20, 5", "15, 3", "25, 3"})
    void a_snapshot_that_contradicts_the_log_keeps_no_mark(long index, long term) {
        assertThat(lineage(5, FIRST, SECOND).ofSnapshot(index, term)).isEqualTo(lineage(index, unmarked(term, index)));
    }

    @Test
    void an_excerpt_has_the_newest_terms_and_those_of_the_two_indexes() {
        assertThat(lineage(30, FIRST, SECOND, THIRD).excerpt(1, 0).spans()).containsExactly(THIRD);
        assertThat(lineage(20, FIRST, SECOND, THIRD).excerpt(1, 0).spans()).containsExactly(SECOND, THIRD);
        assertThat(lineage(30, FIRST, SECOND, THIRD).excerpt(1, 10).spans()).containsExactly(FIRST, THIRD);
    }

    @Test
    void different_terms_at_one_index_are_a_divergence_only_if_both_logs_have_committed_it() {
        Lineage longerFirstTerm = lineage(12, FIRST.through(12));

        assertThat(lineage(10, FIRST, SECOND).divergenceFrom(longerFirstTerm, true))
                .isEmpty();
        assertThat(lineage(11, FIRST, SECOND).divergenceFrom(longerFirstTerm, true))
                .contains("have committed different entries at index 11");
    }

    @Test
    void two_elections_of_one_term_are_a_divergence_before_any_commit() {
        Lineage other = lineage(0, FIRST, new TermSpan(4, 0x78, 11, 20));

        assertThat(lineage(0, FIRST, SECOND).divergenceFrom(other, true))
                .contains("have entries from different elections of term 4");
        assertThat(lineage(0, FIRST, SECOND).lastSharedIndex(other)).isEqualTo(10);
    }

    @Test
    void a_lost_mark_leaves_the_comparison_open_until_both_logs_share_a_later_election() {
        Lineage whole = lineage(30, FIRST, SECOND, THIRD);

        assertThat(whole.divergenceFrom(lineage(20, unmarked(4, 20)), true).orElseThrow())
                .startsWith("cannot compare their entry 20");
        assertThat(whole.divergenceFrom(lineage(20, unmarked(4, 20), THIRD), true))
                .isEmpty();
    }

    @Test
    void a_term_that_an_excerpt_leaves_out_is_no_lost_mark() {
        Lineage excerpt = lineage(30, THIRD);

        assertThat(lineage(10, FIRST).divergenceFrom(excerpt, false)).isEmpty();
        assertThat(lineage(10, FIRST).divergenceFrom(excerpt, true)).isPresent();
    }
}
