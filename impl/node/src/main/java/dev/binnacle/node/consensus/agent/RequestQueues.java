package dev.binnacle.node.consensus.agent;

import dev.binnacle.node.apply.StoreAgent;
import dev.binnacle.node.consensus.ConsensusState;
import dev.binnacle.node.consensus.PendingProposals;
import dev.binnacle.node.consensus.RequestDeadlines;
import dev.binnacle.node.membership.ReconfigurationRules;
import dev.binnacle.raft.ConfigurationChange;
import dev.binnacle.raft.Input;
import dev.binnacle.raft.Message;
import dev.binnacle.store.request.RequestFailure;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.LongPredicate;

/** The requests that wait for the core. Consensus thread only. */
public final class RequestQueues {
    private final ConsensusState state;
    private final RequestDeadlines deadlines;
    private final ProposalQueue proposals;
    private final ReadQueue reads = new ReadQueue();
    private final MembershipChangeQueue changes;

    /** Tells another member that the proposals that it has forwarded will not enter the log. */
    public interface RefusalSender {
        void send(long proposerId, List<Long> sequences);
    }

    /** Tells another member why the membership change that it has forwarded is refused. */
    public interface ChangeRefusalSender {
        void send(long proposerId, long sequence, RequestFailure failure);
    }

    /** How the leader answers the forwarded requests that it refuses. */
    public record Refusals(RefusalSender ofProposals, ChangeRefusalSender ofChanges) {}

    public RequestQueues(
            ConsensusState state,
            StoreAgent store,
            PendingProposals pendingProposals,
            ReconfigurationRules rules,
            Refusals refusals,
            RequestDeadlines deadlines) {
        this.deadlines = deadlines;
        this.state = state;
        this.proposals = new ProposalQueue(pendingProposals, refusals.ofProposals, deadlines.timeoutNs());
        this.changes = new MembershipChangeQueue(state, store, pendingProposals, rules, refusals.ofChanges, deadlines);
    }

    /**
     * Returns a sender that keeps requests for the leader while there is no connection to it. The transport would drop
     * them, and nothing sends them again. A member can hear a leader before its own connection to it is established.
     */
    public Consumer<Message> keepingRequests(LongPredicate isConnected, Consumer<Message> transport) {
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

    /** Passes to the core all proposals as one batch, one round for all reads, and one membership change. */
    void flush(CoreDriver core) {
        long nowNs = deadlines.nowNs();
        List<byte[]> batch = proposals.removeBatch(state.leadership().term());
        if (!batch.isEmpty()) {
            core.step(new Input.Proposed(batch));
        }
        long readId = reads.startRound(nowNs);
        if (readId != ReadQueue.NO_ROUND) {
            core.step(new Input.ReadRequested(readId));
        }
        ConfigurationChange change = changes.poll(nowNs, core.appliedIndex());
        if (change != null) {
            core.step(new Input.ChangeProposed(change));
        }
    }

    /** Requests that waited for a leader are passed to the core with the next {@link #flush}. */
    void onLeaderKnown() {
        proposals.retry();
        reads.onLeaderKnown(deadlines.nowNs());
    }
}
