package dev.binnacle.replication.consensus.agent;

import dev.binnacle.replication.consensus.PendingProposals;
import dev.binnacle.replication.runtime.Timers;
import dev.binnacle.replication.runtime.WaitingList;
import dev.binnacle.replication.storage.ProposalHeader;
import dev.binnacle.statemachine.request.RequestFailure;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BiConsumer;
import java.util.function.LongSupplier;

/** Proposals that the core gets in the next batch, and those that wait for a leader. Consensus thread only. */
final class ProposalQueue {
    private final PendingProposals<?> pendingProposals;
    private final List<byte[]> next = new ArrayList<>();
    private final WaitingList<byte[]> awaitingLeader;
    private final BiConsumer<Long, List<Long>> refusals;
    private final LongSupplier nextDeadlineNs;
    private final long forwardedBytesMax;
    private final AtomicLong forwardedBytes = new AtomicLong(); // of other members, which took this one for the leader

    /** @param refusals tells another member the sequence numbers of its proposals that will not enter the log */
    ProposalQueue(
            PendingProposals<?> pendingProposals,
            BiConsumer<Long, List<Long>> refusals,
            Timers timers,
            int countMax,
            long forwardedBytesMax,
            LongSupplier nextDeadlineNs) {
        this.pendingProposals = pendingProposals;
        this.refusals = refusals;
        this.forwardedBytesMax = forwardedBytesMax;
        this.nextDeadlineNs = nextDeadlineNs;
        this.awaitingLeader = new WaitingList<>(timers, countMax, this::release); // the proposer reports the timeout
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
     * proposed again. {@link PendingProposals} limits those of this member; those of others may take as much as
     * in a leader.
     */
    void awaitLeader(List<byte[]> payloads) {
        List<byte[]> excess = new ArrayList<>();
        for (byte[] payload : payloads) {
            boolean isOwn = pendingProposals.isOwn(payload);
            boolean mayWait = isOwn
                    || (ProposalHeader.proposerId(payload) != ProposalHeader.NO_PROPOSER
                            && forwardedBytes.get() < forwardedBytesMax);
            if (!mayWait || awaitingLeader.add(payload, nextDeadlineNs.getAsLong()) == WaitingList.FULL) {
                excess.add(payload);
            } else if (isOwn) {
                pendingProposals.setTerm(ProposalHeader.sequence(payload), PendingProposals.NOT_PROPOSED);
            } else {
                forwardedBytes.addAndGet(payload.length);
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
                pendingProposals.fail(payload, RequestFailure.TOO_MANY_REQUESTS);
            } else if (proposerId != ProposalHeader.NO_PROPOSER) {
                sequencesByProposer
                        .computeIfAbsent(proposerId, id -> new ArrayList<>())
                        .add(ProposalHeader.sequence(payload));
            }
        }
        sequencesByProposer.forEach(refusals);
    }

    /** Adds the proposals that waited for a leader to the next batch, without those that have timed out. */
    void retry() {
        awaitingLeader.removeAll(payload -> {
            release(payload);
            if (!pendingProposals.isOwn(payload) || pendingProposals.isPending(ProposalHeader.sequence(payload))) {
                next.add(payload);
            }
        });
    }

    private void release(byte[] payload) {
        forwardedBytes.addAndGet(pendingProposals.isOwn(payload) ? 0 : -payload.length);
    }
}
