package dev.binnacle.node.apply;

import dev.binnacle.backend.DurableBackend;
import dev.binnacle.replication.apply.ApplyAgent;
import dev.binnacle.replication.runtime.Timers;
import dev.binnacle.statemachine.request.RequestFailure;
import dev.binnacle.statemachine.request.ResponseCallback;
import dev.binnacle.store.StoreResponse;
import dev.binnacle.store.mvcc.KeySpace;
import dev.binnacle.store.mvcc.View;
import dev.binnacle.store.watch.WatchHub;

/** The store thread as features see it: the {@link ApplyAgent} of replication, with the key space that it owns. */
public final class StoreAgent {
    private final ApplyAgent<StoreResponse> applier;
    private final StoreStateMachine machine;

    public StoreAgent(ApplyAgent<StoreResponse> applier, StoreStateMachine machine) {
        this.applier = applier;
        this.machine = machine;
        applier.addObserver(machine::onPublished);
    }

    /** Work for the store thread. */
    public interface StoreTask {
        void run(StoreAgent agent);
    }

    // ---- any thread

    /** Observers are called in the order in which they were added. */
    public void addObserver(StoreObserver observer) {
        machine.addObserver(observer);
    }

    public View view() {
        return machine.view();
    }

    public long appliedIndex() {
        return applier.appliedIndex();
    }

    public DurableBackend backend() {
        return machine.backend();
    }

    /** Runs {@code task} on the store thread, also if its queue is full. The caller limits such tasks. */
    public void execute(StoreTask task) {
        applier.execute(() -> task.run(this));
    }

    /** As {@link #execute}, but returns false if the queue is full. */
    public boolean tryExecute(StoreTask task) {
        return applier.tryExecute(() -> task.run(this));
    }

    /** Runs the task of a client's request, or fails the request if the queue is full. */
    public void executeOrRefuse(ResponseCallback<?> request, StoreTask task) {
        if (!tryExecute(task)) {
            request.fail(RequestFailure.TOO_MANY_REQUESTS);
        }
    }

    public boolean isQueueFull() {
        return applier.isQueueFull();
    }

    /** Timers whose tasks run on the store thread, at a moment when its view shows all applied entries. */
    public Timers timers() {
        return applier.timers();
    }

    // ---- for tasks and observers

    public KeySpace keySpace() {
        return machine.keySpace();
    }

    public WatchHub hub() {
        return machine.hub();
    }

    /** Makes changes of the key space visible that no entry caused, such as the hash of a finished compaction. */
    public void publishView() {
        machine.publish();
    }

    public void scheduleWatchCatchUp() {
        machine.scheduleWatchCatchUp();
    }
}
