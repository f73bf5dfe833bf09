package dev.binnacle.backend;

import static org.assertj.core.api.Assertions.assertThat;

import dev.binnacle.backend.file.Revision;
import dev.binnacle.seeds.Seeds;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;

class AppendedRecordsTest {
    @Test
    void the_ring_holds_exactly_what_is_not_evicted_while_it_wraps_around_and_grows() {
        Random random = new Random(Seeds.of(1));
        AppendedRecords ring = new AppendedRecords();
        Deque<BufferedWrite.RecordWrite> expected = new ArrayDeque<>();
        for (int main = 1; main <= 2_000; main++) {
            var write = new BufferedWrite.RecordWrite(new Revision(main, 0), BackendFixtures.record(main, 0, 1));
            ring.add(write);
            expected.add(write);
            if (random.nextInt(10) < 9) {
                ring.evictOldest(expected.remove());
            }

            Revision wanted = new Revision(main - random.nextInt(Math.min(main, 250)), 0);
            List<BufferedWrite.RecordWrite> from = expected.stream()
                    .filter(each -> each.revision.compareTo(wanted) >= 0)
                    .toList();
            List<BufferedWrite.RecordWrite> visited = new ArrayList<>();
            ring.forEach(wanted, new Revision(main, 1), visited::add);

            assertThat(visited).isEqualTo(from);
            boolean isHeld = !from.isEmpty() && from.get(0).revision.equals(wanted);
            assertThat(ring.find(wanted)).isSameAs(isHeld ? from.get(0) : null);
        }
    }
}
