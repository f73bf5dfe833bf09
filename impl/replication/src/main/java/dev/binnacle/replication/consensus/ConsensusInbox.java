package dev.binnacle.replication.consensus;

import dev.binnacle.raft.ConfigurationChange;
import dev.binnacle.raft.Input;
import dev.binnacle.raft.Message;
import dev.binnacle.replication.runtime.AgentQueue;
import dev.binnacle.replication.runtime.WakeupSignal;
import dev.binnacle.replication.storage.ProposalHeader;
import java.util.function.BiPredicate;

/**
 * The queue of the consensus agent. All methods but {@link #drain} may be called on any thread and return false when it
 * is full.
 */
public final class ConsensusInbox {

    private final AgentQueue<Item> queue;

    public ConsensusInbox(int capacity, WakeupSignal consumerSignal) {
        this.queue = new AgentQueue<>(capacity, consumerSignal);
    }

    /** Receives the items on the thread of the consensus agent. */
    public interface Handler {
        void onProposal(byte[] payload);

        void onProposalInTerm(long term, byte[] payload);

        void onRead(ReadRequest request);

        void onMembershipChange(ConfigurationChange change);

        void onInput(Input input);

        void onStatusRequest(Runnable whenPublished);
    }

    private interface Item {
        void deliver(Handler handler);
    }

    /** @param payload a {@link ProposalHeader} and a command */
    public boolean offerProposal(byte[] payload) {
        return queue.offer(handler -> handler.onProposal(payload));
    }

    /**
     * A proposal that is dropped unless this member is the leader of {@code term}; it is never forwarded to another
     * leader.
     */
    public boolean offerProposalInTerm(long term, byte[] payload) {
        return queue.offer(handler -> handler.onProposalInTerm(term, payload));
    }

    public boolean offerRead(ReadRequest request) {
        return queue.offer(handler -> handler.onRead(request));
    }

    public boolean offerMembershipChange(ConfigurationChange change) {
        return queue.offer(handler -> handler.onMembershipChange(change));
    }

    /** Runs {@code whenPublished} on the consensus thread, after the core has published its current status. */
    public boolean offerStatusRequest(Runnable whenPublished) {
        return queue.offer(handler -> handler.onStatusRequest(whenPublished));
    }

    /** @param guard decides on the consensus thread, so that the log cannot change between its check and the step */
    public boolean offerMessage(Message message, byte[] stamp, BiPredicate<Message, byte[]> guard) {
        return queue.offer(handler -> {
            if (guard.test(message, stamp)) {
                handler.onInput(new Input.Received(message));
            }
        });
    }

    /** Results of what the core requested, and other inputs from this member. */
    public boolean offerInput(Input input) {
        return queue.offer(handler -> handler.onInput(input));
    }

    /** Consensus agent only. Returns how many items were handled, at most {@code countMax}. */
    public int drain(Handler handler, int countMax) {
        return queue.drain(item -> item.deliver(handler), countMax);
    }
}
