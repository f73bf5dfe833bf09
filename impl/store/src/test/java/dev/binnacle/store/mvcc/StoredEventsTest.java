package dev.binnacle.store.mvcc;

import static dev.binnacle.store.TestCommands.bytes;
import static dev.binnacle.store.TestCommands.delete;
import static dev.binnacle.store.TestCommands.put;
import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.binnacle.store.CompactedException;
import dev.binnacle.store.KeyRange;
import dev.binnacle.store.command.Command;
import dev.binnacle.store.command.TxnOp;
import dev.binnacle.store.mvcc.StoredEvents.FirstEvent;
import dev.binnacle.store.storage.MemoryBackend;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The work that it takes to find events. {@link StoredEventsProperties} checks which are found. */
class StoredEventsTest {
    private static final EventFilter ALL = new EventFilter(KeyRange.all(), true, true, false);
    private static final EventFilter DELETES = new EventFilter(KeyRange.all(), false, true, false);

    private final KeySpace store = KeySpace.open(new MemoryBackend(), StoreConfig.DEFAULT);

    private void apply(Command... commands) {
        Stream.of(commands).forEach(command -> store.apply(store.appliedIndex() + 1, 1, command));
    }

    private static Command together(TxnOp... operations) {
        return new TxnOp.Txn(List.of(), List.of(operations), List.of());
    }

    private static Command putKeys(int count) {
        return together(
                IntStream.range(0, count).mapToObj(i -> put("k" + i, "")).toArray(TxnOp[]::new));
    }

    private StoredEvents eventsFrom(long from, EventFilter filter) {
        return store.view().events(filter, from, store.view().revision(), Long.MAX_VALUE);
    }

    @Test
    void a_large_revision_is_read_in_calls_of_twice_the_records_and_is_complete_only_as_a_whole() {
        apply(putKeys(10), put("later", ""));
        StoredEvents events = eventsFrom(2, ALL);

        assertThat(events.collect(2)).as("three keys and four records").isEqualTo(7);
        assertThat(events.collect(2)).isEqualTo(4);
        assertThat(events.isComplete()).isFalse();
        assertThat(events.through()).isEqualTo(2);
        assertThat(events.collect(2)).isEqualTo(2);

        assertThat(events.isComplete()).isTrue();
        assertThat(events.through()).isEqualTo(2);
        assertThat(events.changes().size()).isEqualTo(10);
    }

    @ParameterizedTest
    @CsvSource({"4, true", "5, false"})
    void the_index_serves_a_watch_unless_more_of_its_keys_have_changed_than_a_call_may_visit(
            int keyCount, boolean isComplete) {
        apply(putKeys(9));
        KeyRange keys = new KeyRange(bytes("k0"), bytes("k" + keyCount));
        StoredEvents events = eventsFrom(2, new EventFilter(keys, true, true, false));

        events.collect(4);

        assertThat(events.isComplete()).isEqualTo(isComplete);
    }

    @Test
    void the_changes_of_other_keys_cost_nothing() {
        apply(put("own", ""), putKeys(50), put("own", ""), putKeys(50));
        StoredEvents events = eventsFrom(2, new EventFilter(KeyRange.single(bytes("own")), true, true, false));

        assertThat(events.collect(9)).as("one key and its two changes").isEqualTo(3);
        assertThat(events.through()).isEqualTo(5);
    }

    @Test
    void previous_states_take_memory_of_their_own() {
        apply(putKeys(3));
        StoredEvents plain = eventsFrom(2, ALL);
        StoredEvents withPrevious = eventsFrom(2, new EventFilter(KeyRange.all(), true, true, true));

        plain.collect(9);
        withPrevious.collect(9);

        assertThat(plain.previous()).isNull();
        assertThat(plain.heapBytes()).isEqualTo(plain.changes().heapBytes());
        assertThat(withPrevious.heapBytes())
                .isEqualTo(plain.heapBytes()
                        + requireNonNull(withPrevious.previous()).heapBytes());
    }

    @Test
    void a_search_visits_no_change_from_the_revision_of_an_event_that_it_has_found() {
        apply(put("a", ""), together(delete("a"), put("b", "")), put("b", ""), delete("b"));

        assertThat(eventsFrom(3, DELETES).findFirst(2)).isEqualTo(new FirstEvent(3, 2));
    }

    @Test
    void a_search_counts_the_unwanted_changes_before_the_event_and_gives_up_after_too_many() {
        apply(put("a", ""), put("a", ""), put("a", ""), delete("a"));

        assertThat(eventsFrom(2, DELETES).findFirst(4)).isEqualTo(new FirstEvent(5, 4));
        assertThat(eventsFrom(2, DELETES).findFirst(3)).isEqualTo(new FirstEvent(2, 4));
    }

    @Test
    void a_search_skips_nothing_from_a_compacted_revision() {
        apply(put("a", ""), put("a", ""), delete("a"), new Command.Compact(3));

        assertThat(eventsFrom(2, DELETES).findFirst(9)).isEqualTo(new FirstEvent(2, 0));
        assertThat(eventsFrom(3, DELETES).findFirst(9).revisionMin()).isEqualTo(4);
    }

    @Test
    void a_compaction_between_two_calls_ends_the_reading() {
        apply(putKeys(10), put("later", ""));
        StoredEvents events = eventsFrom(2, ALL);
        events.collect(2);

        apply(new Command.Compact(3));

        assertThatThrownBy(() -> events.collect(2)).isInstanceOf(CompactedException.class);
    }
}
