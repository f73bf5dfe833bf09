package dev.binnacle.node.snapshot;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class LogRetentionTest {
    private final LogRetention retention = new LogRetention(10);

    @Test
    void the_log_is_kept_while_a_transfer_makes_progress() {
        retention.onSnapshotOpened(7, 0);
        retention.onChunkRequested(7, 1_000, 9);

        assertThat(retention.retainedAfterIndex(18)).isEqualTo(7);
    }

    /** Otherwise the full disk of a follower would fill that of its leader. */
    @Test
    void the_log_is_not_kept_for_a_follower_that_refuses_the_first_chunk() {
        retention.onSnapshotOpened(7, 0);
        retention.onChunkRequested(7, 0, 9);

        assertThat(retention.retainedAfterIndex(10)).isEqualTo(Long.MAX_VALUE);
    }
}
