package dev.binnacle.datadir;

import static org.assertj.core.api.Assertions.assertThat;

import dev.binnacle.backend.DurableBackend;
import dev.binnacle.backup.format.BackupFile;
import dev.binnacle.backup.format.BackupKey;
import dev.binnacle.backup.format.Point;
import dev.binnacle.backup.format.Timeline;
import dev.binnacle.backup.format.TimelineFolder;
import dev.binnacle.backup.location.BackupTarget;
import dev.binnacle.backup.location.BackupUrl;
import dev.binnacle.config.ConfigLoader;
import dev.binnacle.config.MemberConfig;
import dev.binnacle.datadir.disk.StoreFiles;
import dev.binnacle.datadir.restore.InitialRestore;
import dev.binnacle.raft.Entry;
import dev.binnacle.raft.EntryKind;
import dev.binnacle.replication.storage.DataDirRecord;
import dev.binnacle.replication.storage.InitialState;
import dev.binnacle.replication.storage.MemberStorage;
import dev.binnacle.replication.storage.ProposalHeader;
import dev.binnacle.replication.storage.StorageOpener;
import dev.binnacle.replication.system.SystemClock;
import dev.binnacle.store.Result;
import dev.binnacle.store.command.CommandCodec;
import dev.binnacle.store.command.RangeQuery;
import dev.binnacle.store.command.TxnOp;
import dev.binnacle.store.mvcc.KeySpace;
import dev.binnacle.store.mvcc.StoreConfig;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class SurvivorRestoreTest {
    private static final byte[] KEY = {'k'};

    @ParameterizedTest
    @CsvSource({"data/member/wal, false", "log, false", "log, true"})
    void a_survivor_restores_its_whole_log_once_and_keeps_its_former_files(
            String wal, boolean wasInterrupted, @TempDir Path folder) throws Exception {
        Map<String, String> flags = Map.of(
                "name", "a",
                "data-dir", folder.resolve("data").toString(),
                "wal-dir", folder.resolve(wal).toString(),
                "initial-cluster", "a=http://127.0.0.1:2380,b=http://127.0.0.1:2381",
                "initial-cluster-state", "auto",
                "initial-restore", "member:a@2026-03-04T09:15:00Z");
        MemberConfig config = ConfigLoader.load(flags, Map.of()).config();
        InitialState state = InitialState.ofNewCluster(config.replica());
        var opener = new StorageOpener<>(config.replica(), new StoreFiles(config), new SplittableRandom(1));
        assertThat(opener.open()).isEmpty();
        appendUncommittedPut(opener.create(state));
        InitialRestore data = new InitialRestore(config, new SystemClock());

        data.setAsideForRescue();
        if (wasInterrupted) { // after the log has moved
            Files.move(folder.resolve("data/before-restore/member"), folder.resolve("data/member"));
        }
        data.resumeRescue();
        assertThat(opener.open()).isEmpty();
        opener.reserveId(List.of());
        assertThat(data.obstacle()).isEmpty();
        var record = Objects.requireNonNull(opener.read().record());
        data.restore(state.members(), record.restored().restoredAt(data.rescuedAtMs()));
        data.resumeRescue();

        MemberStorage<DurableBackend> restored = opener.create(state);
        Result found = KeySpace.open(restored.backend(), StoreConfig.DEFAULT)
                .view()
                .range(RangeQuery.single(KEY))
                .result();
        restored.close();
        assertThat(((Result.Range) found).count()).isEqualTo(1);
        assertThat(restored.dataDir().restoredAtMs())
                .as("the date before the first run")
                .isEqualTo(data.rescuedAtMs());
        assertThat(data.rescue()
                        .orElseThrow()
                        .isOutdated(restored.dataDir().restoredAtMs(), restored.term(), new SystemClock().wallTimeMs()))
                .isFalse();
        assertThat(data.obstacle().orElseThrow()).contains("which has none");
        assertThat(folder.resolve("data/member/before-restore/member/kv")).isNotEmptyDirectory();
        assertThat(folder.resolve("data").toFile().list()).containsExactly("member");
    }

    @Test
    void the_folders_of_several_rescues_end_up_side_by_side_in_the_folder_member(@TempDir Path root) throws Exception {
        Files.createDirectories(root.resolve("member"));
        Files.createDirectories(root.resolve("before-restore-2/member/before-restore/member/kv"));
        Files.createDirectories(root.resolve("before-restore-3/member"));
        Files.createFile(root.resolve("before-restore-3/unfinished"));

        DataDir.at(root).gatherFormerFiles();

        assertThat(root.resolve("member").toFile().list()).containsOnly("before-restore", "before-restore-2");
        assertThat(root.toFile().list()).containsOnly("member", "before-restore-3");
    }

    @ParameterizedTest
    @CsvSource({"'', true", "snapshot.db, false", "member:default@2026-03-04T09:15:00Z, false"})
    void data_nearby_stops_a_founding_unless_the_flags_name_the_data_that_is_meant(
            String source, boolean stops, @TempDir Path folder) throws Exception {
        Files.createFile(
                Files.createDirectories(folder.resolve("old/member/kv")).resolve("CURRENT"));
        Map<String, String> flags =
                Map.of("data-dir", folder.toString(), "initial-cluster-state", "auto", "initial-restore", source);

        var data = new InitialRestore(ConfigLoader.load(flags, Map.of()).config(), new SystemClock());

        assertThat(data.otherData().isPresent()).isEqualTo(stops);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void a_data_dir_one_folder_deeper_stops_a_founding_only_if_a_client_has_written_to_it(
            boolean isWritten, @TempDir Path folder) throws Exception {
        Map<String, String> flags = Map.of(
                "name", "a",
                "data-dir", folder.resolve("default").toString(),
                "initial-cluster", "a=http://127.0.0.1:2380,b=http://127.0.0.1:2381");
        MemberConfig deeper = ConfigLoader.load(flags, Map.of()).config();
        var opener = new StorageOpener<>(deeper.replica(), new StoreFiles(deeper), new SplittableRandom(1));
        assertThat(opener.open()).isEmpty();
        MemberStorage<DurableBackend> storage = opener.create(InitialState.ofNewCluster(deeper.replica()));
        if (isWritten) {
            appendUncommittedPut(storage);
        } else {
            storage.close();
        }
        MemberConfig config = ConfigLoader.load(Map.of("data-dir", folder.toString()), Map.of())
                .config();

        assertThat(new InitialRestore(config, new SystemClock()).otherData().isPresent())
                .isEqualTo(isWritten);
    }

    /** The survivor has revision 2 only with its whole log. */
    @ParameterizedTest
    @CsvSource({"3, true, true, true", "2, true, true, false", "3, false, true, false", "3, true, false, false"})
    void a_backup_is_later_only_if_it_is_readable_and_has_a_higher_revision_of_the_same_cluster(
            long revision, boolean isOwn, boolean isReadable, boolean isLater, @TempDir Path folder) throws Exception {
        Path backup = folder.resolve("backup");
        Map<String, String> flags = Map.of(
                "name",
                "a",
                "data-dir",
                folder.resolve("data").toString(),
                "initial-cluster",
                "a=http://127.0.0.1:2380,b=http://127.0.0.1:2381",
                "backup-url",
                (isReadable ? backup : Files.createFile(folder.resolve("file"))).toString());
        MemberConfig config = ConfigLoader.load(flags, Map.of()).config();
        var opener = new StorageOpener<>(config.replica(), new StoreFiles(config), new SplittableRandom(1));
        assertThat(opener.open()).isEmpty();
        appendUncommittedPut(opener.create(InitialState.ofNewCluster(config.replica())));
        DataDirRecord record = Objects.requireNonNull(opener.read().record());
        try (BackupTarget target =
                BackupUrl.parse(Files.createDirectory(backup).toString()).open()) {
            Timeline timeline = new Timeline("000001-0000abcd", 9, false, 0, 0);
            timeline.write(target);
            TimelineFolder files = new TimelineFolder(target, timeline, BackupKey.NONE);
            files.writeEmpty(TimelineFolder.nameOfWriter(isOwn ? record.id() : 7));
            files.writeEmpty(new BackupFile.Base(new Point(9, revision, 0), 0, 0).name());
        }

        Optional<String> finding = new InitialRestore(config, new SystemClock()).laterBackup(record);

        assertThat(finding.isPresent()).isEqualTo(isLater);
        finding.ifPresent(text -> assertThat(text).contains("this member with revision 2", "binnacle restore file://"));
    }

    private static void appendUncommittedPut(MemberStorage<?> storage) {
        byte[] put = CommandCodec.encode(new TxnOp.Put(KEY, KEY, 0, false, false, false));
        storage.wal()
                .append(
                        null,
                        List.of(new Entry(
                                3, 1, EntryKind.COMMAND, ProposalHeader.prepend(ProposalHeader.NO_PROPOSER, 0, put))));
        storage.wal().force();
        storage.close();
    }
}
