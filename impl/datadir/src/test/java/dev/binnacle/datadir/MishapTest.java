package dev.binnacle.datadir;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.binnacle.backend.DurableBackend;
import dev.binnacle.backend.ForcedFiles;
import dev.binnacle.config.ConfigException;
import dev.binnacle.config.ConfigLoader;
import dev.binnacle.config.MemberConfig;
import dev.binnacle.datadir.disk.StoreFiles;
import dev.binnacle.datadir.migration.EtcdDataDir;
import dev.binnacle.replication.config.MemberPaths;
import dev.binnacle.replication.config.StartException;
import dev.binnacle.replication.disk.DiskFiles;
import dev.binnacle.replication.rules.Action;
import dev.binnacle.replication.storage.DataDirRecord;
import dev.binnacle.replication.storage.DataLostException;
import dev.binnacle.replication.storage.Findings;
import dev.binnacle.replication.storage.InitialState;
import dev.binnacle.replication.storage.MemberFiles;
import dev.binnacle.replication.storage.MemberStorage;
import dev.binnacle.replication.storage.SmallFile;
import dev.binnacle.replication.storage.StorageOpener;
import dev.binnacle.statemachine.file.DirectoryTree;
import dev.binnacle.wal.format.WalException;
import java.io.IOException;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Real files whose parts are missing, damaged or exchanged, and calls that fail. */
@Tag("full")
class MishapTest {
    private static final List<String> PARTS = List.of("member/data-dir", "member/wal", "member/kv");

    private final SplittableRandom random = new SplittableRandom(1);

    @TempDir
    Path folder = Path.of("set by JUnit");

    enum Mishap {
        NONE,
        ABSENT,
        DAMAGED,
        FOREIGN
    }

    private MemberConfig config(String name) throws ConfigException {
        return ConfigLoader.load(Map.of("data-dir", folder.resolve(name).toString()), Map.of())
                .config();
    }

    private StorageOpener<DurableBackend> opener(String name) throws ConfigException {
        return new StorageOpener<>(config(name).replica(), new StoreFiles(config(name)), random);
    }

    /** Starts as a member does, and returns the id of the data dir. */
    private long start(StorageOpener<DurableBackend> opener) throws IOException, StartException, ConfigException {
        Optional<MemberStorage<DurableBackend>> opened = opener.open();
        MemberStorage<DurableBackend> storage = opened.isPresent()
                ? opened.get()
                : opener.create(InitialState.ofNewCluster(config("any").replica()));
        storage.close();
        assertThat(storage.recovered().lastIndex()).isOne();
        return storage.dataDir().id();
    }

    private void heal(StorageOpener<DurableBackend> opener, int generation)
            throws IOException, StartException, ConfigException {
        InitialState state = InitialState.ofNewCluster(config("any").replica());
        opener.replace(new InitialState(state.identity(), state.members(), List.of(), 0), generation)
                .close();
    }

    @ParameterizedTest
    @EnumSource
    void a_member_keeps_its_id_only_if_all_parts_that_it_finds_are_its_own(Mishap ofRecord) throws Exception {
        long id = start(opener("own"));
        start(opener("other"));
        for (Mishap ofLog : Mishap.values()) {
            for (Mishap ofDatabase : Mishap.values()) {
                List<Mishap> mishaps = List.of(ofRecord, ofLog, ofDatabase);
                String name = ofLog + "-" + ofDatabase;
                for (int part = 0; part < PARTS.size(); part++) {
                    place(PARTS.get(part), mishaps.get(part), name);
                }

                Findings found = opener(name).look();

                boolean runsAsBefore = found.action(false) == Action.OPEN && found.record() != null && found.id() == id;
                assertThat(runsAsBefore)
                        .as("%s", mishaps)
                        .isEqualTo(ofRecord == Mishap.NONE
                                && ofLog == Mishap.NONE
                                && (ofDatabase == Mishap.NONE || ofDatabase == Mishap.ABSENT));
                if (mishaps.containsAll(List.of(Mishap.NONE, Mishap.FOREIGN))) {
                    assertThatThrownBy(() -> opener(name).open())
                            .as("%s", mishaps)
                            .isInstanceOf(DataLostException.class);
                }
            }
        }
    }

    private void place(String part, Mishap mishap, String name) throws IOException {
        Path from = folder.resolve(mishap == Mishap.FOREIGN ? "other" : "own").resolve(part);
        Path to = folder.resolve(name).resolve(part);
        Files.createDirectories(folder.resolve(name).resolve("member"));
        if (mishap != Mishap.ABSENT) {
            try (Stream<Path> files = Files.walk(from)) {
                for (Path file : files.toList()) {
                    Files.copy(file, to.resolve(from.relativize(file)));
                }
            }
        }
        if (mishap == Mishap.DAMAGED) {
            Files.writeString(Files.isDirectory(to) ? MemberPaths.label(to) : to, "damaged");
        }
    }

