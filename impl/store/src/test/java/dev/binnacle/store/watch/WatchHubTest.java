package dev.binnacle.store.watch;

import static org.assertj.core.api.Assertions.assertThat;

import dev.binnacle.store.ApplyResult;
import dev.binnacle.store.KeyRange;
import dev.binnacle.store.StoredKeys;
import dev.binnacle.store.TestCommands;
import dev.binnacle.store.ValueFormatter;
import dev.binnacle.store.command.Command;
import dev.binnacle.store.command.TxnOp;
import dev.binnacle.store.mvcc.KeySpace;
import dev.binnacle.store.mvcc.StoreConfig;
import dev.binnacle.store.mvcc.StoredEvents;
import dev.binnacle.store.mvcc.View;
import dev.binnacle.store.storage.MemoryBackend;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The rules of etcd 3.7 for watches; {@link WatchProperties} verifies the guarantees of delivery. */
class WatchHubTest {
    private static final WatchRequest.Options NO_OPTIONS = new WatchRequest.Options(false, false, false, false);
    private static final WatchRequest.Options PROGRESS = new WatchRequest.Options(false, true, false, false);
    private static final WatchRequest.Options ONLY_DELETES = new WatchRequest.Options(false, false, true, false);
    private static final KeyRange KEYS = new KeyRange(TestCommands.bytes("key"), TestCommands.bytes("kez"));

    private final KeySpace store = KeySpace.open(new MemoryBackend(), new StoreConfig(8 << 20));
    private View view = store.view();
    private final WatchHub hub = new WatchHub(view, () -> 0);
    private final List<WatchResponse> responses = new ArrayList<>();
    private boolean isSinkReady = true;
    private final WatchHub.Stream stream = hub.open(response -> {
        if (isSinkReady) {
            responses.add(response);
        }
        return isSinkReady;
    });

    @Test
    void a_watch_without_a_start_revision_receives_new_events() {
        put("a", "1");
        watch(0, "a", 0, NO_OPTIONS);
        put("a", "2");
        put("b", "3");

        assertThat(formattedResponses())
                .containsExactly(
                        "Created(watchId=0 revision=2 )",
                        "Events(watchId=0 revision=3 events=[WatchedEvent(event=Event(isDelete=false "
                                + "kv=MvccKeyValue(key='a' createRevision=2 modRevision=3 version=2 value='2' lease=0 ) ) "
                                + "previous=null )] )");
    }

    @Test
    void ids_are_chosen_upwards_and_skip_those_in_use() {
        watch(1, "a", 0, NO_OPTIONS);
        watch(0, "a", 0, NO_OPTIONS);
        watch(0, "a", 0, NO_OPTIONS);

        assertThat(responses).extracting(WatchResponse::watchId).containsExactly(1L, 0L, 2L);
    }

    @Test
    void an_invalid_watch_is_refused_with_etcds_error_text() {
        watch(5, "a", 0, NO_OPTIONS);
        watch(5, "a", 0, NO_OPTIONS);
        watch(0, "a", -1, NO_OPTIONS);
        request(new WatchRequest.Create(
                0, new KeyRange(TestCommands.bytes("b"), TestCommands.bytes("b")), 0, NO_OPTIONS));

        assertThat(responses.subList(1, 4))
                .containsExactly(
                        new WatchResponse.Refused(-1, 1, WatchResponse.InvalidWatch.DUPLICATE_ID),
                        new WatchResponse.Refused(-1, 1, WatchResponse.InvalidWatch.NEGATIVE_REVISION),
                        new WatchResponse.Refused(-1, 1, WatchResponse.InvalidWatch.EMPTY_RANGE));
    }

    @Test
    void a_watch_of_compacted_revisions_is_created_and_then_cancelled() {
        put("a", "1");
        put("a", "2");
        put("a", "3");
        apply(new Command.Compact(3));
        watch(0, "a", 2, NO_OPTIONS);
        watch(0, "a", 3, NO_OPTIONS);
        hub.catchUp(view, 100);

        assertThat(responses.subList(0, 3))
                .containsExactly(
                        new WatchResponse.Created(0, 1),
                        new WatchResponse.Canceled(0, 0, 3),
                        new WatchResponse.Created(1, 2));
        assertThat(responses.get(3))
                .isInstanceOfSatisfying(
                        WatchResponse.Events.class,
                        events -> assertThat(events.events()).hasSize(2));
    }

