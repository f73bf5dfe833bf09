package dev.binnacle.etcd.rpc;

import dev.binnacle.store.Alarm;
import dev.binnacle.store.ClusterMember;
import dev.binnacle.store.Result;
import dev.binnacle.store.command.AuthCommand;
import dev.binnacle.store.mvcc.View;
import dev.binnacle.store.request.CommandReplicator;
import dev.binnacle.store.request.LeaseTimes;
import dev.binnacle.store.request.MemberAddResult;
import dev.binnacle.store.request.MemberStatus;
import dev.binnacle.store.request.ResponseCallback;
import dev.binnacle.store.watch.WatchRequest;
import dev.binnacle.store.watch.WatchSink;
import java.io.InputStream;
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

    /** Provides a view that contains every write acknowledged before this call (ReadIndex, Raft thesis §6.4). */
    void linearizableView(ResponseCallback<View> callback);

    // ---- watch

    /**
     * Opens a watch stream. The store's thread handles its requests in order and passes the responses to {@code sink}.
     */
    WatchStreamHandle openWatchStream(WatchSink sink);

    /** The client's side of a watch stream. */
    interface WatchStreamHandle extends AutoCloseable {
        void request(WatchRequest request);

        /** The sink has room again after it returned false. */
        void onSinkReady();

        @Override
        void close();
    }

    // ---- lease requests that are not replicated

    /**
     * Renews a lease. The result is the granted TTL in seconds, or 0 for an unknown or expired lease. Followers forward
     * the request to the leader.
     */
    void leaseKeepAlive(long leaseId, ResponseCallback<Long> callback);

    /** Reads the remaining time of a lease from the leader. */
    void leaseTimeToLive(long leaseId, boolean wantsKeys, ResponseCallback<LeaseTimes> callback);

    /** The ids of all leases of this member; on the leader, those that end first come first. */
    void leaseIds(ResponseCallback<List<Long>> callback);

    // ---- membership; the results are the members after the change

    void addMember(List<String> peerUrls, boolean isLearner, ResponseCallback<MemberAddResult> callback);

    void removeMember(long memberId, ResponseCallback<List<ClusterMember>> callback);

    void updateMember(long memberId, List<String> peerUrls, ResponseCallback<List<ClusterMember>> callback);

    void promoteMember(long memberId, ResponseCallback<List<ClusterMember>> callback);

    // ---- maintenance

    /** The current state, without waiting. */
    MemberStatus status();

    /** Records in the metrics that a request has read {@code count} ranges of a view. Must be fast. */
    default void countRanges(int count) {}

    /** Compacts the database file. */
    void defragment(ResponseCallback<Boolean> callback);

    /**
     * Copies the whole database in its current state into a file of etcd's format. The receiver closes {@link
     * DatabaseCopy#bytes}.
     */
    void copyDatabase(ResponseCallback<DatabaseCopy> callback);

    /** @param version of the bucket layout, such as {@code 3.7.0} */
    record DatabaseCopy(InputStream bytes, long sizeBytes, String version) {}

    /** Transfers leadership to {@code targetId}. Succeeds once the target leads. */
    void moveLeader(long targetId, ResponseCallback<Boolean> callback);

    /** Succeeds once the records up to {@code revision} are removed from the database (CompactionRequest.physical). */
    void awaitCompaction(long revision, ResponseCallback<Boolean> callback);

    /** Whether quota, disk and heap have room for a write that adds {@code costBytes}. */
    boolean hasRoomFor(long costBytes);

    /** The same for puts that replace values by ones that are not larger, which go on for longer. */
    default boolean hasRoomToOverwrite(long costBytes) {
        return hasRoomFor(costBytes);
    }

    /** Whether this member's disk is far from full. */
    default boolean hasAmpleDiskSpace() {
        return true;
    }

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

    /** CRC-32C of all tables, for etcd's Maintenance.Hash. */
    void hash(ResponseCallback<Integer> callback);

    /**
     * Why this member should get no clients although it runs, for the health checks; empty if there is no such reason.
     */
    default String hindrance() {
        return "";
    }

    /**
     * Sets the listener, which receives true when the disk of this member hangs and false when it answers again. Called
     * once.
     */
    default void onDiskHang(Consumer<Boolean> listener) {}
}
