package dev.binnacle.backup.read;

import static dev.binnacle.backup.format.TestTimeline.KEY;
import static dev.binnacle.backup.format.TestTimeline.START_MS;
import static dev.binnacle.backup.format.TestTimeline.pointAt;
import static dev.binnacle.backup.format.TestTimeline.recordOf;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import dev.binnacle.backup.format.BackupFile;
import dev.binnacle.backup.format.BackupKey;
import dev.binnacle.backup.format.StateHash;
import dev.binnacle.backup.format.TableChange;
import dev.binnacle.backup.format.TestTimeline;
import dev.binnacle.backup.location.RecordingTarget;
import dev.binnacle.store.command.Command;
import dev.binnacle.store.command.TxnOp;
import dev.binnacle.store.mvcc.KeySpace;
import dev.binnacle.store.mvcc.StoreConfig;
import dev.binnacle.store.storage.MemoryBackend;
import java.io.IOException;
import java.util.List;
import java.util.Random;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The timeline has bases at 1 and 4, and a file of changes for each index through 7. */
class VerifierTest {
    private static final String DAMAGED = " is damaged or truncated: its checksum is wrong";

    private final RecordingTarget target = new RecordingTarget();
    private final TestTimeline timeline;
    private final List<BackupFile.Changes> files;
    private final BackupFile.Base secondBase;
    private int restoreCount;
    private int progressCount;
    private long readBytes;

    VerifierTest() throws IOException {
        timeline = TestTimeline.create(target, 1, START_MS, KEY).run(pointAt(1));
        files = timeline.addThrough(7);
        secondBase = timeline.base(pointAt(4));
    }

    /** What a store has after the same writes and these commands. */
    private static StateHash hashAt(long index, Command... commands) {
        KeySpace store = KeySpace.open(new MemoryBackend(), StoreConfig.DEFAULT);
        for (long revision = 2; revision <= index; revision++) {
            store.apply(revision, 1, new TxnOp.Put(new byte[] {'k'}, new byte[] {'v'}, 0, false, false, false));
        }
        for (Command command : commands) {
            store.apply(store.appliedIndex() + 1, 1, command);
        }
        StateHash hash = StateHash.of(store.view(), 0).orElseThrow();
        return new StateHash(pointAt(index), hash.compactRevision(), hash.keyHash(), hash.tableHash());
    }

    private BackupFile.Hash write(StateHash hash) throws IOException {
        long baseIndex = hash.point().index() < 4 ? 1 : 4;
        timeline.folder().writeHash(hash, baseIndex, new Random(1));
        return new BackupFile.Hash(hash.point(), baseIndex);
    }

    private void hashesAt(long... indexes) throws IOException {
        for (long index : indexes) {
            write(hashAt(index));
        }
    }

    private Verifier.Result verify() throws IOException {
        return verify(Catalog.read(target, KEY), 0);
    }

    private Verifier.Result verify(Catalog catalog, long sinceMs) throws IOException {
        Verifier.Scratch scratch = new Verifier.Scratch() {
            @Override
            public <T> T withDatabase(Verifier.Use<T> use) throws IOException {
                restoreCount++;
                return use.apply(new MemoryBackend());
            }
        };
        ReadOptions options = new ReadOptions(Runnable::run, (work, totalBytes) -> {
            progressCount++;
            return sizeBytes -> readBytes += sizeBytes;
        });
        return Verifier.verify(catalog, catalog.timelines().get(0), START_MS + sinceMs, scratch, options);
    }

    private String damage(BackupFile file) throws IOException {
        target.damage(file.name());
        return timeline.pathOf(file) + DAMAGED;
    }

    @Test
    void each_base_is_read_once_and_compared_with_its_last_hash() throws IOException {
        hashesAt(2, 3, 5, 6);
        target.forgetRequests();

        assertThat(verify()).isEqualTo(new Verifier.Result(List.of(), List.of(pointAt(3), pointAt(6)), 8));

        assertThat(target.takeRequests("^get .*/(bases|changes)/")).hasSize(8);
        assertThat(progressCount).isEqualTo(2);
    }

    @Test
    void a_hash_at_a_base_is_compared_with_that_base_and_with_the_one_before() throws IOException {
        hashesAt(4);

        assertThat(verify().matches()).containsExactly(pointAt(4));
        assertThat(restoreCount).isEqualTo(2);
    }

    @Test
    void without_hashes_each_file_is_decoded_once_also_if_it_is_merged() throws IOException {
        BackupFile.Changes merged = timeline.merge(files);

        assertThat(verify()).isEqualTo(new Verifier.Result(List.of(), List.of(), 3));

        assertThat(readBytes).isEqualTo(secondBase.sizeBytes() + merged.sizeBytes());
    }

