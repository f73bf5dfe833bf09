package dev.binnacle.replication.consensus.agent;

import dev.binnacle.raft.ConfigurationChange;
import dev.binnacle.raft.Input;
import dev.binnacle.raft.Message;
import dev.binnacle.replication.consensus.ConsensusState;
import dev.binnacle.replication.consensus.PendingProposals;
import dev.binnacle.replication.feature.ReplicaContext;
import dev.binnacle.replication.lineage.OwnLineage;
import dev.binnacle.replication.peer.PeerRequest;
import dev.binnacle.replication.peer.PeerRpcCodec;
import dev.binnacle.replication.runtime.Clock;
import dev.binnacle.statemachine.request.RequestFailure;
import java.util.List;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.LongPredicate;

/** The requests that wait for the core. Consensus thread only. */
final class RequestQueues {
    /** Sequence numbers (8 each) of the receiver's proposals for which the leader has no memory → nothing. */
    private static final PeerRequest<List<Long>, Boolean> PROPOSALS_REFUSED =
            new PeerRequest<>(6, PeerRpcCodec.LONGS, PeerRpcCodec.NOTHING);

    private final ConsensusState state;
    private final Clock clock;
    private final ProposalQueue proposals;
    private final ReadQueue reads;
    private final MembershipChangeQueue changes;
    private final OwnLineage lineage;
    private boolean hasHeldBack;

    RequestQueues(ReplicaContext<?> node, PendingProposals<?> pendingProposals) {
        this.clock = node.clock();
        this.state = node.state();
        this.lineage = node.lineage().own();
        // If a refusal gets lost, its proposals time out.
        BiConsumer<Long, List<Long>> refusals = (proposerId, sequences) ->
                node.peers().request(proposerId, PROPOSALS_REFUSED, sequences, (reply, failure) -> {});
        int countMax = node.limits().queuedCountMax();
        // Each member may have twice as many pending proposals, and the leader also keeps those of others.
        this.proposals = new ProposalQueue(
                pendingProposals,
                refusals,
                node.timers(),
                3 * countMax,
                node.limits().unappliedSizeBytesMax(),
                node::nextDeadlineNs);
        this.reads = new ReadQueue(node.timers(), countMax);
        this.changes = new MembershipChangeQueue(node, pendingProposals);
        node.peers().serve(PROPOSALS_REFUSED, (sequences, callback) -> {
            sequences.forEach(sequence -> pendingProposals.fail(sequence, RequestFailure.TOO_MANY_REQUESTS));
            callback.succeed(true);
        });
    }

    /**
     * Returns a sender that keeps requests for the leader while there is no connection to it. The transport would drop
     * them, and nothing sends them again. A member can hear a leader before its own connection to it is established.
     */
    Consumer<Message> keepingRequests(LongPredicate isConnected, Consumer<Message> transport) {
        return message -> {
            if (message instanceof Message.ForwardedProposals forwarded && !isConnected.test(message.to())) {
                proposals.awaitLeader(forwarded.payloads());
            } else if (message instanceof Message.ForwardedChange forwarded && !isConnected.test(message.to())) {
                changes.retry(forwarded.change());
            } else {
                transport.accept(message);
            }
        };
    }

    ProposalQueue proposals() {
        return proposals;
    }

    ReadQueue reads() {
        return reads;
    }

    MembershipChangeQueue changes() {
        return changes;
    }

    /** Keeps the proposals if {@link OwnLineage#awaitsFirstCommit}, and returns whether it has. */
    boolean holdsBack(List<byte[]> payloads) {
        if (!lineage.awaitsFirstCommit()) {
            return false;
        }
        hasHeldBack = true;
        proposals.awaitLeader(payloads);
        return true;
    }

    /** Passes to the core all proposals as one batch, one round for all reads, and one membership change. */
    void flush(CoreDriver core) {
        if (hasHeldBack && !lineage.awaitsFirstCommit()) {
            hasHeldBack = false;
            proposals.retry();
        }

        List<byte[]> batch = proposals.removeBatch(state.leadership().term());
        if (!batch.isEmpty() && !holdsBack(batch)) {
            core.step(new Input.Proposed(batch));
        }
        Input.ReadRequested round = reads.startRound(clock.nowNs());
        if (round != null) {
            core.step(round);
        }
        ConfigurationChange change = changes.poll(core.appliedIndex());
        if (change != null) {
            core.step(new Input.ChangeProposed(change));
        }
    }

    /** Requests that waited for a leader are passed to the core with the next {@link #flush}. */
    void onLeaderKnown() {
        proposals.retry();
        reads.retry();
    }
}
