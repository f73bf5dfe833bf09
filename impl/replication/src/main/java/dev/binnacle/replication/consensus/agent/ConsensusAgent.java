package dev.binnacle.replication.consensus.agent;

import dev.binnacle.raft.ConfigurationChange;
import dev.binnacle.raft.Consensus;
import dev.binnacle.raft.Input;
import dev.binnacle.raft.Message;
import dev.binnacle.raft.RaftStatus;
import dev.binnacle.replication.consensus.ConsensusInbox;
import dev.binnacle.replication.consensus.ConsensusState;
import dev.binnacle.replication.consensus.FollowerTerm;
import dev.binnacle.replication.consensus.PendingProposals;
import dev.binnacle.replication.consensus.RaftTiming;
import dev.binnacle.replication.consensus.ReadRequest;
import dev.binnacle.replication.feature.ReplicaContext;
import dev.binnacle.replication.feature.WaitHistory;
import dev.binnacle.replication.runtime.Agent;
import dev.binnacle.replication.runtime.Clock;
import dev.binnacle.replication.runtime.WaitingList;
import dev.binnacle.replication.snapshot.SnapshotWorker;
import dev.binnacle.statemachine.request.RequestFailure;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/** Turns the items of its inbox into inputs of the core, and time into ticks. */
public final class ConsensusAgent implements Agent, ConsensusInbox.Handler {
    private static final int DRAIN_COUNT_MAX = 2048;

    /** After this many batches in a row with only one proposal, no burst is expected any more. */
    private static final int LONE_PROPOSAL_COUNT_MAX = 4;

    private final CoreDriver core;
    private final RequestQueues requests;
    private final ConsensusInbox inbox;
    private final ConsensusState state;
    private final DiskStallDetector stalls;
    private final ReplicaContext<?> node;
    private final PendingProposals<?> pendingProposals;
    private final Clock clock;
    private final long tickNs;
    private long nextTickNs;
    private int newProposalCount;
    private int burstCredit;

    public ConsensusAgent(
            ReplicaContext<?> node, Consensus raft, PendingProposals<?> pendingProposals, SnapshotWorker snapshots) {
        RaftTiming timing = new RaftTiming(node.config().timing());
        this.inbox = node.inbox();
        this.state = node.state();
        this.requests = new RequestQueues(node, pendingProposals);
        this.stalls = new DiskStallDetector(state, timing.electionTicks(), node.condition(), node.peers()::stats);
        this.node = node;
        this.pendingProposals = pendingProposals;
        this.clock = node.clock();
        this.tickNs = timing.tickNs();
        this.nextTickNs = clock.nowNs() + tickNs;
        Consumer<Message> transport = requests.keepingRequests(node.peers()::isConnected, transportOf(node));
        OutputDispatcher outputs =
                new OutputDispatcher(node.wal(), node.applier(), snapshots, transport, state, requests);
        this.core = new CoreDriver(
                raft, outputs, state, node.wal(), node.applier(), node.limits().unappliedSizeBytesMax());
        RequestTimeouts timeouts =
                new RequestTimeouts(pendingProposals, state, node.peers()::isIsolated, node.requestTimeoutNs());
        node.applier().addObserver(timeouts);
        node.timers().every(WaitingList.CHECK_INTERVAL, () -> {
            timeouts.expire(node.clock().nowNs());
            node.leaderRequests().retryFailed();
        });
    }

    /** The delay of a commit index is too short and too frequent for a timer on another thread. */
    private static Consumer<Message> transportOf(ReplicaContext<?> node) {
        Consumer<Message> stamping = message -> {
            byte[] stamp = node.lineage().stampFor(message);
            if (stamp != null) {
                node.peers().send(message, stamp);
            }
        };
        CommitIndexCoalescer coalescer = new CommitIndexCoalescer(stamping, node.clock()::nowNs, task -> {
            var _ = node.peers().eventLoop().schedule(task, CommitIndexCoalescer.DELAY_NS, TimeUnit.NANOSECONDS);
        });
        long heartbeatMs = node.config().timing().heartbeatMs();
        RepeatedReplyFilter filter = new RepeatedReplyFilter(heartbeatMs, node.clock()::nowNs, coalescer);
        return new HeartbeatMonitor(node.metrics(), heartbeatMs, node.clock()::nowNs, filter);
    }

