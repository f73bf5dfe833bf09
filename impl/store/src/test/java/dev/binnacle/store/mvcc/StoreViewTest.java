package dev.binnacle.store.mvcc;

import static dev.binnacle.store.TestCommands.bytes;
import static dev.binnacle.store.TestCommands.delete;
import static dev.binnacle.store.TestCommands.put;
import static org.assertj.core.api.Assertions.assertThat;

import dev.binnacle.store.MvccKeyValue;
import dev.binnacle.store.Result;
import dev.binnacle.store.StoreError;
import dev.binnacle.store.ValueFormatter;
import dev.binnacle.store.command.Command;
import dev.binnacle.store.command.RangeQuery;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The views that are derived from a view. The key is written in the revisions 2 to 4. */
class StoreViewTest {
    private static final byte[] KEY = bytes("key");

    private final ObservedBackend backend = new ObservedBackend();
    private final KeySpace store = KeySpace.open(backend, new StoreConfig(80_000, 1_000, 0));

    private void apply(Command... commands) {
        Stream.of(commands).forEach(command -> store.apply(store.appliedIndex() + 1, 1, command));
    }

    @BeforeEach
    void write() {
        apply(put("key", "1"), put("key", "2"), put("key", "3".repeat(5_000)));
    }

    private static boolean readsInParts(View view) {
        return view.range(RangeQuery.single(KEY)).result().hasStoredKeys();
    }

    @Test
    void only_a_view_in_parts_gives_positions_for_a_large_result() {
        assertThat(readsInParts(store.view())).isFalse();
        assertThat(readsInParts(store.view().forConcurrentReads())).isFalse();
        assertThat(readsInParts(store.view().inParts())).isTrue();
        assertThat(readsInParts(store.view().inParts().forConcurrentReads())).isTrue();
    }

    @Test
    void a_view_for_concurrent_reads_has_smaller_responses_but_the_same_parts() {
        View view = store.view().forConcurrentReads().inParts();

        assertThat(view.responseSizeBytesMax()).isEqualTo(10_000);
        assertThat(view.partSizeBytes()).isEqualTo(1_000);
    }

    @Test
    void the_index_knows_the_revisions_and_the_version_of_a_key_while_it_exists() {
        apply(delete("key"));

        assertThat(ValueFormatter.of(store.view().indexedAt(KEY, 3)))
                .isEqualTo(ValueFormatter.of(new MvccKeyValue(KEY, 2, 3, 2, bytes(""), 0)));
        assertThat(store.view().indexedAt(KEY, 1)).isNull();
        assertThat(store.view().indexedAt(KEY, 5)).isNull();
        assertThat(backend.readCount).isZero();
    }

    @Test
    void the_history_that_is_still_kept_is_readable_only_through_a_view_that_asks_for_it() {
        apply(new Command.Compact(4));

        View kept = store.view().withHistoryFrom(3);

        assertThat(store.view().indexedAt(KEY, 3)).isNull();
        assertThat(kept.indexedAt(KEY, 3)).isNotNull();
        assertThat(kept.indexedAt(KEY, 2)).isNull();
        assertThat(kept.metered(work -> {}).scanChanges(3, 4, (main, sub, record) -> true))
                .isTrue();
    }

    @Test
    void a_view_that_needs_no_kept_history_notices_a_later_compaction() {
        apply(new Command.Compact(3));
        View view = store.view().withHistoryFrom(3);

        apply(new Command.Compact(4));

        assertThat(view.scanChanges(3, 4, (main, sub, record) -> true)).isFalse();
    }

    @Test
    void a_metered_view_reports_the_work_of_a_hash_and_of_a_range() {
        List<Integer> work = new ArrayList<>();
        View metered = store.view().metered(work::add);

        assertThat(metered.hashKv(0)).isEqualTo(store.view().hashKv(0));
        assertThat(work.getFirst()).as("for three records").isGreaterThanOrEqualTo(3 * KeyReader.workOfRead(0));
        work.clear();
        assertThat(metered.range(RangeQuery.single(KEY)).result()).isInstanceOf(Result.Range.class);
        assertThat(work).isNotEmpty();
    }

    @Test
    void a_hash_exists_from_the_compacted_revision_through_the_newest() {
        apply(new Command.Compact(3));

        assertThat(Stream.of(2, 3, 4, 5)
                        .map(revision -> store.view().hashKv(revision).error()))
                .containsExactly(StoreError.COMPACTED, null, null, StoreError.FUTURE_REVISION);
    }
}
