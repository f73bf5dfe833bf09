package dev.binnacle.replication.consensus.agent;

import dev.binnacle.raft.ConfigurationChange;
import dev.binnacle.replication.consensus.ConsensusState;
import dev.binnacle.replication.consensus.ConsensusState.LeadershipStatus;
import dev.binnacle.replication.consensus.PendingProposals;
import dev.binnacle.replication.feature.ReplicaContext;
import dev.binnacle.replication.membership.ReconfigurationRules;
import dev.binnacle.replication.peer.PeerRequest;
import dev.binnacle.replication.peer.PeerRpcCodec;
import dev.binnacle.replication.runtime.WaitingList;
import dev.binnacle.replication.storage.ProposalHeader;
import dev.binnacle.statemachine.request.RequestFailure;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Membership changes that go to the core one at a time. The leader checks each of them against the applied state first,
 * so that the state machine never rejects a change that is in the log. Consensus thread only.
 */
final class MembershipChangeQueue {
    /** From the leader, which refuses a forwarded change. If it gets lost, the change times out. */
    private static final PeerRequest<Refusal, Boolean> CHANGE_REFUSED =
            new PeerRequest<>(9, new PeerRequest.Codec<>(Refusal::encode, Refusal::decode), PeerRpcCodec.NOTHING);

    private final WaitingList<QueuedChange> requests;
    private final ConsensusState state;

    private final PendingProposals<?> pendingProposals;
    private final ReconfigurationRules rules;

    private final ReplicaContext<?> node;
    private long awaitedIndex;
    private long polledDeadlineNs;

    private record QueuedChange(ConfigurationChange change, long deadlineNs) {}

    /** The sequence number of a change (8), then the name of the failure. */
    private record Refusal(long sequence, RequestFailure failure) {
        byte[] encode() {
            byte[] name = failure.name().getBytes(StandardCharsets.US_ASCII);
            return ByteBuffer.allocate(Long.BYTES + name.length)
                    .putLong(sequence)
                    .put(name)
                    .array();
        }

        static Refusal decode(byte[] body) {
            ByteBuffer buffer = ByteBuffer.wrap(body);
            return new Refusal(
                    buffer.getLong(),
                    PeerRequest.decodeFailure(
                            StandardCharsets.US_ASCII.decode(buffer).toString()));
        }
    }

    MembershipChangeQueue(ReplicaContext<?> node, PendingProposals<?> pendingProposals) {
        this.node = node;
        this.state = node.state();
        this.pendingProposals = pendingProposals;
        // The proposer reports the timeout.
        this.requests = new WaitingList<>(node.timers(), node.limits().queuedCountMax(), change -> {});
        this.rules = new ReconfigurationRules(node.config().cluster().learnersMax());
        node.peers().serve(CHANGE_REFUSED, (refusal, callback) -> {
            pendingProposals.fail(refusal.sequence, refusal.failure);
            callback.succeed(true);
        });
    }

    /**
     * @param commitIndex of the core. A client may know of all these entries, because followers can apply an entry
     *     before the leader's own disk has it.
     */
    void add(ConfigurationChange change, long commitIndex) {
        awaitApplied(commitIndex);
        enqueue(change, node.nextDeadlineNs());
    }

    private void enqueue(ConfigurationChange change, long deadlineNs) {
        if (requests.add(new QueuedChange(change, deadlineNs), deadlineNs) == WaitingList.FULL) {
            fail(change, RequestFailure.TOO_MANY_REQUESTS);
        }
    }

    /** Adds the last polled change again, which the core cannot take yet, unless its client has got a timeout. */
    void retry(ConfigurationChange change) {
        boolean isAwaited = pendingProposals.isOwn(change.context())
                ? pendingProposals.isPending(ProposalHeader.sequence(change.context()))
                : polledDeadlineNs - node.clock().nowNs() > 0;
        if (isAwaited) {
            enqueue(change, polledDeadlineNs);
        }
    }

    void fail(ConfigurationChange change, RequestFailure failure) {
        long proposerId = ProposalHeader.proposerId(change.context());
        long sequence = ProposalHeader.sequence(change.context());
        if (proposerId == pendingProposals.memberId()) {
            pendingProposals.fail(sequence, failure);
        } else if (proposerId != ProposalHeader.NO_PROPOSER) {
            node.peers().request(proposerId, CHANGE_REFUSED, new Refusal(sequence, failure), (reply, lost) -> {});
        }
    }

    /** A leader judges no further change until it has applied this committed entry. */
    void awaitApplied(long index) {
        awaitedIndex = Math.max(awaitedIndex, index);
    }

    /**
     * Removes and returns the next change for the core, or null.
     *
     * @param appliedIndex that was reported to the core
     */
    @Nullable
    ConfigurationChange poll(long appliedIndex) {
        LeadershipStatus leadership = state.leadership();
        boolean isLeader = leadership.leaderId() == pendingProposals.memberId();
        if (!leadership.isLeaderKnown() || (isLeader && appliedIndex < awaitedIndex)) {
            return null;
        }
        QueuedChange queued = requests.pollIf(change -> true);
        if (queued == null) {
            return null;
        }
        polledDeadlineNs = queued.deadlineNs;
        ConfigurationChange next = queued.change;
        if (!isLeader) {
            return next;
        }
        // Only the leader is sure to know the generation of the member.
        return isRejected(next)
                ? null
                : new ConfigurationChange(next.kind(), state.serverIdOf(next.memberId()), next.context());
    }

    private boolean isRejected(ConfigurationChange change) {
        Optional<RequestFailure> rejection =
                rules.rejectionOf(change, node.applier().applied().table());
        rejection.ifPresent(failure -> fail(change, failure));
        return rejection.isPresent();
    }
}
