package dev.binnacle.node.consensus.agent;

import dev.binnacle.datadir.ProposalHeader;
import dev.binnacle.node.consensus.PendingProposals;
import dev.binnacle.store.request.RequestFailure;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Proposals that the core gets in the next batch, and those that wait for a leader. Consensus thread only. */
final class ProposalQueue {
    private static final int FORWARDED_COUNT_MAX = 1 << 15;

    private final PendingProposals pendingProposals;
    private final List<byte[]> next = new ArrayList<>();
    private final List<byte[]> awaitingLeader = new ArrayList<>(); // of this member
    private final List<byte[]> forwarded = new ArrayList<>(); // of other members, which took this one for the leader
    private final RequestQueues.RefusalSender refusals;
    private final long requestTimeoutNs;
    private long forwardedBytes;
    private long leaderKnownNs;

    ProposalQueue(PendingProposals pendingProposals, RequestQueues.RefusalSender refusals, long requestTimeoutNs) {
        this.refusals = refusals;
        this.requestTimeoutNs = requestTimeoutNs;
        this.pendingProposals = pendingProposals;
    }

    void add(byte[] payload) {
        next.add(payload);
    }

    /** Removes the proposals of the next batch and records that they go to the core in {@code term}. */
    List<byte[]> removeBatch(long term) {
        if (next.isEmpty()) {
            return List.of();
        }
        for (byte[] payload : next) {
            if (pendingProposals.isOwn(payload)) {
                pendingProposals.setTerm(ProposalHeader.sequence(payload), term);
            }
        }
        List<byte[]> batch = List.copyOf(next);
        next.clear();
        return batch;
    }

    /**
     * Keeps proposals that the core rejected until {@link #retry}. Those without a proposer are dropped: they are
     * proposed again. {@link PendingProposals} limits those of this member; those of others have the same limit in
     * bytes.
     */
    void awaitLeader(List<byte[]> payloads) {
        List<byte[]> excess = new ArrayList<>();
        for (byte[] payload : payloads) {
            if (pendingProposals.isOwn(payload)) {
                awaitingLeader.add(payload);
                pendingProposals.setTerm(ProposalHeader.sequence(payload), PendingProposals.NOT_PROPOSED);
            } else if (ProposalHeader.proposerId(payload) != ProposalHeader.NO_PROPOSER
                    && forwarded.size() < FORWARDED_COUNT_MAX
                    && forwardedBytes < pendingProposals.sizeBytesMax()) {
                forwarded.add(payload);
                forwardedBytes += payload.length;
            } else {
                excess.add(payload);
            }
        }
        refuse(excess);
    }

    /**
     * Answers proposals with "too many requests", on whatever member their clients wait. A proposal is never sent
     * twice, so they have no effect.
     */
    void refuse(List<byte[]> payloads) {
        Map<Long, List<Long>> sequencesByProposer = new TreeMap<>();
        for (byte[] payload : payloads) {
            long proposerId = ProposalHeader.proposerId(payload);
            if (pendingProposals.isOwn(payload)) {
                refuseOwn(ProposalHeader.sequence(payload));
            } else if (proposerId != ProposalHeader.NO_PROPOSER) {
                sequencesByProposer
                        .computeIfAbsent(proposerId, id -> new ArrayList<>())
                        .add(ProposalHeader.sequence(payload));
            }
        }
        sequencesByProposer.forEach(refusals::send);
    }

    void refuseOwn(long sequence) {
        pendingProposals.fail(sequence, RequestFailure.TOO_MANY_REQUESTS);
    }

    /**
     * With a leader, the waiting proposals are tried again: a leadership transfer may have ended without a new leader.
     * Without one, those that have timed out are released.
     */
    void onTick(boolean isLeaderKnown, long nowNs) {
        if (isLeaderKnown) {
            leaderKnownNs = nowNs;
            retry();
        } else {
            removeTimedOut();
            if (nowNs - leaderKnownNs >= requestTimeoutNs) {
                clearForwarded();
            }
        }
    }

    /** Adds the proposals that waited for a leader to the next batch, without those that have timed out. */
    void retry() {
        removeTimedOut();
        next.addAll(awaitingLeader);
        next.addAll(forwarded);
        awaitingLeader.clear();
        clearForwarded();
    }

    int waitingCount() {
        return awaitingLeader.size() + forwarded.size();
    }

    private void removeTimedOut() {
        awaitingLeader.removeIf(payload -> !pendingProposals.isPending(ProposalHeader.sequence(payload)));
    }

    private void clearForwarded() {
        forwarded.clear();
        forwardedBytes = 0;
    }
}
