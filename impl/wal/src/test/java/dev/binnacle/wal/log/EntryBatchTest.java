package dev.binnacle.wal.log;

import static org.assertj.core.api.Assertions.assertThat;

import dev.binnacle.raft.Entry;
import dev.binnacle.raft.EntryKind;
import java.util.List;
import org.junit.jupiter.api.Test;

class EntryBatchTest {
    @Test
    void a_batch_copies_its_entries() {
        List<Entry> entries = List.of(
                new Entry(5, 2, EntryKind.NOOP, new byte[0]), new Entry(6, 3, EntryKind.COMMAND, new byte[] {1, 2}));

        assertThat(EntryBatch.of(entries).toList()).usingRecursiveComparison().isEqualTo(entries);
        assertThat(EntryBatch.of(entries).isEmpty()).isFalse();
        assertThat(EntryBatch.of(List.of()).isEmpty()).isTrue();
    }
}
