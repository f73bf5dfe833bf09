package dev.binnacle.store.mvcc;

import static dev.binnacle.store.TestCommands.bytes;
import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import dev.binnacle.store.AlsoWithTinySizes;
import dev.binnacle.store.KeyRange;
import dev.binnacle.store.MvccKeyValue;
import dev.binnacle.store.StoredKeys;
import dev.binnacle.store.TestCommands;
import dev.binnacle.store.ValueFormatter;
import dev.binnacle.store.command.TxnOp;
import dev.binnacle.store.storage.MemoryBackend;
import dev.binnacle.store.storage.RecordHead;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.IntStream;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.lifecycle.AddLifecycleHook;
import org.jspecify.annotations.Nullable;

/** {@link StoredEvents} against a list of all changes. Small limits make it scan, and large ones merge. */
class StoredEventsProperties {
    private static final List<String> KEYS = List.of("a", "b", "c", "d", "e", "f");
    private static final List<KeyRange> RANGES =
            List.of(KeyRange.all(), KeyRange.single(bytes("c")), new KeyRange(bytes("b"), bytes("f")));

    /** @param state after the change; a tombstone has only its key and its revision */
    private record Change(MvccKeyValue state, @Nullable MvccKeyValue previous) {
        long revision() {
            return state.modRevision();
        }

        boolean isDelete() {
            return state.version() == 0;
        }
    }

    /** A store with a random history, and a random watch of a part of it. */
    private static final class Watch {
        final KeySpace store = KeySpace.open(new MemoryBackend(), StoreConfig.DEFAULT);
        final List<Change> changes = new ArrayList<>();
        final Map<String, MvccKeyValue> states = new HashMap<>();
        final EventFilter filter;
        final long from;
        final long through;

        Watch(Random random) {
            int revisionCount = 1 + random.nextInt(12);
            for (long revision = 2; revision < 2 + revisionCount; revision++) {
                writeSomeKeys(revision, random);
            }
            int kinds = random.nextInt(4);
            filter = new EventFilter(
                    RANGES.get(random.nextInt(RANGES.size())), kinds != 0, kinds != 1, random.nextBoolean());
            from = 2L + random.nextInt(revisionCount);
            through = random.nextLong(from, 2L + revisionCount);
        }

        private void writeSomeKeys(long revision, Random random) {
            List<String> keys = new ArrayList<>(KEYS);
            Collections.shuffle(keys, random);
            List<TxnOp> operations = new ArrayList<>();
            for (String key : keys.subList(0, 1 + random.nextInt(KEYS.size()))) {
                boolean deletes = states.containsKey(key) && random.nextInt(3) == 0;
                operations.add(deletes ? delete(key, revision) : put(key, "v".repeat(random.nextInt(9)), revision));
            }
            store.apply(revision, 1, new TxnOp.Txn(List.of(), operations, List.of()));
        }

        private TxnOp delete(String key, long revision) {
            changes.add(new Change(new MvccKeyValue(bytes(key), 0, revision, 0, bytes(""), 0), states.remove(key)));
            return TestCommands.delete(key);
        }

        private TxnOp put(String key, String value, long revision) {
            MvccKeyValue old = states.get(key);
            long created = old == null ? revision : old.createRevision();
            long version = old == null ? 1 : old.version() + 1;
            var state = new MvccKeyValue(bytes(key), created, revision, version, bytes(value), 0);
            changes.add(new Change(state, states.put(key, state)));
            return TestCommands.put(key, value);
        }

        List<Change> expected(long first, long last) {
            return changes.stream()
                    .filter(change -> first <= change.revision() && change.revision() <= last)
                    .filter(change -> filter.keys().contains(change.state.key()))
                    .filter(change -> change.isDelete() ? filter.wantsDeletes() : filter.wantsPuts())
                    .map(change -> filter.wantsPrevious() ? change : new Change(change.state, null))
                    .toList();
        }

