package dev.binnacle.replication.fake;

import dev.binnacle.raft.ConfigurationChange;
import dev.binnacle.raft.Input;
import dev.binnacle.replication.consensus.ConsensusInbox;
import dev.binnacle.replication.consensus.ReadRequest;
import dev.binnacle.replication.runtime.Agent;
import dev.binnacle.replication.storage.ProposalHeader;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BiFunction;

/** Stands for the consensus agent: it empties the inbox, and keeps what was in it. */
public final class InboxContents implements Agent, ConsensusInbox.Handler {
    public final List<byte[]> proposals = new ArrayList<>();
    public final List<Long> proposalTerms = new ArrayList<>();
    public final List<ReadRequest> reads = new ArrayList<>();
    public final List<ConfigurationChange> changes = new ArrayList<>();
    public final List<Input> inputs = new ArrayList<>();

    private final ConsensusInbox inbox;

    public InboxContents(ConsensusInbox inbox) {
        this.inbox = inbox;
    }

    /** The proposed commands since the last call. */
    public <C> List<C> takeCommands(BiFunction<byte[], Integer, C> decoder) {
        List<C> commands = proposals.stream()
                .map(payload -> decoder.apply(payload, ProposalHeader.SIZE_BYTES))
                .toList();
        proposals.clear();
        return commands;
    }

    @Override
    public int doWork() {
        return inbox.drain(this, Integer.MAX_VALUE);
    }

    @Override
    public void onProposal(byte[] payload) {
        proposals.add(payload);
    }

    @Override
    public void onProposalInTerm(long term, byte[] payload) {
        proposals.add(payload);
        proposalTerms.add(term);
    }

    @Override
    public void onRead(ReadRequest request) {
        reads.add(request);
    }

    @Override
    public void onMembershipChange(ConfigurationChange change) {
        changes.add(change);
    }

    @Override
    public void onInput(Input input) {
        inputs.add(input);
    }

    @Override
    public void onStatusRequest(Runnable whenPublished) {
        whenPublished.run();
    }
}
