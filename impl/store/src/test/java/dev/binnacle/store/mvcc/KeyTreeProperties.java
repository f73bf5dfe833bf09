package dev.binnacle.store.mvcc;

import static org.assertj.core.api.Assertions.assertThat;

import dev.binnacle.store.AlsoWithTinySizes;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.IntStream;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.lifecycle.AddLifecycleHook;
import org.junit.jupiter.api.Test;

/** Compares the tree with a {@link TreeMap}: contents, order, counts, and the immutability of copies. */
@AddLifecycleHook(AlsoWithTinySizes.class)
class KeyTreeProperties {

    private record Value(int number) implements KeyTree.Counted {
        @Override
        public boolean isCounted() {
            return number % 3 != 0;
        }

        /** Few values have changed, so that a node with a wrong summary is not hidden by its neighbours. */
        @Override
        public long unchangedSince() {
            return number == 1 || number == 3 ? 1 : 0;
        }

        @Override
        public boolean wasCountedAt(long revision) {
            return isCounted() == (revision >= unchangedSince());
        }
    }

    @Property(tries = 60)
    void the_tree_is_a_sorted_map(@ForAll long seed, @ForAll boolean isAscending) {
        Random random = new Random(seed);
        int keys = 1 + random.nextInt(4000);
        KeyTree<Value> tree = new KeyTree<>();
        TreeMap<Integer, Value> model = new TreeMap<>();
        List<KeyTree<Value>> copies = new ArrayList<>();
        List<TreeMap<Integer, Value>> copiedModels = new ArrayList<>();
        int window = 1;
        for (int step = 0; step < 6 * keys; step++) {
            // The tree alternately grows and shrinks in different ranges.
            // That splits, empties and merges nodes at all levels.
            boolean isShrinking = step / (2 * keys) % 2 == 1;
            window = step % 50 == 0 ? random.nextInt(keys) : window;
            int spread = Math.min(keys, isShrinking ? 200 : keys);
            int key = isAscending && step < keys ? step : (window + random.nextInt(spread)) % keys;
            if (random.nextInt(40) < (isShrinking ? 38 : 2)) {
                tree.remove(bytes(key));
                model.remove(key);
            } else {
                Value value = new Value(random.nextInt(100));
                tree.put(bytes(key), value);
                model.put(key, value);
            }
            if (step % 5000 == 4999) {
                copies.add(tree.copy());
                copiedModels.add(new TreeMap<>(model));
            }
        }
        copies.add(tree);
        copiedModels.add(model);
        for (int copy = 0; copy < copies.size(); copy++) {
            assertSame(copies.get(copy), copiedModels.get(copy), random, keys);
        }
    }

    /**
     * Random operations rarely produce this case: the right one of two inner nodes has lost its first leaf and then
     * received a key below its second one.
     */
    @Test
    void an_inner_node_that_lost_its_first_leaf_keeps_its_lower_bound_when_merged() {
        KeyTree<Value> tree = new KeyTree<>();
        IntStream.range(0, 1200).forEach(key -> tree.put(bytes(key), new Value(key)));
        IntStream.range(500, 560).forEach(key -> tree.remove(bytes(key)));
        tree.put(bytes(520), new Value(520));
        IntStream.range(700, 1200).forEach(key -> tree.remove(bytes(key)));
        IntStream.range(0, 400).forEach(key -> tree.remove(bytes(key)));

        assertThat(tree.get(bytes(520))).isEqualTo(new Value(520));
    }

    private static void assertSame(KeyTree<Value> tree, SortedMap<Integer, Value> model, Random random, int keys) {
        int from = random.nextInt(keys);
        List<Value> seen = new ArrayList<>();
        tree.visitFrom(bytes(from), (key, value) -> seen.add(value));
        assertThat(seen).isEqualTo(List.copyOf(model.tailMap(from).values()));
        assertThat(tree.count(new byte[0], bytes(from), 1)).isEqualTo((int)
                model.headMap(from).values().stream().filter(Value::isCounted).count());
        assertThat(tree.countedSize()).isEqualTo((int)
                model.values().stream().filter(Value::isCounted).count());
        assertThat(tree.count(bytes(from), null, 0)).isEqualTo((int) model.tailMap(from).values().stream()
                .filter(value -> value.wasCountedAt(0))
                .count());
        assertThat(tree.isEmpty()).isEqualTo(model.isEmpty());
        for (int key = 0; key < keys; key++) {
            assertThat(tree.get(bytes(key))).isEqualTo(model.get(key));
        }
    }

    /** The keys also contain bytes above 127. */
    private static byte[] bytes(int key) {
        return ByteBuffer.allocate(Integer.BYTES).putInt(key * 0x100801).array();
    }
}
