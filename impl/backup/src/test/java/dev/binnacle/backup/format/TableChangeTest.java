package dev.binnacle.backup.format;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import dev.binnacle.store.storage.EtcdRecordCodec;
import dev.binnacle.store.storage.StorageBackend.Table;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class TableChangeTest {
    @ParameterizedTest
    @CsvSource({
        "META, scheduledCompactRev, true, true",
        "META, finishedCompactRev, true, false",
        "META, consistent_index, false, false",
        "LEASE, a, true, true",
        "AUTH_ROLES, a, true, true",
        "MEMBERS, scheduledCompactRev, false, false"
    })
    void a_backup_has_nothing_of_members_and_its_changes_lack_the_end_of_a_compaction(
            Table table, String key, boolean isInBase, boolean isInChanges) {
        assertThat(TableChange.isInBase(table, key.getBytes(UTF_8))).isEqualTo(isInBase);
        assertThat(TableChange.isInChanges(table, key.getBytes(UTF_8))).isEqualTo(isInChanges);
    }

    @Test
    void a_compaction_is_an_entry_of_changes_with_its_revision() {
        TableChange change = TableChange.ofCompaction(9, 8, 5);

        assertThat(TableChange.isInChanges(change.table(), change.key())).isTrue();
        assertThat(EtcdRecordCodec.mainRevision(requireNonNull(change.value()))).isEqualTo(5);
    }

    @Test
    void the_size_is_that_of_the_key_and_the_value() {
        assertThat(new TableChange(1, 1, Table.LEASE, new byte[2], new byte[3]).sizeBytes())
                .isEqualTo(5);
        assertThat(new TableChange(1, 1, Table.LEASE, new byte[2], null).sizeBytes())
                .isEqualTo(2);
    }
}
