package dev.binnacle.datadir;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.binnacle.backend.DurableBackend;
import dev.binnacle.config.ConfigException;
import dev.binnacle.config.ConfigLoader;
import dev.binnacle.config.MemberConfig;
import dev.binnacle.datadir.disk.StoreFiles;
import dev.binnacle.raft.Entry;
import dev.binnacle.raft.EntryKind;
import dev.binnacle.raft.HardState;
import dev.binnacle.raft.SnapshotMeta;
import dev.binnacle.replication.config.StartException;
import dev.binnacle.replication.disk.DiskFiles;
import dev.binnacle.replication.storage.DataDirRecord;
import dev.binnacle.replication.storage.DataDirRecord.Origin;
import dev.binnacle.replication.storage.DataDirRecord.Stage;
import dev.binnacle.replication.storage.DataLostException;
import dev.binnacle.replication.storage.InitialState;
import dev.binnacle.replication.storage.Label;
import dev.binnacle.replication.storage.MemberFiles.Part;
import dev.binnacle.replication.storage.MemberStorage;
import dev.binnacle.replication.storage.MembershipCodec;
import dev.binnacle.replication.storage.StorageOpener;
import dev.binnacle.statemachine.file.DirectoryTree;
import dev.binnacle.statemachine.members.ClusterMember;
import dev.binnacle.store.command.Command;
import dev.binnacle.store.mvcc.KeySpace;
import dev.binnacle.store.mvcc.StoreConfig;
import dev.binnacle.wal.format.WalIdentity;
import dev.binnacle.wal.log.WriteAheadLog;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** What a start records about files that have no record, or no log. The other members trust that record. */
class NewRecordTest {
    private static final WalIdentity IDENTITY = new WalIdentity(7, 1);
    private static final int GENERATION = 3;
    private static final URI OTHER_URL = URI.create("http://127.0.0.1:2");

    private final SplittableRandom random = new SplittableRandom(1);

    @TempDir
    Path folder = Path.of("set by JUnit");

    private StoreFiles files;

    @BeforeEach
    void prepare() throws Exception {
        files = new StoreFiles(config(false));
        files.prepare();
    }

    private MemberConfig config(boolean forcesNewCluster) throws ConfigException {
        var flags = Map.of("data-dir", folder.toString(), "force-new-cluster", String.valueOf(forcesNewCluster));
        return ConfigLoader.load(flags, Map.of()).config();
    }

    private StorageOpener<DurableBackend> opener(boolean forcesNewCluster) throws ConfigException {
        return new StorageOpener<>(config(forcesNewCluster).replica(), files, random);
    }

    private static List<ClusterMember> members(boolean haveStarted) {
        List<String> clientUrls = haveStarted ? List.of("http://127.0.0.1:3") : List.of();
        var healed = new ClusterMember.Healing(GENERATION, false);
        return List.of(
                new ClusterMember(1, "self", List.of("http://127.0.0.1:1"), clientUrls, false, healed),
                new ClusterMember(2, "other", List.of(OTHER_URL.toString()), clientUrls, false));
    }

    /** The database has applied one entry. */
    private void writeDatabase(List<ClusterMember> members, boolean hasContents) {
        try (DurableBackend backend = files.openDatabase()) {
            KeySpace keySpace = KeySpace.open(backend, StoreConfig.DEFAULT);
            keySpace.bootstrap(members);
            if (hasContents) {
                keySpace.apply(1, 1, new Command.LeaseGrant(5, 60));
            } else {
                keySpace.markApplied(1, 1);
            }
            backend.flush();
        }
    }

    /** The log has that entry, or begins after it. */
    private void writeLog(long term, boolean beginsAfterEntry) throws IOException {
        try (WriteAheadLog log = files.openLog(IDENTITY)) {
            log.append(new HardState(term, HardState.NONE, 1), List.of(new Entry(1, 1, EntryKind.NOOP, new byte[0])));
            log.force();
            if (beginsAfterEntry) {
                log.resetTo(new SnapshotMeta(1, 1, MembershipCodec.membershipOf(members(false))));
            }
        }
    }

    private DataDirRecord open() throws Exception {
        return recordOf(opener(false).open().orElseThrow());
    }

    private DataDirRecord createLog(boolean forcesNewCluster) throws Exception {
        StorageOpener<DurableBackend> opener = opener(forcesNewCluster);
        assertThat(opener.open()).isEmpty();
        return recordOf(opener.create(new InitialState(IDENTITY, members(false), List.of(), 0)));
    }

    private DataDirRecord recordOf(MemberStorage<DurableBackend> storage) throws Exception {
        storage.close();
        assertThat(opener(false).look().record()).isEqualTo(storage.dataDir());
        assertThat(storage.dataDir().stage()).isEqualTo(Stage.COMPLETE);
        return storage.dataDir();
    }

