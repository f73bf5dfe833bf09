package dev.binnacle.node.consensus.agent;

import dev.binnacle.datadir.ProposalHeader;
import dev.binnacle.node.consensus.ConsensusState;
import dev.binnacle.node.consensus.ConsensusState.LeadershipStatus;
import dev.binnacle.node.consensus.PendingProposals;
import dev.binnacle.node.feature.NodeContext;
import dev.binnacle.node.membership.ReconfigurationRules;
import dev.binnacle.node.peer.PeerRequest;
import dev.binnacle.node.peer.PeerRpcCodec;
import dev.binnacle.node.runtime.WaitingList;
import dev.binnacle.raft.ConfigurationChange;
import dev.binnacle.store.request.RequestFailure;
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

    private final WaitingList<ConfigurationChange> requests;
    private final ConsensusState state;

    private final PendingProposals pendingProposals;
    private final ReconfigurationRules rules;

    private final NodeContext node;
    private long lastChangeIndex;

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

    MembershipChangeQueue(NodeContext node, PendingProposals pendingProposals) {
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

    void add(ConfigurationChange change) {
        if (requests.add(change, node.nextDeadlineNs()) == WaitingList.FULL) {
            fail(change, RequestFailure.TOO_MANY_REQUESTS);
        }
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
            pendingProposals.fail(sequence, failure);
        } else if (proposerId != ProposalHeader.NO_PROPOSER) {
            node.peers().request(proposerId, CHANGE_REFUSED, new Refusal(sequence, failure), (reply, lost) -> {});
        }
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
    ConfigurationChange poll(long appliedIndex) {
        LeadershipStatus leadership = state.leadership();
        boolean isLeader = leadership.leaderId() == pendingProposals.memberId();
        if (!leadership.isLeaderKnown() || (isLeader && appliedIndex < lastChangeIndex)) {
            return null;
        }
        ConfigurationChange next = requests.pollIf(change -> true);
        if (next == null || !isLeader) {
            return next;
        }
        // Only the leader is sure to know the generation of the member.
        return isRejected(next)
                ? null
                : new ConfigurationChange(next.kind(), state.serverIdOf(next.memberId()), next.context());
    }

    private boolean isRejected(ConfigurationChange change) {
        Optional<RequestFailure> rejection =
                rules.rejectionOf(change, node.store().view());
        rejection.ifPresent(failure -> fail(change, failure));
        return rejection.isPresent();
    }
}
