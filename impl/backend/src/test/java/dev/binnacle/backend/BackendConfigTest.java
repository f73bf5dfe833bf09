package dev.binnacle.backend;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class BackendConfigTest {
    @Test
    void the_memory_outside_the_heap_is_that_of_two_write_buffers_and_the_cache() {
        assertThat(new BackendConfig(0, 1, 0, 100, 7, 1).nativeSizeBytesMax()).isEqualTo(207);
    }

    @ParameterizedTest
    @CsvSource({
        "0, commitIntervalMs",
        "1, commitWritesMax",
        "2, flushIntervalMs",
        "3, writeBufferSizeBytesMax",
        "4, cacheSizeBytes",
        "5, stallTimeoutMs"
    })
    void a_value_below_its_minimum_is_refused_by_name(int position, String name) {
        int[] values = {0, 1, 0, 1, 1, 1};
        values[position]--;

        assertThatThrownBy(() -> new BackendConfig(values[0], values[1], values[2], values[3], values[4], values[5]))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContaining(name);
    }
}
