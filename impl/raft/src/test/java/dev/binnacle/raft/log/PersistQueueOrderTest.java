package dev.binnacle.raft.log;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.stream.LongStream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class PersistQueueOrderTest {
    @ParameterizedTest
    @ValueSource(ints = {10, 16, 40})
    void each_request_keeps_its_index_when_the_queue_wraps_around_or_grows(int pendingCount) {
        PersistQueue queue = new PersistQueue();
        LongStream.rangeClosed(1, 11).forEach(index -> queue.complete(queue.add(index)));
        long lastId = 11L + pendingCount;
        LongStream.rangeClosed(12, lastId).forEach(queue::add);

        queue.truncateTo(lastId - 2);

        for (long id = 12; id <= lastId; id++) {
            assertThat(queue.complete(id)).isEqualTo(Math.min(id, lastId - 2));
            assertThat(queue.durableId()).isEqualTo(id);
        }
    }
}
