package dev.binnacle.store.watch;

import static dev.binnacle.store.TestCommands.bytes;
import static org.assertj.core.api.Assertions.assertThat;

import dev.binnacle.store.KeyRange;
import dev.binnacle.store.mvcc.KeySpace;
import dev.binnacle.store.mvcc.StoreConfig;
import dev.binnacle.store.storage.MemoryBackend;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** An index that needs time for each other watcher, or a level of the stack, does not get through these tests. */
class ManyWatchersTest {
    private static final WatchRequest.Options NO_OPTIONS = new WatchRequest.Options(false, false, false, false);

    private final IntervalTree index = new IntervalTree();
    private final StreamState stream = new StreamState(
            new WatchHub(KeySpace.open(new MemoryBackend(), StoreConfig.DEFAULT).view(), () -> 0), response -> true);

    private static byte[] key(int number) {
        return bytes(Integer.toString(1_000_000 + number));
    }

    private Watcher add(int number, KeyRange keys) {
        Watcher watcher = new Watcher(stream, number, new WatchRequest.Create(number, keys, 0, NO_OPTIONS), keys);
        index.add(watcher);
        return watcher;
    }

    private List<Long> watchersOf(int number) {
        List<Long> ids = new ArrayList<>();
        index.forEach(key(number), group -> ids.add(group.first().watchId));
        return ids;
    }

    @Test
    void each_of_a_hundred_thousand_keys_finds_its_watcher() {
        IntStream.range(0, 100_000).forEach(number -> add(number, KeyRange.single(key(number))));

        assertThat(IntStream.range(0, 100_000)
                        .allMatch(number -> watchersOf(number).equals(List.of((long) number))))
                .isTrue();
    }

    @ParameterizedTest
    @ValueSource(ints = {1, -1})
    void ranges_that_come_and_go_in_their_order_are_found(int direction) {
        List<Watcher> watchers = IntStream.range(0, 30_000)
                .map(i -> 30_000 + direction * i)
                .mapToObj(number -> add(number, new KeyRange(key(number), key(number + 1))))
                .toList();

        watchers.stream()
                .filter(watcher -> watcher.watchId % 2 == 1)
                .forEach(watcher -> index.remove(new WatcherGroup(watcher.filter)));

        assertThat(watchers.stream()
                        .flatMap(watcher -> watchersOf((int) watcher.watchId).stream())
                        .count())
                .isEqualTo(15_000);
    }
}
