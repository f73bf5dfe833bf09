package dev.binnacle.store.mvcc;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * The memory of a key includes its share of a leaf, so leaves must not be sparse. A count shows their sizes: it looks
 * at the values from its first key to the end of that leaf.
 */
class KeyTreeDensityTest {
    private KeyTree<Inspected> tree = new KeyTree<>();
    private int inspectedCount;

    private final class Inspected implements KeyTree.Counted {
        @Override
        public boolean isCounted() {
            return true;
        }

        @Override
        public boolean wasCountedAt(long revision) {
            inspectedCount++;
            return true;
        }
    }

    private static byte[] key(int number) {
        return ByteBuffer.allocate(Integer.BYTES).putInt(number).array();
    }

    private void putAscending(int from, int to) {
        IntStream.range(from, to).forEach(number -> tree.put(key(number), new Inspected()));
    }

    private void remove(int from, int to) {
        IntStream.range(from, to).forEach(number -> tree.remove(key(number)));
    }

    private List<Integer> leafSizes() {
        List<byte[]> keys = new ArrayList<>();
        tree.visitFrom(new byte[0], (key, value) -> keys.add(key));
        List<Integer> sizes = new ArrayList<>();
        for (int first = 0; first < keys.size(); first += inspectedCount) {
            inspectedCount = 0;
            assertThat(tree.count(keys.get(first), null, 0)).isEqualTo(keys.size() - first);
            assertThat(inspectedCount).isPositive();
            sizes.add(inspectedCount);
        }
        return sizes;
    }

    @Test
    void ascending_keys_fill_their_leaves() {
        putAscending(0, 32);
        assertThat(leafSizes()).containsExactly(32);

        putAscending(32, 40 * 32);

        assertThat(leafSizes()).hasSize(40).containsOnly(32);
    }

    @Test
    void a_key_within_a_full_leaf_splits_it_in_the_middle() {
        putAscending(1, 65);

        putAscending(0, 1);

        assertThat(leafSizes()).containsExactly(16, 17, 32);
    }

    @ParameterizedTest
    @CsvSource({"0, []", "32, [32]", "33, '[32, 1]'", "64, '[32, 32]'"})
    void a_loaded_tree_has_full_leaves(int count, String sizes) {
        tree = KeyTree.ofSorted(
                IntStream.range(0, count).mapToObj(KeyTreeDensityTest::key).toArray(byte[][]::new),
                Stream.generate(Inspected::new).limit(count).toArray(Inspected[]::new));

        assertThat(leafSizes()).hasToString(sizes);
    }

    @Test
    void a_leaf_of_up_to_eight_keys_joins_the_next_one_if_they_are_half_a_leaf_together() {
        putAscending(0, 96);
        remove(32, 56);
        remove(0, 23);
        assertThat(leafSizes()).containsExactly(9, 8, 32);

        remove(23, 24);

        assertThat(leafSizes()).containsExactly(16, 32);
    }

    @Test
    void the_last_leaf_joins_the_one_before_it() {
        putAscending(0, 64);
        remove(0, 23);
        remove(32, 56);
        assertThat(leafSizes()).containsExactly(9, 8);

        remove(56, 57);

        assertThat(leafSizes()).containsExactly(16);
    }

    @Test
    void a_tree_that_has_lost_all_keys_takes_new_ones() {
        putAscending(0, 40 * 32);

        remove(0, 40 * 32);
        assertThat(tree.isEmpty()).isTrue();
        putAscending(0, 33);

        assertThat(leafSizes()).containsExactly(32, 1);
    }
}
