package dev.binnacle.backend;

import static dev.binnacle.backend.BackendFixtures.applyEntry;
import static dev.binnacle.backend.BackendFixtures.bytes;
import static dev.binnacle.backend.BackendFixtures.contentsAfter;
import static dev.binnacle.backend.BackendFixtures.contentsOf;
import static dev.binnacle.backend.BackendFixtures.record;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.binnacle.statemachine.storage.CopyStream;
import dev.binnacle.statemachine.storage.ReceivedSnapshot;
import dev.binnacle.statemachine.storage.SnapshotReceiver;
import dev.binnacle.store.MvccKeyValue;
import dev.binnacle.store.storage.StorageBackend.Table;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.LongStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What a member relies on in every {@link DurableBackend}. The test of an implementation extends this class. */
public abstract class DurableBackendContract {
    private static final String MEMBER = "member";

    private DurableBackend backend;
    private DurableBackend leader;

    protected DurableBackendContract() {}

    /** Opens the database on the disk of this name, which is empty at first and is kept until the test ends. */
    protected abstract DurableBackend open(String disk);

    /** Ends the open backend of this disk as a power loss does. */
    protected abstract void crash(String disk, DurableBackend running);

    /** Waits for a result of the backend; an implementation without threads does its pending work here. */
    protected <T> T await(CompletableFuture<T> result) {
        return result.join();
    }

    @BeforeEach
    final void openBoth() {
        backend = open(MEMBER);
        leader = open("leader");
    }

    @AfterEach
    final void closeBoth() {
        backend.close();
        leader.close();
    }

    private static void applyThrough(DurableBackend target, long lastIndex) {
        for (long index = target.appliedIndex() + 1; index <= lastIndex; index++) {
            applyEntry(target, index);
        }
    }

    private void crashAndOpen() {
        crash(MEMBER, backend);
        backend = open(MEMBER);
    }

    private byte[] snapshotOfLeader() throws IOException {
        try (CopyStream copy = await(leader.openSnapshot(bytes("members")))) {
            return copy.readAllBytes();
        }
    }

    private ReceivedSnapshot receive(byte[] snapshot) throws IOException {
        try (SnapshotReceiver receiver = backend.snapshotReceiver()) {
            int offset = 0;
            do {
                byte[] chunk = Arrays.copyOfRange(snapshot, offset, Math.min(snapshot.length, offset + 10_000));
                offset = Math.toIntExact(receiver.storeChunk(offset, chunk));
            } while (offset < snapshot.length);
            return receiver.finish();
        }
    }

    @Test
    final void an_empty_backend_has_applied_nothing() {
        assertThat(contentsOf(backend)).containsExactly("applied 0 in term 0");
        assertThat(backend.flushedIndex()).isZero();
    }

    @Test
    final void writes_are_visible_at_once_and_the_same_after_a_flush() {
        applyThrough(backend, 600);
        assertThat(contentsOf(backend)).isEqualTo(contentsAfter(600));

        assertThat(await(backend.flushAsync())).isEqualTo(600);

        assertThat(backend.flushedIndex()).isEqualTo(600);
        assertThat(contentsOf(backend)).isEqualTo(contentsAfter(600));
    }

    @Test
    final void a_visitor_may_read_and_may_stop() {
        applyThrough(backend, 4);
        await(backend.flushAsync());
        applyThrough(backend, 8);
        List<Long> seen = new ArrayList<>();

        backend.scan(4, 9, (main, sub, record) -> {
            assertThat(backend.read(8, 0)).isNotNull();
            assertThat(backend.read(1, 0)).isNotNull();
            seen.add(main);
            return main < 5;
        });

        assertThat(seen).containsExactly(4L, 5L);
    }

    @Test
    final void closing_keeps_all_entries_and_changes_under_a_repeated_index() {
        applyThrough(backend, 7);
        backend.put(Table.CLUSTER, bytes("id"), bytes("1"));
        backend.markApplied(7, 1);
        List<String> before = contentsOf(backend);

        backend.close();
        backend = open(MEMBER);

        assertThat(contentsOf(backend)).isEqualTo(before);
        assertThat(backend.flushedIndex()).isEqualTo(7);
    }

    @Test
    final void a_crash_leaves_whole_entries_and_every_flushed_one() {
        for (long flushed = 300; flushed <= 900; flushed += 300) {
            applyThrough(backend, flushed);
            await(backend.flushAsync());
            applyThrough(backend, flushed + 50);

            crashAndOpen();

            assertThat(backend.appliedIndex()).isBetween(flushed, flushed + 50);
            assertThat(contentsOf(backend)).isEqualTo(contentsAfter(backend.appliedIndex()));
        }
    }

    @ParameterizedTest
    @CsvSource({"2000, 1000", "3, 300000"})
    final void a_crash_leaves_nothing_of_an_entry_that_has_not_ended_however_large_it_is(
            int recordCount, int valueSizeBytes) {
        applyThrough(backend, 10);
        for (int sub = 0; sub < recordCount; sub++) {
            backend.append(11, sub, record(11, sub, valueSizeBytes));
        }
        backend.put(Table.META, bytes("at"), bytes("too far"));
        await(backend.flushAsync());

        crashAndOpen();

        assertThat(contentsOf(backend)).isEqualTo(contentsAfter(10));
        applyThrough(backend, 11);
        assertThat(contentsOf(backend)).isEqualTo(contentsAfter(11));
    }

