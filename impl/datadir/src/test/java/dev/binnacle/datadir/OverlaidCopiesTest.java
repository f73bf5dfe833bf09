package dev.binnacle.datadir;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.binnacle.backend.DurableBackend;
import dev.binnacle.backend.InMemoryTempDir;
import dev.binnacle.config.ConfigLoader;
import dev.binnacle.config.MemberConfig;
import dev.binnacle.datadir.disk.StoreFiles;
import dev.binnacle.raft.Entry;
import dev.binnacle.raft.EntryKind;
import dev.binnacle.raft.Membership;
import dev.binnacle.raft.SnapshotMeta;
import dev.binnacle.replication.storage.DataLostException;
import dev.binnacle.replication.storage.InitialState;
import dev.binnacle.replication.storage.MemberStorage;
import dev.binnacle.replication.storage.StorageOpener;
import dev.binnacle.seeds.Seeds;
import dev.binnacle.statemachine.file.DurableFiles;
import dev.binnacle.statemachine.storage.DatabaseDamagedException;
import dev.binnacle.store.MvccKeyValue;
import dev.binnacle.wal.format.LogDamagedException;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.stream.Stream;
import net.jqwik.api.Example;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.ShrinkingMode;
import net.jqwik.api.lifecycle.AfterTry;
import net.jqwik.api.lifecycle.BeforeTry;

/** Two copies of a data dir in one directory, as {@code rsync -a} or {@code tar -x} leaves them, and stray files. */
class OverlaidCopiesTest {
    private static final List<String> STRAY_FILES = List.of(
            "wal/notes.discard",
            "wal/old.precreated",
            "wal/copy.cq4",
            "wal/20240101.cq4",
            "wal/19700101-000001W (copy).cq4",
            "wal/directory-listing.cq4t",
            "wal/folder.cq4/notes",
            "wal/.identity.Xa3f9Z",
            "wal/19700101-000001W.cq4.bak",
            "kv/copy-of-monday",
            "kv/new.mdb.txt",
            "snapshots/monday.db",
            "data-dir.orig");
    private static final List<String> MISLEADING_FILES = List.of(
            "wal/0000000001.wal", "wal/19700101-000059W.cq4", "wal/confirmed-99-9999-4096", "kv/db-20240101/notes");
    private static final int MOMENT_COUNT = 4;

    private final SplittableRandom ids = new SplittableRandom(Seeds.of(1));
    private final List<Moment> moments = new ArrayList<>();
    private Path folder = Path.of("set before each try");
    private int directoryCount;

    /** A copy of the files, and the payloads of all entries that the member had acknowledged by then. */
    private record Moment(Path files, List<String> writes) {}

    @BeforeTry
    void createFolder() throws IOException {
        folder = InMemoryTempDir.create();
        moments.clear();
    }

    @AfterTry
    void deleteFolder() throws IOException {
        DurableFiles.deleteTree(folder);
    }

    @Property(tries = 4, shrinking = ShrinkingMode.OFF)
    void a_member_runs_with_one_whole_state_or_refuses_and_changes_no_file(@ForAll long seed) throws Exception {
        Random random = new Random(seed);
        Path live = newDirectory();
        while (moments.size() < MOMENT_COUNT) {
            run(live, random.nextInt(3) == 0, random.nextBoolean());
        }
        List<Moment> ofOneHistory = List.copyOf(moments);
        // The last moment is of a copy that was started, or of another data dir with the same flags.
        // Plain segments never change their names, so that two such copies of equal length look like one.
        boolean hasPlainSegments = Files.exists(moments.get(0).files.resolve("member/wal/0000000001.wal"));
        run(
                random.nextBoolean() && !hasPlainSegments ? overlay(moments.get(0)) : newDirectory(),
                random.nextBoolean(),
                false);

        for (Moment below : moments) {
            for (Moment above : moments) {
                Path mixed = overlay(below, above);
                boolean isMisled = random.nextInt(5) == 0;
                List<String> names = isMisled ? MISLEADING_FILES : STRAY_FILES;
                Path stray = mixed.resolve("member").resolve(names.get(random.nextInt(names.size())));
                boolean isSecondPass = ofOneHistory.contains(above) && moments.indexOf(below) <= moments.indexOf(above);
                addStrayFile(stray);

                Optional<List<String>> served = startOrRefuse(mixed);

                assertThat(stray).hasContent("of the operator");
                served.ifPresent(writes ->
                        assertThat(List.of(below.writes, above.writes)).contains(writes));
                if (isSecondPass && !isMisled) {
                    assertThat(served).contains(above.writes);
                }
                DurableFiles.deleteTree(mixed);
            }
        }
    }

