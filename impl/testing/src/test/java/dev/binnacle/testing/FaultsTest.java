package dev.binnacle.testing;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.binnacle.cluster.EtcdClient;
import dev.binnacle.etcd.api.LeaseTimeToLiveRequest;
import dev.binnacle.testing.server.Poll;
import io.grpc.StatusRuntimeException;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Also runs on etcd, with {@code -Dbinnacle.testing.binary}. */
@Tag("full")
class FaultsTest {
    @RegisterExtension
    final EtcdCluster etcd = EtcdCluster.ofMembers(3).withFlags("--election-timeout=1000");

    @RegisterExtension
    final Clients clients = new Clients();

    private void assertSilent(EtcdMember member) {
        var kv = clients.of(member).kv().withDeadlineAfter(200, TimeUnit.MILLISECONDS);
        assertThatThrownBy(() -> kv.range(Clients.localRead("k"))).hasMessageContaining("DEADLINE_EXCEEDED");
    }

    @Test
    void an_isolated_leader_is_replaced_and_gets_no_writes_until_the_partition_heals() {
        EtcdMember old = etcd.leader();

        old.isolate();

        assertThat(etcd.leader()).isNotSameAs(old);
        clients.put(etcd.follower(), "k", "v");
        assertThat(clients.of(old).kv().range(Clients.localRead("k")).getCount())
                .isZero();
        etcd.heal();
        assertThat(Poll.await("a read", () -> clients.of(old).getPrefix("k")).getCount())
                .isOne();
        etcd.history().allowingStaleReads().verify();
    }

    @Test
    void an_isolated_follower_cannot_forward_lease_requests() {
        long lease = Clients.putWithLease(clients.of(etcd.leader()), "k", 60);
        EtcdMember follower = etcd.follower();
        var leases = clients.of(follower).lease();
        var request = LeaseTimeToLiveRequest.newBuilder().setID(lease).build();
        assertThat(leases.leaseTimeToLive(request).getTTL()).isPositive();

        follower.isolate();

        assertThatThrownBy(() ->
                        leases.withDeadlineAfter(300, TimeUnit.MILLISECONDS).leaseTimeToLive(request))
                .isInstanceOf(StatusRuntimeException.class);
    }

    @Test
    void a_paused_leader_is_silent_and_is_replaced() {
        EtcdMember old = etcd.leader();

        old.pause();

        assertSilent(old);
        assertThat(etcd.leader()).isNotSameAs(old);
        old.resume();
        assertThat(clients.put(old, "k", "v")).isGreaterThan(1);
    }

    @Test
    void data_and_endpoints_survive_the_end_of_all_members() {
        List<URI> uris = etcd.clientUris();
        EtcdMember first = etcd.leader();
        clients.put(first, "k", "v");

        first.stop();
        etcd.members().forEach(EtcdMember::kill);

        assertThat(etcd.members()).noneMatch(EtcdMember::isRunning);
        assertThatThrownBy(() -> clients.of(first).getPrefix("k")).hasMessageContaining("UNAVAILABLE");
        assertThatThrownBy(etcd::leader).hasMessageContaining("no majority");
        etcd.members().forEach(EtcdMember::start);
        assertThat(etcd.clientUris()).isEqualTo(uris);
        assertThat(clients.of(first).getPrefix("k").getCount()).isOne();
        etcd.history().verify();
    }

    @Test
    void delayed_data_waits_and_dropped_data_resets_its_connection() {
        EtcdMember member = etcd.follower();

        member.delay(Duration.ofHours(1));
        assertSilent(member);
        member.delay(Duration.ofMillis(5));
        clients.put(member, "k", "v");
        member.drop(1);
        assertThatThrownBy(() -> clients.of(member).getPrefix("k")).hasMessageContaining("UNAVAILABLE");

        etcd.heal();
        clients.put(member, "k", "v");
        etcd.history().verify();
    }

    @Test
    void a_full_disk_refuses_puts_and_serves_reads() {
        EtcdClient client = clients.of(etcd.leader());

        etcd.follower().fillDisk();

        assertThatThrownBy(() -> client.put("k", "v")).hasMessageContaining("database space exceeded");
        assertThat(client.getPrefix("k").getCount()).isZero();
        etcd.heal();
        assertThat(client.put("k", "v")).isEqualTo(2);
    }

    @Test
    void a_moved_clock_ends_only_the_leases_that_are_due() {
        EtcdClient client = clients.of(etcd.leader());
        Clients.putWithLease(client, "short", 3_000);
        Clients.putWithLease(client, "long", 10_000);

        etcd.advanceClock(Duration.ofHours(1));

        assertThat(client.getPrefix("short").getCount()).isZero();
        assertThat(client.getPrefix("long").getCount()).isOne();
        etcd.history().verify();
    }
}
