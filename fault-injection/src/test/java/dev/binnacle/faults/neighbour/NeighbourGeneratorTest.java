package dev.binnacle.faults.neighbour;

import static org.assertj.core.api.Assertions.assertThat;

import dev.binnacle.seeds.Seeds;
import java.util.List;
import org.junit.jupiter.api.Test;

class NeighbourGeneratorTest {
    private static List<NeighbourShape> shapes(NeighbourKind kind) {
        return Seeds.stream(1, 200)
                .mapToObj(seed -> NeighbourGenerator.generate(kind, seed))
                .toList();
    }

    @Test
    void each_seed_has_its_own_shape_and_repeats_it() {
        for (NeighbourKind kind : NeighbourKind.values()) {
            assertThat(shapes(kind)).doesNotHaveDuplicates().isEqualTo(shapes(kind));
        }
    }

    @Test
    void every_shape_fits_into_a_request_and_into_the_machine() {
        for (NeighbourKind kind : NeighbourKind.values()) {
            for (NeighbourShape shape : shapes(kind)) {
                long recordCount = Math.max(
                        shape.eventCount(),
                        (long) shape.readCount() * shape.keys().count());
                assertThat(shape.keys().recordBytes()).isLessThan(1_500_000);
                assertThat(recordCount * shape.keys().recordBytes())
                        .isLessThanOrEqualTo(NeighbourGenerator.RESPONSE_BYTES_MAX);
            }
        }
    }

    @Test
    void the_bounds_leave_each_kind_what_it_is_about() {
        assertThat(shapes(NeighbourKind.LEAKED_WATCHES)).allMatch(shape -> shape.watchCount() >= 20_000);
        assertThat(shapes(NeighbourKind.RESUMED_FILTERS)).allMatch(shape -> shape.watchCount() >= 200);
        assertThat(shapes(NeighbourKind.SLOW_WATCH)).allMatch(shape -> shape.watchCount() == 1);
        assertThat(shapes(NeighbourKind.PAUSED_WATCHES)).allMatch(shape -> shape.watchCount() >= 10);
        assertThat(shapes(NeighbourKind.PAUSED_READS)).allMatch(shape -> shape.readCount() >= 45);
        assertThat(shapes(NeighbourKind.ABANDONED_READS)).allMatch(shape -> shape.readCount() >= 20);
        assertThat(shapes(NeighbourKind.WATCHED_DELETE))
                .allMatch(shape -> shape.eventCount() >= shape.keys().count());
    }
}
