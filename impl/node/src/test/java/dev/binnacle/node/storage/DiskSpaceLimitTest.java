package dev.binnacle.node.storage;

import static org.assertj.core.api.Assertions.assertThat;

import dev.binnacle.node.agent.Clock;
import org.junit.jupiter.api.Test;

class DiskSpaceLimitTest {
    private static final long GIB = 1L << 30;

    @Test
    void a_small_part_of_the_disk_is_reserved() {
        assertThat(DiskSpaceLimit.hasFreeSpace(100 * GIB, GIB)).isTrue();
        assertThat(DiskSpaceLimit.hasFreeSpace(100 * GIB, GIB / 10)).isFalse();
        assertThat(DiskSpaceLimit.hasFreeSpace(GIB / 4, GIB / 10)).isTrue();
    }

    @Test
    void a_member_with_a_full_disk_refuses_writes_if_the_cluster_needs_it() {
        assertThat(new DiskSpaceLimit(() -> false, () -> true, Clock.SYSTEM).hasRoomFor(1))
                .isFalse();
        assertThat(new DiskSpaceLimit(() -> false, () -> false, Clock.SYSTEM).hasRoomFor(1))
                .isTrue();
        assertThat(new DiskSpaceLimit(() -> true, () -> true, Clock.SYSTEM).hasRoomFor(1))
                .isTrue();
    }

    @Test
    void deletes_are_always_accepted() {
        assertThat(new DiskSpaceLimit(() -> false, () -> true, Clock.SYSTEM).hasRoomFor(0))
                .isTrue();
    }
}
