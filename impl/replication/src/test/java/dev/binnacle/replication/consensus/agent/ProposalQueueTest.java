package dev.binnacle.replication.consensus.agent;

import static org.assertj.core.api.Assertions.assertThat;

import dev.binnacle.replication.consensus.PendingProposals;
import dev.binnacle.replication.runtime.ManualClock;
import dev.binnacle.replication.runtime.WaitingList;
import dev.binnacle.replication.storage.ProposalHeader;
import dev.binnacle.statemachine.request.RequestFailure;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class ProposalQueueTest {
    private static final long MEMBER_ID = 1;
    private static final long TIMEOUT_NS = 100;

    private final PendingProposals<Long> pending = new PendingProposals<>(MEMBER_ID, 1, 1 << 16);
    private final Map<Long, List<Long>> refusals = new HashMap<>();
    private final ManualClock clock = new ManualClock();
    private final ProposalQueue queue =
            new ProposalQueue(pending, refusals::put, clock.timers(), 4, 1_000, () -> clock.nowNs() + TIMEOUT_NS);

    private byte[] own() {
        return ProposalHeader.prepend(MEMBER_ID, pending.register((response, failure) -> {}, TIMEOUT_NS), new byte[1]);
    }

    private static byte[] forwarded(long sequence) {
        return ProposalHeader.prepend(MEMBER_ID + 1, sequence, new byte[600]);
    }

    @Test
    void without_a_leader_proposals_leave_the_memory_when_they_time_out() {
        queue.awaitLeader(List.of(own(), forwarded(7), forwarded(8)));
        clock.advance(WaitingList.CHECK_INTERVAL);
        List<byte[]> later = List.of(forwarded(9));
        queue.awaitLeader(later);

        queue.retry();

        assertThat(queue.removeBatch(1)).isEqualTo(later);
    }

    @Test
    void proposals_are_tried_again_when_a_transfer_ends_without_a_new_leader() {
        List<byte[]> rejected = List.of(own(), forwarded(7));
        queue.awaitLeader(rejected);

        queue.retry();

        assertThat(queue.removeBatch(1)).isEqualTo(rejected);
    }

    @Test
    void waiting_proposals_of_other_members_are_limited_in_bytes() {
        queue.awaitLeader(List.of(forwarded(7), forwarded(8), forwarded(9)));

        assertThat(refusals).isEqualTo(Map.of(MEMBER_ID + 1, List.of(9L)));
        queue.retry();
        assertThat(queue.removeBatch(1)).hasSize(2);
    }

    @Test
    void waiting_proposals_are_limited_in_number() {
        queue.awaitLeader(List.of(own(), own(), own(), own(), own()));

        assertThat(pending.count()).isEqualTo(4);
    }

    @Test
    void a_proposal_whose_client_has_got_a_timeout_is_not_tried_again() {
        queue.awaitLeader(List.of(own()));
        pending.failAll(RequestFailure.TIMEOUT);

        queue.retry();

        assertThat(queue.removeBatch(1)).isEmpty();
    }

    @Test
    void proposals_without_memory_are_refused_on_the_member_of_their_client() {
        queue.refuse(List.of(
                own(), forwarded(7), forwarded(8), ProposalHeader.prepend(ProposalHeader.NO_PROPOSER, 0, new byte[1])));

        assertThat(pending.count()).isZero();
        assertThat(refusals).isEqualTo(Map.of(MEMBER_ID + 1, List.of(7L, 8L)));
    }

    @Test
    void a_proposal_of_another_member_is_not_taken_for_an_own_one_with_the_same_number() {
        byte[] own = own();
        queue.add(own);
        queue.removeBatch(1);

        queue.awaitLeader(List.of(forwarded(ProposalHeader.sequence(own))));
        pending.failOlderTerms(2, RequestFailure.TIMEOUT_LEADER_LOST);

        assertThat(pending.count()).isZero();
    }

    @Test
    void proposals_of_other_members_that_reach_the_limit_exactly_leave_no_room_until_they_are_tried_again() {
        queue.awaitLeader(
                List.of(ProposalHeader.prepend(MEMBER_ID + 1, 7, new byte[1_000 - ProposalHeader.SIZE_BYTES])));
        queue.awaitLeader(List.of(forwarded(8)));

        queue.retry();
        queue.awaitLeader(List.of(forwarded(9)));

        assertThat(refusals).isEqualTo(Map.of(MEMBER_ID + 1, List.of(8L)));
    }

    /** Its source proposes it again if that is still needed. */
    @Test
    void a_proposal_without_a_client_does_not_wait_for_a_leader() {
        queue.awaitLeader(List.of(ProposalHeader.prepend(ProposalHeader.NO_PROPOSER, 0, new byte[1])));

        queue.retry();

        assertThat(queue.removeBatch(1)).isEmpty();
    }
}
