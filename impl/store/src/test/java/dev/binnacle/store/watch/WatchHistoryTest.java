package dev.binnacle.store.watch;

import static dev.binnacle.store.TestCommands.bytes;
import static org.assertj.core.api.Assertions.assertThat;

import dev.binnacle.store.ApplyResult;
import dev.binnacle.store.KeyRange;
import dev.binnacle.store.MvccKeyValue;
import dev.binnacle.store.TestCommands;
import dev.binnacle.store.command.Command;
import dev.binnacle.store.command.TxnOp;
import dev.binnacle.store.mvcc.KeySpace;
import dev.binnacle.store.mvcc.StoreConfig;
import dev.binnacle.store.storage.ForwardingBackend;
import dev.binnacle.store.storage.MemoryBackend;
import dev.binnacle.store.storage.StorageBackend;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What watchers that are behind share. Revision 2 writes the keys k100 to k199, and revision 3 one other key. */
class WatchHistoryTest implements ForwardingBackend {
    /** Revision 2 takes seven such slices. */
    private static final int SLICE_RECORDS = 8;

    /** The memory of the event of one key of revision 2. */
    private static final long EVENT_BYTES = 415;

    private final MemoryBackend memory = new MemoryBackend();
    private KeySpace store = KeySpace.open(this, StoreConfig.DEFAULT);
    private final WatchHub hub = new WatchHub(store.view(), () -> 0);
    private int scanCount;
    private int readCount;

    /** Notes each response as the number of its events and its revision. */
    private final class Client implements WatchSink {
        private final WatchHub.Stream stream = hub.open(this);
        private final List<String> responses = new ArrayList<>();
        private boolean isFull;

        @Override
        public boolean offer(WatchResponse response) {
            return switch (response) {
                case WatchResponse.Events events ->
                    !isFull && responses.add(events.events().size() + " through " + response.revision());
                case WatchResponse.LargeEvents large ->
                    !isFull && responses.add(large.changes().size() + " positions through " + response.revision());
                case WatchResponse.Created _,
                        WatchResponse.Refused _,
                        WatchResponse.Progress _,
                        WatchResponse.Canceled _ -> true;
            };
        }
    }

    @Override
    public StorageBackend delegate() {
        return memory;
    }

    @Override
    public void scanKeys(long fromMain, int fromSub, long throughMain, KeyVisitor visitor) {
        scanCount++;
        memory.scanKeys(fromMain, fromSub, throughMain, visitor);
    }

    @Override
    public @Nullable MvccKeyValue[] readMany(long[] mains, int[] subs) {
        readCount += mains.length;
        return memory.readMany(mains, subs);
    }

    private void apply(Command command) {
        ApplyResult result = store.apply(store.appliedIndex() + 1, 1, command);
        hub.publish(result.response().revision(), result.events(), store.view());
    }

    @BeforeEach
    void write() {
        List<TxnOp> puts = IntStream.range(100, 200)
                .<TxnOp>mapToObj(number -> TestCommands.put("k" + number, "v"))
                .toList();
        apply(new TxnOp.Txn(List.of(), puts, List.of()));
        apply(TestCommands.put("other", "v"));
        scanCount = 0;
    }

    private void reopenWith(StoreConfig config) {
        store = KeySpace.open(this, config);
        scanCount = 0;
    }

    private Client watch(KeyRange keys, long startRevision) {
        Client client = new Client();
        var options = new WatchRequest.Options(false, false, false, false);
        client.stream.request(new WatchRequest.Create(0, keys, startRevision, options), store.view());
        return client;
    }

    private Client watchKey(int number) {
        return watch(KeyRange.single(bytes("k" + number)), 2);
    }

    private void runSlices(int count) {
        IntStream.range(0, count).forEach(slice -> hub.catchUp(store.view(), SLICE_RECORDS));
    }

    /** The hub forgets all batches once nobody is behind. */
    private void stayBehindWithBatchOf(int number) {
        watchKey(number).isFull = true;
        runSlices(1);
    }

