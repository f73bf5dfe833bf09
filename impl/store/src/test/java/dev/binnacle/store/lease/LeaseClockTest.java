package dev.binnacle.store.lease;

import static org.assertj.core.api.Assertions.assertThat;

import dev.binnacle.store.mvcc.View.LeaseInfo;
import java.util.List;
import org.junit.jupiter.api.Test;

class LeaseClockTest {
    private final LeaseClock clock = new LeaseClock();

    @Test
    void a_lease_expires_after_its_ttl_and_not_before() {
        clock.granted(1_000, 7, 10);

        assertThat(clock.expired(10_999, 500)).isEmpty();
        assertThat(clock.expired(11_000, 500)).containsExactly(7L);
    }

    @Test
    void a_renewal_restarts_the_ttl() {
        clock.granted(0, 7, 10);

        assertThat(clock.renew(9_999, 7)).isEqualTo(10);
        assertThat(clock.expired(19_998, 500)).isEmpty();
        assertThat(clock.remainingSeconds(18_500, 7)).isEqualTo(1);
    }

    @Test
    void a_renewal_keeps_the_extension_granted_by_a_new_leader() {
        clock.promote(0, 3_000, List.of(new LeaseInfo(7, 10, 0, List.of())));

        assertThat(clock.renew(1_000, 7)).isEqualTo(10);
        assertThat(clock.expired(12_999, 500)).isEmpty();
        assertThat(clock.expired(13_000, 500)).containsExactly(7L);
    }

    @Test
    void a_lease_whose_revoke_was_proposed_is_not_renewed_even_if_the_clock_goes_back() {
        clock.granted(0, 7, 10);
        assertThat(clock.expired(10_000, 500)).containsExactly(7L);

        assertThat(clock.renew(9_999, 7)).isZero();
    }

    /** A lease that was moved from etcd can have a checkpoint, and a former leader may have renewed it since. */
    @Test
    void a_checkpoint_does_not_shorten_the_time_that_a_new_leader_gives() {
        clock.promote(0, 0, List.of(new LeaseInfo(7, 600, 20, List.of())));

        assertThat(clock.expired(599_999, 500)).isEmpty();
        assertThat(clock.expired(600_000, 500)).containsExactly(7L);
    }

    @Test
    void an_expired_lease_cannot_be_renewed() {
        clock.granted(0, 7, 10);

        assertThat(clock.renew(10_000, 7)).isZero();
        assertThat(clock.hasExpired(10_000, 7)).isTrue();
        assertThat(clock.remainingSeconds(12_000, 7)).isZero();
    }

    @Test
    void an_unknown_lease_has_no_remaining_ttl() {
        assertThat(clock.renew(0, 7)).isZero();
        assertThat(clock.hasExpired(0, 7)).isFalse();
        assertThat(clock.remainingSeconds(0, 7)).isEqualTo(-1);
    }

    @Test
    void a_lease_that_is_not_revoked_is_reported_again() {
        clock.granted(0, 7, 1);

        assertThat(clock.expired(1_000, 500)).containsExactly(7L);
        assertThat(clock.expired(3_999, 500)).isEmpty();
        assertThat(clock.expired(4_000, 500)).containsExactly(7L);
        clock.revoked(7);
        assertThat(clock.expired(9_000, 500)).isEmpty();
    }

    @Test
    void expired_leases_are_ordered_by_deadline_and_limited() {
        clock.granted(0, 1, 3);
        clock.granted(0, 2, 2);
        clock.granted(0, 3, 1);

        assertThat(clock.expired(9_000, 2)).containsExactly(3L, 2L);
        assertThat(clock.expired(9_000, 2)).containsExactly(1L);
    }

    @Test
    void a_new_leader_restarts_and_extends_every_ttl() {
        clock.granted(0, 9, 1);
        clock.promote(5_000, 1_000, List.of(new LeaseInfo(1, 60, 0, List.of()), new LeaseInfo(2, 600, 0, List.of())));

        assertThat(clock.remainingSeconds(5_000, 1)).isEqualTo(61);
        assertThat(clock.remainingSeconds(5_000, 2)).isEqualTo(601);
        assertThat(clock.remainingSeconds(5_000, 9)).isEqualTo(-1);
        assertThat(clock.renew(6_000, 2)).isEqualTo(600);
        clock.demote();
        assertThat(clock.expired(Long.MAX_VALUE / 2, 500)).isEmpty();
    }
}
