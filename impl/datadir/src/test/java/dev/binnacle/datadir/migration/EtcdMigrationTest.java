package dev.binnacle.datadir.migration;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import dev.binnacle.backend.DurableBackend;
import dev.binnacle.backend.bolt.BoltReader;
import dev.binnacle.datadir.DataDir;
import dev.binnacle.datadir.disk.StoppedMember;
import dev.binnacle.datadir.disk.StoreFiles;
import dev.binnacle.raft.Entry;
import dev.binnacle.replication.storage.DataDirRecord.Origin;
import dev.binnacle.replication.storage.Label;
import dev.binnacle.replication.storage.MemberStorage;
import dev.binnacle.statemachine.members.ClusterMember;
import dev.binnacle.store.AuthUser;
import dev.binnacle.store.KeyRange;
import dev.binnacle.store.Permission;
import dev.binnacle.store.Principal;
import dev.binnacle.store.StoreError;
import dev.binnacle.store.auth.AuthState;
import dev.binnacle.store.mvcc.RestoredRevision;
import dev.binnacle.store.mvcc.View;
import dev.binnacle.store.storage.EtcdRecordCodec;
import dev.binnacle.wal.format.WalIdentity;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Takes over data dirs that real members of etcd have left. */
class EtcdMigrationTest {
    @TempDir
    Path directory = Path.of("set by JUnit");

    @ParameterizedTest
    @ValueSource(strings = {"etcd-3.4", "etcd-3.5.16", "etcd-3.5", "etcd-3.6", "etcd-3.7"})
    void keys_revisions_hashes_and_ids_are_those_of_etcd(String name) throws Exception {
        EtcdDataDir etcd = EtcdDataDir.unpack(name, directory);

        try (StoppedMember member = etcd.start()) {
            View view = member.view();
            assertThat(member.identity().clusterId()).isEqualTo(etcd.expectedNumber("cluster"));
            assertThat(member.identity().memberId()).isEqualTo(etcd.expectedNumber("member"));
            assertThat(view.revision()).isEqualTo(etcd.expectedNumber("revision"));
            assertThat(view.compactRevision()).isEqualTo(20);
            assertThat(view.hashKv(0).hash()).isEqualTo((int) etcd.expectedNumber("hash"));
            assertThat(view.hashKv(25).hash()).isEqualTo((int) etcd.expectedNumber("hashAt25"));
            assertThat(view.members())
                    .extracting(ClusterMember::memberId, ClusterMember::name, ClusterMember::isLearner)
                    .containsExactly(tuple(etcd.expectedNumber("member"), "m1", false));
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"etcd-3.4", "etcd-3.5.16", "etcd-3.5", "etcd-3.6", "etcd-3.7"})
    void leases_users_and_permissions_are_those_of_etcd(String name) throws Exception {
        EtcdDataDir etcd = EtcdDataDir.unpack(name, directory);

        try (StoppedMember member = etcd.start()) {
            View view = member.view();
            assertThat(view.leases())
                    .extracting(
                            View.LeaseInfo::leaseId,
                            View.LeaseInfo::grantedTtlSeconds,
                            lease -> lease.keys().size())
                    .containsExactlyInAnyOrder(
                            tuple(etcd.expectedId("leaseWithKey"), 3600L, 1),
                            tuple(etcd.expectedId("leaseWithoutKey"), 60L, 0));
            AuthState auth = view.authState();
            assertThat(auth.isEnabled()).isTrue();
            assertThat(auth.users()).extracting(AuthUser::name).containsExactly("ann", "root");
            Principal ann = new Principal("ann", auth.revision());
            assertThat(auth.checkPermission(ann, Permission.toRead(key("key1"))))
                    .isEmpty();
            assertThat(auth.checkPermission(ann, Permission.toWrite(key("key1"))))
                    .contains(StoreError.PERMISSION_DENIED);
        }
    }

    private static KeyRange key(String name) {
        return KeyRange.single(EtcdRecordCodec.text(name));
    }

    @ParameterizedTest
    @ValueSource(strings = {"etcd-3.4", "etcd-3.7"})
    void the_files_of_etcd_are_kept_but_not_where_etcd_and_recovery_scripts_look(String name) throws Exception {
        EtcdDataDir etcd = EtcdDataDir.unpack(name, directory);
        Map<String, Integer> before = new TreeMap<>();
        etcd.files().forEach((path, hash) -> before.put(path.replace("/snap/", "/snap-before-move/"), hash));

        etcd.start().close();

        assertThat(etcd.files()).containsAllEntriesOf(before);
        assertThat(directory.resolve("member").toFile().list())
                .containsExactlyInAnyOrderElementsOf(
                        List.of("data-dir", "kv", "migrated-from-etcd", "snap", "snap-before-move", "wal"));
        assertThat(directory.resolve("member/snap")).isRegularFile();
    }

