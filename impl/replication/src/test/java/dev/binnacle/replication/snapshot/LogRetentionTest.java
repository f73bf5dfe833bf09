package dev.binnacle.replication.snapshot;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class LogRetentionTest {
    private final LogRetention retention = new LogRetention(10);

    @Test
    void the_log_is_kept_while_a_transfer_makes_progress() {
        retention.onSnapshotOpened(1, 7, 0);
        retention.onChunkRequested(1, 7, 1_000, 9);

        assertThat(retention.retainedAfterIndex(18)).isEqualTo(7);
    }

    /** Otherwise the full disk of a follower would fill that of its leader. */
    @Test
    void the_log_is_not_kept_for_a_follower_that_refuses_the_first_chunk() {
        retention.onSnapshotOpened(1, 7, 0);
        retention.onChunkRequested(1, 7, 0, 9);

        assertThat(retention.retainedAfterIndex(10)).isEqualTo(Long.MAX_VALUE);
    }

    @Test
    void the_snapshot_for_one_follower_does_not_release_the_entries_that_another_one_needs() {
        retention.onSnapshotOpened(1, 7, 0);
        retention.onSnapshotOpened(2, 20, 5);

        assertThat(retention.retainedAfterIndex(9)).isEqualTo(7);
        assertThat(retention.retainedAfterIndex(10)).isEqualTo(20);
    }
}
