package dev.binnacle.replication.consensus.agent;

import static org.assertj.core.api.Assertions.assertThat;

import dev.binnacle.raft.Entry;
import dev.binnacle.raft.EntryKind;
import java.util.List;
import org.junit.jupiter.api.Test;

class UnappliedEntriesTest {
    private final UnappliedEntries unapplied = new UnappliedEntries(2_500);

    private static Entry entry(long index) {
        return new Entry(index, 1, EntryKind.COMMAND, new byte[1_000]);
    }

    @Test
    void a_state_machine_that_lags_by_too_many_bytes_is_full_until_it_has_applied_some() {
        unapplied.add(List.of(entry(1), entry(2)));
        assertThat(unapplied.isFull()).isFalse();

        unapplied.add(List.of(entry(3)));
        assertThat(unapplied.isFull()).isTrue();
        unapplied.removeThrough(1);
        assertThat(unapplied.isFull()).as("part of a batch").isTrue();
        unapplied.removeThrough(2);
        assertThat(unapplied.isFull()).isFalse();
    }
}
