package dev.binnacle.backend.bolt;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.ByteBuffer;
import org.junit.jupiter.api.Test;

class BoltFormatTest {
    /** Our reader would accept any checksum that our writer computes, but etcd would not. */
    @Test
    void the_checksum_is_the_fnv_1a_hash_of_56_bytes() {
        ByteBuffer page = ByteBuffer.allocate(100);
        while (page.hasRemaining()) {
            page.put((byte) page.position());
        }

        assertThat(BoltFormat.checksum(page, 16)).isEqualTo(0x24b25bdc773fb2edL);
    }
}
