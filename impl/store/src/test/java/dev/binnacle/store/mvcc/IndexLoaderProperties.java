package dev.binnacle.store.mvcc;

import static org.assertj.core.api.Assertions.assertThat;

import dev.binnacle.store.AlsoWithTinySizes;
import dev.binnacle.store.storage.RecordHead;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.constraints.IntRange;
import net.jqwik.api.lifecycle.AddLifecycleHook;

/** The parts that build the index at a start, compared with a {@link TreeMap}. */
@AddLifecycleHook(AlsoWithTinySizes.class)
class IndexLoaderProperties {
    private static final byte[] ALPHABET = {0, 1, 'a', (byte) 0x80, (byte) 0xff};

    /** Many are equal, or prefixes of each other. */
    private static List<byte[]> randomKeys(long seed) {
        Random random = new Random(seed);
        List<byte[]> keys = new ArrayList<>();
        for (int count = random.nextInt(4000); count > 0; count--) {
            int prefixBytes = 8 * random.nextInt(3);
            byte[] key = new byte[prefixBytes + 1 + random.nextInt(10)];
            for (int i = prefixBytes; i < key.length; i++) {
                key[i] = ALPHABET[random.nextInt(ALPHABET.length)];
            }
            keys.add(key);
        }
        return keys;
    }

    @Property(tries = 30)
    void a_key_keeps_its_number_however_many_hashes_collide(
            @ForAll long seed, @ForAll @IntRange(min = 1, max = 200) int hashCount) {
        KeyNumbers numbers = new KeyNumbers(key -> Arrays.hashCode(key) % hashCount);
        Map<byte[], Integer> model = new TreeMap<>(Arrays::compareUnsigned);

        for (byte[] key : randomKeys(seed)) {
            model.putIfAbsent(key, model.size());
            assertThat(numbers.numberOf(key)).isEqualTo(model.get(key));
        }
    }

    @Property(tries = 30)
    void the_loaded_tree_has_the_newest_change_of_each_key_in_order_and_takes_more(@ForAll long seed) {
        IndexLoader loader = new IndexLoader();
        Map<byte[], Long> model = new TreeMap<>(Arrays::compareUnsigned);
        long revision = 1;
        for (byte[] key : randomKeys(seed)) {
            revision++;
            loader.visit(revision, 0, new RecordHead(key, revision, revision, 1, 0, 0));
            model.put(key, revision);
        }

        KeyTree<KeyHistory> tree = loader.buildTree();
        for (byte[] key : randomKeys(~seed)) {
            revision++;
            if (model.remove(key) == null) {
                tree.put(key, KeyHistory.startingWith(new KeyHistory.Change(revision, 0, revision, 1, 0), 0));
                model.put(key, revision);
            } else {
                tree.remove(key);
            }
        }

        List<Long> revisions = new ArrayList<>();
        tree.visitFrom(new byte[0], (key, history) -> revisions.add(history.main()));
        assertThat(revisions).isEqualTo(List.copyOf(model.values()));
        assertThat(tree.countedSize()).isEqualTo(model.size());
    }
}
