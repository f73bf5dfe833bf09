package dev.binnacle.store.mvcc;

import static dev.binnacle.store.TestCommands.delete;
import static dev.binnacle.store.TestCommands.put;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.binnacle.store.KeyRange;
import dev.binnacle.store.Result;
import dev.binnacle.store.StoreError;
import dev.binnacle.store.StoredKeys;
import dev.binnacle.store.command.Command;
import dev.binnacle.store.command.RangeQuery;
import dev.binnacle.store.command.RangeQuery.Projection;
import dev.binnacle.store.command.RangeQuery.RevisionBounds;
import dev.binnacle.store.command.RangeQuery.Sort;
import dev.binnacle.store.command.TxnOp;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CancellationException;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Which records a range reads from the backend, and its limits at their edges. */
class RangeReadTest {
    private final ObservedBackend backend = new ObservedBackend();
    private KeySpace store = KeySpace.open(backend, StoreConfig.DEFAULT);

    private void apply(Command command) {
        store.apply(store.appliedIndex() + 1, 1, command);
    }

    /** Each value is its key. All have one revision. */
    private void putKeys(int count) {
        List<TxnOp> puts = IntStream.range(1000, 1000 + count)
                .<TxnOp>mapToObj(key -> put("k" + key, "k" + key))
                .toList();
        apply(new TxnOp.Txn(List.of(), puts, List.of()));
    }

    private Result read(long limit, Sort sort, RevisionBounds bounds, Projection projection) {
        return store.view()
                .range(new RangeQuery(KeyRange.all(), 0, limit, sort, bounds, projection))
                .result();
    }

    private Result read(long limit, Projection projection) {
        return read(limit, Sort.BY_KEY, RevisionBounds.NONE, projection);
    }

    private static List<String> keysOf(Result result) {
        return ((Result.Range) result)
                .kvs().stream().map(kv -> new String(kv.key(), UTF_8)).toList();
    }

    @ParameterizedTest
    @CsvSource({"1, [1]", "4096, [4096]", "4097, '[4096, 1]'"})
    void a_range_reads_batches_of_at_most_4096_records(int keyCount, String batchCounts) {
        putKeys(keyCount);

        Result.Range range = (Result.Range) read(0, Projection.FULL);

        assertThat(range.kvs()).hasSize(keyCount).allMatch(kv -> Arrays.equals(kv.key(), kv.value()));
        assertThat(backend.batchCounts).hasToString(batchCounts);
        assertThat(backend.readCount).isZero();
    }

    @ParameterizedTest
    @CsvSource({"300000, '[3, 2]'", "2000000, '[1, 1, 1, 1, 1]'"})
    void a_batch_has_at_most_a_mebibyte_or_a_single_value(int valueBytes, String batchCounts) {
        IntStream.range(0, 5).forEach(key -> apply(put("k" + key, "v".repeat(valueBytes))));

        assertThat(keysOf(read(0, Projection.FULL))).hasSize(5);
        assertThat(backend.batchCounts).hasToString(batchCounts);
    }

    @Test
    void a_sort_of_keys_by_their_values_keeps_its_batches_small() {
        IntStream.range(0, 5).forEach(key -> apply(put("k" + key, (9 - key) + "v".repeat(400_000))));

        Result sorted = read(0, new Sort(Sort.Target.VALUE, false), RevisionBounds.NONE, Projection.KEYS_ONLY);

        assertThat(keysOf(sorted)).containsExactly("k4", "k3", "k2", "k1", "k0");
        assertThat(backend.batchCounts).isNotEmpty().allMatch(count -> count <= 2);
    }

    @ParameterizedTest
    @CsvSource({"0, false", "10000, false", "100000, true"})
    void a_sort_by_value_keeps_its_records_if_they_fit_into_the_spare_memory(long spareBytes, boolean keeps) {
        store = KeySpace.open(backend, new StoreConfig(Long.MAX_VALUE, 1_000, 0));
        IntStream.range(0, 20).forEach(key -> apply(put("k" + key, (99 - key) + "v".repeat(1_000))));
        var query = new RangeQuery(
                KeyRange.all(), 0, 10, new Sort(Sort.Target.VALUE, false), RevisionBounds.NONE, Projection.FULL);

        var range = (Result.Range) store.view().inParts(spareBytes).range(query).result();
        StoredKeys keys = Objects.requireNonNull(range.storedKvs());

        assertThat(keys.read(0, 10).stream().map(kv -> new String(kv.key(), UTF_8)))
                .containsExactly("k19", "k18", "k17", "k16", "k15", "k14", "k13", "k12", "k11", "k10");
        assertThat(backend.batchCounts).hasToString(keeps ? "[20]" : "[20, 10]");
        assertThat(keys.heapBytes()).isBetween(keeps ? 10_000L : 0, keeps ? 15_000L : 1_000);
    }

