package dev.binnacle.node.apply;

import dev.binnacle.backend.DurableBackend;
import dev.binnacle.backend.ReceivedSnapshot;
import dev.binnacle.datadir.ProposalHeader;
import dev.binnacle.node.consensus.PendingProposals;
import dev.binnacle.node.consensus.ReadRequest;
import dev.binnacle.node.runtime.Agent;
import dev.binnacle.node.runtime.TaskQueue;
import dev.binnacle.node.runtime.Timers;
import dev.binnacle.node.runtime.WaitingList;
import dev.binnacle.raft.Entry;
import dev.binnacle.raft.Invariant;
import dev.binnacle.store.ApplyResult;
import dev.binnacle.store.Result;
import dev.binnacle.store.StoreResponse;
import dev.binnacle.store.command.Command;
import dev.binnacle.store.command.CommandCodec;
import dev.binnacle.store.mvcc.KeySpace;
import dev.binnacle.store.mvcc.View;
import dev.binnacle.store.request.RequestFailure;
import dev.binnacle.store.request.ResponseCallback;
import dev.binnacle.store.watch.WatchHub;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Function;

/**
 * Owns the state machine. It applies committed entries in batches. After each batch it publishes a view first, then
 * completes the requests of clients, and then passes the events to watches. So a client can read every write whose
 * response or event it has received.
 */
public final class StoreAgent implements Agent {
    private static final int DRAIN_COUNT_MAX = 256;
    private static final int UNPUBLISHED_RESPONSE_BYTES_MAX = 1 << 20;
    private static final int CATCH_UP_RECORDS_MAX = 2_000;

    private final Function<DurableBackend, KeySpace> opener;
    private final Timers timers;
    private final PendingProposals pendingProposals;
    private final TaskQueue<StoreTask> tasks;
    private final SlowApplyMonitor slowApplyMonitor;
    private final WaitingList<ReadRound> waitingReads;
    private final List<StoreObserver> observers = new CopyOnWriteArrayList<>();

    // written by this agent, read by any thread
    private volatile View view;
    private volatile long appliedIndex;
    private volatile DurableBackend backend;

    // owned by this agent
    private KeySpace keySpace;
    private final WatchHub hub;

    private final List<AppliedEntry> unpublished = new ArrayList<>();
    private long unpublishedResponseBytes;
    private boolean hasLaggingWatches;

    /** @param opener opens the key space of a database, also of one that a snapshot has replaced */
    public StoreAgent(
            DurableBackend backend,
            Function<DurableBackend, KeySpace> opener,
            PendingProposals pendingProposals,
            TaskQueue<StoreTask> tasks,
            SlowApplyMonitor slowApplyMonitor,
            Timers timers) {
        this.timers = timers;
        this.opener = opener;
        this.pendingProposals = pendingProposals;
        this.tasks = tasks;
        this.waitingReads = new WaitingList<>(timers, tasks.countMax(), round -> round.fail(RequestFailure.TIMEOUT));
        this.slowApplyMonitor = slowApplyMonitor;
        this.backend = backend;
        this.keySpace = opener.apply(backend);
        this.view = keySpace.view();
        this.appliedIndex = keySpace.appliedIndex();
        this.hub = new WatchHub(view, timers::nowNs);
    }

    /** Work for the thread of this agent. */
    public interface StoreTask {
        void run(StoreAgent agent);
    }

    /** @param sequence of a proposal of this member, or {@link #NO_SEQUENCE} */
    private record AppliedEntry(long sequence, ApplyResult result) {
        static final long NO_SEQUENCE = -1;
    }

    /** Linearizable reads that share a read index. */
    private record ReadRound(long index, List<ReadRequest> requests) {
        void succeed(View view) {
            requests.forEach(request -> request.callback().succeed(view));
        }

        void fail(RequestFailure failure) {
            requests.forEach(request -> request.callback().fail(failure));
        }
    }

    /** Observers are called in the order in which they were added. Any thread. */
    public void addObserver(StoreObserver observer) {

        observers.add(observer);
    }

    // ---- any thread

    public View view() {
        return view;
    }

    public long appliedIndex() {
        return appliedIndex;
    }

    public DurableBackend backend() {
        return backend;
    }

    /** Consensus agent only: committed entries, in the order of the log. It limits their size. */
    public void enqueueEntries(List<Entry> entries) {
        tasks.add(agent -> agent.applyEntries(entries));
    }

    /** The reads get their view once {@code index} is applied: at once and on the caller's thread, if it already is. */
    public void enqueueReads(long index, List<ReadRequest> requests) {
        ReadRound round = new ReadRound(index, requests);
        if (index <= appliedIndex) {
            round.succeed(view); // published before its index, so it is at least as new
        } else if (waitingReads.add(round, requests.get(0).deadlineNs()) == WaitingList.FULL) {
            round.fail(RequestFailure.TOO_MANY_REQUESTS);
        } else if (appliedIndex >= index) {
            serveReads(); // the agent has published the index in the meantime, and may not have seen the round
        }
    }

    /** Runs {@code task} on the thread of this agent, also if its queue is full. The caller limits such tasks. */
    public void execute(StoreTask task) {
        tasks.add(task);
    }

    /** As {@link #execute}, but returns false if the queue is full. */
    public boolean tryExecute(StoreTask task) {
        return tasks.offer(task);
    }

