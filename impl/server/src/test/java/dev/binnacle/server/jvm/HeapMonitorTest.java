package dev.binnacle.server.jvm;

import static org.assertj.core.api.Assertions.assertThat;

import java.lang.management.MemoryUsage;
import org.junit.jupiter.api.Test;

class HeapMonitorTest {
    @Test
    void a_heap_is_nearly_full_if_a_collection_leaves_85_percent() {
        assertThat(HeapMonitor.isNearlyFull(new MemoryUsage(0, 84, 100, 100))).isFalse();
        assertThat(HeapMonitor.isNearlyFull(new MemoryUsage(0, 85, 100, 100))).isTrue();
    }

    @Test
    void pools_without_a_limit_or_collections_do_not_count() {
        assertThat(HeapMonitor.isNearlyFull(new MemoryUsage(0, 100, 100, -1))).isFalse();
        assertThat(HeapMonitor.isNearlyFull(null)).isFalse();
    }
}
