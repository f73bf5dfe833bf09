package dev.binnacle.server.jvm;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class HeapGrowthLimitTest {
    private long heapBytes = 100;

    @Test
    void a_collection_starts_whenever_the_heap_has_doubled_since_the_last() {
        List<Long> collectedAt = new ArrayList<>();
        HeapGrowthLimit limit = new HeapGrowthLimit(() -> heapBytes, () -> {
            collectedAt.add(heapBytes);
            heapBytes = 150;
        });

        for (int step = 0; step < 9; step++) {
            heapBytes += 50;
            limit.check();
        }

        assertThat(collectedAt).containsExactly(200L, 300L, 300L);
    }
}