    /** Runs the task of a client's request, or fails the request if the queue is full. */
    public void executeOrRefuse(ResponseCallback<?> request, StoreTask task) {
        if (!tasks.offer(task)) {
            request.fail(RequestFailure.TOO_MANY_REQUESTS);
        }
    }

    public boolean isQueueFull() {
        return tasks.isFull();
    }

    /** Timers whose tasks run on the thread of this agent, at a moment when its view shows all applied entries. */
    public Timers timers() {
        return timers.on(task -> execute(agent -> {
            publishIfApplied();
            task.run();
        }));
    }

    // ---- the thread of this agent

    @Override
    public int doWork() {

        int workCount = tasks.drain(task -> task.run(this), DRAIN_COUNT_MAX);
        publishIfApplied();
        if (hasLaggingWatches) {
            hasLaggingWatches = hub.catchUp(view, CATCH_UP_RECORDS_MAX);
            workCount++;
        }
        return workCount;
    }

    private void applyEntries(List<Entry> entries) {
        long startNs = timers.nowNs();
        for (Entry entry : entries) {
            if (entry.index() <= keySpace.appliedIndex()) {
                continue; // after a restart the core passes entries that the database already has
            }
            Invariant.check(entry.index() == keySpace.appliedIndex() + 1, "entries are applied without a gap");
            byte[] proposal = ProposalHeader.proposalIn(entry);
            if (proposal.length == 0) {
                keySpace.markApplied(entry.index(), entry.term());
            } else {
                applyCommand(entry, proposal);
            }
            if (unpublishedResponseBytes > UNPUBLISHED_RESPONSE_BYTES_MAX) {
                publish(); // small commands can have large responses
            }
        }
        slowApplyMonitor.recordBatch(timers.nowNs() - startNs, entries.size());
    }

    private void applyCommand(Entry entry, byte[] proposal) {
        Command command = CommandCodec.decode(proposal, ProposalHeader.SIZE_BYTES);
        long startNs = timers.nowNs();
        ApplyResult result = keySpace.apply(entry.index(), entry.term(), command);
        slowApplyMonitor.recordCommand(command, result.response(), timers.nowNs() - startNs);
        unpublishedResponseBytes += result.copiedBytes();
        if (pendingProposals.isOwn(proposal)) {
            unpublished.add(new AppliedEntry(ProposalHeader.sequence(proposal), result));
            unpublishedResponseBytes += result.response().result().sizeBytes();
        } else if (!result.events().isEmpty()) {
            // No client waits here, so the keys and values of the response need not stay in memory.
            StoreResponse empty = new StoreResponse(result.response().revision(), new Result.Done());
            unpublished.add(new AppliedEntry(AppliedEntry.NO_SEQUENCE, new ApplyResult(empty, result.events())));
        }
        for (StoreObserver observer : observers) {
            observer.applied(command.unwrapped(), result.response());
        }
    }

    private void publishIfApplied() {
        if (keySpace.appliedIndex() != appliedIndex) {
            publish();
        }
    }

    private void publish() {
        view = keySpace.view();
        appliedIndex = keySpace.appliedIndex();
        completeProposals();
        serveReads();
        for (AppliedEntry entry : unpublished) {
            Invariant.check(
                    entry.result.response().revision() <= view.revision(),
                    "a client can read every write of which it has heard");
            if (!entry.result.events().isEmpty()) {
                hub.publish(entry.result.response().revision(), entry.result.events(), view);
            }
        }
        unpublished.clear();
        unpublishedResponseBytes = 0;
        hasLaggingWatches = true;
        for (StoreObserver observer : observers) {
            observer.published(view, keySpace.appliedTerm());
        }
    }

    private void completeProposals() {
        for (AppliedEntry entry : unpublished) {
            ResponseCallback<StoreResponse> callback =
                    entry.sequence == AppliedEntry.NO_SEQUENCE ? null : pendingProposals.remove(entry.sequence);
            if (callback != null) {
                callback.succeed(entry.result.response());
            }
        }
    }

    /** Any thread. */
    private void serveReads() {
        long index = appliedIndex;
        waitingReads.removeIf(round -> round.index <= index, round -> round.succeed(view));
    }

    // ---- for tasks and observers

    public KeySpace keySpace() {
        return keySpace;
    }

    public WatchHub hub() {
        return hub;
    }

    /** Makes changes of the key space visible that no entry caused, such as the hash of a finished compaction. */
    public void publishView() {
        view = keySpace.view();
    }

    public void scheduleWatchCatchUp() {
        hasLaggingWatches = true;
    }

    /** Replaces the state machine by a snapshot from the leader. */
    public void installSnapshot(ReceivedSnapshot snapshot) {
        Invariant.check(snapshot.applied().index() >= keySpace.appliedIndex(), "a snapshot undoes no applied entry");
        DurableBackend old = backend;
        backend = old.replaceWith(snapshot);
        keySpace = opener.apply(backend);
        unpublished.clear();
        for (StoreObserver observer : observers) {
            observer.snapshotInstalled(keySpace.view());
        }
        publish();
        hub.snapshotInstalled(view);
        old.close();
    }

    @Override
    public void onClose() {
        waitingReads.removeAll(round -> round.fail(RequestFailure.STOPPED));
        backend.close();
    }
}
