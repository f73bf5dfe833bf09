package dev.binnacle.store;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The first letter of an element names its owner. */
class TurnsTest {
    private final Turns<String> turns = new Turns<>();

    private void add(String... elements) {
        Stream.of(elements).forEach(element -> turns.add(element.charAt(0), element));
    }

    private List<String> takeAll() {
        List<String> taken = new ArrayList<>();
        while (!turns.isEmpty()) {
            String element = turns.first();
            assertThat(taken).doesNotContain(element);
            turns.remove(element.charAt(0), element);
            taken.add(element);
        }
        return taken;
    }

    @Test
    void an_owner_with_many_elements_delays_another_by_only_one_of_them() {
        add("a1", "a2", "a3", "b1", "c1", "b2");

        assertThat(takeAll()).containsExactly("a1", "b1", "c1", "a2", "b2", "a3");
    }

    @Test
    void an_element_that_already_waits_keeps_its_place_and_counts_once() {
        add("a1", "a2", "b1", "a1");

        assertThat(takeAll()).containsExactly("a1", "b1", "a2");
    }

    @Test
    void the_removal_of_an_element_that_does_not_wait_ends_no_turn() {
        add("a1", "b1");

        turns.remove('a', "a2");
        turns.remove('c', "a1");

        assertThat(takeAll()).containsExactly("a1", "b1");
    }

    @Test
    void the_first_element_of_each_owner_comes_in_its_turn() {
        add("a1", "b1", "a2", "b2", "c1");
        turns.remove('a', "a1");

        assertThat(turns.firstOfEach()).containsExactly("b1", "c1", "a2");
    }

    @ParameterizedTest
    @CsvSource({"79, true, true", "80, false, true", "89, false, true", "90, false, false"})
    void an_owner_may_have_eight_times_what_remains_free(int count, boolean hasRoom, boolean otherHasRoom) {
        IntStream.range(0, count).forEach(number -> add("a" + number));

        assertThat(turns.hasRoom('a', 90)).isEqualTo(hasRoom);
        assertThat(turns.hasRoom('b', 90)).isEqualTo(otherHasRoom);
    }
}