    @Test
    void a_sort_that_is_too_much_for_its_meter_ends_before_it_reads_a_value() {
        putKeys(100);
        int[] work = {0};
        View metered = store.view().metered(more -> {
            work[0] += more;
            if (work[0] > 2_000) {
                throw new CancellationException();
            }
        });
        var query = new RangeQuery(
                KeyRange.all(), 0, 0, new Sort(Sort.Target.VALUE, false), RevisionBounds.NONE, Projection.FULL);

        assertThatThrownBy(() -> metered.range(query)).isInstanceOf(CancellationException.class);
        assertThat(backend.batchCounts).isEmpty();
    }

    @Test
    void keys_and_counts_come_from_the_index() {
        putKeys(40);

        assertThat(keysOf(read(0, Projection.KEYS_ONLY))).hasSize(40);
        assertThat(read(0, Projection.COUNT_ONLY)).isEqualTo(new Result.Range(List.of(), false, 40));
        assertThat(backend.batchCounts).isEmpty();
        assertThat(backend.readCount).isZero();
    }

    @ParameterizedTest
    @CsvSource({"3, true", "4, true", "5, false", "6, false"})
    void a_page_reads_only_its_own_values(int limit, boolean hasMore) {
        putKeys(5);

        Result.Range range = (Result.Range) read(limit, Projection.FULL);

        assertThat(range.hasMore()).isEqualTo(hasMore);
        assertThat(range.count()).isEqualTo(5);
        assertThat(backend.batchCounts).containsExactly(Math.min(limit, 5));
    }

    @Test
    void a_response_may_take_exactly_its_limit() {
        putKeys(3);
        store = KeySpace.open(backend, new StoreConfig(3 * 205));
        assertThat(keysOf(read(0, Projection.KEYS_ONLY))).hasSize(3);

        store = KeySpace.open(backend, new StoreConfig(3 * 205 - 1));

        assertThat(read(0, Projection.KEYS_ONLY)).isEqualTo(new Result.Refused(StoreError.RESPONSE_TOO_LARGE));
    }

    @Test
    void no_batch_is_read_after_the_one_that_exceeds_the_limit() {
        IntStream.range(0, 10).forEach(key -> apply(put("k" + key, "v".repeat(300_000))));
        store = KeySpace.open(backend, new StoreConfig(500));

        assertThat(read(0, Projection.FULL)).isEqualTo(new Result.Refused(StoreError.RESPONSE_TOO_LARGE));
        assertThat(backend.batchCounts).containsExactly(3);
    }

    @Test
    void concurrent_reads_have_an_eighth_of_the_limit() {
        View view = KeySpace.open(backend, new StoreConfig(800)).view();

        assertThat(view.forConcurrentReads().responseSizeBytesMax()).isEqualTo(100);
    }

    /** Sorting all keys that were found so far, for each further key, would take minutes. */
    @Test
    void the_last_two_of_150_000_keys_are_found_by_sorting() {
        List<TxnOp> puts = IntStream.range(100_000, 250_000)
                .<TxnOp>mapToObj(key -> put("k" + key, ""))
                .toList();
        apply(new TxnOp.Txn(List.of(), puts, List.of()));

        assertThat(keysOf(read(2, new Sort(Sort.Target.KEY, true), RevisionBounds.NONE, Projection.KEYS_ONLY)))
                .containsExactly("k249999", "k249998");
    }

    @ParameterizedTest
    @CsvSource({"VERSION, b c a", "CREATE, c a b", "MOD, c b a", "VALUE, b a c"})
    void a_sort_comes_before_the_limit(Sort.Target target, String ascending) {
        List.of(put("c", ""), put("a", ""), put("a", ""), put("c", "3"), put("b", "1"), put("a", "2"))
                .forEach(this::apply);
        List<String> keys = List.of(ascending.split(" ", -1));

        assertThat(keysOf(read(0, new Sort(target, false), RevisionBounds.NONE, Projection.FULL)))
                .isEqualTo(keys);
        assertThat(keysOf(read(1, new Sort(target, true), RevisionBounds.NONE, Projection.KEYS_ONLY)))
                .containsExactly(keys.get(2));
    }

    @ParameterizedTest
    @CsvSource({"3, 0, 0, 0, b c", "0, 3, 0, 0, a b", "0, 0, 3, 0, b c", "0, 0, 0, 3, a b"})
    void bounds_include_their_revision_and_do_not_change_the_count(
            long modMin, long modMax, long createMin, long createMax, String keys) {
        List.of("a", "b", "c").forEach(key -> apply(put(key, "")));

        Result result = read(0, Sort.BY_KEY, new RevisionBounds(modMin, modMax, createMin, createMax), Projection.FULL);

        assertThat(String.join(" ", keysOf(result))).isEqualTo(keys);
        assertThat(((Result.Range) result).count()).isEqualTo(3);
    }

    @Test
    void a_put_reads_the_previous_value_only_if_it_needs_it() {
        apply(put("a", "1"));

        apply(put("a", "2"));
        apply(delete("a"));

        assertThat(backend.readCount).isZero();
    }
}
