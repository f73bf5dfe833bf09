package dev.binnacle.backupcommands;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.binnacle.cli.Main;
import dev.binnacle.config.ConfigLoader;
import dev.binnacle.config.MemberConfig;
import dev.binnacle.datadir.disk.StoreFiles;
import dev.binnacle.datadir.migration.EtcdDataDir;
import dev.binnacle.datadir.restore.InitialRestore;
import dev.binnacle.raft.Entry;
import dev.binnacle.raft.EntryKind;
import dev.binnacle.raft.SnapshotMeta;
import dev.binnacle.replication.storage.DataDirRecord;
import dev.binnacle.replication.storage.InitialState;
import dev.binnacle.replication.storage.MemberStorage;
import dev.binnacle.replication.storage.ProposalHeader;
import dev.binnacle.replication.storage.StorageOpener;
import dev.binnacle.replication.system.SystemClock;
import dev.binnacle.statemachine.file.DirectoryLock;
import dev.binnacle.statemachine.file.DirectoryTree;
import dev.binnacle.store.command.CommandCodec;
import dev.binnacle.store.command.TxnOp;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Every command that reads a stopped member sees the write that only its log has, or refuses. */
class StoppedMemberCommandsTest {
    private static final String VALUE = "only-in-the-log";

    @TempDir
    Path directory = Path.of("set by JUnit");

    private String output = "";

    /** In the words, {@code %} stands for the folder of the test. */
    private int run(String words) {
        ByteArrayOutputStream text = new ByteArrayOutputStream();
        PrintStream out = new PrintStream(text, true, UTF_8);
        String[] arguments = Stream.of(words.split(" ", -1))
                .map(word -> word.replace("%", directory + "/"))
                .toArray(String[]::new);
        int exitCode = Main.run(arguments, out, out);
        output = text.toString(UTF_8);
        return exitCode;
    }

    private void succeed(String words) {
        assertThat(run(words)).as(() -> output).isZero();
    }

    private void assertHasWrite(String source) {
        succeed("inspect --get order " + source);
        assertThat(output).contains(VALUE);
    }

    /** One of two members, which has a put in its log, and has not heard that it is committed. */
    private MemberConfig killedMember(String name, String wal) throws Exception {
        MemberConfig config = ConfigLoader.load(
                        Map.of(
                                "name",
                                "a",
                                "data-dir",
                                directory.resolve(name).toString(),
                                "wal-dir",
                                directory.resolve(wal).toString(),
                                "initial-cluster",
                                "a=http://localhost:2380,b=http://localhost:2381"),
                        Map.of())
                .config();
        var opener =
                new StorageOpener<>(config.replica(), new StoreFiles(config), new SplittableRandom(wal.hashCode()));
        assertThat(opener.open()).isEmpty();
        MemberStorage<?> storage = opener.create(InitialState.ofNewCluster(config.replica()));
        byte[] put = CommandCodec.encode(
                new TxnOp.Put("order".getBytes(UTF_8), VALUE.getBytes(UTF_8), 0, false, false, false));
        byte[] proposal = ProposalHeader.prepend(ProposalHeader.NO_PROPOSER, 0, put);
        storage.wal().append(null, List.of(new Entry(3, 1, EntryKind.COMMAND, proposal)));
        storage.wal().force();
        storage.close();
        return config;
    }

    @ParameterizedTest
    @ValueSource(strings = {"%a", "%a/member", "%a/member/kv", "%a/member/kv/data.mdb"})
    void inspect_and_restore_find_the_log_from_any_part_of_the_data_dir(String source) throws Exception {
        killedMember("a", "a/member/wal");

        assertHasWrite(source);
        succeed("restore " + source + " --data-dir %restored");
        assertHasWrite("%restored");
    }

    @Test
    void an_export_has_the_write_and_tells_where_the_log_ends() throws Exception {
        killedMember("a", "a/member/wal");

        succeed("export %a.db --data-dir %a");

        assertThat(output).contains("the log ends in term 1 at index 3", "exported revision 2");
        assertHasWrite("%a.db");
    }

    @Test
    void a_log_in_another_place_must_be_named() throws Exception {
        killedMember("a", "log");

        assertThat(run("inspect %a")).isNotZero();
        assertThat(output).contains("there is none in", "name it with --wal-dir");
        assertThat(run("restore %a/member/kv --data-dir %restored")).isNotZero();
        assertThat(output).contains("name it with --source-wal-dir");
        assertThat(run("export %a.db --data-dir %a")).isNotZero();
        assertThat(output).contains("--wal-dir");

        assertHasWrite("%a --wal-dir %log");
        succeed("restore %a/member/kv --source-wal-dir %log --data-dir %restored");
        assertHasWrite("%restored");
        succeed("export %a.db --data-dir %a --wal-dir %log");
        assertHasWrite("%a.db");
    }

