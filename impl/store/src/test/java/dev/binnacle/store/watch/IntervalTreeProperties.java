package dev.binnacle.store.watch;

import static org.assertj.core.api.Assertions.assertThat;

import dev.binnacle.store.KeyRange;
import dev.binnacle.store.TestCommands;
import dev.binnacle.store.mvcc.EventFilter;
import dev.binnacle.store.mvcc.KeySpace;
import dev.binnacle.store.mvcc.StoreConfig;
import dev.binnacle.store.storage.MemoryBackend;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Random;
import java.util.Set;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;

/** Compares the tree with a search through all watchers. */
class IntervalTreeProperties {
    private final WatchHub hub =
            new WatchHub(KeySpace.open(new MemoryBackend(), StoreConfig.DEFAULT).view(), () -> 0);

    @Property(tries = 200)
    void a_key_finds_its_watchers_and_no_others(@ForAll long seed) {
        Random random = new Random(seed);
        IntervalTree index = new IntervalTree();
        List<Watcher> watchers = new ArrayList<>();
        for (int step = 0; step < 300; step++) {
            if (random.nextInt(5) < 3 || watchers.isEmpty()) {
                Watcher watcher = watcher(random);
                index.add(watcher);
                watchers.add(watcher);
            } else {
                EventFilter removed = watchers.get(random.nextInt(watchers.size())).filter;
                watchers.removeIf(watcher -> watcher.filter.compareTo(removed) == 0);
                index.remove(new WatcherGroup(removed));
            }
            byte[] key = key(random);
            List<Watcher> found = new ArrayList<>();
            index.forEach(key, group -> group.forEach(found::add));

            Set<Watcher> expected = new HashSet<>(watchers);
            expected.removeIf(watcher -> !watcher.filter.keys().contains(key));
            assertThat(found).doesNotHaveDuplicates().hasSameSizeAs(expected);
            assertThat(new HashSet<>(found)).isEqualTo(expected);
        }
    }

    private Watcher watcher(Random random) {
        byte[] end = random.nextInt(3) == 0 ? new byte[random.nextInt(2)] : key(random);
        KeyRange keys = new KeyRange(key(random), end);
        WatchRequest.Options options = new WatchRequest.Options(false, false, false, false);
        return new Watcher(
                new StreamState(hub, response -> true), 1, new WatchRequest.Create(1, keys, 0, options), keys);
    }

    private static byte[] key(Random random) {
        return TestCommands.bytes(String.valueOf((char) ('a' + random.nextInt(26)))
                + (char) random.nextInt(2)
                + (char) (255 * random.nextInt(2)));
    }
}