    @Test
    void the_log_from_before_a_healing_is_not_taken_for_the_own_one() throws Exception {
        start(opener("m"));
        Path log = folder.resolve("m/member/wal");
        Files.move(log, folder.resolve("volume"));
        heal(opener("m"), 1);
        DirectoryTree.delete(log);
        Files.move(folder.resolve("volume"), log);

        assertThatThrownBy(() -> opener("m").open())
                .isInstanceOf(DataLostException.class)
                .hasMessageContaining("belongs to another data dir");
    }

    @Test
    void a_second_member_on_the_same_files_is_refused_while_the_first_runs() throws Exception {
        long id = start(opener("m"));
        MemberStorage<DurableBackend> first = opener("m").open().orElseThrow();

        assertThatThrownBy(() -> opener("m").open())
                .isInstanceOf(WalException.class)
                .hasMessageContainingAll(folder.resolve("m/member/wal/LOCK").toString(), "already running");
        first.close();
        assertThat(start(opener("m"))).isEqualTo(id);
    }

    @Test
    void a_former_log_is_not_replayed_over_a_restore() throws Exception {
        start(opener("m"));
        DiskFiles.markRestored(
                DataDir.of(config("m")).paths(),
                DataDirRecord.create(random, 0, DataDirRecord.Origin.RESTORED, List.of()));

        assertThatThrownBy(() -> opener("m").open())
                .isInstanceOf(StartException.class)
                .hasMessageContaining("was restored, but the log");
    }

    @Test
    void a_second_healing_keeps_the_newer_files_in_place_of_the_older() throws Exception {
        start(opener("m"));
        heal(opener("m"), 1);
        receiveEntries("m");
        long newerId = opener("m").look().id();

        heal(opener("m"), 2);

        assertSetAside(newerId);
    }

    @Test
    void a_second_healing_keeps_the_older_files_if_the_first_has_received_nothing() throws Exception {
        long olderId = start(opener("m"));
        heal(opener("m"), 1);

        heal(opener("m"), 2);

        assertSetAside(olderId);
    }

    @Test
    void files_with_data_that_arrive_while_an_empty_member_waits_are_kept() throws Exception {
        start(opener("m"));
        heal(opener("m"), 1);
        StorageOpener<DurableBackend> waiting = opener("m");
        assertThatThrownBy(waiting::open).hasMessageContaining("before it had received its data");
        receiveEntries("m");
        long newerId = opener("m").look().id();

        heal(waiting, 2);

        assertSetAside(newerId);
    }

    @ParameterizedTest
    @ValueSource(strings = {"member/wal", "member/kv"})
    void a_part_of_another_data_dir_beside_empty_files_is_kept(String part) throws Exception {
        long otherId = start(opener("other"));
        start(opener("m"));
        heal(opener("m"), 1);
        DirectoryTree.delete(folder.resolve("m").resolve(part));
        place(part, Mishap.FOREIGN, "m");

        heal(opener("m"), 2);

        Path aside = folder.resolve(part.endsWith("wal") ? "m/member/wal/set-aside" : "m/member/set-aside/kv");
        assertThat(MemberPaths.label(aside)).content().contains(Long.toHexString(otherId));
    }

    private void receiveEntries(String name) throws IOException, StartException, ConfigException {
        InitialState state = InitialState.ofNewCluster(config("any").replica());
        try (var log = new StoreFiles(config(name)).openLog(state.identity())) {
            log.append(state.hardState(), state.entries());
            log.force();
        }
    }

    private void assertSetAside(long id) {
        assertThat(Stream.of("wal/set-aside", "set-aside/kv").map(folder.resolve("m/member")::resolve))
                .allSatisfy(
                        aside -> assertThat(MemberPaths.label(aside)).content().contains(Long.toHexString(id)));
    }

    @Test
    void files_that_are_set_aside_are_durably_gone_from_their_old_place_and_in_their_new_one() throws Exception {
        start(opener("m"));
        Path member = folder.resolve("m/member");
        Files.createDirectories(member.resolve("wal/set-aside")); // its creation would force the log's directory

        assertThat(ForcedFiles.during(() -> new StoreFiles(config("m")).setAside(true)))
                .containsAll(Stream.of("wal", "wal/set-aside", "kv", "set-aside/kv")
                        .map(member::resolve)
                        .toList());
    }

