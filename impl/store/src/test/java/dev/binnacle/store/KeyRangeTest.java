package dev.binnacle.store;

import static dev.binnacle.store.TestCommands.bytes;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

class KeyRangeTest {
    private static final List<String> KEYS = List.of("\0", "a", "b", "b\0", "c", "\u00ff");

    private static List<String> keysIn(String key, String end) {
        KeyRange range = new KeyRange(bytes(key), bytes(end));
        return KEYS.stream().filter(each -> range.contains(bytes(each))).toList();
    }

    @Test
    void a_range_has_its_key_and_not_its_end() {
        assertThat(keysIn("b", "c")).containsExactly("b", "b\0");
        assertThat(keysIn("b", "b")).isEmpty();
        assertThat(keysIn("b", "a")).isEmpty();
    }

    @Test
    void a_range_without_an_end_is_one_key() {
        assertThat(keysIn("b", "")).containsExactly("b");
        assertThat(KeyRange.single(bytes("b")).endsAfter(bytes("b"))).isTrue();
        assertThat(KeyRange.single(bytes("b")).endsAfter(bytes("b\0"))).isFalse();
    }

    @Test
    void only_a_single_zero_byte_is_an_open_end() {
        assertThat(keysIn("c", "\0")).containsExactly("c", "\u00ff");
        assertThat(keysIn("\0", "\0\0")).containsExactly("\0");
        assertThat(KEYS).allMatch(key -> KeyRange.all().contains(bytes(key)));
    }
}