    @Test
    void watchers_of_one_filter_share_the_reading_of_a_large_revision() {
        List<Client> clients = List.of(watch(KeyRange.all(), 2), watch(KeyRange.all(), 2));

        runSlices(9);

        assertThat(clients).allMatch(client -> client.responses.equals(List.of("100 through 2", "1 through 3")));
        assertThat(scanCount).isEqualTo(7);
        assertThat(readCount).isEqualTo(101);
    }

    @Test
    void a_watcher_of_the_same_filter_that_is_past_a_large_revision_does_not_wait_for_its_reading() {
        Client before = watch(KeyRange.all(), 2);
        Client past = watch(KeyRange.all(), 3);

        runSlices(2);

        assertThat(before.responses).isEmpty();
        assertThat(past.responses).containsExactly("1 through 3");
    }

    @Test
    void a_watcher_of_one_key_of_a_large_revision_does_not_wait_for_the_reading_of_all() {
        Client all = watch(KeyRange.all(), 2);
        Client one = watchKey(150);

        runSlices(2);

        assertThat(all.responses).isEmpty();
        assertThat(one.responses).containsExactly("1 through 3");
    }

    @Test
    void a_second_large_reading_does_not_displace_the_first_and_follows_it() {
        Client first = watch(KeyRange.all(), 2);
        Client second = watch(new KeyRange(bytes("k150"), bytes("l")), 2);

        runSlices(7);
        assertThat(first.responses).startsWith("100 through 2");
        assertThat(second.responses).isEmpty();

        runSlices(9);
        assertThat(second.responses).containsExactly("50 through 2");
    }

    @Test
    void the_reading_of_a_large_revision_ends_with_its_watcher() {
        stayBehindWithBatchOf(100);
        Client client = watch(KeyRange.all(), 2);
        runSlices(2);

        client.stream.close();
        runSlices(9);

        assertThat(scanCount).isEqualTo(2);
    }

    @Test
    void the_positions_of_a_revision_that_is_too_large_for_the_memory_are_shared() {
        reopenWith(new StoreConfig(80_000, 1_000, 0));
        List<Client> clients = List.of(watch(KeyRange.all(), 2), watch(KeyRange.all(), 2));

        runSlices(9);

        assertThat(clients)
                .allMatch(client -> client.responses.equals(List.of("100 positions through 2", "1 through 3")));
        assertThat(scanCount).isEqualTo(7);
        assertThat(readCount).as("only the value of revision 3").isOne();
    }

    /** Whether the first batch is read again after so many others. */
    private boolean isForgottenAfter(int batchCount) {
        stayBehindWithBatchOf(100);
        IntStream.rangeClosed(1, batchCount).forEach(number -> watchKey(100 + number));
        runSlices(batchCount);
        readCount = 0;
        Client late = watchKey(100);
        runSlices(1);
        assertThat(late.responses).containsExactly("1 through 3");
        return readCount > 0;
    }

    @ParameterizedTest
    @CsvSource({"31, false", "32, true"})
    void the_latest_32_batches_are_kept(int laterCount, boolean isForgotten) {
        assertThat(isForgottenAfter(laterCount)).isEqualTo(isForgotten);
    }

    @ParameterizedTest
    @CsvSource({"0, false", "1, true"})
    void the_kept_batches_take_at_most_an_eighth_of_a_response(int missingBytes, boolean isForgotten) {
        reopenWith(new StoreConfig(8 * (3 * EVENT_BYTES - missingBytes)));

        assertThat(isForgottenAfter(2)).isEqualTo(isForgotten);
    }

    @Test
    void a_forgotten_batch_leaves_its_memory_to_later_ones() {
        reopenWith(new StoreConfig(8 * 3 * EVENT_BYTES));
        IntStream.range(190, 200).forEach(this::stayBehindWithBatchOf);

        assertThat(isForgottenAfter(2)).isFalse();
    }

    @Test
    void no_batch_is_kept_once_all_watchers_have_caught_up() {
        watchKey(100);
        runSlices(1);

        watchKey(100);
        runSlices(1);

        assertThat(readCount).isEqualTo(2);
    }
}
