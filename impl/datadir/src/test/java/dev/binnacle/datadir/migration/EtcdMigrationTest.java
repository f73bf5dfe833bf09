package dev.binnacle.datadir.migration;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import dev.binnacle.datadir.disk.StoppedMember;
import dev.binnacle.store.AuthUser;
import dev.binnacle.store.ClusterMember;
import dev.binnacle.store.KeyRange;
import dev.binnacle.store.Permission;
import dev.binnacle.store.Principal;
import dev.binnacle.store.StoreError;
import dev.binnacle.store.auth.AuthState;
import dev.binnacle.store.mvcc.View;
import dev.binnacle.store.storage.EtcdRecordCodec;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Takes over data dirs that real members of etcd have left. */
class EtcdMigrationTest {
    @TempDir
    Path directory = Path.of("set by JUnit");

    @ParameterizedTest
    @ValueSource(strings = {"etcd-3.4", "etcd-3.5", "etcd-3.6", "etcd-3.7"})
    void keys_revisions_hashes_and_ids_are_those_of_etcd(String name) throws Exception {
        EtcdDataDir etcd = EtcdDataDir.unpack(name, directory);

        try (StoppedMember member = StoppedMember.open(etcd.config())) {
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
    @ValueSource(strings = {"etcd-3.4", "etcd-3.5", "etcd-3.6", "etcd-3.7"})
    void leases_users_and_permissions_are_those_of_etcd(String name) throws Exception {
        EtcdDataDir etcd = EtcdDataDir.unpack(name, directory);

        try (StoppedMember member = StoppedMember.open(etcd.config())) {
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

        StoppedMember.open(etcd.config()).close();

        assertThat(etcd.files()).containsAllEntriesOf(before);
        assertThat(directory.resolve("member").toFile().list())
                .containsExactlyInAnyOrderElementsOf(
                        List.of("data-dir", "kv", "migrated-from-etcd", "snap", "snap-before-move", "wal"));
        assertThat(directory.resolve("member/snap")).isRegularFile();
    }
}
