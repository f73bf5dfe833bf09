package dev.binnacle.node.leases;

import static org.assertj.core.api.Assertions.assertThat;

import dev.binnacle.node.BareNode;
import dev.binnacle.replication.fake.Outcome;
import dev.binnacle.replication.peer.PeerRequest;
import dev.binnacle.replication.peer.PeerRpcCodec;
import dev.binnacle.replication.peer.PeerRpcCodec.IdAndFlag;
import dev.binnacle.statemachine.request.RequestFailure;
import dev.binnacle.statemachine.request.ResponseCallback;
import dev.binnacle.statemachine.storage.AppliedState;
import dev.binnacle.store.command.Command;
import dev.binnacle.store.command.TxnOp;
import dev.binnacle.store.request.LeaseTimes;
import java.util.List;
import java.util.function.Consumer;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Member 1 leads, and has granted lease 7 for ten seconds. */
class LeasesTest {
    private static final Command REVOKE = new Command.LeaseRevoke(7);
    private static final String EXPIRED = "etcd_debugging_server_lease_expired_total";

    private final BareNode node = new BareNode();
    private final Leases leases = new Leases(node.context);

    @BeforeEach
    void start() {
        node.start();
        lead();
        node.apply(new Command.LeaseGrant(7, 10));
    }

    private void lead() {
        node.lead();
        node.applyEmptyEntries(1);
    }

    /** Time passes, and the leader's reads succeed. */
    private void passScans(int count) {
        for (int i = 0; i < count; i++) {
            node.clock.advanceMs(500);
            node.serveReads();
        }
    }

    private <T> Outcome<T> confirmed(Consumer<ResponseCallback<T>> request) {
        Outcome<T> outcome = node.call(request);
        node.serveReads();
        return outcome;
    }

    private long renew(long leaseId) {
        return this.<Long>confirmed(callback -> leases.leaseKeepAlive(leaseId, callback))
                .value();
    }

    private LeaseTimes timesOf(long leaseId, boolean wantsKeys) {
        return this.<LeaseTimes>confirmed(callback -> leases.leaseTimeToLive(leaseId, wantsKeys, callback))
                .value();
    }

    @Test
    void a_lease_is_revoked_at_its_end_and_only_in_the_term_of_this_leader() {
        passScans(19);
        assertThat(node.inbox.proposals).isEmpty();

        passScans(1);

        assertThat(node.takeCommands()).containsExactly(REVOKE);
        assertThat(node.inbox.proposalTerms).containsExactly(2L);
    }

    @Test
    void a_renewal_restarts_the_time_and_is_counted_if_the_lease_exists() {
        passScans(8);
        assertThat(timesOf(7, false).ttlSeconds()).isEqualTo(6);

        assertThat(renew(7)).isEqualTo(10);
        assertThat(renew(8)).isZero();
        assertThat(renew(9)).isZero();

        assertThat(timesOf(7, false).ttlSeconds()).isEqualTo(10);
        assertThat(node.metric("etcd_debugging_lease_renewed_total")).isOne();
    }

    @ParameterizedTest
    @CsvSource({"18, 0", "20, 1"})
    void a_revoke_counts_as_an_expiry_only_if_the_lease_has_no_time_left(int scanCount, int expiredCount) {
        passScans(scanCount);

        node.apply(REVOKE);

        assertThat(node.metric(EXPIRED)).isEqualTo(expiredCount);
        assertThat(node.call(leases::leaseIds).value()).isEmpty();
    }

    @Test
    void the_keys_of_a_lease_are_listed_only_on_request() {
        node.apply(new TxnOp.Put(new byte[] {1, 2}, new byte[0], 7, false, false, false));

        assertThat(timesOf(7, false)).isEqualTo(new LeaseTimes(10, 10, List.of()));
        assertThat(timesOf(7, true).keys()).containsExactly(new byte[] {1, 2});
        assertThat(timesOf(8, true)).isEqualTo(new LeaseTimes(-1, 0, List.of()));
    }

    @Test
    void the_leader_lists_the_leases_that_end_first_first() {
        node.apply(new Command.LeaseGrant(8, 5));
        assertThat(node.call(leases::leaseIds).value()).containsExactly(8L, 7L);

        node.follow(2);
        assertThat(node.call(leases::leaseIds).value()).containsExactly(7L, 8L);
    }