    @Example
    void a_second_pass_over_the_copy_of_a_running_member_has_all_writes() throws Exception {
        Path live = newDirectory();
        run(live, false, true);
        run(live, false, false);

        assertThat(startOrRefuse(overlay(moments.get(0), moments.get(2)))).contains(moments.get(2).writes);
    }

    @Example
    void an_earlier_copy_over_the_data_dir_loses_no_write_and_is_set_aside() throws Exception {
        Path live = newDirectory();
        run(live, false, false);
        run(live, false, false);
        Path mixed = overlay(moments.get(1), moments.get(0));

        assertThat(startOrRefuse(mixed)).contains(moments.get(1).writes);
        assertThat(mixed.resolve("member/wal")).isDirectoryContaining("glob:**.stale");
        assertThat(startOrRefuse(mixed)).contains(moments.get(1).writes);
    }

    @Example
    void an_earlier_database_beside_a_compacted_log_is_refused_with_the_cause() throws Exception {
        Path live = newDirectory();
        run(live, false, false);
        run(live, true, false);
        Path mixed = overlay(moments.get(1), moments.get(0));

        assertThat(startOrRefuse(mixed)).isEmpty();
        assertThatThrownBy(() -> start(mixed)).hasMessageContainingAll("several copies", "older than the log");
    }

    @Example
    void an_earlier_database_with_a_higher_number_does_not_replace_the_current_one() throws Exception {
        Path live = newDirectory();
        run(live, false, false);
        run(live, true, false);
        copy(moments.get(0).files.resolve("member/kv/db-1"), live.resolve("member/kv/db-20240101"));

        assertThat(startOrRefuse(live)).isEmpty();
        assertThatThrownBy(() -> start(live)).hasMessageContaining("db-1 has later writes than db-20240101");
    }

    @Example
    void stray_files_neither_prevent_a_start_nor_are_deleted() throws Exception {
        Path live = newDirectory();
        run(live, false, false);
        List<Path> strays =
                STRAY_FILES.stream().map(live.resolve("member")::resolve).toList();
        for (Path stray : strays) {
            addStrayFile(stray);
        }

        assertThat(startOrRefuse(live)).contains(moments.get(0).writes);
        assertThat(strays).allSatisfy(stray -> assertThat(stray).exists());
    }

    private static void addStrayFile(Path file) throws IOException {
        Files.createDirectories(file.resolveSibling(""));
        Files.writeString(file, "of the operator");
    }

    /** Returns the writes of the member, or nothing if it refuses. */
    private Optional<List<String>> startOrRefuse(Path dataDir) throws Exception {
        Map<Path, Integer> before = contentsOf(dataDir);
        try {
            MemberStorage<DurableBackend> storage = start(dataDir);
            List<String> writes = replay(storage);
            storage.close();
            return Optional.of(writes);
        } catch (DataLostException | LogDamagedException | DatabaseDamagedException e) {
            assertThat(contentsOf(dataDir)).as(e.getMessage()).isEqualTo(before);
            return Optional.empty();
        }
    }

