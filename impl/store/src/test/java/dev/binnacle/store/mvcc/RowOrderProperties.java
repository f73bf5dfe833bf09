package dev.binnacle.store.mvcc;

import static org.assertj.core.api.Assertions.assertThat;

import dev.binnacle.store.AlsoWithTinySizes;
import dev.binnacle.store.TestCommands;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Random;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import net.jqwik.api.Example;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.lifecycle.AddLifecycleHook;

@AddLifecycleHook(AlsoWithTinySizes.class)
class RowOrderProperties {
    private static LongColumn ranks(int count) {
        LongColumn ranks = new LongColumn();
        IntStream.range(0, count).forEach(ranks::add);
        return ranks;
    }

    /** Values of which {@code batchCount} fit into memory together. */
    private record Batches(IntFunction<byte[]> valueOfRow, int batchCount) implements RowOrder.Values {
        @Override
        public void expect(int[] order, int from, int to) {}

        @Override
        public List<byte[]> read(int[] order, int from, int to) {
            return Arrays.stream(order, from, Math.min(to, from + batchCount))
                    .mapToObj(valueOfRow)
                    .toList();
        }
    }

    /** Few different bytes, so that values share prefixes, end within each other, and are equal. */
    private static byte[] value(Random random) {
        byte[] value = new byte[random.nextInt(10)];
        for (int i = 0; i < value.length; i++) {
            value[i] = (byte) (random.nextInt(4) == 0 ? random.nextInt(3) - 1 : 0);
        }
        return value;
    }

    @Property(tries = 100)
    void the_order_of_values_is_that_of_a_stable_sort(@ForAll long seed, @ForAll boolean isDescending) {
        Random random = new Random(seed);
        List<byte[]> values = IntStream.range(0, random.nextInt(200))
                .mapToObj(row -> value(random))
                .toList();
        int countMax = 1 + random.nextInt(200);
        Comparator<Integer> ascending = Comparator.comparing(values::get, Arrays::compareUnsigned);

        var batches = new Batches(values::get, 1 << random.nextInt(9));

        int[] order = RowOrder.byValue(ranks(values.size()), batches, isDescending, countMax);

        assertThat(Arrays.stream(order).boxed().limit(countMax).toList())
                .isEqualTo(IntStream.range(0, values.size())
                        .boxed()
                        .sorted(isDescending ? ascending.reversed() : ascending)
                        .limit(countMax)
                        .toList());
    }

    @Example
    void a_long_common_prefix_costs_no_further_reads() {
        int[] readCount = {0};

        int[] order = RowOrder.byValue(
                ranks(9_000),
                new Batches(
                        row -> {
                            readCount[0]++;
                            return TestCommands.bytes("x".repeat(100) + (9_999 - row));
                        },
                        100),
                false,
                Long.MAX_VALUE);

        assertThat(order).startsWith(8_999, 8_998).endsWith(1, 0);
        assertThat(readCount[0]).isLessThanOrEqualTo(2 * 9_000);
    }
}
