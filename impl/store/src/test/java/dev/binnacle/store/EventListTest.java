package dev.binnacle.store;

import static dev.binnacle.store.TestCommands.bytes;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class EventListTest {
    private static final int MIB = 1 << 20;

    private final List<Integer> readSubs = new ArrayList<>();
    private final EventList events = new EventList(5, sub -> {
        readSubs.add(sub);
        return withValue(7);
    });

    private static MvccKeyValue withValue(int sizeBytes) {
        return new MvccKeyValue(bytes("k"), 2, 5, 2, new byte[sizeBytes], 0);
    }

    @Test
    void values_from_the_store_are_held_up_to_a_mebibyte_and_read_again_beyond_it() {
        events.addPut(withValue(MIB), true);
        events.addPut(withValue(1), true);
        events.addPut(withValue(3), false);

        assertThat(events.stream().map(event -> event.kv().value().length).toList())
                .containsExactly(MIB, 7, 3);
        assertThat(readSubs).containsExactly(1);
        assertThat(new ApplyResult(new StoreResponse(5, new Result.Done()), events).copiedBytes())
                .isEqualTo(MIB + 1);
    }

    @Test
    void a_delete_has_only_its_key_and_revision() {
        events.addDelete(bytes("k"));

        assertThat(ValueFormatter.of(events.get(0)))
                .isEqualTo(ValueFormatter.of(new Event(true, new MvccKeyValue(bytes("k"), 0, 5, 0, bytes(""), 0))));
    }

    @Test
    void only_the_first_put_of_a_key_creates_it() {
        MvccKeyValue first = new MvccKeyValue(bytes("k"), 5, 5, 1, bytes(""), 0);

        assertThat(List.of(new Event(false, first), new Event(false, withValue(0)), new Event(true, first)))
                .extracting(Event::isCreate)
                .containsExactly(true, false, false);
    }
}
