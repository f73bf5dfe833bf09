package dev.binnacle.datadir;

import static org.assertj.core.api.Assertions.assertThat;

import dev.binnacle.backend.ForcedFiles;
import dev.binnacle.config.ConfigLoader;
import dev.binnacle.config.MemberConfig;
import dev.binnacle.datadir.disk.StoppedMember;
import dev.binnacle.datadir.disk.StoreFiles;
import dev.binnacle.datadir.migration.EtcdDataDir;
import dev.binnacle.datadir.migration.EtcdGuard;
import dev.binnacle.datadir.migration.EtcdMigration;
import dev.binnacle.datadir.migration.EtcdReturn;
import dev.binnacle.datadir.restore.InitialRestore;
import dev.binnacle.replication.storage.InitialState;
import dev.binnacle.replication.storage.MemberFiles;
import dev.binnacle.replication.storage.MemberFiles.Part;
import dev.binnacle.replication.storage.SmallFile;
import dev.binnacle.replication.storage.StorageOpener;
import dev.binnacle.replication.system.SystemClock;
import dev.binnacle.statemachine.file.Mounts;
import dev.binnacle.wal.log.WriteAheadLog;
import java.io.IOException;
import java.lang.reflect.Proxy;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** Each change of the data dir syncs its files and their directories, in the order that a power loss needs. */
@EnabledOnOs(OS.LINUX)
class SyncsTest {
    @TempDir
    Path directory = Path.of("set by JUnit");

    private MemberConfig config() throws Exception {
        return ConfigLoader.load(Map.of("data-dir", directory.toString()), Map.of())
                .config();
    }

    private List<String> syncsOf(ForcedFiles.Action action) throws Exception {
        return ForcedFiles.during(action).stream()
                .map(path -> directory.relativize(path).toString().replaceAll("[0-9a-f-]{10,}", "N"))
                .toList();
    }

    @Test
    void a_small_file_is_synced_before_it_gets_its_name_and_its_directory_after() throws Exception {
        Files.createDirectory(directory.resolve("member"));

        List<String> syncs = syncsOf(() -> {
            new StoreFiles(config()).file(Part.RECORD).write(new byte[1]);
            EtcdGuard.install(DataDir.at(directory));
        });

        assertThat(syncs).containsExactly("member/data-dir.unfinished", "member", "member/snap.unfinished", "member");
    }

    @Test
    void the_move_syncs_its_two_records_and_then_the_names_of_log_and_database() throws Exception {
        MemberConfig config = EtcdDataDir.unpack("etcd-3.7", directory).config();

        List<String> syncs = syncsOf(() -> EtcdMigration.prepare(config, StoreFiles.backendConfig(config)));

        assertThat(syncs).endsWith("member/migrated-from-etcd", "member/data-dir", "member", "member/wal", "member");
    }

    @Test
    void the_return_to_etcd_syncs_what_it_has_prepared_before_it_decides_and_each_step_after_that() throws Exception {
        EtcdReturn.RaftState state;
        try (StoppedMember member = EtcdDataDir.unpack("etcd-3.7", directory).start()) {
            state = member.raftStateForEtcd();
        }

        List<String> syncs = syncsOf(() -> new EtcdReturn(DataDir.at(directory)).withLaterWrites(state));

        assertThat(syncs)
                .containsSubsequence(
                        "member/snap-for-etcd.unfinished/db",
                        "member/snap-for-etcd.unfinished/N.snap",
                        "member/snap-for-etcd.unfinished",
                        "member/wal/wal-for-etcd",
                        "member",
                        "member/before-return-to-etcd/continued-by-etcd",
                        "member/before-return-to-etcd",
                        "member/wal", // the decision
                        "member",
                        "member/wal", // the log
                        "member/wal/before-return-to-etcd",
                        "member/wal",
                        "member/wal",
                        "member/before-return-to-etcd", // the database
                        "member",
                        "member");
    }

    @Test
    void a_first_start_writes_its_record_before_each_label_and_syncs_its_first_entries() throws Exception {
        List<String> calls = new ArrayList<>();
        MemberFiles<?> files = noting(MemberFiles.class, new StoreFiles(config()), calls);
        files.prepare();

        new StorageOpener<>(config().replica(), files, new SplittableRandom(1))
                .create(InitialState.ofNewCluster(config().replica()))
                .close();

        assertThat(calls)
                .filteredOn(call -> call.matches("write.*|open.*|append|force|close"))
                .containsExactly(
                        "writeRecord",
                        "writeLabel",
                        "openLog",
                        "append",
                        "force",
                        "writeLabel",
                        "openDatabase",
                        "writeRecord",
                        "writeLabel",
                        "writeLabel",
                        "writeRecord",
                        "close");
    }

