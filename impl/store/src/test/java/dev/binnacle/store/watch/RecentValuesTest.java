package dev.binnacle.store.watch;

import static org.assertj.core.api.Assertions.assertThat;

import dev.binnacle.store.KeyRange;
import dev.binnacle.store.MvccKeyValue;
import dev.binnacle.store.command.TxnOp;
import dev.binnacle.store.mvcc.KeySpace;
import dev.binnacle.store.mvcc.StoreConfig;
import dev.binnacle.store.storage.MemoryBackend;
import dev.binnacle.store.watch.WatchResponse.Events;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.stream.LongStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

class RecentValuesTest {
    private static final int CHUNK_BYTES = 248;

    /** Two of these fill a chunk exactly. */
    private static final int VALUE_BYTES = 100;

    private long nowNs;
    private final RecentValues values =
            new RecentValues((long) CHUNK_BYTES * RecentValues.CHUNK_COUNT_MAX, () -> nowNs);

    private static MvccKeyValue written(long revision, int sizeBytes) {
        byte[] value = new byte[sizeBytes];
        new Random(revision).nextBytes(value);
        return new MvccKeyValue(new byte[] {'k'}, 1, revision, 7, value, -revision);
    }

    private void add(long from, long through) {
        LongStream.rangeClosed(from, through).forEach(revision -> values.add(written(revision, VALUE_BYTES)));
    }

    private @Nullable MvccKeyValue take(long revision) {
        return values.take(new MvccKeyValue(new byte[] {'k'}, 1, revision, 7, new byte[0], 0));
    }

    @Test
    void a_value_of_any_size_up_to_a_chunk_returns_with_its_lease_and_only_for_its_revision() {
        for (int sizeBytes = 0; sizeBytes <= 224; sizeBytes += 4) {
            values.add(written(sizeBytes + 2L, sizeBytes));
        }
        values.add(written(227, 225));

        for (int sizeBytes = 0; sizeBytes <= 224; sizeBytes += 4) {
            assertThat(take(sizeBytes + 2L)).usingRecursiveComparison().isEqualTo(written(sizeBytes + 2L, sizeBytes));
            assertThat(take(sizeBytes + 1L)).isNull();
        }
        assertThat(take(227)).isNull();
    }

    @Test
    void only_the_values_of_new_keys_and_of_keys_that_change_often_are_kept() {
        values.offer(written(1, VALUE_BYTES), null);
        nowNs = RecentValues.AGE_NS_MAX;
        values.offer(written(2, VALUE_BYTES), written(1, VALUE_BYTES));
        assertThat(take(1)).isNotNull();
        assertThat(take(2)).isNotNull();

        nowNs++;
        values.offer(written(3, VALUE_BYTES), written(1, VALUE_BYTES));

        assertThat(take(3)).isNull();
    }

    @Test
    void at_the_limit_the_oldest_values_give_way() {
        add(1, 2L * RecentValues.CHUNK_COUNT_MAX + 1);

        assertThat(values.sizeBytes()).isEqualTo((long) CHUNK_BYTES * RecentValues.CHUNK_COUNT_MAX);
        assertThat(take(2)).isNull();
        assertThat(take(3)).usingRecursiveComparison().isEqualTo(written(3, VALUE_BYTES));
    }

    @Test
    void keys_that_change_often_need_little_memory() {
        for (long revision = 1; revision < 1_000; revision++) {
            add(revision, revision);
            assertThat(take(revision)).isNotNull();
        }

        assertThat(values.sizeBytes()).isEqualTo(CHUNK_BYTES);
    }

    @Test
    void old_values_give_way_before_more_memory_is_taken() {
        add(1, 2);
        nowNs = RecentValues.AGE_NS_MAX;
        add(3, 4);
        nowNs++;
        add(5, 6);

        assertThat(values.sizeBytes()).isEqualTo(2L * CHUNK_BYTES);
        assertThat(take(2)).isNull();
        assertThat(take(3)).isNotNull();
    }

    @Test
    void a_watch_gets_a_recent_previous_value_without_a_read_of_the_backend() {
        MemoryBackend backend = new MemoryBackend();
        KeySpace store = KeySpace.open(backend, StoreConfig.DEFAULT);
        WatchHub hub = new WatchHub(store.view(), () -> nowNs);
        List<WatchResponse> responses = new ArrayList<>();
        var withPrevious = new WatchRequest.Options(true, false, false, false);
        hub.open(responses::add).request(new WatchRequest.Create(0, KeyRange.all(), 0, withPrevious), store.view());

        for (byte index = 1; index <= 2; index++) {
            var result =
                    store.apply(index, 1, new TxnOp.Put(new byte[] {'k'}, new byte[] {index}, 0, false, false, false));
            hub.publish(result.response().revision(), result.events(), store.view());
            backend.remove(result.response().revision(), 0);
        }

        assertThat(((Events) responses.get(2)).events().get(0).previous())
                .usingRecursiveComparison()
                .isEqualTo(new MvccKeyValue(new byte[] {'k'}, 2, 2, 1, new byte[] {1}, 0));
    }

    @Test
    void a_value_that_was_written_while_its_watch_was_behind_is_kept_too() {
        MemoryBackend backend = new MemoryBackend();
        KeySpace store = KeySpace.open(backend, StoreConfig.DEFAULT);
        WatchHub hub = new WatchHub(store.view(), () -> nowNs);
        List<WatchResponse> responses = new ArrayList<>();
        var withPrevious = new WatchRequest.Options(true, false, false, false);
        put(store, hub, 1);
        hub.open(responses::add).request(new WatchRequest.Create(0, KeyRange.all(), 2, withPrevious), store.view());

        put(store, hub, 2);
        assertThat(hub.slowWatcherCount()).isOne();
        hub.catchUp(store.view(), 100);
        backend.remove(3, 0);
        put(store, hub, 3);

        assertThat(((Events) responses.get(2)).events().get(0).previous())
                .usingRecursiveComparison()
                .isEqualTo(new MvccKeyValue(new byte[] {2}, 3, 3, 1, new byte[] {2}, 0));
    }

    /** The first entry writes the key 1, and all later ones the key 2. */
    private static void put(KeySpace store, WatchHub hub, int index) {
        byte[] key = {(byte) Math.min(index, 2)};
        var result = store.apply(index, 1, new TxnOp.Put(key, new byte[] {(byte) index}, 0, false, false, false));
        hub.publish(result.response().revision(), result.events(), store.view());
    }
}