    @ParameterizedTest
    @CsvSource({"1, , false", "0, 5, false", "0, -1, true"})
    void other_keys_are_a_problem_and_so_are_other_tables_if_their_hash_is_known(
            int keyError, @Nullable Long tableHash, boolean matches) throws IOException {
        StateHash right = hashAt(6);
        BackupFile.Hash file = write(new StateHash(
                right.point(), -1, right.keyHash() + keyError, tableHash == null ? right.tableHash() : tableHash));
        String problem = "the state at revision 6 (2027-01-15T08:00:06Z), restored from " + timeline.pathOf(secondBase)
                + ", has not the hash in " + timeline.pathOf(file);

        Verifier.Result result = verify();

        assertThat(result.problems()).isEqualTo(matches ? List.of() : List.of(problem));
        assertThat(result.matches()).hasSize(matches ? 1 : 0);
    }

    @ParameterizedTest
    @ValueSource(longs = {3, 5})
    void a_hash_may_know_of_a_later_compaction_than_the_backup(long compactRevision) throws IOException {
        timeline.add(pointAt(8), file -> {
            file.onRecord(0, recordOf(8));
            file.onTableChange(TableChange.ofCompaction(8, 8, 3));
            file.onPoint(pointAt(8));
        });
        write(hashAt(3, new Command.Compact(2)));
        write(hashAt(8, new Command.Compact(compactRevision)));

        assertThat(verify().matches()).containsExactly(pointAt(3), pointAt(8));
    }

    @Test
    void every_damaged_file_is_named_once_and_the_last_hash_before_the_damage_is_compared() throws IOException {
        hashesAt(4, 5, 6, 7);
        String sixth = damage(files.get(4));
        String seventh = damage(files.get(5));

        Verifier.Result result = verify();

        assertThat(result.problems()).hasSize(2).endsWith(seventh);
        assertThat(result.problems().get(0)).startsWith(sixth + "; the last state before it is revision 5");
        assertThat(result.matches()).containsExactly(pointAt(4), pointAt(5));
        assertThat(restoreCount).isEqualTo(3);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void a_damaged_base_is_named_and_the_files_after_it_are_still_read(boolean hasHashes) throws IOException {
        if (hasHashes) {
            hashesAt(5, 6);
        }
        List<String> problems = List.of(damage(secondBase), damage(files.get(3)), damage(files.get(4)));

        assertThat(verify().problems()).isEqualTo(problems);
        assertThat(restoreCount).isEqualTo(hasHashes ? 1 : 0);
    }

    @Test
    void a_damaged_hash_is_named_and_the_one_before_it_is_compared() throws IOException {
        hashesAt(5);
        String problem = damage(write(hashAt(6)));

        assertThat(verify()).isEqualTo(new Verifier.Result(List.of(problem), List.of(pointAt(5)), 8));
    }

    @Test
    void hashes_that_a_member_deletes_meanwhile_are_no_problem_and_the_newest_is_read_first() throws IOException {
        hashesAt(2, 5);
        List<BackupFile.Hash> replaced = List.of(write(hashAt(3)), write(hashAt(6)));
        Catalog catalog = Catalog.read(target, KEY);
        timeline.lose(replaced.get(0));
        target.onRequest(request -> {
            if (request.contains("/bases/")) {
                target.lose(replaced.get(1).name());
            }
        });

        assertThat(verify(catalog, 0)).isEqualTo(new Verifier.Result(List.of(), List.of(pointAt(2), pointAt(6)), 8));
    }

    @ParameterizedTest
    @CsvSource({"4000, 8", "4001, 4", "99000, 4"})
    void a_base_is_left_out_if_the_next_one_is_before_the_time_but_never_the_last(long sinceMs, int fileCount)
            throws IOException {
        assertThat(verify(Catalog.read(target, KEY), sinceMs).fileCount()).isEqualTo(fileCount);
    }

    @ParameterizedTest
    @CsvSource({"10000, 3", "10001, 1"})
    void missing_files_and_bases_count_from_the_time_on_and_a_missing_end_always(long sinceMs, int problemCount)
            throws IOException {
        timeline.after(pointAt(9)).add(pointAt(10));
        timeline.note(new BackupFile.Hash(pointAt(11, 10_000), 9));
        List<String> problems = List.of(
                "the files after .*010_\\* are missing, through revision 11 .*",
                ".*/bases/0+9_\\* is missing",
                "the files between .*007_.* and .*010_.* are missing");

        List<String> found = verify(Catalog.read(target, KEY), sinceMs).problems();

        assertThat(found).hasSize(problemCount);
        for (String problem : problems.subList(0, problemCount)) {
            assertThat(found).anyMatch(each -> each.matches(problem));
        }
    }

    @Test
    void a_damaged_description_is_a_problem_only_of_its_own_timeline() throws IOException {
        TestTimeline.create(target, 2).run(pointAt(1));
        target.damage("timelines/");

        assertThat(verify().problems()).containsExactly("timelines/" + timeline.name() + DAMAGED);
    }

    @Test
    void a_verification_needs_the_key_even_if_there_is_nothing_to_read() throws IOException {
        target.lose("/bases/");

        assertThatIOException()
                .isThrownBy(() -> verify(Catalog.read(target, BackupKey.NONE), 0))
                .withMessage("timeline 1 of memory:backup is encrypted; give its key with --backup-key-file");
    }
}
