package dev.binnacle.backupcommands;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.binnacle.backend.BackendConfig;
import dev.binnacle.backend.RocksBackend;
import dev.binnacle.backup.format.TableChange;
import dev.binnacle.backup.read.StateBuilder;
import dev.binnacle.cli.Main;
import dev.binnacle.statemachine.members.ClusterMember;
import dev.binnacle.statemachine.storage.CopyStream;
import dev.binnacle.store.AuthRole;
import dev.binnacle.store.AuthUser;
import dev.binnacle.store.MvccKeyValue;
import dev.binnacle.store.auth.AuthState;
import dev.binnacle.store.auth.AuthStore;
import dev.binnacle.store.command.AuthCommand;
import dev.binnacle.store.command.Command;
import dev.binnacle.store.mvcc.KeySpace;
import dev.binnacle.store.mvcc.RestoredRevision;
import dev.binnacle.store.mvcc.StoreConfig;
import dev.binnacle.store.mvcc.View;
import dev.binnacle.store.storage.StorageBackend.Table;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class RestoreCommandTest {
    private static final BackendConfig CONFIG = BackendConfig.DEFAULT;

    @TempDir
    Path directory;

    private Path backup;
    private Path dataDir;
    private String output = "";

    @BeforeEach
    void take_a_backup() throws IOException, NoSuchAlgorithmException {
        backup = directory.resolve("backup.db");
        dataDir = directory.resolve("restored");
        backUp(backend -> {});
    }

    /** Writes a snapshot as {@code etcdctl snapshot save} does, of a store with ten puts of one key. */
    private void backUp(java.util.function.Consumer<RocksBackend> change) throws IOException, NoSuchAlgorithmException {
        try (RocksBackend backend = RocksBackend.open(Files.createTempDirectory(directory, "kv"), CONFIG)) {
            for (int revision = 2; revision <= 11; revision++) {
                backend.append(
                        revision, 0, new MvccKeyValue(utf8("k"), 2, revision, revision - 1, utf8("v" + revision), 0));
            }
            backend.put(Table.MEMBERS, utf8("1"), utf8("{\"id\":1,\"peerURLs\":[\"http://old\"]}"));
            change.accept(backend);
            backend.markApplied(500, 4);
            try (CopyStream copy = backend.openEtcdDatabase().join()) {
                Files.copy(copy, backup, StandardCopyOption.REPLACE_EXISTING);
            }
        }
        byte[] hash = MessageDigest.getInstance("SHA-256").digest(Files.readAllBytes(backup));
        Files.write(backup, hash, StandardOpenOption.APPEND);
    }

    private static byte[] utf8(String text) {
        return text.getBytes(UTF_8);
    }

    private int restore(String... flags) {
        List<String> args = new ArrayList<>(List.of("restore", backup.toString(), "--data-dir=" + dataDir));
        args.addAll(List.of(flags));
        ByteArrayOutputStream text = new ByteArrayOutputStream();
        PrintStream out = new PrintStream(text, true, UTF_8);
        int exitCode = Main.run(args.toArray(String[]::new), out, out);
        output = text.toString(UTF_8);
        return exitCode;
    }

    @Test
    void by_default_members_that_are_restored_one_by_one_agree_and_await_a_revision_from_the_clock() {
        List<Long> restoreIds = new ArrayList<>();
        for (String[] flags : new String[][] {{}, {}, {"--mark-compacted"}}) {
            dataDir = directory.resolve("member-" + restoreIds.size());

            assertThat(restore(flags)).as(output).isZero();

            try (RocksBackend backend = RocksBackend.open(dataDir.resolve("member/kv"), CONFIG)) {
                assertThat(RestoredRevision.isProvisional(backend)).isTrue();
                assertThat(KeySpace.open(backend, StoreConfig.DEFAULT).view().compactRevision())
                        .isEqualTo(12);
                restoreIds.add(backend.contentHash());
            }
        }
        assertThat(restoreIds).containsOnly(restoreIds.get(0));
    }

    @Test
    void a_history_cannot_be_kept_and_compacted() {
        assertThat(restore("--keep-history", "--mark-compacted")).isEqualTo(1);

        assertThat(output).contains("either --keep-history or --mark-compacted");
    }

    @Test
    void a_restore_with_the_history_keeps_keys_revision_and_applied_index_and_creates_new_members() {
        assertThat(restore("--keep-history")).as(output).isZero();

        assertThat(output).isEqualTo("restored 10 records up to revision 11 into " + dataDir + System.lineSeparator());
        try (RocksBackend backend = RocksBackend.open(dataDir.resolve("member/kv"), CONFIG)) {
            View view = KeySpace.open(backend, StoreConfig.DEFAULT).view();
            assertThat(view.revision()).isEqualTo(11);
            assertThat(view.members()).extracting(ClusterMember::name).containsExactly("default");
            assertThat(view.appliedIndex()).isEqualTo(500);
            assertThat(backend.appliedTerm()).isEqualTo(4);
            assertThat(backend.needsUnusedTerm()).isFalse();
        }
    }

    @Test
    void the_database_file_of_a_stopped_member_is_restored_like_a_snapshot() throws IOException {
        try (Stream<Path> files = Files.walk(directory)) {
            backup = files.filter(file -> file.endsWith("data.mdb")).findAny().orElseThrow();
        }

        assertThat(restore("--without-wal", "--keep-history")).as(output).isZero();
        assertThat(output).startsWith("restored 10 records up to revision 11");
    }

    @Test
    void another_directory_is_refused() {
        backup = directory;

        assertThat(restore()).isEqualTo(1);

        assertThat(output).contains("neither the data dir nor the database of a member");
    }

    @Test
    void bump_revision_and_mark_compacted_set_both_revisions() {
        assertThat(restore("--bump-revision", "1000", "--mark-compacted"))
                .as(output)
                .isZero();

        try (RocksBackend backend = RocksBackend.open(dataDir.resolve("member/kv"), CONFIG)) {
            View view = KeySpace.open(backend, StoreConfig.DEFAULT).view();
            assertThat(view.revision()).isEqualTo(1011);
            assertThat(view.compactRevision()).isEqualTo(1011);
            assertThat(backend.needsUnusedTerm()).isTrue();
        }
    }

    @Test
    void a_data_dir_that_is_not_empty_is_not_changed() throws IOException {
        Files.createDirectories(dataDir);
        Files.writeString(dataDir.resolve("mine"), "precious");

        assertThat(restore()).isEqualTo(1);

        assertThat(output).contains("is not empty: choose another with --data-dir");
        assertThat(dataDir.resolve("mine")).hasContent("precious");
        assertThat(dataDir.resolve("member")).doesNotExist();
    }

    @Test
    void the_message_names_a_damaged_a_truncated_or_a_missing_file() throws IOException {
        byte[] whole = Files.readAllBytes(backup);
        byte[] damaged = whole.clone();
        damaged[9000] ^= 1;

        Files.write(backup, damaged);
        assertThat(restore()).isEqualTo(1);
        assertThat(output).contains(backup.toString()).contains("its hash is wrong");
        Files.write(backup, java.util.Arrays.copyOf(whole, whole.length - 100));
        assertThat(restore()).isEqualTo(1);
        assertThat(output).contains("it has no hash at its end");
        Files.delete(backup);
        assertThat(restore()).isEqualTo(1);
        assertThat(output).contains("there is no file " + backup);
        assertThat(dataDir).isEmptyDirectory();
    }

    @Test
    void users_and_roles_are_restored() throws IOException, NoSuchAlgorithmException {
        backUp(backend -> {
            AuthStore auth = new AuthStore(backend);
            List.of(
                            new AuthCommand.AddUser("root", utf8("hash"), false),
                            new AuthCommand.GrantRole("root", "root"),
                            new AuthCommand.AddRole("reader"),
                            new AuthCommand.Enable())
                    .forEach(command -> auth.apply(1, command));
        });

        assertThat(restore()).as(output).isZero();

        try (RocksBackend backend = RocksBackend.open(dataDir.resolve("member/kv"), CONFIG)) {
            AuthState access =
                    KeySpace.open(backend, StoreConfig.DEFAULT).view().authState();
            assertThat(access.isEnabled()).isTrue();
            assertThat(access.revision()).isEqualTo(4);
            assertThat(access.users()).extracting(AuthUser::name).containsExactly("root");
            assertThat(access.roles()).extracting(AuthRole::name).containsExactly("reader");
        }
    }

    @Test
    void invalid_flags_are_reported_as_by_the_server() {
        assertThat(restore("--no-such-flag")).isEqualTo(2);
        assertThat(output).contains("flag provided but not defined: --no-such-flag");
        assertThat(restore("--bump-revision=many")).isEqualTo(1);
        assertThat(output).contains("--bump-revision takes a number");
    }

    @Test
    void a_revision_from_the_clock_is_kept_without_a_record_and_is_raised_once_to_a_later_time() throws Exception {
        long earlier = RestoredRevision.after(11, 1_800_000_000_000L);
        backUp(backend -> new StateBuilder(backend).onTableChange(TableChange.ofCompaction(0, 0, earlier)));

        assertThat(restore("--bump-revision=1000000000", "--mark-compacted"))
                .as(output)
                .isZero();

        try (RocksBackend backend = RocksBackend.open(dataDir.resolve("member/kv"), CONFIG)) {
            KeySpace keySpace = KeySpace.open(backend, StoreConfig.DEFAULT);
            assertThat(keySpace.view().revision()).isEqualTo(earlier + 1);
            keySpace.apply(501, 5, new Command.RaiseRevision(earlier + 1_000));
            keySpace.apply(502, 5, new Command.RaiseRevision(earlier + 2_000));
        }
        try (RocksBackend backend = RocksBackend.open(dataDir.resolve("member/kv"), CONFIG)) {
            View view = KeySpace.open(backend, StoreConfig.DEFAULT).view();
            assertThat(view.revision()).isEqualTo(view.compactRevision()).isEqualTo(earlier + 1_000);
        }
    }
}
