package dev.binnacle.backupcommands;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.binnacle.backend.BackendConfig;
import dev.binnacle.backend.RocksBackend;
import dev.binnacle.cli.Main;
import dev.binnacle.datadir.disk.StoppedMember;
import dev.binnacle.datadir.disk.StoreFiles;
import dev.binnacle.datadir.migration.EtcdDataDir;
import dev.binnacle.statemachine.members.ClusterMember;
import dev.binnacle.store.MvccKeyValue;
import dev.binnacle.store.mvcc.KeySpace;
import dev.binnacle.store.mvcc.StoreConfig;
import dev.binnacle.store.mvcc.View;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The way back: a stopped member gives a snapshot with all committed entries. */
class ExportCommandTest {
    @TempDir
    Path directory = Path.of("set by JUnit");

    private String output = "";

    private int run(String... args) {
        ByteArrayOutputStream text = new ByteArrayOutputStream();
        PrintStream out = new PrintStream(text, true, StandardCharsets.UTF_8);
        int exitCode = Main.run(args, out, out);
        output = text.toString(StandardCharsets.UTF_8);
        return exitCode;
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void a_snapshot_of_a_stopped_member_has_all_its_data_and_changes_no_file(boolean isMoved) throws Exception {
        Path member = Files.createDirectory(directory.resolve("m1"));
        EtcdDataDir etcd = EtcdDataDir.unpack("etcd-3.4", member);
        if (isMoved) {
            new StoreFiles(etcd.config()).prepare();
        }
        Map<String, Integer> before = etcd.files();
        Path snapshot = directory.resolve("back.db");

        assertThat(run("export", snapshot.toString(), "--data-dir=" + member))
                .as(output)
                .isZero();

        assertThat(output).endsWith("exported revision 39 into " + snapshot + System.lineSeparator());
        assertThat(etcd.files()).isEqualTo(before);
        assertThat(directory.toFile().list()).containsExactlyInAnyOrder("m1", "back.db");
        Path restored = directory.resolve("restored");
        assertThat(run("restore", snapshot.toString(), "--keep-history", "--data-dir=" + restored))
                .as(output)
                .isZero();
        try (RocksBackend backend = RocksBackend.open(restored.resolve("member/kv"), BackendConfig.DEFAULT)) {
            View view = KeySpace.open(backend, StoreConfig.DEFAULT).view();
            assertThat(view.hashKv(0).hash()).isEqualTo((int) etcd.expectedNumber("hash"));
            assertThat(view.leases()).hasSize(2);
            assertThat(view.authState().isEnabled()).isTrue();
        }
    }

    /** Moves a recorded member of etcd to Binnacle, which then adds one revision. */
    private EtcdDataDir movedWithOneLaterWrite() throws Exception {
        EtcdDataDir etcd = EtcdDataDir.unpack("etcd-3.7", directory);
        StoppedMember.open(etcd.config()).close();
        try (RocksBackend backend = RocksBackend.open(directory.resolve("member/kv"), BackendConfig.DEFAULT)) {
            long revision = etcd.expectedNumber("revision") + 1;
            backend.append(revision, 0, new MvccKeyValue(new byte[] {'x'}, revision, revision, 1, new byte[0], 0));
            backend.markApplied(backend.appliedIndex(), backend.appliedTerm());
        }
        return etcd;
    }

    /** Reads the data dir as one of etcd, by taking it over again. */
    private void assertIsDataDirOfEtcd(EtcdDataDir etcd, int laterWriteCount) throws Exception {
        assertThat(directory.resolve("member").toFile().list())
                .containsExactlyInAnyOrder("snap", "wal", "before-return-to-etcd");
        assertThat(etcd.database()).isRegularFile();
        try (StoppedMember member = StoppedMember.open(etcd.config())) {
            assertThat(member.identity().clusterId()).isEqualTo(etcd.expectedNumber("cluster"));
            assertThat(member.identity().memberId()).isEqualTo(etcd.expectedNumber("member"));
            assertThat(member.view().members()).extracting(ClusterMember::name).containsExactly("m1");
            assertThat(member.view().revision()).isEqualTo(etcd.expectedNumber("revision") + laterWriteCount);
            assertThat(member.view().hashKv(25).hash()).isEqualTo((int) etcd.expectedNumber("hashAt25"));
        }
    }

    @Test
    void a_data_dir_returns_to_etcd_with_the_later_writes() throws Exception {
        EtcdDataDir etcd = movedWithOneLaterWrite();

        assertThat(run("export", "--to-etcd", "--data-dir=" + directory))
                .as(output)
                .isZero();

        assertIsDataDirOfEtcd(etcd, 1);
    }

    @Test
    void a_data_dir_returns_to_etcd_without_the_later_writes() throws Exception {
        EtcdDataDir etcd = movedWithOneLaterWrite();

        assertThat(run("export", "--to-etcd", "--without-later-writes", "--data-dir=" + directory))
                .as(output)
                .isZero();

        assertIsDataDirOfEtcd(etcd, 0);
    }

    @Test
    void an_interrupted_return_keeps_both_from_starting_until_it_is_repeated() throws Exception {
        EtcdDataDir etcd = movedWithOneLaterWrite();
        Files.move(directory.resolve("member/snap-before-move"), directory.resolve("member/snap-for-etcd"));

        assertThatThrownBy(() -> StoppedMember.open(etcd.config())).hasMessageContaining("was interrupted");
        assertThat(directory.resolve("member/snap")).isRegularFile();
        assertThat(run("export", "--to-etcd", "--data-dir=" + directory))
                .as(output)
                .isZero();

        assertIsDataDirOfEtcd(etcd, 0);
    }

    @Test
    void a_running_member_does_not_return_to_etcd() throws Exception {
        EtcdDataDir etcd = movedWithOneLaterWrite();

        try (StoppedMember running = StoppedMember.open(etcd.config())) {
            assertThat(run("export", "--to-etcd", "--without-later-writes", "--data-dir=" + directory))
                    .isEqualTo(1);
            assertThat(output).contains("member is running");
            assertThat(running.view().revision()).isEqualTo(etcd.expectedNumber("revision") + 1);
        }
    }

    @Test
    void a_file_and_a_return_to_etcd_exclude_each_other() {
        assertThat(run("export", "back.db", "--to-etcd")).isNotZero();
        assertThat(output).contains("either FILE or --to-etcd");
    }

    @Test
    void nothing_is_written_without_a_member_or_over_an_existing_file() throws IOException {
        Path file = directory.resolve("back.db");
        Path empty = directory.resolve("empty");

        assertThat(run("export", file.toString(), "--data-dir=" + empty)).isEqualTo(1);
        assertThat(output).contains("there is no data of a member in " + empty);
        assertThat(file).doesNotExist();
        assertThat(empty).doesNotExist();

        Files.writeString(file, "precious");
        assertThat(run("export", file.toString(), "--data-dir=" + empty)).isEqualTo(1);
        assertThat(output).contains(file + " exists");
        assertThat(file).hasContent("precious");
    }

    @Test
    void a_running_member_whose_log_stands_still_is_exported() throws Exception {
        try (StoppedMember running = StoppedMember.open(movedWithOneLaterWrite().config())) {
            assertThat(run("export", directory.resolve("back.db").toString(), "--data-dir=" + directory))
                    .as(output)
                    .isZero();

            assertThat(output).contains("exported revision " + running.view().revision());
        }
    }
}
