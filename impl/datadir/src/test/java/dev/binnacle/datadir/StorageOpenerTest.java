package dev.binnacle.datadir;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.binnacle.backend.DurableBackend;
import dev.binnacle.config.ConfigLoader;
import dev.binnacle.config.MemberConfig;
import dev.binnacle.datadir.disk.StoreFiles;
import dev.binnacle.raft.ConfigurationChange;
import dev.binnacle.raft.ConfigurationChange.Kind;
import dev.binnacle.raft.Entry;
import dev.binnacle.raft.EntryKind;
import dev.binnacle.raft.HardState;
import dev.binnacle.raft.Membership;
import dev.binnacle.raft.SnapshotMeta;
import dev.binnacle.replication.rules.Action;
import dev.binnacle.replication.storage.DataDirRecord;
import dev.binnacle.replication.storage.DataDirRecord.Origin;
import dev.binnacle.replication.storage.DataDirRecord.Stage;
import dev.binnacle.replication.storage.DataLostException;
import dev.binnacle.replication.storage.InitialState;
import dev.binnacle.replication.storage.MemberFiles;
import dev.binnacle.replication.storage.MemberFiles.Part;
import dev.binnacle.replication.storage.MemberStorage;
import dev.binnacle.replication.storage.StorageOpener;
import dev.binnacle.statemachine.file.DirectoryTree;
import dev.binnacle.wal.chronicle.ChronicleLog;
import dev.binnacle.wal.format.WalIdentity;
import dev.binnacle.wal.log.WalConfig;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class StorageOpenerTest {
    /** A member that joins a cluster is in the same state if it was killed before it received its first snapshot. */
    @Test
    void a_member_stopped_before_its_first_log_entry_bootstraps_again(@TempDir Path folder) throws Exception {
        MemberConfig config = firstOfTwo(folder, false);
        Path log = Files.createDirectories(folder.resolve("member/wal"));
        ChronicleLog.open(WalConfig.of(log, new WalIdentity(7, 8))).close();

        StorageOpener<DurableBackend> opener =
                new StorageOpener<>(config.replica(), new StoreFiles(config), new SplittableRandom(1));
        assertThat(opener.open()).isEmpty();
        MemberStorage<DurableBackend> storage = opener.create(InitialState.ofNewCluster(config.replica()));
        storage.close();

        assertThat(storage.identity()).isEqualTo(new WalIdentity(7, 8));
        assertThat(storage.initialMembers()).hasSize(2);
        assertThat(storage.recovered().lastIndex()).isEqualTo(2);
    }

    @ParameterizedTest
    @CsvSource({
        "data, data, wal",
        "file, file/data, wal",
        "file, link, wal",
        "data/member, data, wal",
        "data/member/kv, data, wal",
        "wal, data, wal",
        "file, data, file/wal",
        "file, data, link"
    })
    void a_plain_file_in_the_way_is_not_taken_for_an_empty_data_dir(
            String file, String dataDir, String walDir, @TempDir Path folder) throws Exception {
        Files.createDirectories(folder.resolve(file).resolveSibling(""));
        Files.createFile(folder.resolve(file));
        Files.createSymbolicLink(folder.resolve("link"), folder.resolve("file/below"));
        Map<String, String> flags = Map.of(
                "data-dir", folder.resolve(dataDir).toString(),
                "wal-dir", folder.resolve(walDir).toString());
        MemberConfig config = ConfigLoader.load(flags, Map.of()).config();
        var opener = new StorageOpener<>(config.replica(), new StoreFiles(config), new SplittableRandom(1));

        assertThatThrownBy(opener::read).hasMessageFindingMatch("Not a directory|NotDirectoryException");
    }

    private static MemberConfig firstOfTwo(Path folder, boolean forcesNewCluster) throws Exception {
        Map<String, String> flags = Map.of(
                "name", "a",
                "data-dir", folder.toString(),
                "initial-advertise-peer-urls", "http://127.0.0.1:2380",
                "initial-cluster", "a=http://127.0.0.1:2380,b=http://127.0.0.1:2381",
                "force-new-cluster", Boolean.toString(forcesNewCluster));
        return ConfigLoader.load(flags, Map.of()).config();
    }

    private static StorageOpener<DurableBackend> openerOf(MemberConfig config) throws Exception {
        StoreFiles files = new StoreFiles(config);
        files.prepare();
        return new StorageOpener<>(
                config.replica(), files, new SplittableRandom(config.storage().forcesNewCluster() ? 1 : 2));
    }

    @Test
    void forcing_a_new_cluster_does_nothing_at_the_first_start_and_removes_the_others_at_the_second(
            @TempDir Path folder) throws Exception {
        MemberConfig config = firstOfTwo(folder, true);

        MemberStorage<DurableBackend> first = openerOf(config).create(InitialState.ofNewCluster(config.replica()));
        first.close();
        MemberStorage<DurableBackend> second = openerOf(config).open().orElseThrow();
        second.close();

        assertThat(first.recovered().lastIndex()).isEqualTo(2);
        assertThat(second.recovered().lastIndex()).isEqualTo(3);
    }

    @Test
    void a_removed_member_that_is_told_to_force_a_new_cluster_keeps_its_record(@TempDir Path folder) throws Exception {
        MemberConfig config = firstOfTwo(folder, false);
        MemberStorage<DurableBackend> storage = openerOf(config).create(InitialState.ofNewCluster(config.replica()));
        var removal = new ConfigurationChange(Kind.REMOVE, storage.identity().memberId(), new byte[0]);
        storage.wal()
                .append(new HardState(2, 0, 3), List.of(new Entry(3, 2, EntryKind.CONFIGURATION, removal.encode())));
        storage.wal().force();
        storage.close();
        byte[] record = Files.readAllBytes(folder.resolve("member/data-dir"));

        assertThatThrownBy(openerOf(firstOfTwo(folder, true))::open)
                .hasMessageContaining("was removed from its cluster");

        assertThat(folder.resolve("member/data-dir")).hasBinaryContent(record);
    }

    @ParameterizedTest
    @CsvSource({"0, SET_ASIDE", "1, HEAL"})
    void an_interrupted_replacement_has_lost_data_only_if_a_leader_has_given_it_a_generation(
            int generation, Action action, @TempDir Path folder) throws Exception {
        MemberConfig config = firstOfTwo(folder, false);
        StorageOpener<DurableBackend> opener = openerOf(config);
        var record = new DataDirRecord(
                5, generation, Origin.EMPTY, 0, Stage.REPLACING, 0, new TreeMap<>(), List.of(), Map.of());
        new StoreFiles(config).file(Part.RECORD).write(record.encode());

        assertThatThrownBy(opener::open)
                .isInstanceOfSatisfying(
                        DataLostException.class,
                        loss -> assertThat(loss.action()).isEqualTo(action));
    }

    @Test
    void no_database_is_created_for_a_log_that_lacks_its_first_entries(@TempDir Path folder) throws Exception {
        MemberConfig config = firstOfTwo(folder, false);
        MemberStorage<DurableBackend> storage = openerOf(config).create(InitialState.ofNewCluster(config.replica()));
        storage.wal().resetTo(new SnapshotMeta(9, 1, Membership.EMPTY));
        storage.wal().force();
        storage.close();
        DirectoryTree.delete(folder.resolve("member/kv"));

        assertThatThrownBy(openerOf(config)::open).isInstanceOf(DataLostException.class);

        assertThat(new StoreFiles(config).hasDatabase()).isFalse();
    }

    @Test
    void files_that_were_set_aside_are_not_deleted_for_nothing_but_a_label(@TempDir Path folder) throws Exception {
        MemberConfig config = firstOfTwo(folder, false);
        openerOf(config).create(InitialState.ofNewCluster(config.replica())).close();
        var files = new StoreFiles(config);
        files.setAside(true);
        files.file(MemberFiles.Part.LOG).write(new byte[1]);

        files.deleteSetAside();

        assertThat(folder.resolve("member/wal/set-aside")).isNotEmptyDirectory();
    }

    @Test
    @EnabledOnOs(OS.LINUX) // the file is sparse
    void there_is_no_room_to_keep_a_database_that_is_as_large_as_the_free_space(@TempDir Path folder) throws Exception {
        MemberConfig config = firstOfTwo(folder, false);
        openerOf(config).create(InitialState.ofNewCluster(config.replica())).close();
        assertThat(new StoreFiles(config).hasRoomToSetAside()).isTrue();

        Path database = DirectoryTree.list(folder.resolve("member/kv"), Files::isDirectory)
                .get(0);
        try (var file = new RandomAccessFile(database.resolve("large").toFile(), "rw")) {
            file.setLength(folder.toFile().getUsableSpace());
        }

        assertThat(new StoreFiles(config).hasRoomToSetAside()).isFalse();
    }

    @Test
    @EnabledOnOs(OS.LINUX)
    void a_refused_second_opening_leaves_the_lock_of_the_process_in_place(@TempDir Path folder) throws Exception {
        var files = new StoreFiles(ConfigLoader.load(Map.of("data-dir", folder.toString()), Map.of())
                .config());
        files.prepare();
        try (var log = files.openLog(new WalIdentity(7, 8))) {
            assertThatThrownBy(() -> files.openLog(new WalIdentity(7, 8))).hasMessageContaining("has locked");

            assertThat(log.segmentCount()).isOne();
            assertThat(Files.readString(Path.of("/proc/locks")))
                    .contains(":" + Files.getAttribute(folder.resolve("member/wal/LOCK"), "unix:ino") + " ");
        }
    }
}
