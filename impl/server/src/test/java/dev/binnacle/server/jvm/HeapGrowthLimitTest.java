package dev.binnacle.server.jvm;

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
    void a_collection_starts_whenever_the_growing_part_of_the_heap_has_doubled() {
        liveMib = 240;

        growTo(1_000);
        growTo(1_000);

        assertThat(collectedAtMib).containsExactly(72L, 424L);
    }

    @Test
    void the_memory_of_a_burst_returns_when_the_load_has_fallen() {
        heapMib = 300;
        runLoads(100, 90, 30);
        assertThat(collectedAtMib).isEmpty();

        runLoads(5);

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
