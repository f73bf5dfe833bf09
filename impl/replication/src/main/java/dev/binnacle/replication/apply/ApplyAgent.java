package dev.binnacle.replication.apply;

import dev.binnacle.raft.Entry;
import dev.binnacle.raft.Invariant;
import dev.binnacle.raft.SnapshotMeta;
import dev.binnacle.raft.client.ReadGate.ReadIndex;
import dev.binnacle.replication.consensus.AppliedProposal;
import dev.binnacle.replication.consensus.PendingProposals;
import dev.binnacle.replication.consensus.ProposalResult;
import dev.binnacle.replication.consensus.ReadRequest;
import dev.binnacle.replication.runtime.Agent;
import dev.binnacle.replication.runtime.TaskQueue;
import dev.binnacle.replication.runtime.Timers;
import dev.binnacle.replication.runtime.WaitingList;
import dev.binnacle.replication.storage.MembershipCodec;
import dev.binnacle.replication.storage.ProposalHeader;
import dev.binnacle.statemachine.StateMachine;
import dev.binnacle.statemachine.members.MemberCodec;
import dev.binnacle.statemachine.members.MemberCommand;
import dev.binnacle.statemachine.members.MemberTable;
import dev.binnacle.statemachine.request.RequestFailure;
import dev.binnacle.statemachine.storage.AppliedState;
import dev.binnacle.statemachine.storage.DurableState;
import dev.binnacle.statemachine.storage.ReceivedSnapshot;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.jspecify.annotations.Nullable;

/**
 * Owns the state machine. It applies committed entries in batches. After each batch the state machine publishes its
 * state first; then the requests of clients are completed, and then the observers are called. So a client can read
 * every write of which it has heard.
 */
public final class ApplyAgent<R> implements Agent {
    private static final int DRAIN_COUNT_MAX = 256;

    private final StateMachine<R> machine;
    private final Timers timers;
    private final PendingProposals<R> pendingProposals;
    private final TaskQueue<Runnable> tasks;
    private final SlowApplyMonitor slowApplyMonitor;
    private final WaitingList<ReadRound> waitingReads;
    private final List<ApplyObserver> observers = new CopyOnWriteArrayList<>();

    // written by this agent, read by any thread
    private volatile AppliedState published;
    private volatile DurableState database;
    private volatile boolean hasNewClientWrite;

    // written once before this agent runs
    private volatile long watchedAfterIndex = Long.MAX_VALUE;

    // owned by this agent
    private long lastIndex;
    private long lastTerm;
    private MemberTable members;
    private final List<AppliedProposal<R>> unpublished = new ArrayList<>();

    /** @param database the one that {@code machine} has opened; this agent closes it */
    public ApplyAgent(
            DurableState database,
            StateMachine<R> machine,
            PendingProposals<R> pendingProposals,
            TaskQueue<Runnable> tasks,
            SlowApplyMonitor slowApplyMonitor,
            Timers timers) {
        this.database = database;
        this.machine = machine;
        this.timers = timers;
        this.pendingProposals = pendingProposals;
        this.tasks = tasks;
        this.waitingReads = new WaitingList<>(timers, tasks.countMax(), round -> round.fail(RequestFailure.TIMEOUT));
        this.slowApplyMonitor = slowApplyMonitor;
        this.published = database.applied();
        this.lastIndex = published.index();
        this.lastTerm = published.term();
        this.members = published.table();
    }

    /** Linearizable reads that share a read index. */
    private record ReadRound(ReadIndex index, List<ReadRequest> requests) {
        void succeed(AppliedState applied) {
            requests.forEach(request -> request.callback().succeed(applied));
        }

        void fail(RequestFailure failure) {
            requests.forEach(request -> request.callback().fail(failure));
        }
    }

    // ---- any thread

    /** Observers are called in the order in which they were added. */
    public void addObserver(ApplyObserver observer) {
        observers.add(observer);
    }

    /** As of the last batch. What the state machine has published is at least as new. */
    public AppliedState applied() {
        return published;
    }

    public long appliedIndex() {
        return published.index();
    }

    /** Comes before the first entry is applied. */
    public void watchForClientWriteAfter(long index) {
        watchedAfterIndex = index;
    }

    /** Whether {@link #watchForClientWriteAfter} has found one. That is so before the client has its answer. */
    public boolean hasNewClientWrite() {
        return hasNewClientWrite;
    }

    public DurableState database() {
        return database;
    }

    /** Consensus agent only: committed entries, in the order of the log. It limits their size. */
    public void enqueueEntries(List<Entry> entries) {
        tasks.add(() -> applyEntries(entries));
    }

    /** The reads succeed once {@code index} is published: at once and on the caller's thread, if it already is. */
    public void enqueueReads(ReadIndex index, List<ReadRequest> requests) {
        ReadRound round = new ReadRound(index, requests);
        AppliedState state = published;
        if (index.mayAnswer(state.index())) {
            round.succeed(state);
        } else if (waitingReads.add(round, requests.get(0).deadlineNs()) == WaitingList.FULL) {
            round.fail(RequestFailure.TOO_MANY_REQUESTS);
        } else if (index.mayAnswer(appliedIndex())) {
            serveReads(); // the agent has published the index in the meantime, and may not have seen the round
        }
    }

