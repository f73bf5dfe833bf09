package dev.binnacle.backend;

import static dev.binnacle.store.storage.EtcdRecordCodec.text;
import static org.assertj.core.api.Assertions.assertThat;

import dev.binnacle.store.command.Command;
import dev.binnacle.store.command.TxnOp;
import dev.binnacle.store.mvcc.KeySpace;
import dev.binnacle.store.mvcc.RestoredRevision;
import dev.binnacle.store.mvcc.StoreConfig;
import dev.binnacle.store.storage.MemoryBackend;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Members that were restored from different backups must not take each other for one cluster. */
class RestoredHistoryTest {
    private static Command put(String key, String value) {
        return new TxnOp.Put(text(key), text(value), 0, false, false, false);
    }

    private static MemoryBackend backendAfter(Command... commands) {
        MemoryBackend backend = new MemoryBackend();
        KeySpace keySpace = KeySpace.open(backend, StoreConfig.DEFAULT);
        for (Command command : commands) {
            keySpace.apply(keySpace.appliedIndex() + 1, 1, command);
        }
        return backend;
    }

    @Test
    void states_at_the_same_revision_and_index_differ_by_their_keys_values_and_leases() {
        List<MemoryBackend> states = List.of(
                backendAfter(put("a", "1"), put("b", "2")),
                backendAfter(put("a", "1"), put("b", "3")),
                backendAfter(put("a", "1"), put("c", "2")),
                backendAfter(put("a", "1"), put("b2", "")),
                backendAfter(put("b", "2"), put("a", "1")),
                backendAfter(put("a", "1"), new Command.LeaseGrant(1, 60)),
                backendAfter(put("a", "1"), new Command.LeaseGrant(2, 60)));

        assertThat(states).map(RestoredHistory::of).doesNotHaveDuplicates();
    }

    @Test
    void states_with_the_same_keys_and_values_differ_by_their_revisions_and_their_place_in_the_log() {
        List<MemoryBackend> states = List.of(
                backendAfter(put("a", "1"), put("b", "2"), put("b", "2")),
                backendAfter(put("a", "1"), put("a", "1"), put("b", "2")),
                backendAfter(put("a", "1"), put("a", "1"), put("b", "2"), new Command.LeaseRevoke(1)));

        assertThat(states).map(RestoredHistory::of).doesNotHaveDuplicates();
    }

    @Test
    void a_state_whose_revision_is_still_to_be_raised_differs_from_the_same_one_without_that() {
        MemoryBackend backend = backendAfter(put("a", "1"));
        long before = RestoredHistory.of(backend);

        RestoredRevision.markProvisional(backend);

        assertThat(RestoredHistory.of(backend)).isNotEqualTo(before);
    }

    @Test
    void a_key_or_a_lease_shows_that_a_client_has_changed_the_database() {
        assertThat(List.of(backendAfter(), backendAfter(put("a", "1")), backendAfter(new Command.LeaseGrant(1, 60))))
                .map(RestoredHistory::hasContents)
                .containsExactly(false, true, true);
    }

    @Test
    void it_does_not_depend_on_how_far_a_compaction_has_come() {
        MemoryBackend backend = backendAfter(put("a", "1"), put("a", "2"), new Command.Compact(3));
        long before = RestoredHistory.of(backend);
        KeySpace keySpace = KeySpace.open(backend, StoreConfig.DEFAULT);

        keySpace.compactStep(100);

        assertThat(keySpace.removedRecordCount()).isOne();
        assertThat(RestoredHistory.of(backend)).isEqualTo(before);
    }
}
