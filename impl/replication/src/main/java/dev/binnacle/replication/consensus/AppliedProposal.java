package dev.binnacle.replication.consensus;

/** The header of the entry at {@code index}, and what the state machine has returned for this entry. */
public record AppliedProposal<R>(long index, long proposerId, long sequence, ProposalResult<R> result) {}
