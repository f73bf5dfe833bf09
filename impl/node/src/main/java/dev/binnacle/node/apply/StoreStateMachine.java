package dev.binnacle.node.apply;

import dev.binnacle.backend.DurableBackend;
import dev.binnacle.etcd.service.CommandTimer;
import dev.binnacle.raft.Invariant;
import dev.binnacle.replication.runtime.Clock;
import dev.binnacle.statemachine.StateMachine;
import dev.binnacle.statemachine.members.MemberCommand;
import dev.binnacle.statemachine.metrics.MetricFactory;
import dev.binnacle.statemachine.storage.AppliedState;
import dev.binnacle.statemachine.storage.DurableState;
import dev.binnacle.statemachine.storage.ReceivedSnapshot;
import dev.binnacle.store.ApplyResult;
import dev.binnacle.store.Event;
import dev.binnacle.store.Result;
import dev.binnacle.store.StoreError;
import dev.binnacle.store.StoreResponse;
import dev.binnacle.store.auth.AuthState;
import dev.binnacle.store.command.AuthCommand;
import dev.binnacle.store.command.Command;
import dev.binnacle.store.command.CommandCodec;
import dev.binnacle.store.command.TxnOp;
import dev.binnacle.store.mvcc.KeySpace;
import dev.binnacle.store.mvcc.View;
import dev.binnacle.store.watch.WatchHub;
import io.prometheus.metrics.core.metrics.Histogram;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** The key space and its watches, as the state machine of a member. Features reach it through {@link StoreAgent}. */
public final class StoreStateMachine implements StateMachine<StoreResponse> {
    private static final int UNPUBLISHED_RESPONSE_BYTES_MAX = 1 << 20;
    private static final int CATCH_UP_RECORDS_MAX = 2_000;

    private final Function<DurableBackend, KeySpace> opener;
    private final Clock clock;
    private final CommandTimer commands;
    private final List<StoreObserver> observers = new CopyOnWriteArrayList<>();

    // written by the store thread, read by any
    private volatile View view;
    private volatile DurableBackend backend;

    // owned by the store thread
    private KeySpace keySpace;
    private final WatchHub hub;
    private final List<RevisionEvents> unpublished = new ArrayList<>();
    private long unpublishedResponseBytes;
    private boolean hasLaggingWatches;

    /** @param newRules null unless the entry has changed users or roles */
    private record RevisionEvents(
            long revision, List<Event> events, @Nullable AuthState newRules) {}

    /** @param opener opens the key space of a database, also of one that a snapshot has replaced */
    public StoreStateMachine(
            DurableBackend backend, Function<DurableBackend, KeySpace> opener, Clock clock, MetricFactory factory) {
        this.opener = opener;
        this.clock = clock;
        this.backend = backend;
        this.keySpace = opener.apply(backend);
        this.view = keySpace.view();
        this.hub = new WatchHub(view, clock::nowNs);
        Histogram durations = factory.histogram(
                "etcd_server_apply_duration_seconds",
                "Time to apply a command.",
                0.0001,
                20,
                "version",
                "op",
                "success");
        this.commands = new CommandTimer((name, success) -> durations.labelValues("v3", name, success));
    }

    @Override
    public StoreResponse apply(long index, long term, byte[] bytes, int offset, boolean isAwaited) {
        Command command = CommandCodec.decode(bytes, offset);
        StoreResponse response =
                applyCommand(index, term, command, command.unwrapped().getClass());
        if (isAwaited) {
            unpublishedResponseBytes += response.result().sizeBytes();
        }
        return response;
    }

    @Override
    public void applyInternal(long index, long term, @Nullable MemberCommand command) {
        if (command == null) {
            keySpace.markApplied(index, term);
        } else {
            applyCommand(index, term, new Command.ChangeMembers(command), command.getClass());
        }
    }

    @SuppressWarnings("ReferenceEquality") // changed rules are a new object
    private StoreResponse applyCommand(long index, long term, Command command, Class<?> type) {
        long startNs = clock.nowNs();
        AuthState rules = keySpace.authState();
        ApplyResult result = keySpace.apply(index, term, command);
        StoreResponse response = result.response();
        boolean isSuccessful =
                !(response.result() instanceof Result.Refused refused) || refused.error() == StoreError.COMPACTED;
        commands.record(type, isSuccessful, clock.nowNs() - startNs);
        unpublishedResponseBytes += result.copiedBytes();
        if (!result.events().isEmpty()) {
            unpublished.add(new RevisionEvents(response.revision(), result.events(), null));
        } else if (keySpace.authState() != rules) {
            unpublished.add(new RevisionEvents(response.revision(), List.of(), keySpace.authState()));
        } else if (command.unwrapped() instanceof Command.RaiseRevision && response.result() instanceof Result.Done) {
            hub.snapshotInstalled(keySpace.view()); // the skipped revisions have no events
        }
        for (StoreObserver observer : observers) {
            observer.applied(command.unwrapped(), response);
        }
        return response;
    }

    /** Small commands can have large responses. */
    @Override
    public boolean isBatchFull() {
        return unpublishedResponseBytes > UNPUBLISHED_RESPONSE_BYTES_MAX;
    }

    @Override
    public void publish() {
        view = keySpace.view();
    }

    /** Passes the events of a batch to the watches, after the clients that have caused them were answered. */
    void onPublished(AppliedState applied) {
        Invariant.check(view.appliedIndex() == applied.index(), "a client can read every write of which it has heard");
        for (RevisionEvents changes : unpublished) {
            hub.publish(changes.revision, changes.events, view);
            if (changes.newRules != null) {
                hub.rulesChanged(changes.newRules);
            }
        }
        unpublished.clear();
        unpublishedResponseBytes = 0;
        hasLaggingWatches = true;
        for (StoreObserver observer : observers) {
            observer.published(view, applied.term());
        }
    }

    @Override
    public int doWork() {
        if (!hasLaggingWatches) {
            return 0;
        }
        hasLaggingWatches = hub.catchUp(view, keySpace.keptRevision(), CATCH_UP_RECORDS_MAX);
        return 1;
    }

    @Override
    public DurableState install(ReceivedSnapshot snapshot) {
        DurableBackend old = backend;
        backend = old.replaceWith(snapshot);
        keySpace = opener.apply(backend);
        unpublished.clear();
        for (StoreObserver observer : observers) {
            observer.snapshotInstalled(keySpace.view());
        }
        publish(); // views of the old database must not be read once it is closed
        hub.snapshotInstalled(view);
        old.close();
        return backend;
    }

    @Override
    public boolean hasClientWrites() {
        View now = view;
        return now.revision() > 1
                || !now.leases().isEmpty()
                || !now.authState().users().isEmpty()
                || !now.authState().roles().isEmpty();
    }

    @Override
    public boolean isClientWrite(byte[] bytes, int offset) {
        Command command = CommandCodec.decode(bytes, offset).unwrapped();
        boolean changesAuth = command instanceof AuthCommand && !(command instanceof AuthCommand.AssignToken);
        return command instanceof TxnOp || command instanceof Command.LeaseGrant || changesAuth;
    }

    void addObserver(StoreObserver observer) {
        observers.add(observer);
    }

    View view() {
        return view;
    }

    DurableBackend backend() {
        return backend;
    }

    KeySpace keySpace() {
        return keySpace;
    }

    WatchHub hub() {
        return hub;
    }

    void scheduleWatchCatchUp() {
        hasLaggingWatches = true;
    }
}