    @Override
    public int doWork() {
        int workCount = tickIfDue(clock.nowNs()) + core.reportProgress();
        workCount += drainInbox();
        requests.flush(core);
        return workCount;
    }

    /**
     * The first proposal of a burst wakes this thread, which often takes the core of the proposer. That proposal would
     * then cost messages and syncs of its own, and the others would wait for them. Beside busy programs, giving way can
     * take milliseconds, so it happens only while proposals come in bursts.
     */
    private int drainInbox() {
        newProposalCount = 0;
        int itemCount = inbox.drain(this, DRAIN_COUNT_MAX);
        if (newProposalCount == 0) {
            return itemCount;
        }
        if (burstCredit > 0 && itemCount < DRAIN_COUNT_MAX) {
            clock.giveWay();
            itemCount += inbox.drain(this, DRAIN_COUNT_MAX - itemCount);
        }
        burstCredit = newProposalCount > 1 ? LONE_PROPOSAL_COUNT_MAX : Math.max(0, burstCredit - 1);
        return itemCount;
    }

    /** Ticks missed in a pause are not repeated: many at once would look like a leader that sends nothing. */
    private int tickIfDue(long nowNs) {
        if (idleNs(nowNs) > 0) {
            return 0;
        }
        long lateNs = nowNs - nextTickNs;
        nextTickNs = Math.max(nextTickNs + tickNs, nowNs + tickNs / 2);
        node.peers().forEachReceiving(memberId -> core.step(new Input.PeerReceiving(state.serverIdOf(memberId))));
        core.tick();
        recordWaits(nowNs, lateNs);
        stalls.onTick(core, node.wal().metrics().recentSyncNs() / tickNs)
                .ifPresent(successor -> onInput(new Input.TransferRequested(successor)));
        requests.reads().retryStale(nowNs);
        if (state.leadership().isLeaderKnown()) {
            requests.proposals().retry(); // a transfer of leadership may have ended without a new leader
        }
        return 1;
    }

    private void recordWaits(long nowNs, long lateNs) {
        RaftStatus.Positions positions = state.raftStatus().positions();
        boolean hasOpenRequests =
                pendingProposals.count() > 0 || requests.reads().isWaiting();
        var progress = new WaitHistory.Progress(
                positions.lastIndex(),
                node.wal().metrics().syncedEnd().index(),
                positions.commitIndex(),
                core.appliedIndex(),
                hasOpenRequests);
        node.condition().waits().onTick(nowNs, lateNs, progress);
    }

    @Override
    public void onProposal(byte[] payload) {
        newProposalCount++;
        requests.proposals().add(payload);
    }

    @Override
    public void onProposalInTerm(long term, byte[] payload) {
        if (state.isLeaderIn(term)) {
            core.step(new Input.Proposed(List.of(payload)));
        }
    }

    @Override
    public void onRead(ReadRequest request) {
        FollowerTerm asker = request.asker();
        long index = asker == null ? Consensus.NOT_CONFIRMED : core.readIndexFor(asker);
        if (index != Consensus.NOT_CONFIRMED) {
            node.applier().enqueueReads(requests.reads().gate().onConfirmedByFollower(index), List.of(request));
        } else {
            requests.reads().add(request);
        }
    }

    @Override
    public void onMembershipChange(ConfigurationChange change) {
        requests.changes().add(change, core.commitIndex());
    }

    @Override
    public void onInput(Input input) {
        if (input instanceof Input.Received received
                && received.message() instanceof Message.ForwardedChange forwarded) {
            onMembershipChange(forwarded.change()); // the leader checks it like its own
            return;
        }
        if (input instanceof Input.Received received
                && received.message() instanceof Message.ForwardedProposals forwarded
                && requests.holdsBack(forwarded.payloads())) {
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
        return nextTickNs - nowNs;
    }

    @Override
    public void onClose() {
        requests.reads().failAll(RequestFailure.STOPPED);
    }
}