    @Test
    void a_member_that_has_reserved_its_id_stores_what_its_peers_have_told_it_before_its_first_entries()
            throws Exception {
        InitialState state = InitialState.ofNewCluster(config().replica());
        List<String> calls = new ArrayList<>();
        MemberFiles<?> files = noting(MemberFiles.class, new StoreFiles(config()), calls);
        files.prepare();
        StorageOpener<?> opener = new StorageOpener<>(config().replica(), files, new SplittableRandom(1));
        opener.reserveId(List.of());

        opener.create(new InitialState(state.identity(), state.members(), state.entries(), 77))
                .close();

        assertThat(calls).containsSubsequence("openLog", "writeRecord", "append");
    }

    @Test
    void a_healing_announces_itself_before_it_moves_a_file_and_labels_the_new_log_before_it_exists() throws Exception {
        InitialState state = InitialState.ofNewCluster(config().replica());
        List<String> calls = new ArrayList<>();
        MemberFiles<?> files = noting(MemberFiles.class, new StoreFiles(config()), calls);
        files.prepare();
        StorageOpener<?> opener = new StorageOpener<>(config().replica(), files, new SplittableRandom(1));
        opener.create(state).close();
        calls.clear();

        opener.replace(new InitialState(state.identity(), state.members(), List.of(), 0), 1)
                .close();

        assertThat(calls)
                .filteredOn(call -> call.matches("write.*|open.*|.*etAside"))
                .startsWith("deleteSetAside", "writeRecord", "setAside", "writeRecord", "writeLabel", "openLog");
    }

    @Test
    void a_merge_of_two_directories_syncs_the_new_names_before_the_former_ones() throws Exception {
        Files.createFile(Files.createDirectory(directory.resolve("from")).resolve("file"));
        Files.createDirectory(directory.resolve("to"));

        assertThat(syncsOf(() -> Mounts.move(directory.resolve("from"), directory.resolve("to"))))
                .containsExactly("to", "from");
    }

    @Test
    void a_rescue_syncs_its_mark_then_the_moved_log_and_then_the_moved_data_dir() throws Exception {
        Map<String, String> flags = Map.of(
                "data-dir",
                directory.resolve("root").toString(),
                "wal-dir",
                directory.resolve("log").toString(),
                "initial-cluster-state",
                "auto",
                "initial-restore",
                "member:default@2026-03-04T09:15:00Z");
        MemberConfig config = ConfigLoader.load(flags, Map.of()).config();
        var opener = new StorageOpener<>(config.replica(), new StoreFiles(config), new SplittableRandom(1));
        assertThat(opener.open()).isEmpty();
        opener.create(InitialState.ofNewCluster(config.replica())).close();
        var rescue = new InitialRestore(config, new SystemClock());

        assertThat(syncsOf(rescue::setAsideForRescue))
                .containsSubsequence("root/before-restore", "log/before-restore", "log")
                .endsWith("log/before-restore", "log", "root/before-restore", "root");
    }

    /** Notes the calls of {@code target}, and of the log that it opens. */
    private static <T> T noting(Class<T> type, T target, List<String> calls) {
        return type.cast(Proxy.newProxyInstance(
                type.getClassLoader(), new Class<?>[] {type}, (proxy, method, arguments) -> {
                    if (method.getName().equals("file")) {
                        return noting(
                                (SmallFile) method.invoke(target, arguments),
                                arguments[0] == Part.RECORD ? "writeRecord" : "writeLabel",
                                calls);
                    }
                    calls.add(method.getName());
                    Object result = method.invoke(target, arguments);
                    return result instanceof WriteAheadLog log ? noting(WriteAheadLog.class, log, calls) : result;
                }));
    }

    private static SmallFile noting(SmallFile file, String write, List<String> calls) {
        return new SmallFile() {
            @Override
            public Optional<byte[]> read() throws IOException {
                return file.read();
            }

            @Override
            public void write(byte[] bytes) throws IOException {
                calls.add(write);
                file.write(bytes);
            }
        };
    }
}
