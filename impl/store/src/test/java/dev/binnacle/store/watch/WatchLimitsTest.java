package dev.binnacle.store.watch;

import static dev.binnacle.store.TestCommands.bytes;
import static dev.binnacle.store.TestCommands.put;
import static org.assertj.core.api.Assertions.assertThat;

import dev.binnacle.store.ApplyResult;
import dev.binnacle.store.Event;
import dev.binnacle.store.KeyRange;
import dev.binnacle.store.MvccKeyValue;
import dev.binnacle.store.command.Command;
import dev.binnacle.store.command.TxnOp;
import dev.binnacle.store.mvcc.KeySpace;
import dev.binnacle.store.mvcc.StoreConfig;
import dev.binnacle.store.mvcc.View;
import dev.binnacle.store.storage.MemoryBackend;
import dev.binnacle.store.watch.WatchResponse.Events;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The limits of the hub at their edges, and the order in which it serves watchers that are behind. */
class WatchLimitsTest {
    private static final int SLICE_BYTES = WatchHistory.BATCH_BYTES_MAX;
    private static final WatchRequest.Options NO_OPTIONS = new WatchRequest.Options(false, false, false, false);

    private KeySpace store = KeySpace.open(new MemoryBackend(), StoreConfig.DEFAULT);
    private final WatchHub hub = new WatchHub(store.view(), () -> 0);

    private final class Client implements WatchSink {
        private final WatchHub.Stream stream = hub.open(this);
        private final List<String> responses = new ArrayList<>();
        private int acceptedCountMax = Integer.MAX_VALUE;
        private int offerCount;

        @Override
        public boolean offer(WatchResponse response) {
            offerCount++;
            return responses.size() < acceptedCountMax && responses.add(describe(response));
        }

        void request(WatchRequest request) {
            stream.request(request, store.view());
        }

        void accept(int countMax) {
            acceptedCountMax = countMax;
            stream.onSinkReady();
        }
    }

    private static String describe(WatchResponse response) {
        return switch (response) {
            case Events events ->
                events.events().stream()
                        .map(each -> each.event().kv().modRevision())
                        .toList()
                        .toString();
            case WatchResponse.LargeEvents large ->
                "positions "
                        + large.changes().read(0, large.changes().size()).stream()
                                .map(MvccKeyValue::modRevision)
                                .toList();
            case WatchResponse.Canceled canceled ->
                (canceled.isOversized() ? "oversized " : "canceled ") + canceled.compactRevision();
            case WatchResponse.Progress _ -> "progress " + response.revision();
            case WatchResponse.Created _, WatchResponse.Refused _ -> "created";
        };
    }

    private Client watch(long startRevision, WatchRequest.Options options) {
        Client client = new Client();
        client.request(new WatchRequest.Create(0, KeyRange.all(), startRevision, options));
        assertThat(client.responses.remove(0)).isEqualTo("created");
        return client;
    }

    private Client watch(long startRevision) {
        return watch(startRevision, NO_OPTIONS);
    }

    private ApplyResult applyUnpublished(Command command) {
        return store.apply(store.appliedIndex() + 1, 1, command);
    }

    private void apply(Command command) {
        ApplyResult result = applyUnpublished(command);
        hub.publish(result.response().revision(), result.events(), store.view());
    }

    private void putTimes(int count) {
        IntStream.range(0, count).forEach(i -> apply(put("k", "")));
    }

    private boolean catchUp(int recordsMax) {
        return hub.catchUp(store.view(), recordsMax);
    }

    private static TxnOp.Put putWithEventOf(int eventBytes) {
        return put("a", "v".repeat(eventBytes - 101));
    }

    @ParameterizedTest
    @CsvSource({
        "600000, 4900000, '[2, 2]'",
        "600000, 4800000, 'positions [2, 2]'",
        "520000, 1000, '[2, 2]'",
        "525000, 1000, 'positions [2, 2]'",
        "525000, 100, oversized 3"
    })
    void a_watch_gets_positions_when_its_batch_exceeds_a_slice_and_all_batches_an_eighth_of_a_response(
            int eventBytes, long responseSizeBytesMax, String expected) {
        store = KeySpace.open(new MemoryBackend(), new StoreConfig(responseSizeBytesMax));
        Client live = watch(0);

        apply(new TxnOp.Txn(List.of(), List.of(putWithEventOf(eventBytes), put("b", "")), List.of()));
        Client late = watch(2);

        assertThat(catchUp(9_000)).isFalse();
        assertThat(live.responses).containsExactly(expected);
        assertThat(late.responses).containsExactly(expected);
    }