    @Test
    void a_new_watch_gets_the_current_revision_although_its_events_were_read_for_an_earlier_one() {
        put("a", "1");
        WatchHub.Stream unread = hub.open(response -> false);
        unread.request(
                new WatchRequest.Create(0, new KeyRange(TestCommands.bytes("a"), new byte[0]), 2, NO_OPTIONS), view);
        hub.catchUp(view, 100);
        watch(0, "a", 2, NO_OPTIONS);
        hub.catchUp(view, 100);
        put("b", "2");

        watch(0, "a", 2, NO_OPTIONS);
        hub.catchUp(view, 100);

        assertThat(responses)
                .filteredOn(WatchResponse.Events.class::isInstance)
                .extracting(WatchResponse::revision)
                .containsExactly(2L, 3L);
    }

    @Test
    void an_empty_key_starts_at_the_lowest_key() {
        request(new WatchRequest.Create(0, new KeyRange(new byte[0], new byte[1]), 0, NO_OPTIONS));
        put("\0", "1");

        assertThat(responses).hasSize(2);
    }

    @Test
    void a_cancelled_watch_receives_no_events_and_an_unknown_one_no_response() {
        watch(0, "a", 0, NO_OPTIONS);
        request(new WatchRequest.Cancel(0));
        request(new WatchRequest.Cancel(7));
        put("a", "1");

        assertThat(responses).containsExactly(new WatchResponse.Created(0, 1), new WatchResponse.Canceled(0, 1, 0));
    }

    @Test
    void stream_progress_is_sent_only_when_all_watches_are_synced() {
        request(new WatchRequest.Progress());
        watch(0, "a", 0, NO_OPTIONS);
        request(new WatchRequest.Progress());
        watch(0, "a", 3, NO_OPTIONS);
        request(new WatchRequest.Progress());
        put("b", "1");
        put("b", "2");
        request(new WatchRequest.Progress());

        assertThat(responses)
                .containsExactly(
                        new WatchResponse.Created(0, 1),
                        new WatchResponse.Progress(-1, 1),
                        new WatchResponse.Created(1, 1),
                        new WatchResponse.Progress(-1, 3));
    }

    @Test
    void an_unsynced_watch_receives_no_progress() {
        put("a", "1");
        watch(0, "a", 1, PROGRESS);
        request(new WatchRequest.Progress());
        hub.sendProgress();
        hub.catchUp(view, 10);
        hub.sendProgress();
        hub.sendProgress();

        assertThat(responses).hasSize(3);
        assertThat(responses.get(2)).isEqualTo(new WatchResponse.Progress(0, 2));
    }

    @Test
    void the_last_revision_of_a_full_batch_has_all_its_events() {
        for (int write = 1; write < StoredEvents.REVISION_COUNT_MAX; write++) {
            put("k" + write % 2, "1");
        }
        apply(new TxnOp.DeleteRange(KeyRange.all(), false));
        request(new WatchRequest.Create(0, KeyRange.all(), 1, NO_OPTIONS));

        hub.catchUp(view, Integer.MAX_VALUE);

        assertThat(((WatchResponse.Events) responses.get(1)).events())
                .filteredOn(each -> each.event().isDelete())
                .hasSize(2);
    }

    @Test
    void the_number_of_revisions_in_a_batch_is_limited() {
        for (int write = 0; write < StoredEvents.REVISION_COUNT_MAX + 1; write++) {
            put("a", "1");
        }
        watch(0, "a", 1, NO_OPTIONS);

        assertThat(hub.catchUp(view, Integer.MAX_VALUE)).isFalse();
        assertThat(responses.subList(1, 3))
                .extracting(
                        response -> ((WatchResponse.Events) response).events().size())
                .containsExactly(1000, 1);
    }

    @Test
    void the_size_of_a_batch_is_limited() {
        String big = "x".repeat(WatchHistory.BATCH_BYTES_MAX / 2);
        for (int write = 0; write < 3; write++) {
            put("a", big);
        }
        watch(0, "a", 1, NO_OPTIONS);
        hub.catchUp(view, Integer.MAX_VALUE);

        assertThat(((WatchResponse.Events) responses.get(1)).events().size()).isEqualTo(2);
    }

    @Test
    void a_client_that_falls_behind_gets_no_event_twice() {
        watch(0, "a", 0, NO_OPTIONS);
        put("a", "1");
        isSinkReady = false;
        put("a", "2");

        isSinkReady = true;
        stream.onSinkReady();
        hub.catchUp(view, 10);

        assertThat(responses).hasSize(3);
        assertThat(((WatchResponse.Events) responses.get(2)).events()).hasSize(1);
    }

    @Test
    void a_slow_client_does_not_block_others_and_misses_no_event() {
        List<WatchResponse> fast = new ArrayList<>();
        WatchHub.Stream other = hub.open(fast::add);
        watch(0, "a", 0, NO_OPTIONS);
        other.request(new WatchRequest.Create(0, KeyRange.all(), 0, NO_OPTIONS), view);
        isSinkReady = false;
        put("a", "1");
        put("a", "2");
        assertThat(hub.catchUp(view, 10))
                .as("only the full stream has unsynced watchers")
                .isFalse();
        assertThat(fast).hasSize(3);

        isSinkReady = true;
        stream.onSinkReady();
        hub.catchUp(view, 10);

        assertThat(((WatchResponse.Events) responses.get(1)).events()).hasSize(2);
    }

