package dev.binnacle.replication.consensus;

import dev.binnacle.raft.Invariant;
import dev.binnacle.raft.client.WriteGate;
import dev.binnacle.replication.storage.ProposalHeader;
import dev.binnacle.statemachine.request.RequestFailure;
import dev.binnacle.statemachine.request.ResponseCallback;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReferenceArray;
import java.util.function.Function;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * The callbacks of proposals that are not applied yet. The {@link WriteGate} decides which entry belongs to a proposal.
 * The low bits of a proposal's number are its slot in a table of fixed size; slots are claimed and released with
 * compare-and-set. The table limits the number of proposals in flight. The proposer limits their size in bytes.
 */
public final class PendingProposals<R> {
    /** Returned in place of a sequence number when no slot is free. */
    public static final long FULL = -1;

    /** Term of a proposal that waits for a leader. */
    public static final long NOT_PROPOSED = Long.MAX_VALUE;

    private final AtomicReferenceArray<@Nullable PendingProposal> slots;
    private final int mask;
    private final long memberId;
    private final WriteGate gate;
    private final AtomicLong nextNumber = new AtomicLong();
    private final AtomicLong removedCount = new AtomicLong();

    /**
     * @param memberId of this member, for the header of its proposals
     * @param firstSequence random, and not negative; see {@link WriteGate#create}
     * @param slotCount a power of two
     */
    public PendingProposals(long memberId, long firstSequence, int slotCount) {
        Invariant.check(Integer.bitCount(slotCount) == 1, "the number of slots is a power of two: %d", slotCount);
        this.slots = new AtomicReferenceArray<>(slotCount);
        this.mask = slotCount - 1;

        this.memberId = memberId;
        this.gate = WriteGate.create(memberId, firstSequence);
    }

    /** Any thread. Returns the sequence number of the proposal, or {@link #FULL}. */
    public long register(ResponseCallback<ProposalResult<R>> callback, long deadlineNs) {
        long number = nextNumber.getAndIncrement();
        if (!slots.compareAndSet(slotOf(number), null, new PendingProposal(number, callback, deadlineNs))) {
            removedCount.incrementAndGet();

            return FULL;
        }
        return gate.sequenceOf(number);
    }

    /** Any thread. Answers the proposal of this entry, if it is still pending. */
    public void answer(AppliedProposal<R> entry, long publishedIndex) {
        PendingProposal proposal = candidateFor(entry.sequence());
        if (proposal != null
                && gate.mayAnswer(proposal.number, entry.proposerId(), entry.sequence(), entry.index(), publishedIndex)
                && remove(proposal)) {
            proposal.callback.succeed(entry.result());
        }
    }

    /** Returns true to the first caller only. */
    private boolean remove(PendingProposal proposal) {
        if (!slots.compareAndSet(slotOf(proposal.number), proposal, null)) {
            return false;
        }
        removedCount.incrementAndGet();
        return true;
    }

    private int slotOf(long number) {
        return (int) number & mask;
    }

    private @Nullable PendingProposal candidateFor(long sequence) {
        return slots.get(slotOf(gate.writeOf(sequence)));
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
        return Math.max(0, nextNumber.get() - removedCount.get());
    }

    /** Records the term in which the proposal went to the core, or {@link #NOT_PROPOSED} if the core rejected it. */
    public void setTerm(long sequence, long term) {
        PendingProposal proposal = find(sequence);
        if (proposal != null) {
            proposal.term = term;
        }
    }

    private @Nullable PendingProposal find(long sequence) {
        PendingProposal proposal = candidateFor(sequence);
        return proposal != null && gate.isEntryOf(proposal.number, memberId, sequence) ? proposal : null;
    }

    /** Fails the proposal with this payload if this member proposed it. */
    public void fail(byte[] payload, RequestFailure failure) {
        if (isOwn(payload)) {
            fail(ProposalHeader.sequence(payload), failure);
        }
    }

    /** Returns whether the proposal was still pending. */
    public boolean fail(long sequence, RequestFailure failure) {
        PendingProposal proposal = find(sequence);
        if (proposal != null && remove(proposal)) {
            proposal.callback.fail(failure);
            return true;
        }
        return false;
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
                fail(gate.sequenceOf(proposal.number), failure.apply(proposal));
            }
        }
    }

    private final class PendingProposal {
        private final long number;
        private final ResponseCallback<ProposalResult<R>> callback;
        private final long deadlineNs;

        private volatile long term = NOT_PROPOSED; // written by the consensus agent

        PendingProposal(long number, ResponseCallback<ProposalResult<R>> callback, long deadlineNs) {
            this.number = number;
            this.callback = callback;
            this.deadlineNs = deadlineNs;
        }
    }
}
