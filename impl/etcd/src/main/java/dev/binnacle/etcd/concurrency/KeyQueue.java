package dev.binnacle.etcd.concurrency;

import com.google.protobuf.ByteString;
import dev.binnacle.etcd.kv.LeaseService;
import dev.binnacle.etcd.kv.WriteAdmission;
import dev.binnacle.etcd.rpc.EtcdErrors;
import dev.binnacle.etcd.rpc.MemberApi;
import dev.binnacle.etcd.rpc.StreamingCall;
import dev.binnacle.etcd.rpc.UnaryCall;
import dev.binnacle.etcd.service.CommandRunner;
import dev.binnacle.etcd.service.ReadExecutor;
import dev.binnacle.etcd.service.ServiceContext;
import dev.binnacle.etcd.service.ServiceEnvironment;
import dev.binnacle.etcd.token.Credentials;
import dev.binnacle.statemachine.request.RequestFailure;
import dev.binnacle.store.KeyRange;
import dev.binnacle.store.MvccKeyValue;
import dev.binnacle.store.Result;
import dev.binnacle.store.StoreError;
import dev.binnacle.store.StoreResponse;
import dev.binnacle.store.auth.AuthState;
import dev.binnacle.store.command.Command;
import dev.binnacle.store.command.Compare;
import dev.binnacle.store.command.RangeQuery;
import dev.binnacle.store.command.RangeQuery.Projection;
import dev.binnacle.store.command.RangeQuery.RevisionBounds;
import dev.binnacle.store.command.RangeQuery.Sort;
import dev.binnacle.store.command.TxnOp;
import dev.binnacle.store.mvcc.View;
import io.grpc.Status;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The queue behind locks and elections, as in etcd's concurrency recipes: each call puts a key under a common name, and
 * the call with the oldest key proceeds. Every other call watches only the key directly before its own, so that one
 * deletion wakes one call.
 *
 * <p>Reads use the newest state of this member. That is sufficient: it contains the call's own key, and no older key
 * can be created later.
 */
public final class KeyQueue {
    private static final Logger LOG = LoggerFactory.getLogger(KeyQueue.class);
    /** TTL of the lease that is created for a call without one. As in etcd, it is not renewed. */
    private static final long SESSION_TTL_SECONDS = 60;

    private static final long RETRY_MS = 500;
    private static final byte[] NO_VALUE = {};

    private final MemberApi member;
    private final CommandRunner commandRunner;
    private final ReadExecutor readExecutor;
    private final RandomGenerator random;
    private final ScheduledExecutorService scheduler;

    public KeyQueue(ServiceContext context, ReadExecutor readExecutor, ServiceEnvironment environment) {
        this.member = context.member();
        this.commandRunner = context.commandRunner();
        this.readExecutor = readExecutor;
        this.random = environment.random();
        this.scheduler = environment.timer();
    }

    /**
     * @param leaseId 0 to create a lease for this call
     * @param lostStatus status of a call whose key is deleted before it becomes the oldest
     */
    record QueueRequest(ByteString name, long leaseId, ByteString value, Status lostStatus) {}

    /** The key of a call. {@code modRevision} is the revision of the call's own put. */
    record QueuedKey(byte[] key, long createRevision, long modRevision, long leaseId) {}

    /** Called when the key of a call is the oldest, as of {@code revision}. */
    @FunctionalInterface
    interface AcquiredCallback {
        void onAcquired(long revision, QueuedKey queuedKey);
    }

    /** The range of all keys {@code name/...}. */
    static KeyRange keyRange(ByteString name) {
        byte[] start = name.concat(ByteString.copyFromUtf8("/")).toByteArray();
        byte[] end = start.clone();
        end[end.length - 1]++;
        return new KeyRange(start, end);
    }