    @Test
    void the_log_of_another_member_is_refused_and_two_members_are_compared_with_their_own() throws Exception {
        killedMember("a", "log-a");
        killedMember("b", "log-b");

        assertThat(run("inspect %a --wal-dir %log-b")).isNotZero();
        assertThat(output).contains("belongs to another database");
        succeed("inspect %a --compare %b --wal-dir %log-a --wal-dir %log-b");
    }

    @Test
    void a_database_without_its_log_is_read_only_on_request() throws Exception {
        killedMember("a", "a/member/wal");
        Files.move(directory.resolve("a/member/kv"), directory.resolve("copy"));

        assertThat(run("restore %copy --data-dir %restored")).isNotZero();
        assertThat(output).contains("--without-wal reads the database alone");

        succeed("restore %copy --without-wal --data-dir %restored");
        succeed("inspect %copy --without-wal");
    }

    @Test
    void a_renamed_member_folder_and_the_files_that_a_healing_has_kept_have_the_write() throws Exception {
        new StoreFiles(killedMember("a", "a/member/wal")).setAside(true);
        killedMember("b", "b/member/wal");
        Files.move(directory.resolve("b/member"), directory.resolve("b/member.old"));

        assertHasWrite("%a/member/set-aside/kv");
        assertHasWrite("%b/member.old");
    }

    @Test
    void no_command_reads_a_database_that_ends_before_its_log_begins() throws Exception {
        MemberConfig config = killedMember("a", "a/member/wal");
        MemberStorage<?> storage = new StorageOpener<>(
                        config.replica(), new StoreFiles(config), new SplittableRandom(1))
                .open()
                .orElseThrow();
        storage.wal()
                .resetTo(new SnapshotMeta(9, 1, storage.recovered().snapshot().membership()));
        storage.close();

        for (String words : List.of("inspect %a", "restore %a --data-dir %restored", "export %a.db --data-dir %a")) {
            assertThat(run(words)).as(words).isNotZero();
            assertThat(output).as(words).contains("the database is older than the log");
        }
    }

    @Test
    void a_log_that_is_in_use_is_not_read_and_a_refusal_leaves_no_lock() throws Exception {
        killedMember("a", "log-a");
        killedMember("b", "log-b");
        assertThat(run("inspect %a --wal-dir %log-b")).isNotZero();

        DirectoryLock writer =
                DirectoryLock.tryExclusive(directory.resolve("log-b")).orElseThrow();
        try (writer) {
            assertThat(run("inspect %b --wal-dir %log-b")).isNotZero();
            assertThat(output).contains("a member is running on the log");
        }
    }

    private void restoreAtFirstStart(String source) throws Exception {
        MemberConfig config = ConfigLoader.load(
                        Map.of(
                                "data-dir", directory.resolve("restored").toString(),
                                "initial-cluster-state", "auto",
                                "initial-restore", directory.resolve(source).toString()),
                        Map.of())
                .config();
        new InitialRestore(config, new SystemClock())
                .restore(
                        InitialState.ofNewCluster(config.replica()).members(),
                        DataDirRecord.create(new SplittableRandom(1), 0, DataDirRecord.Origin.RESTORED, List.of()));
    }

    @Test
    void initial_restore_from_a_database_has_the_write_or_refuses() throws Exception {
        killedMember("a", "a/member/wal");
        killedMember("b", "log");

        assertThatThrownBy(() -> restoreAtFirstStart("b/member/kv")).hasMessageContaining("binnacle export");
        restoreAtFirstStart("a/member/kv");

        assertHasWrite("%restored");
    }

    @ParameterizedTest
    @ValueSource(strings = {"etcd-3.4", "etcd-3.7"})
    void a_killed_member_of_etcd_is_read_with_its_log_and_stays_as_it_is(String version) throws Exception {
        EtcdDataDir etcd = EtcdDataDir.unpack(version, Files.createDirectory(directory.resolve("etcd")));
        Map<String, Integer> before = etcd.files();
        long revision = etcd.expectedNumber("revision");

        succeed("inspect %etcd --json");
        assertThat(output).contains("\"revision\": " + revision + ",");
        succeed("restore %etcd/member/snap/db --skip-hash-check --keep-history --data-dir %restored");
        assertThat(output).contains("up to revision " + revision + " ");
        assertThat(etcd.files()).isEqualTo(before);

        Files.move(directory.resolve("etcd/member"), directory.resolve("former"));
        succeed("inspect %former --compare %restored");
        DirectoryTree.delete(directory.resolve("former/wal"));
        assertThat(run("inspect %former")).isNotZero();
        succeed("inspect %former --without-wal --json");
        assertThat(output).doesNotContain("\"revision\": " + revision + ",");
    }
}