    private void serveReads() {
        AppliedState state = published;
        waitingReads.removeIf(round -> round.index.mayAnswer(state.index()), round -> round.succeed(state));
    }

    /** Runs {@code task} on the thread of this agent, also if its queue is full. The caller limits such tasks. */
    public void execute(Runnable task) {
        tasks.add(task);
    }

    /** As {@link #execute}, but returns false if the queue is full. */
    public boolean tryExecute(Runnable task) {
        return tasks.offer(task);
    }

    public boolean isQueueFull() {
        return tasks.isFull();
    }

    /** Timers whose tasks run on the thread of this agent, at a moment when all applied entries are published. */
    public Timers timers() {
        return timers.on(task -> execute(() -> {
            publishIfApplied();
            task.run();
        }));
    }

    // ---- the thread of this agent

    @Override
    public int doWork() {
        int workCount = tasks.drain(Runnable::run, DRAIN_COUNT_MAX);
        publishIfApplied();
        return workCount + machine.doWork();
    }

    /** Includes the entries that are not published yet. */
    public AppliedState latest() {
        return new AppliedState(lastIndex, lastTerm, members);
    }

    private void applyEntries(List<Entry> entries) {
        long startNs = timers.nowNs();
        for (Entry entry : entries) {
            if (entry.index() <= lastIndex) {
                continue; // after a restart the core passes entries that the database already has
            }
            Invariant.check(entry.index() == lastIndex + 1, "entries are applied without a gap");
            lastIndex = entry.index();
            lastTerm = entry.term();
            byte[] proposal = ProposalHeader.proposalIn(entry);
            if (proposal.length == 0) {
                machine.applyInternal(lastIndex, lastTerm, null);
            } else if (MemberCodec.isMemberCommand(proposal, ProposalHeader.SIZE_BYTES)) {
                applyMemberCommand(proposal);
            } else {
                applyCommand(proposal);
            }
            if (machine.isBatchFull()) {
                publish();
            }
        }
        slowApplyMonitor.recordBatch(timers.nowNs() - startNs, entries.size());
    }

    private void applyCommand(byte[] proposal) {
        boolean isOwn = pendingProposals.isOwn(proposal);
        R value = machine.apply(lastIndex, lastTerm, proposal, ProposalHeader.SIZE_BYTES, isOwn);
        if (value == null) {
            throw new ContractException("it has returned no result for the command of entry " + lastIndex);
        }
        if (isOwn) {
            keepResult(proposal, value, null);
        }
        if (lastIndex > watchedAfterIndex && !hasNewClientWrite) {
            hasNewClientWrite = machine.isClientWrite(proposal, ProposalHeader.SIZE_BYTES);
        }
    }

    private void applyMemberCommand(byte[] proposal) {
        MemberCommand command = MemberCodec.decode(proposal, ProposalHeader.SIZE_BYTES);
        RequestFailure refusal = members.refusalOf(command).orElse(null);
        members = members.after(command);
        machine.applyInternal(lastIndex, lastTerm, command);
        SnapshotMeta expected = new SnapshotMeta(lastIndex, lastTerm, MembershipCodec.membershipOf(members.members()));
        ContractException.requireStored(expected, database.applied(), "a change of the members");
        if (pendingProposals.isOwn(proposal)) {
            keepResult(proposal, null, refusal);
        }
    }

    private void keepResult(byte[] proposal, @Nullable R value, @Nullable RequestFailure refusal) {
        ProposalResult<R> result = new ProposalResult<>(value, members.members(), refusal);
        unpublished.add(new AppliedProposal<>(
                lastIndex, ProposalHeader.proposerId(proposal), ProposalHeader.sequence(proposal), result));
    }

    private void publishIfApplied() {
        if (lastIndex != appliedIndex()) {
            publish();
        }
    }

    private void publish() {
        machine.publish();
        published = latest();
        completeProposals();
        serveReads();
        for (ApplyObserver observer : observers) {
            observer.published(published);
        }
    }

    private void completeProposals() {
        for (AppliedProposal<R> proposal : unpublished) {
            pendingProposals.answer(proposal, appliedIndex());
        }
        unpublished.clear();
    }

    /** Replaces the state by a snapshot, of which the leader has said that it has {@code meta}. */
    public void installSnapshot(ReceivedSnapshot snapshot, SnapshotMeta meta) {
        Invariant.check(meta.index() >= lastIndex, "a snapshot undoes no applied entry");
        database = machine.install(snapshot);
        AppliedState installed = database.applied();
        ContractException.requireStored(meta, installed, "a snapshot from the leader");
        lastIndex = installed.index();
        lastTerm = installed.term();
        members = installed.table();
        unpublished.clear();
        for (ApplyObserver observer : observers) {
            observer.snapshotInstalled(installed);
        }
        publish();
    }

    @Override
    public void onClose() {
        waitingReads.removeAll(round -> round.fail(RequestFailure.STOPPED));
        database.close();
    }
}
