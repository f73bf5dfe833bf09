package dev.binnacle.backup.read;

import static dev.binnacle.backup.format.TestTimeline.leaseAt;
import static dev.binnacle.backup.format.TestTimeline.recordOf;
import static org.assertj.core.api.Assertions.assertThat;

import dev.binnacle.backup.format.TableChange;
import dev.binnacle.store.MvccKeyValue;
import dev.binnacle.store.storage.MemoryBackend;
import dev.binnacle.store.storage.StorageBackend.Table;
import org.junit.jupiter.api.Test;

class StateBuilderTest {
    private final MemoryBackend database = new MemoryBackend();
    private final StateBuilder builder = new StateBuilder(database);

    @Test
    void records_are_stored_and_counted_and_entries_of_tables_are_put_and_deleted() {
        MvccKeyValue record = recordOf(2);
        TableChange kept = leaseAt(3, 2);
        TableChange revoked = leaseAt(4, 2);

        builder.onRecord(1, record);
        builder.onTableChange(kept);
        builder.onTableChange(revoked);
        builder.onTableChange(new TableChange(5, 2, Table.LEASE, revoked.key(), null));

        assertThat(database.read(2, 1)).isSameAs(record);
        assertThat(database.get(Table.LEASE, kept.key())).isEqualTo(kept.value());
        assertThat(database.get(Table.LEASE, revoked.key())).isNull();
        assertThat(builder.recordCount()).isOne();
    }

    @Test
    void every_thousand_writes_are_committed_so_that_no_batch_grows_with_the_store() {
        builder.onTableChange(leaseAt(1, 1));
        for (long revision = 2; revision <= 1_999; revision++) {
            builder.onRecord(0, recordOf(revision));
        }

        database.crash(0);

        assertThat(database.read(1_000, 0)).isNotNull();
        assertThat(database.read(1_001, 0)).isNull();
    }
}