    @Test
    final void a_snapshot_has_the_entries_before_its_request_and_can_be_read_again() throws IOException {
        applyThrough(leader, 100);
        CompletableFuture<CopyStream> opened = leader.openSnapshot(bytes("members"));
        applyThrough(leader, 700);

        try (CopyStream copy = await(opened)) {
            byte[] first = copy.readAllBytes();
            await(leader.flushAsync());
            copy.rewind();

            assertThat(copy.appliedPosition().index()).isEqualTo(100);
            assertThat(copy.readAllBytes()).isEqualTo(first);
            assertThat(receive(first).applied()).isEqualTo(copy.appliedPosition());
        }
    }

    @Test
    final void a_snapshot_replaces_the_database_durably_while_the_old_one_stays_readable() throws IOException {
        applyThrough(backend, 5);
        applyThrough(leader, 600);
        DurableBackend old = backend;

        backend = old.replaceWith(receive(snapshotOfLeader()));

        assertThat(contentsOf(old)).isEqualTo(contentsAfter(5));
        old.close();
        assertThat(contentsOf(backend)).isEqualTo(contentsAfter(600));
        assertThat(backend.flushedIndex()).isEqualTo(600);
        crashAndOpen();
        assertThat(contentsOf(backend)).isEqualTo(contentsAfter(600));
    }

    @Test
    final void a_reader_that_still_has_the_replaced_backend_goes_on_after_that_is_closed() throws IOException {
        applyThrough(backend, 5);
        await(backend.flushAsync());
        applyThrough(leader, 10);
        DurableBackend old = backend;

        backend = old.replaceWith(receive(snapshotOfLeader()));
        old.close();

        assertThat(old.read(3, 0)).isNotNull();
        assertThat(old.readMany(new long[] {3}, new int[1])).doesNotContainNull();
        assertThat(old.get(Table.META, bytes("at"))).isNotNull();
        assertThat(BackendFixtures.records(old, 1, 5)).isEqualTo(BackendFixtures.records(leader, 1, 5));
    }

    @Test
    final void a_crash_before_the_replacement_leaves_the_old_database() throws IOException {
        applyThrough(backend, 5);
        await(backend.flushAsync());
        applyThrough(leader, 100);
        receive(snapshotOfLeader());

        crashAndOpen();

        assertThat(contentsOf(backend)).isEqualTo(contentsAfter(5));
    }

    @Test
    final void a_chunk_after_a_gap_is_ignored_and_the_first_chunk_starts_again() throws IOException {
        applyThrough(leader, 100);
        byte[] whole = snapshotOfLeader();
        try (SnapshotReceiver receiver = backend.snapshotReceiver()) {
            receiver.storeChunk(0, Arrays.copyOf(whole, 1000));

            assertThat(receiver.header()).isEqualTo(bytes("members"));
            assertThat(receiver.storeChunk(1001, new byte[10])).isEqualTo(1000);
            assertThat(receiver.storeChunk(0, whole)).isEqualTo(whole.length);
            assertThat(receiver.finish().applied().index()).isEqualTo(100);
        }
    }

    @Test
    final void a_truncated_or_changed_snapshot_is_refused() throws IOException {
        applyThrough(leader, 20);
        byte[] whole = snapshotOfLeader();
        byte[] changed = whole.clone();
        changed[whole.length / 2] ^= 0x10;

        assertThatThrownBy(() -> receive(changed)).isInstanceOf(IOException.class);
        assertThatThrownBy(() -> receive(Arrays.copyOf(whole, whole.length - 1)))
                .isInstanceOf(IOException.class);
    }

    @Test
    final void records_that_are_read_together_are_those_that_are_read_singly() {
        applyThrough(backend, 600);
        await(backend.flushAsync());
        applyThrough(backend, 610); // appends and removals that are not committed
        long[] mains = LongStream.range(0, 620).map(each -> each * 7 % 620).toArray();
        int[] subs = new int[mains.length];

        assertThat(backend.readMany(mains, subs))
                .usingRecursiveComparison()
                .withEqualsForType(Arrays::equals, byte[].class) // the default visits each byte by reflection
                .isEqualTo(LongStream.of(mains)
                        .mapToObj(main -> backend.read(main, 0))
                        .toArray(MvccKeyValue[]::new));
    }

    @Test
    final void the_removal_of_a_record_that_does_not_exist_yet_has_no_effect() {
        backend.remove(1, 0);
        applyThrough(backend, 1);
        assertThat(contentsOf(backend)).isEqualTo(contentsAfter(1));

        await(backend.flushAsync());
        crashAndOpen();

        assertThat(contentsOf(backend)).isEqualTo(contentsAfter(1));
    }

    @Test
    final void removed_records_no_longer_count_as_used_and_defragmentation_keeps_the_rest() {
        applyThrough(backend, 400);
        await(backend.flushAsync());
        long usedBefore = backend.size().usedBytes();
        for (int main = 1; main <= 360; main++) {
            for (int sub = 0; sub < 4; sub++) {
                backend.remove(main, sub);
            }
        }
        backend.markApplied(400, 1);
        List<String> contents = contentsOf(backend);
        await(backend.flushAsync());

        await(backend.defragment());

        assertThat(backend.size().usedBytes()).isLessThan(usedBefore / 5);
        assertThat(contentsOf(backend)).isEqualTo(contents);
    }
}
