package dev.binnacle.datadir.migration;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.binnacle.backend.DurableBackend;
import dev.binnacle.backend.ForcedFiles;
import dev.binnacle.backend.bolt.BoltReader;
import dev.binnacle.config.EtcdVersion;
import dev.binnacle.datadir.DataDir;
import dev.binnacle.datadir.disk.StoppedMember;
import dev.binnacle.raft.Entry;
import dev.binnacle.raft.EntryKind;
import dev.binnacle.raft.ServerIds;
import dev.binnacle.replication.lineage.LeaderMark;
import dev.binnacle.replication.storage.DataDirRecord;
import dev.binnacle.replication.storage.DataDirRecord.Origin;
import dev.binnacle.replication.storage.DataDirRecord.Stage;
import dev.binnacle.replication.storage.Label;
import dev.binnacle.replication.storage.MemberStorage;
import dev.binnacle.replication.storage.ProposalHeader;
import dev.binnacle.statemachine.members.ClusterMember;
import dev.binnacle.statemachine.members.MemberCodec;
import dev.binnacle.statemachine.members.MemberCommand;
import dev.binnacle.store.Alarm;
import dev.binnacle.store.KeyRange;
import dev.binnacle.store.Principal;
import dev.binnacle.store.command.AuthCommand;
import dev.binnacle.store.command.Command;
import dev.binnacle.store.command.CommandCodec;
import dev.binnacle.store.command.Compare;
import dev.binnacle.store.command.RangeQuery;
import dev.binnacle.store.command.TxnOp;
import dev.binnacle.store.mvcc.KeySpace;
import dev.binnacle.store.mvcc.StoreConfig;
import dev.binnacle.store.storage.EtcdRecordCodec;
import dev.binnacle.store.storage.StorageBackend.Table;
import dev.binnacle.wal.log.RecoveredLog;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** One of two voters returns to etcd, and Binnacle starts on it again. */
class EtcdReturnTest {
    private static final long OTHER_ID = 77;
    private static final long HISTORY = 0x1235;

    @TempDir
    Path directory = Path.of("set by JUnit");

    private EtcdDataDir etcd;
    private Label label;
    private long lastIndex;
    private long term;
    private Principal root;

    /** The cluster was once restored, and the other member has healed. */
    @BeforeEach
    void moveAndAddVoter() throws Exception {
        etcd = EtcdDataDir.unpack("etcd-3.7", directory);
        MemberStorage<DurableBackend> storage = etcd.open();
        try (StoppedMember member = StoppedMember.of(storage)) {
            var other = new ClusterMember(
                    OTHER_ID,
                    "m2",
                    List.of("http://127.0.0.1:1"),
                    List.of(),
                    false,
                    new ClusterMember.Healing(2, false));
            lastIndex = storage.recovered().lastIndex() + 1;
            term = storage.recovered().hardState().term();
            root = new Principal("root", member.view().authState().revision());
            KeySpace.open(storage.backend(), StoreConfig.DEFAULT)
                    .apply(lastIndex, term, new Command.ChangeMembers(new MemberCommand.AddMember(other)));
            storage.backend().flush();
        }
        label = new Label(storage.dataDir().id(), HISTORY);
        var record = new DataDirRecord(
                label.dataDirId(),
                0,
                Origin.RESTORED,
                HISTORY,
                Stage.LABELLING,
                0,
                new TreeMap<>(),
                List.of(),
                Map.of());
        Files.write(DataDir.at(directory).record(), record.encode());
    }

    private void appendUncommitted(Command... commands) throws Exception {
        Stream<byte[]> payloads = Stream.of(commands).map(CommandCodec::encode).map(EtcdReturnTest::proposalOf);
        appendUncommitted(EntryKind.COMMAND, payloads.toList());
    }

    private static byte[] proposalOf(byte[] command) {
        return ProposalHeader.prepend(ProposalHeader.NO_PROPOSER, 0, command);
    }

    private void appendUncommitted(EntryKind kind, List<byte[]> payloads) throws Exception {
        MemberStorage<DurableBackend> storage = etcd.open();
        for (byte[] payload : payloads) {
            lastIndex++;
            storage.wal().append(null, List.of(new Entry(lastIndex, term, kind, payload)));
        }
        storage.wal().force();
        storage.close();
    }

