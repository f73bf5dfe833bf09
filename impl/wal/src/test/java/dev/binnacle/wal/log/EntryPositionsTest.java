package dev.binnacle.wal.log;

import static org.assertj.core.api.Assertions.assertThat;

import dev.binnacle.wal.log.EntryPositions.EntryRun;
import org.junit.jupiter.api.Test;

class EntryPositionsTest {
    private static final long OPEN = Long.MAX_VALUE;

    private final EntryPositions positions = new EntryPositions();

    @Test
    void a_run_ends_after_64_kibibytes_and_with_its_segment() {
        positions.add(5, 1, 100);
        positions.add(6, 1, 65_635);
        positions.add(7, 1, 65_636);
        positions.add(8, 2, 65_700);

        assertThat(positions.runOf(4)).isNull();
        assertThat(positions.runOf(6)).isEqualTo(new EntryRun(1, 100, 6));
        assertThat(positions.runOf(7)).isEqualTo(new EntryRun(1, 65_636, 7));
        assertThat(positions.runOf(8)).isEqualTo(new EntryRun(2, 65_700, OPEN));
    }

    @Test
    void an_entry_replaces_the_runs_from_its_index_on() {
        positions.add(1, 1, 100);
        positions.add(2, 1, 200);
        positions.add(3, 2, 100);

        positions.add(2, 2, 200);

        assertThat(positions.runOf(1)).isEqualTo(new EntryRun(1, 100, 1));
        assertThat(positions.runOf(3)).isEqualTo(new EntryRun(2, 200, OPEN));
    }

    @Test
    void the_runs_of_deleted_segments_are_forgotten() {
        positions.add(1, 1, 100);
        positions.add(2, 2, 100);

        positions.removeThrough(1);

        assertThat(positions.runOf(1)).isNull();
        assertThat(positions.runOf(2)).isEqualTo(new EntryRun(2, 100, OPEN));
    }
}
