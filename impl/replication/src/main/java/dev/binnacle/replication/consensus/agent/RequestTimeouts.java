package dev.binnacle.replication.consensus.agent;

import dev.binnacle.replication.apply.ApplyObserver;
import dev.binnacle.replication.consensus.ConsensusState;
import dev.binnacle.replication.consensus.ConsensusState.LeadershipStatus;
import dev.binnacle.replication.consensus.PendingProposals;
import dev.binnacle.statemachine.request.RequestFailure;
import dev.binnacle.statemachine.storage.AppliedState;
import java.util.function.BooleanSupplier;

/** Fails the proposals whose deadline has passed, or whose leader is gone. */
final class RequestTimeouts implements ApplyObserver {

    /**
     * How long a proposal may take from an old leader to the new one. An old leader that transferred its leadership
     * forwards the proposals that reach it afterwards.
     */
    private static final long FORWARDING_NS_MAX = 1_000_000_000L;

    private final PendingProposals<?> pendingProposals;
    private final ConsensusState state;
    private final BooleanSupplier isIsolated;
    private final long requestTimeoutNs;
    private volatile long appliedTerm; // written by the store thread
    private long observedTerm;
    private long failOlderTermsNs = Long.MAX_VALUE;

    /**
     * @param isIsolated whether this member has peers and no connection to any of them
     * @param requestTimeoutNs time from the start of a request to its deadline
     */
    RequestTimeouts(
            PendingProposals<?> pendingProposals,
            ConsensusState state,
            BooleanSupplier isIsolated,
            long requestTimeoutNs) {
        this.pendingProposals = pendingProposals;

        this.state = state;
        this.isIsolated = isIsolated;
        this.requestTimeoutNs = requestTimeoutNs;
    }

    @Override
    public void published(AppliedState applied) {
        appliedTerm = applied.term();
    }

    /** Called by a timer that does not depend on the store thread. */
    void expire(long nowNs) {
        if (appliedTerm != observedTerm) {
            observedTerm = appliedTerm;
            failOlderTermsNs = nowNs + FORWARDING_NS_MAX;
        } else if (nowNs >= failOlderTermsNs) {
            failOlderTermsNs = Long.MAX_VALUE;
            pendingProposals.failOlderTerms(observedTerm, RequestFailure.TIMEOUT_LEADER_LOST);
        }
        pendingProposals.expire(nowNs, this::failureOf);
    }

    /** As in etcd, which distinguishes these cases. */
    RequestFailure failureOf(long deadlineNs, boolean wasProposed) {
        LeadershipStatus leadership = state.leadership();
        if (!wasProposed) {
            return RequestFailure.TIMEOUT_WITHOUT_LEADER;
        }
        if (!leadership.isLeaderKnown()) {
            return RequestFailure.TIMEOUT;
        }
        if (isIsolated.getAsBoolean()) {
            return RequestFailure.TIMEOUT_CONNECTION_LOST;
        }
        boolean hasLeaderChanged = leadership.sinceNs() - (deadlineNs - requestTimeoutNs) > 0;
        return hasLeaderChanged ? RequestFailure.TIMEOUT_LEADER_LOST : RequestFailure.TIMEOUT;
    }
}