    @Test
    void a_sink_without_room_is_offered_nothing_until_it_is_ready() {
        List<WatchResponse> received = new ArrayList<>();
        WatchHub.Stream single = hub.open(new WatchSink() {
            @Override
            public boolean offer(WatchResponse response) {
                return received.add(response);
            }

            @Override
            public boolean hasRoom() {
                return false;
            }
        });
        single.request(new WatchRequest.Create(0, KeyRange.all(), 0, NO_OPTIONS), view);
        put("a", "1");
        put("a", "2");
        put("a", "3");
        assertThat(hub.catchUp(view, 10)).isFalse();
        assertThat(received).as("the confirmation and one event").hasSize(2);

        single.onSinkReady();
        hub.catchUp(view, 10);
        assertThat(((WatchResponse.Events) received.get(2)).events()).hasSize(2);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void only_a_watch_with_large_previous_values_gets_positions(boolean readsHistory) {
        List.of("a", "b", "c", "d", "e", "f").forEach(key -> put(key, "v".repeat(1 << 20)));
        var previous = new WatchRequest.Options(true, false, false, false);
        if (readsHistory) {
            apply(new TxnOp.DeleteRange(KeyRange.all(), false));
        }
        request(new WatchRequest.Create(1, KeyRange.all(), 8, previous));
        request(new WatchRequest.Create(2, KeyRange.all(), 8, NO_OPTIONS));
        watch(3, "f", 8, previous);
        responses.clear();

        isSinkReady = false;
        apply(new TxnOp.DeleteRange(KeyRange.all(), false));
        hub.catchUp(view, 100);
        isSinkReady = true;
        stream.onSinkReady();
        catchUpCompletely();

        responses.sort(Comparator.comparingLong(WatchResponse::watchId));
        assertThat(responses).extracting(WatchResponse::watchId).containsExactly(1L, 2L, 3L);
        StoredKeys stored = Objects.requireNonNull(((WatchResponse.LargeEvents) responses.get(0)).previous());
        assertThat(stored.read(0, stored.size())).hasSize(6).allMatch(kv -> kv.value().length == 1 << 20);
        assertThat(((WatchResponse.Events) responses.get(1)).events()).hasSize(6);
        assertThat(((WatchResponse.LargeEvents) responses.get(2)).changes().size())
                .isOne();
    }

    @Test
    void a_watch_gets_the_positions_of_the_events_of_a_large_delete() {
        for (int key = 0; key < 20_000; key++) {
            put("key" + key, "v");
        }
        request(new WatchRequest.Create(1, KeyRange.all(), 0, NO_OPTIONS));
        responses.clear();

        apply(new TxnOp.DeleteRange(KeyRange.all(), false));

        assertThat(positionCountOfOnlyResponse()).isEqualTo(20_000);

        request(new WatchRequest.Create(2, KeyRange.all(), 20_002, NO_OPTIONS));
        responses.clear();
        hub.catchUp(view, 100);

        assertThat(positionCountOfOnlyResponse()).isEqualTo(20_000);
        assertThat(hub.slowWatcherCount()).isZero();
    }

    @Test
    void a_large_revision_is_read_once_and_in_slices_between_which_another_watch_is_served() {
        IntStream.range(0, 20_000).forEach(key -> put("key" + key, "v"));
        IntStream.rangeClosed(1, 3).forEach(id -> request(new WatchRequest.Create(id, KeyRange.all(), 0, NO_OPTIONS)));
        apply(new TxnOp.DeleteRange(KeyRange.all(), false));
        watch(4, "key0", 2, NO_OPTIONS);
        responses.clear();

        assertThat(catchUpCompletely()).isBetween(90, 110);
        assertThat(responses).extracting(WatchResponse::watchId).hasSize(4).startsWith(4L);
    }

    @Test
    void a_watch_and_the_requests_after_it_are_answered_before_any_history_is_read() {
        put("other", "v");
        long start = createAgain(WatchHub.SEARCH_VISITS_MAX + 1);

        request(new WatchRequest.Create(1, KEYS, start, ONLY_DELETES));
        watch(2, "other", 3, NO_OPTIONS);

        assertThat(responses)
                .containsExactly(
                        new WatchResponse.Created(1, start - 1), new WatchResponse.Created(2, view.revision()));
    }

    @Test
    void the_requests_of_one_slice_share_their_search_for_the_first_event() {
        long start = createAgain(WatchHub.SEARCH_VISITS_MAX / 2);

        IntStream.rangeClosed(1, 3).forEach(id -> request(new WatchRequest.Create(id, KEYS, start, ONLY_DELETES)));
        hub.catchUp(view, 1);
        request(new WatchRequest.Create(4, KEYS, start, ONLY_DELETES));

        long newest = view.revision();
        assertThat(responses).extracting(WatchResponse::revision).containsExactly(newest, newest, start - 1, newest);
    }

    /** The index must look at each of these keys for a deletion. Returns the revision after the only one. */
    private long createAgain(int keyCount) {
        IntStream.range(0, keyCount).forEach(key -> put("key" + key, "v"));
        apply(new TxnOp.DeleteRange(KEYS, false));
        long start = view.revision() + 1;
        IntStream.range(0, keyCount).forEach(key -> put("key" + key, "v"));
        return start;
    }

    @Test
    void a_filtered_watch_moves_past_the_other_changes_of_any_number_of_keys() {
        IntStream.range(0, 2 * WatchHub.SEARCH_VISITS_MAX).forEach(key -> put("key" + key, "v"));
        long lastPut = view.revision();
        request(new WatchRequest.Create(1, KEYS, 2, ONLY_DELETES));
        request(new WatchRequest.Cancel(1));
        apply(new TxnOp.DeleteRange(KEYS, false));

        request(new WatchRequest.Create(2, KEYS, lastPut + 1, new WatchRequest.Options(false, false, false, true)));

        assertThat(responses)
                .contains(new WatchResponse.Created(1, lastPut), new WatchResponse.Created(2, lastPut + 1));
    }

    @Test
    void a_watch_of_deletions_moves_past_any_number_of_puts_of_a_key() {
        IntStream.range(0, 2 * WatchHub.SEARCH_VISITS_MAX).forEach(count -> put("key", "v"));

        watch(1, "key", 2, ONLY_DELETES);

        assertThat(responses).containsExactly(new WatchResponse.Created(1, view.revision()));
        assertThat(hub.slowWatcherCount()).isZero();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void a_watch_from_the_compacted_revision_gets_both_changes_of_a_key(boolean isPutFirst) {
        put("key", "1");
        apply(changingTwice(isPutFirst));
        compact(3);

        watch(1, "key", 3, NO_OPTIONS);
        catchUpCompletely();

        assertThat(((WatchResponse.Events) responses.get(1)).events())
                .extracting(watched -> watched.event().isDelete())
                .containsExactly(!isPutFirst, isPutFirst);
    }

    /** etcd keeps only the second change, and has a rule of its own for a store without keys. */
    @Test
    void the_first_of_two_changes_at_the_compacted_revision_counts_in_no_hash() {
        put("key", "1");
        apply(changingTwice(false));
        compact(3);
        apply(TestCommands.delete("key"));
        int hash = view.hashKv(4).hash();

        compact(4);

        assertThat(view.compactionHashes().get(0).hash()).isEqualTo(hash);
    }

    private static TxnOp.Txn changingTwice(boolean isPutFirst) {
        TxnOp put = TestCommands.put("key", "2");
        TxnOp delete = new TxnOp.DeleteRange(KeyRange.all(), false);
        return new TxnOp.Txn(List.of(), isPutFirst ? List.of(put, delete) : List.of(delete, put), List.of());
    }

    private void compact(long revision) {
        apply(new Command.Compact(revision));
        assertThat(store.compactStep(100)).isFalse();
        view = store.view();
    }

    /** Returns the number of slices. */
    private int catchUpCompletely() {
        int sliceCount = 1;
        while (hub.catchUp(view, 100)) {
            assertThat(sliceCount++).isLessThan(1_000);
        }
        return sliceCount;
    }

    private int positionCountOfOnlyResponse() {
        catchUpCompletely();
        assertThat(responses).hasSize(1);
        return ((WatchResponse.LargeEvents) responses.get(0)).changes().size();
    }

    @Test
    void a_closed_stream_receives_no_events() {
        watch(0, "a", 0, NO_OPTIONS);
        stream.close();
        put("a", "1");
        watch(0, "a", 0, NO_OPTIONS);
        hub.sendProgress();

        assertThat(responses).hasSize(1);
    }

    private void put(String key, String value) {
        apply(TestCommands.put(key, value));
    }

    private void apply(Command command) {
        ApplyResult applied = store.apply(store.appliedIndex() + 1, 1, command);
        view = store.view();
        hub.publish(applied.response().revision(), applied.events(), view);
    }

    private void watch(long watchId, String key, long startRevision, WatchRequest.Options options) {
        request(new WatchRequest.Create(watchId, KeyRange.single(TestCommands.bytes(key)), startRevision, options));
    }

    private void request(WatchRequest request) {
        stream.request(request, view);
    }

    private List<String> formattedResponses() {
        return responses.stream().map(ValueFormatter::of).toList();
    }
}
