package dev.binnacle.store.lease;

import static org.assertj.core.api.Assertions.assertThat;

import dev.binnacle.store.mvcc.View.LeaseInfo;
import java.util.List;
import org.junit.jupiter.api.Test;

/** The deadlines of a {@link LeaseClock} to the millisecond, and what it forgets. */
class LeaseDeadlinesTest {
    private final LeaseClock clock = new LeaseClock();

    @Test
    void a_lease_has_expired_from_its_deadline_on() {
        clock.granted(500, 1, 2);

        assertThat(clock.remainingSeconds(500, 1)).isEqualTo(2);
        assertThat(clock.remainingSeconds(501, 1)).isOne();
        assertThat(clock.remainingSeconds(9000, 1)).isZero();
        assertThat(clock.hasExpired(2499, 1)).isFalse();
        assertThat(clock.hasExpired(2500, 1)).isTrue();
        assertThat(clock.hasExpired(2500, 2)).as("an unknown lease").isFalse();
    }

    @Test
    void a_reported_lease_comes_again_after_three_seconds_and_keeps_its_place_in_the_list() {
        clock.granted(0, 1, 2);
        clock.granted(0, 2, 1);
        assertThat(clock.expired(1000, 9)).containsExactly(2L);

        assertThat(clock.byDeadline()).containsExactly(2L, 1L);
        assertThat(clock.expired(3999, 9)).containsExactly(1L);
        assertThat(clock.expired(4000, 9)).containsExactly(2L);
    }

    @Test
    void a_revoked_lease_is_forgotten() {
        clock.granted(0, 1, 1);
        assertThat(clock.isEmpty()).isFalse();

        clock.revoked(1);

        assertThat(clock.isEmpty()).isTrue();
        assertThat(clock.expired(9000, 9)).isEmpty();
    }

    @Test
    void a_former_leader_has_no_deadlines() {
        clock.granted(0, 1, 1);

        clock.demote();

        assertThat(clock.isEmpty()).isTrue();
        assertThat(clock.byDeadline()).isEmpty();
    }

    @Test
    void each_leadership_has_only_the_leases_of_the_store() {
        clock.granted(0, 1, 1);

        clock.promote(100, 50, List.of(new LeaseInfo(2, 1, 0, List.of()), new LeaseInfo(3, 2, 0, List.of())));

        assertThat(clock.expired(1149, 9)).isEmpty();
        assertThat(clock.expired(1150, 9)).containsExactly(2L);
        assertThat(clock.expired(2149, 9)).isEmpty();
        assertThat(clock.expired(2150, 9)).containsExactly(3L);
    }
}
