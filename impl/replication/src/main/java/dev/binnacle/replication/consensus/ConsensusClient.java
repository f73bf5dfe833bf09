package dev.binnacle.replication.consensus;

import dev.binnacle.raft.ConfigurationChange;
import dev.binnacle.replication.runtime.Clock;
import dev.binnacle.replication.storage.ProposalHeader;
import dev.binnacle.statemachine.members.ClusterMember;
import dev.binnacle.statemachine.members.MemberCodec;
import dev.binnacle.statemachine.members.MemberCommand;
import dev.binnacle.statemachine.request.RequestFailure;
import dev.binnacle.statemachine.request.ResponseCallback;
import dev.binnacle.statemachine.storage.AppliedState;
import java.util.List;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/** Passes requests to the consensus agent from any thread, or rejects them at once when the member is overloaded. */
public final class ConsensusClient<R> {

    private final PendingProposals<R> pendingProposals;
    private final ConsensusInbox inbox;
    private final BooleanSupplier isStoreBehind;
    private final Clock clock;
    private final long requestTimeoutNs;

    /**
     * @param isStoreBehind whether too many committed entries are not applied here
     * @param requestTimeoutNs after which a callback gets a timeout
     */
    public ConsensusClient(
            PendingProposals<R> pendingProposals,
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

    /**
     * Replicates a command of the state machine. The callback receives its result once this member has applied it.
     * After a failure the command may have been applied or not.
     *
     * @throws IllegalArgumentException if the command begins as those of {@link MemberCodec} do
     */
    public void replicate(byte[] command, ResponseCallback<R> callback) {
        requireOfStateMachine(command);
        propose(command, (result, failure) -> callback.accept(result == null ? null : result.value(), failure));
    }

    /** Succeeds once the command is applied here, also if the member was removed before that. */
    public void publishMember(MemberCommand.PublishMember command, ResponseCallback<Boolean> callback) {
        propose(
                MemberCodec.encode(command),
                (result, failure) -> callback.accept(result == null ? null : true, failure));
    }

    private void propose(byte[] command, ResponseCallback<ProposalResult<R>> callback) {
        long sequence = register(callback);
        if (sequence != PendingProposals.FULL && !inbox.offerProposal(payload(sequence, command))) {
            pendingProposals.fail(sequence, RequestFailure.TOO_MANY_REQUESTS);
        }
    }

    /**
     * Replicates a change of the membership. The callback receives the members after it.
     *
     * @param command the same change for the state machine
     */
    public void replicateMembershipChange(
            ConfigurationChange.Kind kind,
            long targetId,
            MemberCommand command,
            ResponseCallback<List<ClusterMember>> callback) {
        byte[] encoded = MemberCodec.encode(command);
        ResponseCallback<ProposalResult<R>> onApplied = (result, failure) -> {
            if (result != null && result.refusal() == null) {
                callback.succeed(result.members());
            } else {
                callback.accept(null, result == null ? failure : result.refusal());
            }
        };
        long sequence = register(onApplied);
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
    public void proposeOnce(byte[] command) {
        inbox.offerProposal(payloadWithoutProposer(command));
    }

    /** As {@link #proposeOnce}, for commands that only the leader of {@code term} may propose. */
    public void proposeOnceInTerm(long term, byte[] command) {
        inbox.offerProposalInTerm(term, payloadWithoutProposer(command));
    }

    /**
     * Calls back once the state machine has published every write that was acknowledged before this call (ReadIndex,
     * Raft thesis §6.4). What the callback then reads from it is linearizable.
     */
    public void read(ResponseCallback<AppliedState> callback) {
        readFor(null, callback);
    }

    /** As {@link #read}, but only for the writes before the request of {@code asker}, which may save the round. */
    public void readFor(@Nullable FollowerTerm asker, ResponseCallback<AppliedState> callback) {
        if (!inbox.offerRead(new ReadRequest(callback, clock.nowNs() + requestTimeoutNs, asker))) {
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

    private static byte[] payloadWithoutProposer(byte[] command) {
        requireOfStateMachine(command);
        return ProposalHeader.prepend(ProposalHeader.NO_PROPOSER, 0, command);
    }

    private static void requireOfStateMachine(byte[] command) {
        if (MemberCodec.isMemberCommand(command, 0)) {
            throw new IllegalArgumentException("a command of the state machine begins with the bytes " + command[0]
                    + " and " + command[1] + ", which its contract reserves for changes of the members");
        }
    }

    private long register(ResponseCallback<ProposalResult<R>> callback) {
        long sequence = isStoreBehind.getAsBoolean()
                ? PendingProposals.FULL
                : pendingProposals.register(callback, clock.nowNs() + requestTimeoutNs);
        if (sequence == PendingProposals.FULL) {
            callback.fail(RequestFailure.TOO_MANY_REQUESTS);
        }
        return sequence;
    }
}
