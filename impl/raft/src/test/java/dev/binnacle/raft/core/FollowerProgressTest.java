package dev.binnacle.raft.core;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class FollowerProgressTest {
    @Test
    void a_repeated_acknowledgement_is_no_progress() {
        FollowerProgress peer = new FollowerProgress(2, 6, 4);

        assertThat(peer.onAccepted(5, 0)).isTrue();
        assertThat(peer.onAccepted(5, 0)).isFalse();
    }
}