    /**
     * Adds a call to the queue. Runs on the event loop of its connection. If the client cancels the call, its key is
     * removed.
     */
    void acquire(StreamingCall<?> call, QueueRequest request, AcquiredCallback callback) {
        call.authenticate(caller -> {
            Optional<Status> error =
                    caller.checkRead(member.view(), keyRange(request.name)).map(EtcdErrors::of);
            if (error.isPresent()) {
                call.close(error.get());
                return;
            }
            QueuedCall queuedCall = new QueuedCall(call, caller, request, callback);
            call.onClose(queuedCall::cleanUp);
            queuedCall.start();
        });
    }

    /**
     * Removes what a call has put, and retries until that succeeds: a remaining key would block all later calls until
     * its lease expires. Runs as root, because the client may have lost its permissions meanwhile.
     */
    private void removeKey(Command cleanup) {
        commandRunner.run(member.view().authState().asRoot(cleanup), 0, (storeResponse, failure) -> {
            boolean mustRetry =
                    storeResponse == null ? failure != RequestFailure.STOPPED : isAuthOutdated(storeResponse);
            if (mustRetry) {
                try {
                    var _ = scheduler.schedule(() -> removeKey(cleanup), RETRY_MS, TimeUnit.MILLISECONDS);
                } catch (RejectedExecutionException e) {
                    LOG.debug("stopped before the key of a cancelled call was removed; it expires with its lease", e);
                }
            }
        });
    }

    /** Whether the command was rejected only because users or roles changed while it was replicated. */
    private static boolean isAuthOutdated(StoreResponse storeResponse) {
        return storeResponse.result() instanceof Result.Refused refused
                && (refused.error() == StoreError.USER_EMPTY || refused.error() == StoreError.AUTH_OLD_REVISION);
    }

    /** One call. Owned by the event loop of its connection. */
    private final class QueuedCall {
        private final StreamingCall<?> call;
        private final Credentials caller;
        private final QueueRequest request;
        private final AcquiredCallback callback;
        private final Predicate<AuthState> mayRead;
        /** The command that removes what this call has put; null if there is nothing to remove. */
        private @Nullable Command cleanup;

        private @Nullable InternalWatch watch;

        QueuedCall(StreamingCall<?> call, Credentials caller, QueueRequest request, AcquiredCallback callback) {
            this.call = call;
            this.caller = caller;
            this.request = request;
            this.callback = callback;
            this.mayRead = caller.login().mayRead(keyRange(request.name));
        }

        void start() {
            if (request.leaseId != 0) {
                putKey(request.leaseId);
                return;
            }
            long leaseId = LeaseService.randomId(random);
            runCommand(new Command.LeaseGrant(leaseId, SESSION_TTL_SECONDS), (revision, granted) -> {
                cleanup = new Command.LeaseRevoke(leaseId);
                if (call.isClosed()) {
                    cleanUp();
                } else {
                    putKey(leaseId);
                }
            });
        }

        /**
         * An existing key keeps its create revision and so its position, but gets a new mod revision. A repeated call
         * with the same lease thereby takes over the key, and the cleanup of an earlier, cancelled call no longer
         * removes it.
         */
        private void putKey(long leaseId) {
            byte[] key = request.name
                    .concat(ByteString.copyFromUtf8("/" + Long.toString(leaseId, 16)))
                    .toByteArray();
            byte[] value = request.value.toByteArray();
            if (!member.space().hasRoomFor(WriteAdmission.putCost(key.length, value.length))) {
                call.close(EtcdErrors.NO_SPACE);
                return;
            }
            runCommand(new TxnOp.Put(key, value, leaseId, true, false, false), (revision, result) -> {
                MvccKeyValue previous = ((Result.Put) result).previous();
                QueuedKey queuedKey =
                        new QueuedKey(key, previous == null ? revision : previous.createRevision(), revision, leaseId);
                if (previous == null && request.leaseId != 0) {
                    cleanup = deletion(queuedKey);
                }
                if (call.isClosed()) {
                    cleanUp();
                } else {
                    readPosition(queuedKey);
                }
            });
        }