    private void returnToEtcd() throws Exception {
        EtcdReturn.RaftState state;
        try (StoppedMember member = etcd.start()) {
            state = member.raftStateForEtcd();
        }
        new EtcdReturn(DataDir.at(directory)).withLaterWrites(state);
    }

    private MemberStorage<DurableBackend> openAndClose() throws Exception {
        MemberStorage<DurableBackend> storage = etcd.open();
        storage.close();
        return storage;
    }

    private Command byRoot(Command command) {
        return new Command.Authenticated(root, command);
    }

    private static TxnOp.Put put(String key) {
        return new TxnOp.Put(EtcdRecordCodec.text(key), new byte[] {1}, 5, false, false, false);
    }

    @Test
    void members_that_have_not_returned_still_know_its_data_dir_and_its_servers() throws Exception {
        returnToEtcd();

        MemberStorage<DurableBackend> storage = openAndClose();

        assertThat(storage.dataDir().label()).isEqualTo(label);
        assertThat(storage.recovered().snapshot().membership().voters())
                .containsExactlyInAnyOrder(storage.serverId(), ServerIds.of(OTHER_ID, 2));
    }

    @Test
    void it_still_knows_the_version_of_the_cluster_and_where_the_other_members_are() throws Exception {
        returnToEtcd();

        MemberStorage<DurableBackend> storage = etcd.open();

        try (StoppedMember member = StoppedMember.of(storage)) {
            assertThat(member.view().clusterVersion()).isEqualTo(EtcdVersion.CLUSTER);
            assertThat(storage.dataDir().peerUrls()).containsExactly(URI.create("http://127.0.0.1:1"));
        }
    }

    @Test
    void the_database_for_etcd_names_the_voters_and_the_healed_members() throws Exception {
        returnToEtcd();

        try (BoltReader reader = new BoltReader(etcd.database(), Files.size(etcd.database()))) {
            Map<String, String> meta = new TreeMap<>();
            reader.forEach(
                    Table.META.bucket(),
                    (key, value) -> meta.put(EtcdRecordCodec.text(key), EtcdRecordCodec.text(value)));
            String self = Long.toUnsignedString(etcd.expectedNumber("member"));
            assertThat(meta).containsEntry("confState", "{\"voters\":[" + OTHER_ID + "," + self + "],\"learners\":[]}");
            assertThat(new EtcdDatabase(reader).generations()).isEqualTo(Map.of(OTHER_ID, 2));
        }
    }

    @Test
    void each_file_for_etcd_is_forced() throws Exception {
        List<Path> forced = ForcedFiles.during(this::returnToEtcd);

        String snapshot = String.format(Locale.ROOT, "%016x-%016x.snap", term, lastIndex);
        assertThat(directory.resolve("member/snap").toFile().list()).containsExactlyInAnyOrder("db", snapshot);
        assertThat(forced).map(file -> String.valueOf(file.getFileName())).contains("db", snapshot, "wal-for-etcd");
    }

    @Test
    void a_deleted_note_cannot_come_back_after_a_power_loss() throws Exception {
        returnToEtcd();
        EtcdReturn returned = new EtcdReturn(DataDir.at(directory));
        assertThat(returned.note()).isPresent();

        List<Path> forced = ForcedFiles.during(returned::deleteNote);

        assertThat(returned.note()).isEmpty();
        assertThat(forced).contains(DataDir.setAsideByReturn(directory.resolve("member")));
    }

    @Test
    void after_a_leader_of_etcd_it_has_the_history_of_the_members_that_etcd_may_have_added() throws Exception {
        returnToEtcd();
        try (EtcdWalAppender wal = new EtcdWalAppender(etcd.wal())) {
            wal.put(lastIndex + 1, term + 2, 1);
        }

        assertThat(openAndClose().dataDir().label()).isEqualTo(new Label(label.dataDirId(), 0));
    }

    @Test
    void without_its_later_writes_it_is_another_data_dir() throws Exception {
        returnToEtcd();
        openAndClose();

        new EtcdReturn(DataDir.at(directory)).withoutLaterWrites();

        assertThat(openAndClose().dataDir().id()).isNotEqualTo(label.dataDirId());
    }