        StoredEvents collect(long first, long sizeBytesMax, int recordsMax) {
            StoredEvents events = store.view().events(filter, first, through, sizeBytesMax);
            for (int callCount = 0; !events.isComplete(); callCount++) {
                assertThat(callCount).as("calls").isLessThanOrEqualTo(changes.size());
                events.collect(recordsMax);
            }
            return events;
        }
    }

    private static int sizeOf(@Nullable MvccKeyValue state) {
        return state == null ? 0 : RecordHead.of(state).messageSizeBytes();
    }

    private static long sizeOf(List<Change> changes) {
        return changes.stream()
                .mapToLong(
                        change -> (long) StoredEvents.OVERHEAD_BYTES + sizeOf(change.state) + sizeOf(change.previous))
                .sum();
    }

    private static @Nullable MvccKeyValue stateAt(@Nullable StoredKeys rows, int row) {
        if (rows == null || rows.messageSizeBytes(row) == 0) {
            return null;
        }
        MvccKeyValue record = rows.read(row, row + 1).get(0);
        return rows.isTombstone(row)
                ? new MvccKeyValue(record.key(), 0, rows.modRevision(row), 0, bytes(""), 0)
                : record;
    }

    private static List<Change> changesOf(StoredEvents events) {
        return IntStream.range(0, events.changes().size())
                .mapToObj(row ->
                        new Change(requireNonNull(stateAt(events.changes(), row)), stateAt(events.previous(), row)))
                .toList();
    }

    @Property(tries = 200)
    @AddLifecycleHook(AlsoWithTinySizes.class)
    void each_response_has_exactly_the_events_of_its_revisions_and_knows_their_size(@ForAll long seed) {
        Random random = new Random(seed);
        Watch watch = new Watch(random);

        for (long next = watch.from; next <= watch.through; ) {
            StoredEvents events = watch.collect(next, 1L + random.nextInt(5_000), 1 << random.nextInt(5));

            List<Change> expected = watch.expected(next, events.through());
            assertThat(events.through()).isBetween(next, watch.through);
            assertThat(ValueFormatter.of(changesOf(events))).isEqualTo(ValueFormatter.of(expected));
            assertThat(events.sizeBytes()).isEqualTo(sizeOf(expected));
            next = events.through() + 1;
        }
    }

    @Property(tries = 100)
    void a_full_response_ends_just_before_the_next_revision_with_an_event(@ForAll long seed) {
        Random random = new Random(seed);
        Watch watch = new Watch(random);
        long fullAt = random.nextLong(watch.from, watch.through + 1);
        long sizeBytesMax = Math.max(1, sizeOf(watch.expected(watch.from, fullAt)) + random.nextInt(2));

        StoredEvents events = watch.collect(watch.from, sizeBytesMax, 1_000);

        long firstLeftOut = watch.expected(watch.from, watch.through).stream()
                .mapToLong(Change::revision)
                .filter(revision -> sizeOf(watch.expected(watch.from, revision - 1)) >= sizeBytesMax)
                .findFirst()
                .orElse(watch.through + 1);
        assertThat(events.through()).isEqualTo(firstLeftOut - 1);
    }

    @Property(tries = 200)
    @AddLifecycleHook(AlsoWithTinySizes.class)
    void a_search_finds_the_first_event_or_gives_up_at_one_visit_too_many(@ForAll long seed) {
        Watch watch = new Watch(new Random(seed));
        StoredEvents events = watch.store.view().events(watch.filter, watch.from, watch.through, 1);
        List<Change> expected = watch.expected(watch.from, watch.through);

        StoredEvents.FirstEvent first = events.findFirst(Integer.MAX_VALUE);

        assertThat(first.revisionMin())
                .isEqualTo(
                        expected.isEmpty() ? watch.through + 1 : expected.get(0).revision());
        assertThat(events.findFirst(first.visitCount())).isEqualTo(first);
        for (int visitCountMax = 0; visitCountMax < first.visitCount(); visitCountMax++) {
            assertThat(events.findFirst(visitCountMax))
                    .isEqualTo(new StoredEvents.FirstEvent(watch.from, visitCountMax + 1));
        }
    }
}
