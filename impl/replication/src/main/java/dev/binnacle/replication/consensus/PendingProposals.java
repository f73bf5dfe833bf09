package dev.binnacle.replication.consensus;

import dev.binnacle.raft.Invariant;
import dev.binnacle.replication.storage.ProposalHeader;
import dev.binnacle.statemachine.request.RequestFailure;
import dev.binnacle.statemachine.request.ResponseCallback;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReferenceArray;
import java.util.function.Function;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * The callbacks of proposals that are not applied yet, by sequence number. The low bits of a sequence number are its
 * slot in a table of fixed size; slots are claimed and released with compare-and-set. The table limits the number of
 * proposals in flight. The proposer limits their size in bytes.
 */
public final class PendingProposals<R> {
    /** Returned in place of a sequence number when no slot is free. */
    public static final long FULL = -1;

    /** Term of a proposal that waits for a leader. */
    public static final long NOT_PROPOSED = Long.MAX_VALUE;

    private final AtomicReferenceArray<@Nullable PendingProposal> slots;
    private final int mask;
    private final long memberId;
    private final long firstSequence;
    private final AtomicLong nextSequence;
    private final AtomicLong removedCount = new AtomicLong();

    /**
     * @param memberId of this member, for the header of its proposals
     * @param firstSequence higher than any sequence number of this member before its last restart, so that an entry of
     *     that time is not taken for a newer proposal
     * @param slotCount a power of two
     */
    public PendingProposals(long memberId, long firstSequence, int slotCount) {
        Invariant.check(Integer.bitCount(slotCount) == 1, "the number of slots is a power of two: %d", slotCount);
        this.slots = new AtomicReferenceArray<>(slotCount);
        this.mask = slotCount - 1;

        this.memberId = memberId;
        this.firstSequence = firstSequence;
        this.nextSequence = new AtomicLong(firstSequence);
    }

    /** Any thread. Returns the sequence number of the proposal, or {@link #FULL}. */
    public long register(ResponseCallback<ProposalResult<R>> callback, long deadlineNs) {
        long sequence = nextSequence.getAndIncrement();
        PendingProposal proposal = new PendingProposal(sequence, callback, deadlineNs);
        if (!slots.compareAndSet((int) sequence & mask, null, proposal)) {
            removedCount.incrementAndGet();

            return FULL;
        }
        return sequence;
    }

    /** Any thread. Returns the callback to the first caller only; null if the proposal is not or no longer pending. */
    public @Nullable ResponseCallback<ProposalResult<R>> remove(long sequence) {
        int slot = (int) sequence & mask;
        PendingProposal proposal = slots.get(slot);
        if (proposal == null || proposal.sequence != sequence || !slots.compareAndSet(slot, proposal, null)) {
            return null;
        }
        removedCount.incrementAndGet();

        return proposal.callback;
    }

    public long memberId() {
        return memberId;
    }

    /** Whether this member proposed the payload. */
    public boolean isOwn(byte[] payload) {
        return ProposalHeader.proposerId(payload) == memberId;
    }

    public boolean isPending(long sequence) {
        return find(sequence) != null;
    }

    /** How many proposals are pending; may be outdated at once. */
    public long count() {
        return Math.max(0, nextSequence.get() - firstSequence - removedCount.get());
    }

    /** Records the term in which the proposal went to the core, or {@link #NOT_PROPOSED} if the core rejected it. */
    public void setTerm(long sequence, long term) {
        PendingProposal proposal = find(sequence);
        if (proposal != null) {
            proposal.term = term;
        }
    }

    private @Nullable PendingProposal find(long sequence) {
        PendingProposal proposal = slots.get((int) sequence & mask);
        return proposal != null && proposal.sequence == sequence ? proposal : null;
    }

    /** Fails the proposal with this payload if this member proposed it. */
    public void fail(byte[] payload, RequestFailure failure) {
        if (isOwn(payload)) {
            fail(ProposalHeader.sequence(payload), failure);
        }
    }

    public void fail(long sequence, RequestFailure failure) {
        ResponseCallback<ProposalResult<R>> callback = remove(sequence);
        if (callback != null) {
            callback.fail(failure);
        }
    }

    /** The failure of a proposal that has timed out. */
    public interface TimeoutReason {
        /** @param wasProposed whether the core accepted the proposal, so that it may still take effect */
        RequestFailure of(long deadlineNs, boolean wasProposed);
    }

    /** Fails the proposals whose deadline is at or before {@code nowNs}. */
    public void expire(long nowNs, TimeoutReason reason) {
        if (count() > 0) {
            failWhere(
                    proposal -> proposal.deadlineNs - nowNs <= 0,
                    proposal -> reason.of(proposal.deadlineNs, proposal.term != NOT_PROPOSED));
        }
    }

    /**
     * Fails the proposals of earlier terms. Once an entry of {@code term} is applied, no entry of an earlier term can
     * follow, so they are probably lost and need not wait for their deadline.
     */
    public void failOlderTerms(long term, RequestFailure failure) {
        failWhere(proposal -> proposal.term < term, proposal -> failure);
    }

    public void failAll(RequestFailure failure) {
        failWhere(proposal -> true, proposal -> failure);
    }

    private void failWhere(Predicate<PendingProposal> condition, Function<PendingProposal, RequestFailure> failure) {
        for (int slot = 0; slot <= mask; slot++) {
            PendingProposal proposal = slots.get(slot);
            if (proposal != null && condition.test(proposal)) {
                fail(proposal.sequence, failure.apply(proposal));
            }
        }
    }

    private final class PendingProposal {
        private final long sequence;
        private final ResponseCallback<ProposalResult<R>> callback;
        private final long deadlineNs;

        private volatile long term = NOT_PROPOSED; // written by the consensus agent

        PendingProposal(long sequence, ResponseCallback<ProposalResult<R>> callback, long deadlineNs) {
            this.sequence = sequence;
            this.callback = callback;
            this.deadlineNs = deadlineNs;
        }
    }
}
