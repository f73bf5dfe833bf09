package dev.binnacle.testing;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.binnacle.cluster.EtcdClient;
import dev.binnacle.testing.server.Poll;
import io.grpc.StatusRuntimeException;
import io.grpc.netty.GrpcSslContexts;
import io.netty.handler.ssl.SslContextBuilder;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/** Also runs on etcd, with {@code -Dbinnacle.testing.binary}. */
@Tag("full")
class OptionsTest {
    @RegisterExtension
    final Clients clients = new Clients();

    @Test
    void mutual_tls_admits_only_clients_with_the_certificate() throws IOException {
        try (EtcdCluster etcd = EtcdCluster.ofMembers(1).withMutualTls()) {
            SslContextBuilder tls = GrpcSslContexts.forClient()
                    .trustManager(etcd.trustedCertificate().toFile());
            EtcdClient stranger = clients.of(etcd.leader(), tls.build());
            tls.keyManager(etcd.clientCertificate().toFile(), etcd.clientKey().toFile());

            assertThatThrownBy(() -> stranger.put("k", "v"))
                    .isInstanceOf(StatusRuntimeException.class)
                    .hasMessageNotContaining("DEADLINE_EXCEEDED");
            assertThat(clients.of(etcd.leader(), tls.build()).put("k", "v")).isEqualTo(2);
            assertThat(etcd.leader().clientUri()).hasScheme("https");
            etcd.history().verify();
        }
    }

    @Test
    void a_user_reaches_only_its_prefixes_also_after_a_restart() {
        try (EtcdCluster etcd =
                EtcdCluster.ofMembers(1).withUser("ann", "secret", "a/").withDataInMemory()) {
            etcd.leader().restart();
            EtcdClient anonymous = clients.of(etcd.leader());
            EtcdClient ann = anonymous.login("ann", "secret");

            assertThat(ann.put("a/1", "v")).isEqualTo(2);
            assertThatThrownBy(() -> ann.put("b", "v")).hasMessageContaining("permission denied");
            assertThatThrownBy(() -> anonymous.put("a/1", "v")).hasMessageContaining("user name is empty");
            etcd.history().verify();
        }
    }

    @Test
    void a_put_above_the_quota_is_refused() {
        try (EtcdCluster etcd = EtcdCluster.ofMembers(1).withQuotaBytes(500_000)) {
            assertThatThrownBy(() -> clients.of(etcd.leader()).put("k", "x".repeat(600_000)))
                    .hasMessageContaining("database space exceeded");
        }
    }

    @Test
    void a_cluster_starts_from_a_snapshot_and_its_history_can_be_verified(@TempDir Path directory) {
        Path file = directory.resolve("snapshot.db");
        try (EtcdCluster etcd = EtcdCluster.ofMembers(1)) {
            EtcdClient client = clients.of(etcd.leader());
            List.of("k1", "k2", "k1", "k2", "k1").forEach(key -> client.put(key, "old"));
            etcd.saveSnapshot(file);
        }
        try (EtcdCluster etcd = EtcdCluster.ofMembers(3).withSnapshot(file)) {
            clients.put(etcd.follower(), "k3", "new");

            assertThat(Poll.await("a read", () -> clients.of(etcd.leader()).getPrefix("k"))
                            .getCount())
                    .isEqualTo(3);
            etcd.history().verify();
        }
    }

    @Test
    void a_failed_start_names_its_reason() {
        assertThatThrownBy(() ->
                        EtcdCluster.ofMembers(3).withFlags("--no-such-flag").start())
                .hasMessageContainingAll("cannot start", "no-such-flag");
        assertThatThrownBy(() -> EtcdCluster.ofMembers(1)
                        .withBinary(Path.of("no/such/etcd"))
                        .start())
                .hasMessageContainingAll("cannot start", "no/such/etcd");
    }

    @Test
    void mistakes_of_the_test_are_explained() {
        EtcdCluster etcd = EtcdCluster.ofMembers(1);
        try (etcd) {
            EtcdMember member = etcd.leader();

            assertThatThrownBy(() -> EtcdCluster.ofMembers(0)).hasMessage("a cluster has 1 to 9 members, not 0");
            assertThatThrownBy(etcd::withTls).hasMessageContaining("set its options before it is used");
            assertThatThrownBy(etcd::trustedCertificate).hasMessageContaining("use withTls()");
            assertThatThrownBy(etcd::follower).hasMessage("the leader has no follower");
            assertThatThrownBy(member::isolate).hasMessageContaining("members on both sides");
            assertThatThrownBy(() -> member.drop(2)).hasMessageContaining("between 0 and 1");
            assertThatThrownBy(() -> etcd.history().verify()).hasMessageContaining("nothing to verify");
        }
        assertThatThrownBy(etcd::clientUris).hasMessage("the cluster is closed");
    }
}
