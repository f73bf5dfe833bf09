package dev.binnacle.wal.log;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class WalConfigTest {
    @ParameterizedTest
    @CsvSource({
        "1, 32768, 'blockBytes must be a power of two and at least 65536, not 32768'",
        "1, 65537, 'blockBytes must be a power of two and at least 65536, not 65537'",
        "0, 65536, 'segmentBytes must be positive, not 0'"
    })
    void invalid_sizes_are_refused(long segmentBytes, int blockBytes, String message) {
        assertThatThrownBy(
                        () -> new WalConfig(MemoryStorage.DIRECTORY, MemoryStorage.IDENTITY, segmentBytes, blockBytes))
                .hasMessage(message);
    }

    @Test
    void steps_and_payloads_are_parts_of_a_block() {
        WalConfig config = WalConfig.of(MemoryStorage.DIRECTORY, MemoryStorage.IDENTITY);

        assertThat(config.preallocationBytes()).isEqualTo(256 << 10);
        assertThat(config.payloadBytesMax()).isEqualTo((2 << 20) - 1024);
    }
}