    @ParameterizedTest
    @CsvSource({
        "true,  true,  true,  false, EARLIER",
        "false, true,  false, true,  RESTORED",
        "false, false, true,  false, RESTORED",
        "false, false, true,  true,  EARLIER",
        "false, false, false, false, EARLIER"
    })
    void files_count_as_restored_if_no_member_has_started_and_their_log_cannot_have_produced_them(
            boolean haveStarted, boolean hasContents, boolean beginsAfterEntry, boolean isLabelled, Origin origin)
            throws Exception {
        writeDatabase(members(haveStarted), hasContents);
        writeLog(1, beginsAfterEntry);
        if (isLabelled) {
            files.file(Part.LOG).write(new Label(9, 0).encode());
            files.file(Part.DATABASE).write(new Label(9, 0).encode());
        }

        DataDirRecord record = open();

        assertThat(record.origin()).isEqualTo(origin);
        assertThat(record.restoreId() != 0).isEqualTo(origin == Origin.RESTORED);
        assertThat(record.id()).isNotEqualTo(9);
        assertThat(record.generation()).isEqualTo(GENERATION);
        assertThat(record.peerUrls()).containsExactly(OTHER_URL);
    }

    @ParameterizedTest
    @CsvSource({"1, EMPTY", "2, EARLIER"})
    void files_without_members_count_as_empty_until_the_first_election(long term, Origin origin) throws Exception {
        writeLog(term, false);

        assertThat(open().origin()).isEqualTo(origin);
    }

    @Test
    void restored_files_that_lose_their_record_after_a_start_keep_their_history_and_may_heal() throws Exception {
        writeDatabase(members(false), true);
        writeLog(1, true);
        files.file(Part.LOG).write(new Label(9, 11).encode());
        files.file(Part.DATABASE).write(new Label(9, 11).encode());

        DataDirRecord record = open();

        assertThat(record.restoreId()).isEqualTo(11);
        assertThat(record.origin()).isEqualTo(Origin.EARLIER);
    }

    @ParameterizedTest
    @CsvSource({"true, RESTORED", "false, EARLIER"})
    void a_database_alone_counts_as_restored_if_it_has_contents(boolean hasContents, Origin origin) throws Exception {
        writeDatabase(members(false), hasContents);

        DataDirRecord record = createLog(false);

        assertThat(record.origin()).isEqualTo(origin);
        assertThat(record.restoreId() != 0).isEqualTo(hasContents);
        assertThat(record.generation()).isEqualTo(GENERATION);
        assertThat(record.peerUrls()).containsExactly(OTHER_URL);
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void a_restored_database_that_is_alone_after_a_start_has_lost_its_log(boolean hasContents) throws Exception {
        writeDatabase(members(false), hasContents);
        files.file(Part.DATABASE).write(new Label(9, 11).encode());

        assertThatThrownBy(() -> opener(false).open())
                .isInstanceOf(DataLostException.class)
                .hasMessageContaining("the log of this member is missing");
    }

    @Test
    void a_restored_database_that_loses_its_record_before_any_start_still_counts_as_restored() throws Exception {
        writeDatabase(members(false), true);
        files.file(Part.DATABASE).write(new Label(9, 0).encode());

        assertThat(createLog(false).origin()).isEqualTo(Origin.RESTORED);
    }

    @Test
    void a_restored_data_dir_keeps_the_id_that_the_restore_has_given_it() throws Exception {
        writeDatabase(members(false), false);
        var restored = DataDirRecord.create(random, GENERATION, Origin.RESTORED, List.of(OTHER_URL));
        DiskFiles.markRestored(DataDir.at(folder).paths(), restored);

        DataDirRecord record = createLog(false);

        assertThat(record.id()).isEqualTo(restored.id());
        assertThat(record.origin()).isEqualTo(Origin.RESTORED);
    }

    @Test
    void a_restored_data_dir_without_its_database_does_not_start() throws Exception {
        files.file(Part.RECORD)
                .write(DataDirRecord.create(random, 0, Origin.RESTORED, List.of())
                        .encode());

        assertThatThrownBy(this::open)
                .isInstanceOf(StartException.class)
                .hasMessageContaining("was restored, but the database is missing from " + folder);
    }

    @Test
    void only_a_forced_new_cluster_runs_without_the_log_and_it_is_another_data_dir() throws Exception {
        writeDatabase(members(true), true);
        writeLog(1, true);
        DataDirRecord former = open();
        DirectoryTree.delete(DataDir.at(folder).wal());
        assertThatThrownBy(this::open).isInstanceOf(DataLostException.class);

        DataDirRecord record = createLog(true);

        assertThat(record.id()).isNotEqualTo(former.id());
        assertThat(record.restoreId()).isNotEqualTo(former.restoreId());
        assertThat(record.origin()).isEqualTo(Origin.RESTORED);
        assertThat(record.generation()).isEqualTo(GENERATION);
    }

    @Test
    void a_member_that_was_stopped_before_its_healing_had_received_anything_heals_again() throws Exception {
        opener(false)
                .replace(new InitialState(IDENTITY, members(true), List.of(), 0), GENERATION)
                .close();

        assertThatThrownBy(this::open)
                .isInstanceOf(DataLostException.class)
                .hasMessageContaining("stopped before it had received its data again");
    }
}
