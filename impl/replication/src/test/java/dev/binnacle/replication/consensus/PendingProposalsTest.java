package dev.binnacle.replication.consensus;

import static org.assertj.core.api.Assertions.assertThat;

import dev.binnacle.replication.storage.ProposalHeader;
import dev.binnacle.statemachine.request.RequestFailure;
import dev.binnacle.statemachine.request.ResponseCallback;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

class PendingProposalsTest {
    private static final long FIRST_SEQUENCE = 123_456_789_012_345L;
    private static final int SLOT_COUNT = 1 << 16;

    private final PendingProposals<Long> pendingProposals = new PendingProposals<>(7, FIRST_SEQUENCE, 1 << 16);
    private final List<RequestFailure> failures = new ArrayList<>();
    private final List<ProposalResult<Long>> results = new ArrayList<>();
    private final ResponseCallback<ProposalResult<Long>> callback = this::record;

    private void record(@Nullable ProposalResult<Long> response, @Nullable RequestFailure failure) {
        if (failure != null) {
            failures.add(failure);
        } else if (response != null) {
            results.add(response);
        }
    }

    /** The result of an entry is its index. */
    private void publish(long index, long proposerId, long sequence) {
        var result = new ProposalResult<>(index, List.of(), null);
        pendingProposals.answer(new AppliedProposal<>(index, proposerId, sequence, result), index);
    }

    @Test
    void a_proposal_is_answered_once() {
        long sequence = pendingProposals.register(callback, 0);

        publish(1, 7, sequence);
        publish(2, 7, sequence);
        pendingProposals.fail(sequence, RequestFailure.STOPPED);

        assertThat(results).extracting(ProposalResult::value).containsExactly(1L);
        assertThat(failures).isEmpty();
    }

    @Test
    void only_the_proposer_fails_a_rejected_payload() {
        long sequence = pendingProposals.register(callback, 0);

        pendingProposals.fail(ProposalHeader.prepend(8, sequence, new byte[0]), RequestFailure.STOPPED);
        assertThat(failures).isEmpty();

        pendingProposals.fail(ProposalHeader.prepend(7, sequence, new byte[0]), RequestFailure.STOPPED);
        assertThat(failures).containsExactly(RequestFailure.STOPPED);
    }

    @Test
    void an_entry_from_before_a_restart_or_of_another_member_answers_no_proposal() {
        long sequence = pendingProposals.register(callback, 0);

        publish(1, 7, sequence - SLOT_COUNT);
        publish(2, 8, sequence);
        pendingProposals.fail(sequence + SLOT_COUNT, RequestFailure.STOPPED);

        assertThat(pendingProposals.isPending(sequence)).isTrue();
    }

    @Test
    void a_full_table_rejects_proposals_until_a_slot_is_free() {
        long first = pendingProposals.register(callback, 0);
        for (int i = 1; i < SLOT_COUNT; i++) {
            pendingProposals.register(callback, 0);
        }

        assertThat(pendingProposals.register(callback, 0)).isEqualTo(PendingProposals.FULL);
        assertThat(pendingProposals.count()).isEqualTo(SLOT_COUNT);
        publish(1, 7, first + 1);
        assertThat(pendingProposals.register(callback, 0)).isNotEqualTo(PendingProposals.FULL);
    }

    @Test
    void a_new_term_fails_only_proposals_of_older_terms() {
        long old = pendingProposals.register(callback, 0);
        long current = pendingProposals.register(callback, 0);
        long unproposed = pendingProposals.register(callback, 0);
        pendingProposals.setTerm(old, 4);
        pendingProposals.setTerm(current, 5);

        pendingProposals.failOlderTerms(5, RequestFailure.TIMEOUT_LEADER_LOST);

        assertThat(failures).containsExactly(RequestFailure.TIMEOUT_LEADER_LOST);
        assertThat(pendingProposals.isPending(old)).isFalse();
        assertThat(pendingProposals.isPending(current)).isTrue();
        assertThat(pendingProposals.isPending(unproposed)).isTrue();
    }

    @Test
    void only_proposals_past_their_deadline_expire() {
        pendingProposals.register(callback, 100);
        long later = pendingProposals.register(callback, 200);

        pendingProposals.expire(100, (deadlineNs, wasProposed) -> RequestFailure.TIMEOUT);

        assertThat(failures).containsExactly(RequestFailure.TIMEOUT);
        assertThat(pendingProposals.isPending(later)).isTrue();
        assertThat(pendingProposals.count()).isEqualTo(1);
    }
}