    @ParameterizedTest
    @ValueSource(strings = {"etcd-3.4", "etcd-3.5.16", "etcd-3.5", "etcd-3.6", "etcd-3.7"})
    void a_member_that_has_served_has_its_client_urls_and_does_not_count_as_restored(String name) throws Exception {
        MemberStorage<DurableBackend> storage =
                EtcdDataDir.unpack(name, directory).open();
        List<ClusterMember> members = storage.backend().applied().members();
        storage.close();

        assertThat(storage.dataDir().origin()).isEqualTo(Origin.EARLIER);
        assertThat(storage.dataDir().restoreId()).isZero();
        assertThat(members).singleElement().matches(ClusterMember::hasStarted);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void a_member_counts_as_restored_until_a_leader_adds_an_entry(boolean hadLeader) throws Exception {
        Path backup =
                EtcdDataDir.unpack("etcd-3.7", directory.resolve("backup")).database();
        EtcdDataDir etcd = new EtcdDataDir(directory.resolve("restored"));
        try (BoltReader source = new BoltReader(backup, Files.size(backup))) {
            long index = new EtcdDatabase(source).appliedIndex();
            var self = new ClusterMember(2, "m1", List.of("http://localhost:2380"), List.of(), false);
            var writer = new EtcdMemberWriter(new EtcdReturn.RaftState(
                    new WalIdentity(1, 2), new Label(0, 0), 0, index, 1, List.of(), List.of(self)));
            writer.writeSnap(source, Files.createDirectories(etcd.database().resolveSibling("")));
            Files.createDirectories(etcd.wal().resolveSibling(""));
            writer.writeWal(etcd.wal());
            try (EtcdWalAppender wal = new EtcdWalAppender(etcd.wal())) {
                wal.commit(index, 5); // elections, with or without a winner
                if (hadLeader) {
                    wal.put(index + 1, 5, 1);
                }
            }
        }

        MemberStorage<DurableBackend> storage = etcd.open();
        boolean isRevisionRaised = RestoredRevision.isProvisional(storage.backend());
        storage.close();

        assertThat(isRevisionRaised).isEqualTo(!hadLeader);
        assertThat(storage.dataDir().origin()).isEqualTo(hadLeader ? Origin.EARLIER : Origin.RESTORED);
        assertThat(storage.dataDir().restoreId() == 0).isEqualTo(hadLeader);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void an_interrupted_move_begins_again_with_what_etcd_has_written_since(boolean hasRenamedLog) throws Exception {
        EtcdDataDir etcd = EtcdDataDir.unpack("etcd-3.7", directory);
        DataDir dataDir = DataDir.at(directory);
        new StoreFiles(etcd.config()).prepare();
        Files.move(dataDir.database(), dataDir.member().resolve("kv.unfinished"));
        if (!hasRenamedLog) {
            Files.move(dataDir.walAfterMove(), dataDir.wal().resolve("binnacle.unfinished"));
        }
        try (EtcdWalAppender wal = new EtcdWalAppender(etcd.wal())) {
            wal.put(wal.lastIndex() + 1, 9, 1);
            wal.commit(wal.lastIndex(), 9);
        }

        try (StoppedMember member = etcd.start()) {
            assertThat(member.view().revision()).isEqualTo(etcd.expectedNumber("revision") + 1);
            assertThat(member.view().hashKv(25).hash()).isEqualTo((int) etcd.expectedNumber("hashAt25"));
        }
        assertThat(etcd.files().keySet()).noneMatch(path -> path.contains(".unfinished"));
    }

    @Test
    void a_long_log_is_applied_and_only_its_end_stays_in_memory() throws Exception {
        EtcdDataDir etcd = EtcdDataDir.unpack("etcd-3.7", directory);
        try (EtcdWalAppender wal = new EtcdWalAppender(etcd.wal())) {
            for (int count = 0; count < 24; count++) {
                wal.put(wal.lastIndex() + 1, 9, 500_000);
            }
            wal.commit(wal.lastIndex() - 2, 9);
        }

        MemberStorage<DurableBackend> storage = etcd.open();

        try (StoppedMember member = StoppedMember.of(storage)) {
            assertThat(storage.recovered().entries()).hasSize(16);
            assertThat(member.view().revision()).isEqualTo(etcd.expectedNumber("revision") + 24);
        }
    }

    @Test
    void entries_that_later_leaders_have_replaced_are_left_out() throws Exception {
        EtcdDataDir etcd = EtcdDataDir.unpack("etcd-3.7", directory);
        int[][] offsetsAndTerms = {{1, 5}, {2, 5}, {3, 5}, {4, 5}, {4, 6}, {5, 6}, {2, 7}, {3, 7}, {3, 8}, {4, 8}};
        try (EtcdWalAppender wal = new EtcdWalAppender(etcd.wal())) {
            long recorded = wal.lastIndex();
            for (int[] entry : offsetsAndTerms) {
                wal.put(recorded + entry[0], entry[1], 1);
            }
        }

        MemberStorage<DurableBackend> storage = etcd.open();
        storage.close();

        assertThat(storage.recovered().entries()).map(Entry::term).endsWith(2L, 5L, 7L, 8L, 8L);
    }
}
