package dev.binnacle.store.mvcc;

import static dev.binnacle.store.TestCommands.bytes;
import static dev.binnacle.store.TestCommands.put;
import static org.assertj.core.api.Assertions.assertThat;

import dev.binnacle.store.MvccKeyValue;
import dev.binnacle.store.Result;
import dev.binnacle.store.StoreError;
import dev.binnacle.store.command.Command;
import dev.binnacle.store.storage.MemoryBackend;
import java.time.Instant;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RestoredRevisionTest {
    private static final Result REFUSED = new Result.Refused(StoreError.COMPACTED);

    private final MemoryBackend backend = new MemoryBackend();

    /** On a store that has just been opened. */
    private Result apply(Command command) {
        KeySpace store = KeySpace.open(backend, StoreConfig.DEFAULT);
        return store.apply(store.appliedIndex() + 1, 1, command).response().result();
    }

    @ParameterizedTest
    @CsvSource({"5, 100000, false", "99999, 100000, false", "100000, 1000100000, true"})
    void the_revision_comes_from_the_clock_unless_that_is_not_above_the_used_ones(
            long used, long expected, boolean isAhead) {
        long wallTimeMs = Instant.parse("2025-01-01T00:00:01Z").toEpochMilli();

        assertThat(RestoredRevision.after(used, wallTimeMs)).isEqualTo(expected);
        assertThat(RestoredRevision.isAheadOfClock(used, wallTimeMs)).isEqualTo(isAhead);
    }

    @ParameterizedTest
    @CsvSource({
        "5, 0, 6",
        "5, 70, 75",
        "999999999999, 70, 1000000000069",
        "1000000000000, 70, 1000000000001",
        "1000000000000, 999999999999, 1000000000001",
        "1000000000000, 1000000000000, 2000000000000"
    })
    void a_revision_from_the_clock_is_bumped_by_one_unless_the_bump_is_as_large(
            long revision, long bump, long expected) {
        assertThat(RestoredRevision.provisional(revision, bump)).isEqualTo(expected);
    }

    @Test
    void a_store_without_writes_does_not_look_restored_even_if_it_is_compacted() {
        assertThat(RestoredRevision.isAboveAllWrites(backend)).isFalse();

        apply(new Command.Compact(1));

        assertThat(RestoredRevision.isAboveAllWrites(backend)).isFalse();
    }

    @Test
    void a_compaction_to_the_last_write_is_not_above_it() {
        apply(put("key", "v"));
        apply(new Command.Compact(2));

        assertThat(RestoredRevision.isAboveAllWrites(backend)).isFalse();
    }

    @Test
    void a_compaction_to_a_record_without_a_key_is_above_all_writes_until_the_next_one() {
        apply(put("key", "v"));
        backend.append(50, 0, new MvccKeyValue(bytes(""), 0, 0, 0, bytes(""), 0));
        apply(new Command.Compact(50));
        assertThat(RestoredRevision.isAboveAllWrites(backend)).isTrue();

        apply(put("key", "v"));

        assertThat(RestoredRevision.isAboveAllWrites(backend)).isFalse();
    }

    @Test
    void a_provisional_revision_is_raised_once_and_stays_so_after_a_restart() {
        apply(put("key", "v"));
        RestoredRevision.markProvisional(backend);
        assertThat(apply(new Command.RaiseRevision(2))).isEqualTo(REFUSED);
        assertThat(RestoredRevision.isProvisional(backend)).isTrue();

        assertThat(apply(new Command.RaiseRevision(50))).isEqualTo(new Result.Done());

        assertThat(apply(new Command.RaiseRevision(60))).isEqualTo(REFUSED);
        assertThat(KeySpace.open(backend, StoreConfig.DEFAULT).view().revision())
                .isEqualTo(50);
        assertThat(RestoredRevision.isAboveAllWrites(backend)).isTrue();
    }

    @Test
    void the_mark_counts_only_until_the_cluster_has_a_version() {
        RestoredRevision.markProvisional(backend);

        apply(new Command.SetClusterVersion("3.7.0"));

        assertThat(RestoredRevision.isProvisional(backend)).isFalse();
    }
}
