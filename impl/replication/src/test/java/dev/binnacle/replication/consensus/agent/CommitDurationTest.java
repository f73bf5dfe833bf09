package dev.binnacle.replication.consensus.agent;

import static org.assertj.core.api.Assertions.assertThat;

import dev.binnacle.raft.RaftStatus;
import org.junit.jupiter.api.Test;

class CommitDurationTest {
    private final CommitDuration duration = new CommitDuration(60);

    private void tick(int count, long lastIndex, long commitIndex) {
        for (int i = 0; i < count; i++) {
            duration.onTick(new RaftStatus.Positions(1, lastIndex, commitIndex, commitIndex));
        }
    }

    @Test
    void an_idle_member_remembers_its_last_commit() {
        tick(1, 1, 1);
        tick(40, 2, 1);
        tick(100, 2, 2);

        assertThat(duration.ticks()).isEqualTo(40);
    }

    @Test
    void a_commit_between_two_ticks_replaces_a_slow_one() {
        tick(100, 2, 1);
        tick(1, 2, 2);
        assertThat(duration.ticks()).isEqualTo(60);

        tick(1, 3, 3);

        assertThat(duration.ticks()).isZero();
    }
}
