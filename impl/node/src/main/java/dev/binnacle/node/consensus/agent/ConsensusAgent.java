package dev.binnacle.node.consensus.agent;

import dev.binnacle.node.consensus.ConsensusInbox;
import dev.binnacle.node.consensus.ConsensusState;
import dev.binnacle.node.consensus.ReadRequest;
import dev.binnacle.node.runtime.Agent;
import dev.binnacle.raft.ConfigurationChange;
import dev.binnacle.raft.Input;
import dev.binnacle.raft.Message;
import dev.binnacle.store.request.RequestFailure;
import java.util.List;

/** Turns the items of its inbox into inputs of the core, and time into ticks. */
public final class ConsensusAgent implements Agent, ConsensusInbox.Handler {
    private static final int DRAIN_COUNT_MAX = 2048;

    private final CoreDriver core;
    private final RequestQueues requests;
    private final ConsensusInbox inbox;
    private final ConsensusState state;
    private final DiskStallDetector stalls;
    private final TickTimer timer;

    public ConsensusAgent(
            CoreDriver core,
            RequestQueues requests,
            ConsensusInbox inbox,
            ConsensusState state,
            DiskStallDetector stalls,
            TickTimer timer) {
        this.stalls = stalls;
        this.timer = timer;
        this.core = core;
        this.requests = requests;
        this.inbox = inbox;
        this.state = state;
    }

    @Override
    public int doWork() {
        int workCount = tickIfDue(timer.nowNs()) + core.reportProgress();
        workCount += inbox.drain(this, DRAIN_COUNT_MAX);
        requests.flush(core);
        return workCount;
    }

    private int tickIfDue(long nowNs) {
        if (!timer.takeTick(nowNs)) {
            return 0;
        }
        core.tick();
        stalls.onTick(core).ifPresent(successor -> onInput(new Input.TransferRequested(successor)));
        requests.reads().retryStale(nowNs);
        requests.proposals().onTick(state.leadership().isLeaderKnown(), nowNs);
        return 1;
    }

    @Override
    public void onProposal(byte[] payload) {
        requests.proposals().add(payload);
    }

    @Override
    public void onProposalInTerm(long term, byte[] payload) {
        if (state.isLeaderIn(term)) {
            core.step(new Input.Proposed(List.of(payload)));
        }
    }

    @Override
    public void onRefusal(long sequence) {
        requests.proposals().refuseOwn(sequence);
    }

    @Override
    public void onChangeRefusal(long sequence, RequestFailure failure) {
        requests.changes().failOwn(sequence, failure);
    }

    @Override
    public void onRead(ReadRequest request) {
        requests.reads().add(request);
    }

    @Override
    public void onMembershipChange(ConfigurationChange change) {
        requests.changes().add(change);
    }

    @Override
    public void onInput(Input input) {
        if (input instanceof Input.Received received
                && received.message() instanceof Message.ForwardedChange forwarded) {
            requests.changes().add(forwarded.change()); // the leader checks it like its own
            return;
        }
        if (hasEntries(input) && core.isStateMachineBehind()) {
            return; // as if the network had lost it: the leader sends the entries again
        }
        core.step(withServerIds(input));
        if (input instanceof Input.SnapshotRestored restored) {
            state.advanceCommitIndex(restored.meta().index());
        }
    }

    private Input withServerIds(Input input) {
        if (input instanceof Input.TransferRequested transfer) {
            return new Input.TransferRequested(state.serverIdOf(transfer.transfereeId()));
        }
        return input instanceof Input.PeerUnreachable lost
                ? new Input.PeerUnreachable(state.serverIdOf(lost.memberId()))
                : input;
    }

    @Override
    public void onStatusRequest(Runnable whenPublished) {
        core.publishStatus();
        whenPublished.run();
    }

    private static boolean hasEntries(Input input) {
        return input instanceof Input.Received received
                && received.message() instanceof Message.AppendRequest request
                && !request.entries().isEmpty();
    }

    @Override
    public long idleNs(long nowNs) {
        return timer.remainingNs(nowNs);
    }

    @Override
    public void close() {
        requests.reads().failAll(RequestFailure.STOPPED);
    }
}
