package dev.binnacle.backup.journal;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.binnacle.backup.format.EffectVisitor;
import dev.binnacle.backup.format.Point;
import dev.binnacle.backup.format.StateHash;
import dev.binnacle.backup.format.TableChange;
import dev.binnacle.statemachine.storage.DatabaseDamagedException;
import dev.binnacle.store.KeyRange;
import dev.binnacle.store.MvccKeyValue;
import dev.binnacle.store.command.Command;
import dev.binnacle.store.command.RangeQuery;
import dev.binnacle.store.command.TxnOp;
import dev.binnacle.store.mvcc.KeySpace;
import dev.binnacle.store.mvcc.StoreConfig;
import dev.binnacle.store.storage.MemoryBackend;
import dev.binnacle.store.storage.StorageBackend.Table;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class JournaledBackendTest {
    private static final Point EMPTY = new Point(0, 1, 0);

    private final MemoryBackend database = new MemoryBackend();
    private final ChangeJournal journal = new ChangeJournal(1 << 20);
    private KeySpace store = open();

    private KeySpace open() {
        return JournaledBackend.openKeySpace(database, journal, StoreConfig.DEFAULT);
    }

    private void apply(Command... commands) {
        for (Command command : commands) {
            store.apply(store.appliedIndex() + 1, 3, command);
        }
    }

    private static Command put(String key) {
        return new TxnOp.Put(key.getBytes(UTF_8), new byte[1], 0, false, false, false);
    }

    private static Command grant(long leaseId) {
        return new Command.LeaseGrant(leaseId, 60);
    }

    private Point now() {
        return new Point(store.appliedIndex(), store.view().revision(), 0);
    }

    private List<String> effectsAfter(Point from) throws IOException {
        List<String> effects = new ArrayList<>();
        EffectVisitor visitor = new EffectVisitor() {
            @Override
            public void onRecord(int sub, MvccKeyValue record) {
                effects.add("record " + record.modRevision());
            }

            @Override
            public void onTableChange(TableChange change) {
                effects.add((change.value() == null ? "delete " : "put ")
                        + change.table().bucket() + " " + change.index() + "/" + change.revision());
            }
        };
        journal.add(now(), 0);
        journal.copy(from, Long.MAX_VALUE, (point, atMs) -> point, visitor, () -> false);
        return effects;
    }

    private int storedEntryCount() {
        List<byte[]> keys = new ArrayList<>();
        database.forEach(Table.BACKUP_JOURNAL, (key, value) -> keys.add(key));
        return (int) keys.stream().filter(key -> key.length == Long.BYTES).count();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void changes_of_tables_have_their_entry_and_outlive_a_restart(boolean isRestarted) throws IOException {
        apply(put("a"), grant(5), new Command.SetClusterVersion("3.6.0"), new Command.LeaseRevoke(5));

        if (isRestarted) {
            store = open();
        }

        apply(grant(6));
        assertThat(effectsAfter(EMPTY))
                .containsExactly("record 2", "put lease 2/2", "delete lease 4/2", "put lease 5/2");
        assertThat(storedEntryCount()).isEqualTo(3);
    }

    @Test
    void the_key_space_has_all_that_the_database_has_after_a_restart() {
        apply(put("a"), put("b"), put("a"), grant(5), grant(6), new Command.LeaseRevoke(5), new Command.Compact(4));
        StateHash before = StateHash.of(store.view(), 0).orElseThrow();

        store = open();

        assertThat(StateHash.of(store.view(), 0)).contains(before);
        assertThat(StateHash.of(KeySpace.open(database, StoreConfig.DEFAULT).view(), 0))
                .contains(before);
        assertThat(store.appliedTerm()).isEqualTo(3);
        RangeQuery all = new RangeQuery(
                KeyRange.all(),
                0,
                0,
                RangeQuery.Sort.BY_KEY,
                RangeQuery.RevisionBounds.NONE,
                RangeQuery.Projection.FULL);
        assertThat(store.view().range(all))
                .usingRecursiveComparison()
                .isEqualTo(KeySpace.open(database, StoreConfig.DEFAULT).view().range(all));
    }

    @Test
    void compacted_records_are_kept_in_memory_only_if_they_are_not_shipped() throws IOException {
        apply(put("a"), put("a"));
        Point shipped = now();
        journal.release(shipped);
        apply(put("a"), put("a"), new Command.Compact(5));

        store.compactStep(100);

        assertThat(database.read(4, 0)).isNull();
        assertThat(journal.firstRecordOf(2)).isNull();
        assertThat(effectsAfter(shipped)).containsExactly("record 4", "record 5", "put meta 5/5");
    }

    @Test
    void after_a_restart_it_lacks_what_was_compacted_or_released_or_applied_without_it() {
        KeySpace plain = KeySpace.open(database, StoreConfig.DEFAULT);
        plain.apply(1, 1, put("a"));
        store = open();
        assertThat(journal.hasChangesAfter(EMPTY)).isFalse();
        assertThat(journal.hasChangesAfter(now())).isTrue();

        apply(grant(5), grant(6));
        journal.release(new Point(2, 2, 0));
        apply(put("a"), new Command.Compact(3));
        store = open();

        assertThat(journal.hasChangesAfter(new Point(1, 3, 0))).isFalse();
        assertThat(journal.hasChangesAfter(new Point(2, 2, 0))).isFalse();
        assertThat(journal.hasChangesAfter(new Point(2, 3, 0))).isTrue();
    }

    @Test
    void the_entry_that_deletes_released_changes_also_stores_that_they_are_gone() {
        apply(grant(5), grant(6));
        journal.release(now());
        apply(put("a"));

        store = open();

        assertThat(journal.hasChangesAfter(new Point(1, 1, 0))).isFalse();
        assertThat(journal.hasChangesAfter(new Point(2, 1, 0))).isTrue();
    }

    @Test
    void a_store_that_changes_no_table_keeps_its_start_over_a_restart() {
        apply(put("a"), put("b"));

        store = open();

        assertThat(journal.hasChangesAfter(EMPTY)).isTrue();
    }

    @Test
    void each_entry_deletes_at_most_a_thousand_of_the_released_ones() {
        for (long leaseId = 1; leaseId <= 1_002; leaseId++) {
            apply(grant(leaseId));
        }
        store = open();
        journal.release(now());

        apply(put("a"));
        assertThat(storedEntryCount()).isEqualTo(2);
        apply(put("a"));
        assertThat(storedEntryCount()).isZero();
    }

    @Test
    void a_stored_change_that_cannot_be_read_is_damage_of_the_database() {
        database.put(Table.BACKUP_JOURNAL, new byte[Long.BYTES], new byte[] {9});

        assertThatThrownBy(this::open)
                .isInstanceOf(DatabaseDamagedException.class)
                .hasMessageContaining("backupJournal contains an item of an unknown type");
    }
}
