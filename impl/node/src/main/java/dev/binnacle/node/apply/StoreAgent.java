package dev.binnacle.node.apply;

import dev.binnacle.backend.DurableBackend;
import dev.binnacle.backend.ReceivedSnapshot;
import dev.binnacle.datadir.ProposalHeader;
import dev.binnacle.node.consensus.PendingProposals;
import dev.binnacle.node.consensus.ReadRequest;
import dev.binnacle.node.runtime.Agent;
import dev.binnacle.node.runtime.AgentQueue;
import dev.binnacle.node.runtime.Clock;
import dev.binnacle.node.runtime.WakeupSignal;
import dev.binnacle.raft.Entry;
import dev.binnacle.store.ApplyResult;
import dev.binnacle.store.Result;
import dev.binnacle.store.StoreResponse;
import dev.binnacle.store.command.Command;
import dev.binnacle.store.command.CommandCodec;
import dev.binnacle.store.mvcc.KeySpace;
import dev.binnacle.store.mvcc.StoreConfig;
import dev.binnacle.store.mvcc.View;
import dev.binnacle.store.request.RequestFailure;
import dev.binnacle.store.request.ResponseCallback;
import dev.binnacle.store.watch.WatchHub;
import java.util.ArrayList;
import java.util.List;

/**
 * Owns the state machine. It applies committed entries in batches. After each batch it publishes a view first, then
 * completes the requests of clients, and then passes the events to watches. So a client can read every write whose
 * response or event it has received.
 */
public final class StoreAgent implements Agent {
    private static final int QUEUE_CAPACITY = 1 << 15;
    private static final int DRAIN_COUNT_MAX = 256;
    private static final int UNPUBLISHED_RESPONSE_BYTES_MAX = 1 << 20;
    private static final int CATCH_UP_RECORDS_MAX = 2_000;

    private final StoreConfig config;
    private final Clock clock;
    private final PendingProposals pendingProposals;
    private final AgentQueue<StoreTask> tasks;
    private final SlowApplyMonitor slowApplyMonitor;
    private final List<StoreObserver> observers = new ArrayList<>();

    // written by this agent, read by any thread
    private volatile View view;
    private volatile long appliedIndex;
    private volatile DurableBackend backend;

    // owned by this agent
    private KeySpace keySpace;
    private final WatchHub hub;
    private final WaitingReads waitingReads = new WaitingReads();
    private final List<AppliedEntry> unpublished = new ArrayList<>();
    private long unpublishedResponseBytes;
    private boolean hasLaggingWatches;

    public StoreAgent(
            DurableBackend backend,
            StoreConfig config,
            PendingProposals pendingProposals,
            WakeupSignal wakeupSignal,
            SlowApplyMonitor slowApplyMonitor,
            Clock clock) {
        this.clock = clock;
        this.config = config;
        this.pendingProposals = pendingProposals;
        this.tasks = new AgentQueue<>(QUEUE_CAPACITY, wakeupSignal);
        this.slowApplyMonitor = slowApplyMonitor;
        this.backend = backend;
        this.keySpace = KeySpace.open(backend, config);
        this.view = keySpace.view();
        this.appliedIndex = keySpace.appliedIndex();
        this.hub = new WatchHub(view);
    }

    /** Work for the thread of this agent. */
    public interface StoreTask {
        void run(StoreAgent agent);
    }

    /** @param sequence of a proposal of this member, or {@link #NO_SEQUENCE} */
    private record AppliedEntry(long sequence, ApplyResult result) {
        static final long NO_SEQUENCE = -1;
    }

    /** Only before the agent starts. */
    public void addObserver(StoreObserver observer) {
        observer.started(clock.nowNs());
        observers.add(observer);
    }

    // ---- any thread

    public Clock clock() {
        return clock;
    }

    public View view() {
        return view;
    }

    public long appliedIndex() {
        return appliedIndex;
    }

    public DurableBackend backend() {
        return backend;
    }

    /** Consensus agent only: committed entries, in the order of the log. */
    public void enqueueEntries(List<Entry> entries) {
        tasks.put(agent -> agent.applyEntries(entries));
    }

    /** The reads get their view once {@code index} is applied: at once and on the caller's thread, if it already is. */
    public void enqueueReads(long index, List<ReadRequest> requests) {
        if (index <= appliedIndex) {
            View current = view; // published before its index, so it is at least as new
            requests.forEach(request -> request.callback().succeed(current));
        } else {
            tasks.put(agent -> agent.serveReads(index, requests));
        }
    }

    /** Runs {@code task} on the thread of this agent. Waits while the queue is full. */
    public void execute(StoreTask task) {
        tasks.put(task);
    }

    /** As {@link #execute}, but returns false if the queue is full. Safe on the thread of this agent, too. */
    public boolean tryExecute(StoreTask task) {
        return tasks.offer(task);
    }

    // ---- the thread of this agent

    @Override
    public int doWork() {
        long appliedBefore = keySpace.appliedIndex();
        int workCount = tasks.drain(task -> task.run(this), DRAIN_COUNT_MAX);
        if (keySpace.appliedIndex() != appliedBefore) {
            publish();
        }
        if (hasLaggingWatches) {
            hasLaggingWatches = hub.catchUp(view, CATCH_UP_RECORDS_MAX);
            workCount++;
        }
        long nowNs = clock.nowNs();
        for (StoreObserver observer : observers) {
            if (observer.nextRunNs(nowNs) - nowNs <= 0) {
                observer.runPeriodic(nowNs, view);
            }
        }
        return workCount;
    }

    private void applyEntries(List<Entry> entries) {
        long startNs = System.nanoTime();
        for (Entry entry : entries) {
            if (entry.index() <= keySpace.appliedIndex()) {
                continue; // after a restart the core passes entries that the database already has
            }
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
        slowApplyMonitor.recordBatch(System.nanoTime() - startNs, entries.size());
    }

    private void applyCommand(Entry entry, byte[] proposal) {
        Command command = CommandCodec.decode(proposal, ProposalHeader.SIZE_BYTES);
        long startNs = System.nanoTime();
        ApplyResult result = keySpace.apply(entry.index(), entry.term(), command);
        slowApplyMonitor.recordCommand(command, result.response(), startNs);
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

    private void publish() {
        view = keySpace.view();
        appliedIndex = keySpace.appliedIndex();
        completeProposals();
        waitingReads.serve(appliedIndex, view, clock.nowNs());
        for (AppliedEntry entry : unpublished) {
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

    private void serveReads(long index, List<ReadRequest> requests) {
        waitingReads.add(index, requests);
        waitingReads.serve(appliedIndex, view, clock.nowNs());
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
        DurableBackend old = backend;
        backend = old.replaceWith(snapshot);
        keySpace = KeySpace.open(backend, config);
        unpublished.clear();
        for (StoreObserver observer : observers) {
            observer.snapshotInstalled(keySpace.view());
        }
        publish();
        hub.snapshotInstalled(view);
        old.close();
    }

    @Override
    public long idleNs(long nowNs) {
        long delayNs = StoreObserver.NEVER_NS;
        for (StoreObserver observer : observers) {
            delayNs = Math.min(delayNs, observer.nextRunNs(nowNs) - nowNs);
        }
        return Math.max(delayNs, 0);
    }

    @Override
    public void close() {
        waitingReads.failAll(RequestFailure.STOPPED);
        backend.close();
    }
}