    @Test
    void healing_twice_moves_all_files_of_the_member_and_no_other() throws Exception {
        start(opener("m"));
        List<Path> foreign = Stream.of(
                        "wal/monday.db", "wal/0-0.wal", "wal/set-aside/notes", "kv/copy.db", "set-aside/kv/notes")
                .map(folder.resolve("m/member")::resolve)
                .toList();
        for (Path file : foreign) {
            Files.createDirectories(file.resolveSibling(""));
            Files.writeString(file, "of the operator");
        }

        heal(opener("m"), 1);
        heal(opener("m"), 2);
        new StoreFiles(config("m")).setAside(false);

        assertThat(foreign).allSatisfy(file -> assertThat(file).hasContent("of the operator"));
        assertThat(folder.resolve("m/member/wal").toFile().list())
                .containsExactlyInAnyOrder("monday.db", "0-0.wal", "set-aside");
        assertThat(folder.resolve("m/member/kv").toFile().list()).containsExactly("copy.db");
    }

    @ParameterizedTest
    @ValueSource(strings = {"member/wal/binnacle", "member/wal", "member/kv", "member/snap"})
    void a_member_that_was_moved_from_etcd_never_returns_to_etcds_data_after_the_loss_of(String part) throws Exception {
        EtcdDataDir.unpack("etcd-3.7", Files.createDirectory(folder.resolve("m")));
        MemberStorage<DurableBackend> moved = opener("m").open().orElseThrow();
        moved.close();
        DirectoryTree.delete(folder.resolve("m").resolve(part));

        if (part.endsWith("snap")) {
            opener("m").open().orElseThrow().close();
        } else {
            StorageOpener<DurableBackend> opener = opener("m");
            assertThatThrownBy(opener::open).isInstanceOf(DataLostException.class);
            heal(opener, 1);
        }

        Findings found = opener("m").look();
        assertThat(found.action(false)).isEqualTo(Action.OPEN);
        assertThat(found.id() == moved.dataDir().id()).isEqualTo(part.endsWith("snap"));
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void a_start_goes_on_after_the_failure_of_any_call(boolean hasStarted) throws Exception {
        int number = 0;
        for (boolean hasFailed = true; hasFailed; ) {
            String name = "m" + ++number;
            long id = hasStarted ? start(opener(name)) : 0;
            hasFailed = fails(() -> start(failingAt(name)));

            long idAfterwards = start(opener(name));

            assertThat(hasStarted ? idAfterwards : 0).isEqualTo(id);
            assertThat(folder.resolve(name + "/member/set-aside")).doesNotExist();
        }
        assertThat(number).isGreaterThan(10);
    }

    @Test
    void a_healing_keeps_the_former_files_after_the_failure_of_any_call() throws Exception {
        int number = 0;
        for (boolean hasFailed = true; hasFailed; ) {
            String name = "m" + ++number;
            long formerId = start(opener(name));
            StorageOpener<DurableBackend> opener = failingAt(name);
            hasFailed = fails(() -> heal(opener, 1));

            if (hasFailed) {
                heal(opener, 1);
            }

            assertThat(Stream.of("wal/set-aside", "set-aside/kv").map(folder.resolve(name + "/member")::resolve))
                    .allSatisfy(aside ->
                            assertThat(MemberPaths.label(aside)).content().contains(Long.toHexString(formerId)));
            assertThat(opener(name).look().action(false)).isEqualTo(Action.OPEN);
        }
        assertThat(number).isGreaterThan(10);
    }

    private interface Steps {
        void run() throws IOException, StartException, ConfigException;
    }

    private static boolean fails(Steps steps) throws StartException, ConfigException {
        try {
            steps.run();
            return false;
        } catch (IOException e) {
            assertThat(e).hasMessageContaining("Too many open files");
            return true;
        }
    }

    /** The opener of the data dir {@code mN}, whose Nth call that can fail does so. */
    private StorageOpener<DurableBackend> failingAt(String name) throws ConfigException {
        MemberFiles<DurableBackend> disk = new StoreFiles(config(name));
        AtomicInteger callsLeft = new AtomicInteger(Integer.parseInt(name.substring(1)));
        @SuppressWarnings("unchecked") // it passes each call to disk
        var files = (MemberFiles<DurableBackend>) failing(MemberFiles.class, disk, callsLeft);
        return new StorageOpener<>(config(name).replica(), files, random);
    }

    /** The calls of its small files count too. */
    private static Object failing(Class<?> type, Object target, AtomicInteger callsLeft) {
        return Proxy.newProxyInstance(type.getClassLoader(), new Class<?>[] {type}, (proxy, method, arguments) -> {
            if (method.getExceptionTypes().length > 0 && callsLeft.decrementAndGet() == 0) {
                throw new IOException("Too many open files");
            }
            try {
                Object result = method.invoke(target, arguments);
                return result instanceof SmallFile ? failing(SmallFile.class, result, callsLeft) : result;
            } catch (InvocationTargetException e) {
                throw e.getTargetException();
            }
        });
    }
}