    @Test
    void a_read_of_the_history_ends_before_the_revision_after_its_records() {
        putTimes(5);
        Client client = watch(2);

        assertThat(catchUp(2)).isTrue();
        assertThat(catchUp(2)).isTrue();
        assertThat(hub.slowWatcherCount()).isOne();
        assertThat(catchUp(2)).isFalse();

        assertThat(client.responses).containsExactly("[2, 3]", "[4, 5]", "[6]");
        assertThat(hub.slowWatcherCount()).isZero();
    }

    @ParameterizedTest
    @CsvSource({"0, '[2, 3]'", "700, '[2, 3, 4]'"})
    void a_read_of_the_history_ends_when_it_has_the_bytes_of_a_slice(int missingBytes, String expected) {
        apply(putWithEventOf(SLICE_BYTES / 2));
        apply(putWithEventOf(SLICE_BYTES / 2 - missingBytes));
        putTimes(1);
        Client client = watch(2);

        catchUp(9);

        assertThat(client.responses).containsExactly(expected);
    }

    @Test
    void watchers_that_are_behind_take_turns_and_share_what_was_read() {
        putTimes(6);
        Client first = watch(3);
        Client within = watch(4);
        Client earlier = watch(2);

        catchUp(2);
        catchUp(2);

        assertThat(first.responses).containsExactly("[3, 4]");
        assertThat(within.responses).containsExactly("[4]");
        assertThat(earlier.responses).containsExactly("[2, 3]");
    }

    @Test
    void publishing_leaves_the_watchers_beyond_its_slice_to_their_turns() {
        List<Client> clients = Stream.generate(() -> watch(0))
                .limit(WatchHub.PUBLISHING_WORK_MAX + 9)
                .toList();

        putTimes(1);
        assertThat(hub.slowWatcherCount()).isEqualTo(10);
        catchUp(100);

        assertThat(clients).allMatch(client -> client.responses.equals(List.of("[2]")));
    }

    @Test
    void a_write_with_few_watchers_is_published_even_after_one_that_has_used_up_the_slice() {
        Client demanding = new Client();
        Client modest = new Client();
        for (int count = 0; count < WatchHub.PUBLISHING_WORK_MAX; count++) {
            demanding.request(new WatchRequest.Create(0, KeyRange.single(bytes("k")), 0, NO_OPTIONS));
        }
        modest.request(new WatchRequest.Create(0, KeyRange.single(bytes("own")), 0, NO_OPTIONS));

        putTimes(1);
        apply(put("own", ""));

        assertThat(modest.responses).containsExactly("created", "[3]");
    }

    @Test
    void a_read_that_a_compaction_overtakes_delivers_nothing_and_cancels_only_who_is_behind_it() {
        putTimes(3);
        Client behind = watch(2);
        Client atCompaction = watch(3);
        View old = store.view();
        apply(new Command.Compact(3));

        assertThat(hub.catchUp(old, 9)).isFalse();
        assertThat(catchUp(9)).isFalse();

        assertThat(behind.responses).containsExactly("canceled 3");
        assertThat(atCompaction.responses).containsExactly("[3, 4]");
    }

    @ParameterizedTest
    @CsvSource({"false, 0", "false, 1", "true, 0", "true, 1"})
    void a_compaction_in_any_slice_of_a_large_revision_loses_no_event_and_needs_no_further_write(
            boolean wantsPrevious, int laterPutCount) {
        int keyCount = 20;
        for (int sliceCount = 0; sliceCount <= keyCount / 2; sliceCount++) {
            IntStream.range(0, keyCount).forEach(i -> apply(put("key" + i, "")));
            apply(new TxnOp.DeleteRange(new KeyRange(bytes("key"), bytes("kez")), false));
            long deletion = store.view().revision();
            Client client = watch(deletion, new WatchRequest.Options(wantsPrevious, false, true, false));
            putTimes(laterPutCount);
            IntStream.range(0, sliceCount).forEach(i -> catchUp(1));

            apply(new Command.Compact(store.view().revision()));
            for (boolean hasWork = true; hasWork; ) {
                hasWork = hub.catchUp(store.view(), store.keptRevision(), 1);
                hasWork |= !hub.needsHistoryOf(store) && store.compactStep(1);
            }

            assertThat(client.responses)
                    .as("after %d slices", sliceCount)
                    .containsExactly(Collections.nCopies(keyCount, deletion).toString());
            assertThat(store.finishedCompactRevision()).isEqualTo(store.view().revision());
            client.stream.close();
        }
    }