    @Test
    void requests_that_wait_together_share_one_list_of_the_leases() {
        node.environment.thread("store").stall();
        Outcome<List<Long>> first = node.call(leases::leaseIds);
        Outcome<List<Long>> second = node.call(leases::leaseIds);
        node.environment.thread("store").resume();
        node.clock.settle();

        assertThat(first.value()).containsExactly(7L).isSameAs(second.value());
    }

    @Test
    void the_leader_serves_the_other_members() {
        node.apply(new TxnOp.Put(new byte[] {1, 2}, new byte[0], 7, false, false, false));
        passScans(2);

        Outcome<LeaseTimes> times = node.receive(Leases.TIME_TO_LIVE, new IdAndFlag(7, true));
        Outcome<Long> renewed = receiveRenewal();
        node.serveReads();

        assertThat(times.value()).usingRecursiveComparison().isEqualTo(new LeaseTimes(9, 10, List.of(new byte[] {1, 2
        })));
        assertThat(renewed.value()).isEqualTo(10);
    }

    @Test
    void a_follower_lets_the_leader_renew() {
        node.follow(2);

        Outcome<Long> renewed = node.call(callback -> leases.leaseKeepAlive(7, callback));
        node.transport.takeRequest().answer(Leases.RENEW, 10L);

        assertThat(renewed.value()).isEqualTo(10);
    }

    @Test
    void a_renewal_fails_if_leadership_is_not_confirmed_or_has_ended() {
        Outcome<Long> unconfirmed = receiveRenewal();
        node.failReads(RequestFailure.TIMEOUT);
        Outcome<Long> deposed = receiveRenewal();
        node.follow(2);
        node.serveReads();

        assertThat(unconfirmed.failure()).isEqualTo(RequestFailure.TIMEOUT);
        assertThat(deposed.failure()).isEqualTo(RequestFailure.LEADER_CHANGED);
    }

    @Test
    void a_renewal_from_an_earlier_leadership_needs_a_new_confirmation() {
        Outcome<Long> renewed = receiveRenewal();
        AppliedState earlier = node.applied();
        node.follow(2);
        lead();

        node.inbox.reads.removeFirst().callback().succeed(earlier);
        node.clock.settle();
        assertThat(renewed.isPending()).isTrue();
        node.serveReads();
        assertThat(renewed.value()).isEqualTo(10);
    }

    @Test
    void a_new_leader_adds_an_election_timeout_to_the_full_time() {
        passScans(8);
        node.follow(2);
        node.clock.advanceMs(60_000);

        lead();

        assertThat(timesOf(7, false).ttlSeconds()).isEqualTo(11);
    }

    @Test
    void the_time_stands_still_while_the_leader_could_not_serve_a_renewal() {
        node.clock.advanceMs(60_000);
        assertThat(node.inbox.reads).as("one scan at a time").hasSize(1);
        node.failReads(RequestFailure.TIMEOUT);
        assertThat(timesOf(7, false).ttlSeconds()).isEqualTo(9);

        passScans(19);
        assertThat(node.inbox.proposals).isEmpty();
        passScans(1);
        assertThat(node.takeCommands()).containsExactly(REVOKE);
    }

    @Test
    void no_lease_ends_while_the_disk_of_the_leader_hangs() {
        node.context.condition().setDiskHanging(true);
        passScans(40);
        assertThat(node.inbox.proposals).isEmpty();

        node.context.condition().setDiskHanging(false);
        passScans(20);
        assertThat(node.takeCommands()).containsExactly(REVOKE);
    }

    @Test
    void a_scan_that_finds_the_store_overloaded_does_not_prevent_the_next_one() {
        node.clock.advanceMs(500);
        node.environment.thread("store").stall();
        node.fillStoreQueue();
        node.serveReads();
        node.environment.thread("store").resume();

        passScans(21);

        assertThat(node.takeCommands()).containsExactly(REVOKE);
    }

    @Test
    void a_leader_without_leases_reads_nothing_and_its_time_goes_on() {
        node.apply(REVOKE);
        node.clock.advanceMs(60_000);
        assertThat(node.inbox.reads).isEmpty();

        node.apply(new Command.LeaseGrant(7, 10));
        passScans(20);

        assertThat(node.takeCommands()).containsExactly(REVOKE);
    }

    /** The server and the term of the sender follow the id of the lease. */
    private Outcome<Long> receiveRenewal() {
        return node.receive(
                new PeerRequest<>(Leases.RENEW.method(), PeerRpcCodec.LONGS, PeerRpcCodec.LONG), List.of(7L, 2L, 0L));
    }
}
