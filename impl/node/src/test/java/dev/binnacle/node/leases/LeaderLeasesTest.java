package dev.binnacle.node.leases;

import static org.assertj.core.api.Assertions.assertThat;

import dev.binnacle.raft.RoleName;
import dev.binnacle.replication.consensus.ConsensusState.LeadershipStatus;
import dev.binnacle.replication.runtime.Clock;
import dev.binnacle.replication.runtime.ManualClock;
import dev.binnacle.store.Result;
import dev.binnacle.store.StoreError;
import dev.binnacle.store.StoreResponse;
import dev.binnacle.store.command.Command;
import dev.binnacle.store.mvcc.View;
import java.lang.reflect.Proxy;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalLong;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class LeaderLeasesTest {
    private static final View NO_LEASES = (View) Proxy.newProxyInstance(
            View.class.getClassLoader(), new Class<?>[] {View.class}, (proxy, method, arguments) -> List.of());

    private static final LeadershipStatus FOLLOWER = new LeadershipStatus(RoleName.FOLLOWER, 3, 2, 0);

    private static final long AFTER_EXPIRY_NS = Long.MAX_VALUE / 2;

    private final LeaderLeases leases =
            new LeaderLeases(new ManualClock(), 1_000, path -> path.accept(OptionalLong.of(2)), (term, revoke) -> {});

    private static LeadershipStatus leaderIn(long term) {
        return new LeadershipStatus(RoleName.LEADER, term, 1, 0);
    }

    /** Makes the member the leader of {@code term}, and applies the first entry of that term. */
    private static void lead(LeaderLeases leases, long term, View view) {
        leases.roleChanged(leaderIn(term));
        leases.published(view, term);
    }

    @Test
    void only_the_leader_is_primary_for_leases() {
        assertThat(leases.mayAnswer(2)).isFalse();

        lead(leases, 2, NO_LEASES);
        assertThat(leases.mayAnswer(2)).isTrue();

        leases.roleChanged(FOLLOWER);
        assertThat(leases.mayAnswer(2)).isFalse();
    }

    /** Entries of earlier terms can still grant and revoke leases. */
    @Test
    void a_new_leader_serves_leases_only_when_it_has_applied_an_entry_of_its_term() {
        leases.roleChanged(leaderIn(2));

        leases.published(NO_LEASES, 1);
        assertThat(leases.isPrimary()).isFalse();

        leases.published(NO_LEASES, 2);
        assertThat(leases.isPrimary()).isTrue();
    }

    /** The log may have brought along the revoke of the lease that would be renewed. spec: Lease!Prove. */
    @Test
    void a_request_from_an_earlier_leadership_is_not_served_in_a_later_one() {
        lead(leases, 2, NO_LEASES);
        leases.roleChanged(FOLLOWER);
        lead(leases, 4, NO_LEASES);

        assertThat(leases.mayAnswer(2)).isFalse();
        assertThat(leases.mayAnswer(4)).isTrue();
    }

    /**
     * A leader that was paused found leases at their end, and its revokes reached the leader that had renewed them
     * meanwhile (seed 2039 of a campaign on real processes). spec: Lease!ProposeRevoke.
     */
    @Test
    void a_revoke_is_proposed_only_in_the_term_in_which_the_lease_expired() {
        List<Long> terms = new ArrayList<>();
        View oneLease = (View) Proxy.newProxyInstance(
                View.class.getClassLoader(),
                new Class<?>[] {View.class},
                (proxy, method, arguments) -> List.of(new View.LeaseInfo(7, 2, 0, List.of())));
        AtomicLong clockNs = new AtomicLong();
        Clock clock = new Clock() {
            @Override
            public long nowNs() {
                return 0;
            }

            @Override
            public long leaseTimeNs() {
                return clockNs.get();
            }

            @Override
            public long wallTimeMs() {
                return 0;
            }
        };
        LeaderLeases expiredLeases = new LeaderLeases(
                clock, 1_000, path -> path.accept(OptionalLong.of(5)), (term, revoke) -> terms.add(term));

        lead(expiredLeases, 5, oneLease);
        clockNs.set(AFTER_EXPIRY_NS);
        expiredLeases.scan();

        assertThat(terms).containsExactly(5L);
    }

    @Test
    void a_revoke_denied_to_a_user_keeps_the_lease() {
        Command revoke = new Command.LeaseRevoke(7);
        lead(leases, 2, NO_LEASES);
        leases.applied(new Command.LeaseGrant(7, 60), new StoreResponse(1, new Result.LeaseGrant(7, 60)));

        leases.applied(revoke, new StoreResponse(1, new Result.Refused(StoreError.PERMISSION_DENIED)));
        assertThat(leases.renew(7)).isEqualTo(60);

        leases.applied(revoke, new StoreResponse(1, new Result.Done()));
        assertThat(leases.renew(7)).isZero();
    }

    @ParameterizedTest
    @ValueSource(ints = {2_000, 20_000})
    void any_number_of_leases_expire_as_quickly_as_they_are_applied_and_a_later_one_does_not_wait_for_them(int count) {
        List<Command.LeaseRevoke> revokes = new ArrayList<>();
        AtomicLong leaseNs = new AtomicLong();
        Clock clock = (Clock) Proxy.newProxyInstance(
                Clock.class.getClassLoader(),
                new Class<?>[] {Clock.class},
                (proxy, method, arguments) -> method.getName().equals("leaseTimeNs") ? leaseNs.get() : 0L);
        LeaderLeases many = new LeaderLeases(
                clock, 1_000, path -> path.accept(OptionalLong.of(2)), (term, revoke) -> revokes.add(revoke));
        lead(many, 2, NO_LEASES);
        for (int id = 1; id <= count; id++) {
            long ttlSeconds = id == 1 ? 3 : 2;
            many.applied(
                    new Command.LeaseGrant(id, ttlSeconds),
                    new StoreResponse(1, new Result.LeaseGrant(id, ttlSeconds)));
        }
        leaseNs.set(AFTER_EXPIRY_NS);

        many.scan();
        assertThat(revokes).as("the first scan").hasSize(500).contains(new Command.LeaseRevoke(1));
        for (int next = 0; next < revokes.size(); next++) {
            many.applied(revokes.get(next), new StoreResponse(1, new Result.Done()));
            many.published(NO_LEASES, 2);
        }

        assertThat(revokes.size()).as("revokes without another timer").isEqualTo(count);
    }
}
