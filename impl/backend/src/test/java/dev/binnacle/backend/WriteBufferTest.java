package dev.binnacle.backend;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class WriteBufferTest {
    @Test
    void a_committed_write_does_not_keep_later_ones_alive() {
        WriteBuffer buffer = new WriteBuffer(StoredState.EMPTY);
        EntryBoundary first = buffer.endEntry(1, 1);
        EntryBoundary second = buffer.endEntry(2, 1);
        EntryBoundary third = buffer.endEntry(3, 1);

        buffer.evict(second);

        assertThat(first.next).isNull();
        assertThat(second.next).isSameAs(third);
    }
}
