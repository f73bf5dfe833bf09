package dev.binnacle.node.consensus.agent;

import dev.binnacle.datadir.ProposalHeader;
import dev.binnacle.node.apply.StoreAgent;
import dev.binnacle.node.consensus.ConsensusState;
import dev.binnacle.node.consensus.ConsensusState.LeadershipStatus;
import dev.binnacle.node.consensus.PendingProposals;
import dev.binnacle.node.consensus.RequestDeadlines;
import dev.binnacle.node.membership.ReconfigurationRules;
import dev.binnacle.raft.ConfigurationChange;
import dev.binnacle.store.request.RequestFailure;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Membership changes that go to the core one at a time. The leader checks each of them against the applied state first,
 * so that the state machine never rejects a change that is in the log. Consensus thread only.
 */
final class MembershipChangeQueue {
    private final Deque<ChangeRequest> requests = new ArrayDeque<>();
    private final ConsensusState state;
    private final StoreAgent store;
    private final PendingProposals pendingProposals;
    private final ReconfigurationRules rules;
    private final RequestQueues.ChangeRefusalSender refusals;
    private final RequestDeadlines deadlines;
    private long lastChangeIndex;

    private record ChangeRequest(ConfigurationChange change, long deadlineNs) {}

    MembershipChangeQueue(
            ConsensusState state,
            StoreAgent store,
            PendingProposals pendingProposals,
            ReconfigurationRules rules,
            RequestQueues.ChangeRefusalSender refusals,
            RequestDeadlines deadlines) {
        this.refusals = refusals;
        this.state = state;
        this.store = store;
        this.pendingProposals = pendingProposals;
        this.rules = rules;
        this.deadlines = deadlines;
    }

    void add(ConfigurationChange change) {
        requests.add(new ChangeRequest(change, deadlines.nextNs()));
    }

    /** Adds a change that the core rejected for now, unless its client has got a timeout. */
    void retry(ConfigurationChange change) {
        if (pendingProposals.isPending(ProposalHeader.sequence(change.context()))) {
            add(change);
        }
    }

    void fail(ConfigurationChange change, RequestFailure failure) {
        long proposerId = ProposalHeader.proposerId(change.context());
        long sequence = ProposalHeader.sequence(change.context());
        if (proposerId == pendingProposals.memberId()) {
            failOwn(sequence, failure);
        } else if (proposerId != ProposalHeader.NO_PROPOSER) {
            refusals.send(proposerId, sequence, failure);
        }
    }

    void failOwn(long sequence, RequestFailure failure) {
        pendingProposals.fail(sequence, failure);
    }

    /** The entry at {@code index} changes the membership. */
    void onMembershipChanged(long index) {
        lastChangeIndex = index;
    }

    /**
     * Removes and returns the next change for the core, or null.
     *
     * @param appliedIndex that was reported to the core; a leader waits until it includes the last change
     */
    @Nullable
    ConfigurationChange poll(long nowNs, long appliedIndex) {
        ChangeRequest next = requests.peek();
        if (next == null) {
            return null;
        }
        if (next.deadlineNs - nowNs <= 0) {
            requests.remove(); // PendingProposals reports the timeout
            return null;
        }
        LeadershipStatus leadership = state.leadership();
        boolean isLeader = leadership.leaderId() == pendingProposals.memberId();
        if (!leadership.isLeaderKnown() || (isLeader && appliedIndex < lastChangeIndex)) {
            return null;
        }
        requests.remove();
        if (isLeader && isRejected(next.change)) {
            return null;
        }
        // Only the leader is sure to know the generation of the member.
        return isLeader
                ? new ConfigurationChange(
                        next.change.kind(), state.serverIdOf(next.change.memberId()), next.change.context())
                : next.change;
    }

    private boolean isRejected(ConfigurationChange change) {
        Optional<RequestFailure> rejection = rules.rejectionOf(change, store.view());
        rejection.ifPresent(failure -> fail(change, failure));
        return rejection.isPresent();
    }
}
