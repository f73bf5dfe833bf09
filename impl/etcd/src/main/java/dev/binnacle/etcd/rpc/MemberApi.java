package dev.binnacle.etcd.rpc;

import dev.binnacle.statemachine.members.MembershipApi;
import dev.binnacle.statemachine.request.RequestWaits;
import dev.binnacle.statemachine.request.ResponseCallback;
import dev.binnacle.store.Alarm;
import dev.binnacle.store.Result;
import dev.binnacle.store.auth.AuthState;
import dev.binnacle.store.auth.Login;
import dev.binnacle.store.command.AuthCommand;
import dev.binnacle.store.mvcc.View;
import dev.binnacle.store.request.CommandReplicator;
import dev.binnacle.store.watch.WatchRequest;
import dev.binnacle.store.watch.WatchSink;
import java.util.List;
import java.util.function.BiConsumer;
import java.util.function.Consumer;

/**
 * The running member as the gRPC server uses it. All methods may be called on any thread and return at once. Each
 * callback runs exactly once, on a thread of the member or during the call. Callbacks must be short and must not block
 * or throw.
 */
public interface MemberApi {

    // ---- identity and state; without waiting, from published state

    long clusterId();

    long memberId();

    long raftTerm();

    /** 0 if no leader is known. */
    long leaderId();

    boolean isLearner();

    /** The newest applied state, for serializable reads and response headers. */
    View view();

    // ---- replicated commands and linearizable reads

    CommandReplicator replicator();

    /**
     * For changes of users and roles. It refuses one with AUTH_OLD_REVISION if {@code login} has ended before its turn.
     */
    CommandReplicator authReplicator(Login login);

    /** Provides a view that contains every write acknowledged before this call (ReadIndex, Raft thesis §6.4). */
    void linearizableView(ResponseCallback<View> callback);

    // ---- watch

    /**
     * Opens a watch stream. The store's thread handles its requests in order and passes the responses to {@code sink}.
     */
    WatchStreamHandle openWatchStream(WatchSink sink);

    /** Whether so much work waits for the store's thread that no client may open a watch stream. */
    default boolean isStoreOverloaded() {
        return false;
    }

    /** No queue of this member may hold more items. */
    default int queuedCountMax() {
        return Integer.MAX_VALUE;
    }

    /** The client's side of a watch stream. */
    interface WatchStreamHandle extends AutoCloseable {
        void request(WatchRequest request);

        /**
         * Runs {@code next} when the store has handled the earlier requests. While the store is overloaded, a stream
         * reads no further request before that.
         */
        default void whenReady(Runnable next) {
            next.run();
        }

        /** The sink has room again after it returned false. */
        void onSinkReady();

        @Override
        void close();
    }

    // ---- features with an interface of their own

    LeaseApi leases();

    MembershipApi membership();

    MaintenanceApi maintenance();

    SpaceApi space();

    // ---- maintenance

    /** Records in the metrics that a request has read {@code count} ranges of a view. Must be fast. */
    default void countRanges(int count) {}

    /** Transfers leadership to {@code targetId}. Succeeds once the target leads. */
    void moveLeader(long targetId, ResponseCallback<Boolean> callback);

    /** Succeeds once the records up to {@code revision} are removed from the database (CompactionRequest.physical). */
    void awaitCompaction(long revision, ResponseCallback<Boolean> callback);

    /** The alarms of the newest view, and NOSPACE while this member has no room for writes. */
    default List<Alarm> alarms() {
        return view().alarms();
    }

    /** Sets the listener, which receives the ID of each new leader or 0. Called once. */
    void onLeaderChange(Consumer<Long> listener);

    /**
     * Sets the listener for every applied auth command and its result. It runs in the order of the log, before the
     * command's callback. Called once.
     */
    void onAuthChange(BiConsumer<AuthCommand, Result> listener);

    /** Sets the listener for the users and roles before and after each snapshot that is installed. Called once. */
    default void onAuthSnapshot(BiConsumer<AuthState, AuthState> listener) {}

    /**
     * Why this member should get no clients although it runs, for the health checks; empty if there is no such reason.
     */
    default String hindrance() {
        return "";
    }

    /**
     * Sets the listener, which receives true when the disk of this member hangs while other members serve, and false
     * when that ends. Called once.
     */
    default void onDiskHang(Consumer<Boolean> listener) {}

    /** What this member has waited for during a request that ends now, for the log of slow requests. */
    default RequestWaits waitsDuring(long durationNs) {
        return RequestWaits.NONE;
    }
}