        private void runCommand(Command command, UnaryCall.StoreResultHandler<Result> next) {
            int requestBytes = request.name.size() + request.value.size();
            commandRunner.run(
                    call,
                    caller.withPrincipal(command),
                    requestBytes,
                    (storeResponse, failure) -> call.onEventLoop(() -> {
                        if (storeResponse == null) {
                            call.close(EtcdErrors.of(failure == null ? RequestFailure.STOPPED : failure));
                        } else if (storeResponse.result() instanceof Result.Refused refused) {
                            call.close(EtcdErrors.of(refused.error()));
                        } else {
                            next.handle(storeResponse.revision(), storeResponse.result());
                        }
                    }));
        }

        private void readPosition(QueuedKey queuedKey) {
            try {
                call.runOn(readExecutor, () -> {
                    View view = member.view();
                    if (!mayRead.test(view.authState())) {
                        call.closeAsync(EtcdErrors.of(StoreError.PERMISSION_DENIED));
                        return;
                    }
                    QueuePosition position = QueuePosition.of(queuedKey, keyRange(request.name), view);
                    call.onEventLoop(() -> onPosition(queuedKey, position));
                });
            } catch (RejectedExecutionException e) {
                call.close(EtcdErrors.TOO_MANY_REQUESTS);
            }
        }

        private void onPosition(QueuedKey queuedKey, QueuePosition position) {
            if (call.isClosed()) {
                return;
            }
            MvccKeyValue predecessor = position.predecessor;
            if (!position.exists) {
                call.close(request.lostStatus);
            } else if (predecessor == null) {
                cleanup = null;
                callback.onAcquired(position.revision, queuedKey);
            } else {
                if (cleanup == null) {
                    cleanup = deletion(queuedKey); // no earlier call with this key has succeeded, so none relies on it
                }
                watch = InternalWatch.open(
                        InternalWatch.after(
                                position.revision, KeyRange.single(predecessor.key()), InternalWatch.DELETES, mayRead),
                        member,
                        call,
                        (revision, events) -> {
                            stopWatching();
                            readPosition(queuedKey);
                        });
            }
        }

        /** The call has ended, with or without a response. */
        private void cleanUp() {
            stopWatching();
            Command command = cleanup;
            cleanup = null;
            if (command != null) {
                removeKey(command);
            }
        }

        private void stopWatching() {
            if (watch != null) {
                watch.close();
                watch = null;
            }
        }
    }

    private static Command deletion(QueuedKey queuedKey) {
        KeyRange key = KeyRange.single(queuedKey.key);
        return new TxnOp.Txn(
                List.of(new Compare(key, Compare.Target.MOD, Compare.Relation.EQUAL, queuedKey.modRevision, NO_VALUE)),
                List.of(new TxnOp.DeleteRange(key, false)),
                List.of());
    }

    /**
     * The position of a call in the queue at a revision.
     *
     * @param exists whether the key of the call still exists
     * @param predecessor the newest of the older keys; null if the call's key is the oldest
     */
    private record QueuePosition(
            long revision, boolean exists, @Nullable MvccKeyValue predecessor) {

        static QueuePosition of(QueuedKey queuedKey, KeyRange queueKeys, View view) {
            MvccKeyValue ownKey = newest(KeyRange.single(queuedKey.key), queuedKey.createRevision, view);
            MvccKeyValue predecessor = newest(queueKeys, queuedKey.createRevision - 1, view);
            return new QueuePosition(
                    view.revision(),
                    ownKey != null && ownKey.createRevision() == queuedKey.createRevision,
                    predecessor);
        }

        /** Reads only keys: they come from the index, so a compaction cannot make the read fail. */
        private static @Nullable MvccKeyValue newest(KeyRange keys, long createRevisionMax, View view) {
            RangeQuery query = new RangeQuery(
                    keys,
                    0,
                    1,
                    new Sort(Sort.Target.CREATE, true),
                    new RevisionBounds(0, 0, 0, createRevisionMax),
                    Projection.KEYS_ONLY);
            List<MvccKeyValue> kvs = ((Result.Range) view.range(query).result()).kvs();
            return kvs.isEmpty() ? null : kvs.get(0);
        }
    }
}