    @Test
    void writes_that_may_be_committed_stay_in_the_log_and_uncommitted() throws Exception {
        long commitIndex = lastIndex;
        KeyRange keys = new KeyRange(new byte[] {'x'}, new byte[] {'y'});
        List<Compare> compares = new ArrayList<>();
        for (Compare.Target target : Compare.Target.values()) {
            boolean isValue = target == Compare.Target.VALUE;
            for (Compare.Relation relation : Compare.Relation.values()) {
                compares.add(new Compare(keys, target, relation, isValue ? 0 : 9, new byte[isValue ? 3 : 0]));
            }
        }
        var nested = new TxnOp.Txn(List.of(), List.of(put("c")), List.of());
        List<Command> commands = List.of(
                put("a"),
                new TxnOp.Put(new byte[] {'a'}, new byte[0], 0, false, true, true),
                new TxnOp.DeleteRange(keys, false),
                new TxnOp.Txn(compares, List.of(put("b"), nested), List.of(new TxnOp.DeleteRange(keys, false))),
                new Command.Compact(30),
                new Command.LeaseGrant(5, 60),
                new Command.LeaseRevoke(5),
                new Command.AlarmChange(true, new Alarm(OTHER_ID, Alarm.Kind.NOSPACE)));
        appendUncommitted(commands.stream().map(this::byRoot).toArray(Command[]::new));

        returnToEtcd();

        RecoveredLog log = openAndClose().recovered();
        assertThat(log.hardState().commitIndex()).isEqualTo(commitIndex);
        assertThat(log.entries())
                .map(entry -> CommandCodec.decode(entry.payload(), ProposalHeader.SIZE_BYTES)
                        .unwrapped())
                .usingRecursiveComparison()
                .isEqualTo(commands);
    }

    @Test
    void a_write_without_permission_has_no_effect_in_etcd_either() throws Exception {
        appendUncommitted(new Command.Compact(30));

        returnToEtcd();

        assertThat(openAndClose().recovered().entries()).map(Entry::kind).containsExactly(EntryKind.NOOP);
    }

    @Test
    void the_undecided_first_entry_of_a_leader_stays_in_the_log_without_its_mark() throws Exception {
        appendUncommitted(EntryKind.NOOP, List.of(LeaderMark.payloadOf(7)));

        returnToEtcd();

        assertThat(openAndClose().recovered().entries()).map(Entry::kind).containsExactly(EntryKind.NOOP);
    }

    @Test
    void an_undecided_publication_of_a_member_is_refused() throws Exception {
        var publication = new MemberCommand.PublishMember(OTHER_ID, "m2", List.of());
        appendUncommitted(EntryKind.COMMAND, List.of(proposalOf(MemberCodec.encode(publication))));

        assertThatThrownBy(this::returnToEtcd).hasMessageContaining("start Binnacle on all members");
    }

    @Test
    void an_undecided_change_of_users_is_refused() throws Exception {
        appendUncommitted(byRoot(new AuthCommand.AddRole("late")));

        assertThatThrownBy(this::returnToEtcd).hasMessageContaining("start Binnacle on all members");
        assertThat(directory.resolve("member/snap")).isRegularFile();
    }

    /** Such a read can make the transaction fail here, but etcd would skip it and apply the put. */
    @Test
    void an_undecided_transaction_that_reads_at_a_revision_is_refused() throws Exception {
        var read = new RangeQuery(
                KeyRange.single(new byte[] {'a'}),
                1,
                0,
                RangeQuery.Sort.BY_KEY,
                RangeQuery.RevisionBounds.NONE,
                RangeQuery.Projection.FULL);
        var nested = new TxnOp.Txn(List.of(), List.of(), List.of(read));
        appendUncommitted(byRoot(new TxnOp.Txn(List.of(), List.of(put("a"), nested), List.of())));

        assertThatThrownBy(this::returnToEtcd).hasMessageContaining("start Binnacle on all members");
    }

    @Test
    void an_interrupted_return_is_not_finished_without_its_log() throws IOException {
        DataDir withOtherLog = new DataDir(directory, directory.resolve("elsewhere"));
        Files.move(withOtherLog.etcdSnapBeforeMove(), withOtherLog.etcdSnapForReturn());
        Map<String, Integer> before = etcd.files();

        assertThatThrownBy(new EtcdReturn(withOtherLog)::finish).hasMessageContaining("--wal-dir");
        assertThat(etcd.files()).isEqualTo(before);
    }
}