    @Test
    void a_view_from_before_the_start_of_a_watch_leaves_it_waiting() {
        putTimes(1);
        View old = store.view();
        putTimes(1);
        Client client = watch(3);

        assertThat(hub.catchUp(old, 9)).isFalse();
        assertThat(client.responses).isEmpty();
        catchUp(9);

        assertThat(client.responses).containsExactly("[3]");
    }

    @Test
    void after_a_snapshot_each_watch_goes_on_where_it_was() {
        putTimes(2);
        List<Client> clients = List.of(watch(0), watch(2), watch(5), watch(6));
        applyUnpublished(put("k", ""));
        applyUnpublished(put("k", ""));

        hub.snapshotInstalled(store.view());
        assertThat(hub.slowWatcherCount()).isEqualTo(3);
        catchUp(9);
        catchUp(9);
        putTimes(1);

        assertThat(clients)
                .map(client -> String.join(" ", client.responses))
                .containsExactly("[4, 5] [6]", "[2, 3, 4, 5] [6]", "[5] [6]", "[6]");
    }

    @Test
    void a_watch_starts_after_the_applied_revision_even_if_that_is_not_published() {
        ApplyResult result = applyUnpublished(put("k", ""));
        Client client = watch(0);

        hub.publish(2, result.events(), store.view());
        putTimes(1);

        assertThat(client.responses).containsExactly("[3]");
    }

    @Test
    void a_full_sink_is_offered_nothing_and_gets_its_responses_in_order_before_its_events() {
        Client client = watch(0);
        client.accept(0);
        putTimes(2);
        int offerCount = client.offerCount;

        client.request(new WatchRequest.Create(7, KeyRange.single(bytes("x")), 0, NO_OPTIONS));
        client.request(new WatchRequest.Cancel(7));
        assertThat(catchUp(9)).isFalse();
        assertThat(client.offerCount).isEqualTo(offerCount);
        client.accept(1);
        assertThat(catchUp(9)).isFalse();
        assertThat(client.offerCount).isEqualTo(offerCount + 2);
        client.accept(9);
        catchUp(9);

        assertThat(client.responses).containsExactly("created", "canceled 0", "[2, 3]");
    }

    @Test
    void progress_goes_to_a_watch_that_wants_it_had_no_events_and_has_started() {
        WatchRequest.Options progress = new WatchRequest.Options(false, true, false, false);
        List<Client> clients = List.of(watch(0), watch(0, progress), watch(3, progress));
        putTimes(1);

        hub.sendProgress();
        hub.sendProgress();

        assertThat(clients)
                .map(client -> String.join(" ", client.responses))
                .containsExactly("[2]", "[2] progress 2", "");
    }

    @Test
    void a_stream_has_progress_once_all_its_watches_have_started() {
        Client idle = new Client();
        Client client = watch(2);

        idle.request(new WatchRequest.Progress());
        client.request(new WatchRequest.Progress());
        putTimes(1);
        client.request(new WatchRequest.Progress());

        assertThat(idle.responses).isEmpty();
        assertThat(client.responses).containsExactly("[2]", "progress 2");
    }

    @Test
    void a_closed_stream_gets_nothing_and_leaves_no_work() {
        putTimes(2);
        Client client = watch(2);

        client.stream.close();
        client.request(new WatchRequest.Create(0, KeyRange.all(), 2, NO_OPTIONS));

        assertThat(catchUp(1)).isFalse();
        assertThat(hub.slowWatcherCount()).isZero();
        assertThat(client.responses).isEmpty();
    }

    @Test
    void the_size_of_a_response_includes_previous_values() {
        MvccKeyValue kv = new MvccKeyValue(bytes("key"), 2, 2, 1, bytes("value"), 0);
        Event event = new Event(false, kv);
        var events = List.of(new WatchResponse.WatchedEvent(event, null), new WatchResponse.WatchedEvent(event, kv));

        assertThat(new Events(0, 2, events).sizeBytes()).isEqualTo(3 * 108);
    }
}
