package dev.binnacle.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class HeapGrowthLimitTest {
    private final List<Long> collectedAtMib = new ArrayList<>();
    private long heapMib = 56;
    private long liveMib = 56;
    private long collectionCount;
    private final HeapGrowthLimit limit = new HeapGrowthLimit(() -> heapMib << 20, () -> {
        collectedAtMib.add(heapMib);
        heapMib = liveMib;
    });

    private void growTo(long endMib) {
        int countBefore = collectedAtMib.size();
        while (heapMib < endMib && collectedAtMib.size() == countBefore) {
            heapMib++;
            limit.check();
        }
    }

    private void runLoads(long... loads) {
        for (long load : loads) {
            collectionCount += load;
            limit.checkLoad(collectionCount);
        }
    }

    @Test
    void a_busy_member_collects_only_after_96_mib_and_when_the_growing_part_of_the_heap_has_doubled() {
        liveMib = 240;

        growTo(1_000);
        growTo(1_000);

        assertThat(collectedAtMib).containsExactly(152L, 424L);
    }

    @Test
    void the_memory_of_a_burst_returns_only_when_the_member_is_idle() {
        heapMib = 300;
        runLoads(100, 90, 30, 1);
        assertThat(collectedAtMib).isEmpty();

        runLoads(0);

        assertThat(collectedAtMib).containsExactly(300L);
    }

    @Test
    void a_store_that_has_grown_is_collected_only_once_under_changing_loads() {
        heapMib = 300;
        liveMib = 280;

        runLoads(100, 0, 0, 100, 0, 100, 0);

        assertThat(collectedAtMib).containsExactly(300L);
    }
}
