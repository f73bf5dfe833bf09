package dev.binnacle.node.consensus;

import dev.binnacle.datadir.ProposalHeader;
import dev.binnacle.node.runtime.Clock;
import dev.binnacle.raft.ConfigurationChange;
import dev.binnacle.store.StoreResponse;
import dev.binnacle.store.command.Command;
import dev.binnacle.store.command.CommandCodec;
import dev.binnacle.store.mvcc.View;
import dev.binnacle.store.request.CommandReplicator;
import dev.binnacle.store.request.RequestFailure;
import dev.binnacle.store.request.ResponseCallback;
import java.util.function.BooleanSupplier;

/** Passes requests to the consensus agent from any thread, or rejects them at once when the member is overloaded. */
public final class ConsensusClient implements CommandReplicator {

    private final PendingProposals pendingProposals;
    private final ConsensusInbox inbox;
    private final BooleanSupplier isStoreBehind;
    private final Clock clock;
    private final long requestTimeoutNs;

    /**
     * @param isStoreBehind whether too many committed entries are not applied here
     * @param requestTimeoutNs after which a callback gets a timeout
     */
    public ConsensusClient(
            PendingProposals pendingProposals,
            ConsensusInbox inbox,
            BooleanSupplier isStoreBehind,
            Clock clock,
            long requestTimeoutNs) {
        this.pendingProposals = pendingProposals;

        this.inbox = inbox;
        this.isStoreBehind = isStoreBehind;
        this.clock = clock;
        this.requestTimeoutNs = requestTimeoutNs;
    }

    @Override
    public void replicate(byte[] command, ResponseCallback<StoreResponse> callback) {
        long sequence = register(callback, command.length);
        if (sequence != PendingProposals.FULL && !inbox.offerProposal(payload(sequence, command))) {
            pendingProposals.fail(sequence, RequestFailure.TOO_MANY_REQUESTS);
        }
    }

    /**
     * Replicates a change of the membership.
     *
     * @param command the same change for the state machine
     */
    public void replicateMembershipChange(
            ConfigurationChange.Kind kind, long targetId, Command command, ResponseCallback<StoreResponse> callback) {
        byte[] encoded = CommandCodec.encode(command);
        long sequence = register(callback, encoded.length);
        if (sequence == PendingProposals.FULL) {
            return;
        }
        byte[] context = payload(sequence, encoded);
        if (!inbox.offerMembershipChange(new ConfigurationChange(kind, targetId, context))) {
            pendingProposals.fail(sequence, RequestFailure.TOO_MANY_REQUESTS);
        }
    }

    /**
     * Proposes a command of the member itself, which may get lost: its source proposes it again when it had no effect.
     */
    public void proposeOnce(Command command) {
        inbox.offerProposal(payloadWithoutProposer(command));
    }

    /** As {@link #proposeOnce}, for commands that only the leader of {@code term} may propose. */
    public void proposeOnceInTerm(long term, Command command) {
        inbox.offerProposalInTerm(term, payloadWithoutProposer(command));
    }

    /** Calls back with a view that includes every write acknowledged before this call (ReadIndex, Raft thesis §6.4). */
    public void read(ResponseCallback<View> callback) {
        if (!inbox.offerRead(new ReadRequest(callback, clock.nowNs() + requestTimeoutNs))) {
            callback.fail(RequestFailure.TOO_MANY_REQUESTS);
        }
    }

    /**
     * Runs {@code task} once {@link ConsensusState#raftStatus} is up to date, or at once if the member is overloaded.
     */
    public void withCurrentStatus(Runnable task) {
        if (!inbox.offerStatusRequest(task)) {
            task.run();
        }
    }

    private byte[] payload(long sequence, byte[] encoded) {
        return ProposalHeader.prepend(pendingProposals.memberId(), sequence, encoded);
    }

    private static byte[] payloadWithoutProposer(Command command) {
        return ProposalHeader.prepend(ProposalHeader.NO_PROPOSER, 0, CommandCodec.encode(command));
    }

    private long register(ResponseCallback<StoreResponse> callback, int sizeBytes) {
        long sequence = isStoreBehind.getAsBoolean()
                ? PendingProposals.FULL
                : pendingProposals.register(callback, clock.nowNs() + requestTimeoutNs, sizeBytes);
        if (sequence == PendingProposals.FULL) {
            callback.fail(RequestFailure.TOO_MANY_REQUESTS);
        }
        return sequence;
    }
}