    private MemberStorage<DurableBackend> start(Path dataDir) throws Exception {
        MemberConfig config = ConfigLoader.load(Map.of("data-dir", dataDir.toString()), Map.of())
                .config();
        StorageOpener<DurableBackend> opener = new StorageOpener<>(config.replica(), new StoreFiles(config), ids);
        Optional<MemberStorage<DurableBackend>> opened = opener.open();
        return opened.isPresent() ? opened.get() : opener.create(InitialState.ofNewCluster(config.replica()));
    }

    /** One start with two writes, of which only the first reaches the database. It ends with a copy of the files. */
    private void run(Path dataDir, boolean compacts, boolean isCopiedWhileOpen) throws Exception {
        MemberStorage<DurableBackend> storage = start(dataDir);
        List<String> writes = replay(storage);

        Entry applied = append(storage, writes);
        apply(storage.backend(), applied);
        storage.backend().flush();
        if (compacts) {
            storage.wal().recordSnapshot(new SnapshotMeta(applied.index(), 1, Membership.EMPTY), applied.index());
        }
        storage.backend().close(); // so that no merge changes its files during the copy
        if (isCopiedWhileOpen) {
            copyMoment(dataDir, writes);
        }
        append(storage, writes);
        storage.close();
        copyMoment(dataDir, writes);
    }

    private Entry append(MemberStorage<DurableBackend> storage, List<String> writes) {
        String write = Long.toHexString(ids.nextLong());
        writes.add(write);
        Entry entry = new Entry(writes.size(), 1, EntryKind.COMMAND, write.getBytes(UTF_8));
        storage.wal().append(null, List.of(entry));
        storage.wal().force();
        return entry;
    }

    private static void apply(DurableBackend backend, Entry entry) {
        byte[] key = {'k'};
        byte[] value = entry.kind() == EntryKind.COMMAND ? entry.payload() : key;
        backend.append(entry.index(), 0, new MvccKeyValue(key, 1, entry.index(), entry.index(), value, 0));
        backend.markApplied(entry.index(), entry.term());
    }

    private static List<String> replay(MemberStorage<DurableBackend> storage) {
        for (Entry entry : storage.recovered().entries()) {
            if (entry.index() > storage.backend().appliedIndex()) {
                apply(storage.backend(), entry);
            }
        }
        List<String> writes = new ArrayList<>();
        storage.backend().scan(0, Long.MAX_VALUE, (main, sub, record) -> writes.add(new String(record.value(), UTF_8)));
        return writes;
    }

    private void copyMoment(Path dataDir, List<String> writes) throws IOException {
        Path files = newDirectory();
        copy(dataDir, files);
        moments.add(new Moment(files, List.copyOf(writes)));
    }

    private Path overlay(Moment... lowestFirst) throws IOException {
        Path mixed = newDirectory();
        for (Moment moment : lowestFirst) {
            copy(moment.files, mixed);
        }
        return mixed;
    }

    private Path newDirectory() {
        return folder.resolve("d" + directoryCount++);
    }

    private static void copy(Path from, Path to) throws IOException {
        for (Path file : filesIn(from)) {
            Path target = to.resolve(from.relativize(file));
            Files.createDirectories(target.resolveSibling(""));
            Files.write(target, bytesOf(file));
        }
    }

    private static Map<Path, Integer> contentsOf(Path directory) throws IOException {
        Map<Path, Integer> hashes = new TreeMap<>();
        for (Path file : filesIn(directory)) {
            hashes.put(file, Arrays.hashCode(bytesOf(file)));
        }
        return hashes;
    }

    /** Leaves out the megabytes of a segment that Chronicle has mapped and the log has not allocated. */
    private static byte[] bytesOf(Path file) throws IOException {
        try (InputStream in = Files.newInputStream(file)) {
            return in.readNBytes(256 << 10);
        }
    }

    private static List<Path> filesIn(Path directory) throws IOException {
        try (Stream<Path> files = Files.walk(directory)) {
            return files.filter(Files::isRegularFile).toList();
        }
    }
}
