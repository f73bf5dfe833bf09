package dev.binnacle.etcd.concurrency;

import com.google.protobuf.ByteString;
import dev.binnacle.etcd.api.LeaderRequest;
import dev.binnacle.etcd.api.LeaderResponse;
import dev.binnacle.etcd.kv.KvService;
import dev.binnacle.etcd.rpc.EtcdErrors;
import dev.binnacle.etcd.rpc.MemberApi;
import dev.binnacle.etcd.rpc.StreamingCall;
import dev.binnacle.etcd.rpc.UnaryCall;
import dev.binnacle.etcd.service.ReadExecutor;
import dev.binnacle.etcd.service.ResponseMapper;
import dev.binnacle.etcd.service.ServiceContext;
import dev.binnacle.etcd.token.Credentials;
import dev.binnacle.statemachine.request.RequestFailure;
import dev.binnacle.store.KeyRange;
import dev.binnacle.store.MvccKeyValue;
import dev.binnacle.store.Result;
import dev.binnacle.store.StoreError;
import dev.binnacle.store.StoreResponse;
import dev.binnacle.store.auth.AuthState;
import dev.binnacle.store.command.RangeQuery;
import dev.binnacle.store.command.RangeQuery.Projection;
import dev.binnacle.store.command.RangeQuery.RevisionBounds;
import dev.binnacle.store.command.RangeQuery.Sort;
import dev.binnacle.store.mvcc.View;
import dev.binnacle.store.watch.WatchRequest;
import dev.binnacle.store.watch.WatchResponse.WatchedEvent;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.Function;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** Reads the leader of an election once, or observes all its leaders. */
public final class ElectionObserver {
    private final MemberApi member;
    private final ResponseMapper responseMapper;
    private final ReadExecutor readExecutor;

    public ElectionObserver(ServiceContext context, ReadExecutor readExecutor) {
        this.member = context.member();
        this.responseMapper = context.responseMapper();
        this.readExecutor = readExecutor;
    }

    /** Sends the leader as of {@code view} or later. */
    void sendLeader(ByteString name, View view, UnaryCall<LeaderResponse> call) {
        Credentials caller = call.credentials();
        Function<View, Optional<StoreError>> check = newest -> caller.checkRead(newest, KeyQueue.keyRange(name));
        readExecutor.runInPool(
                call,
                () -> call.handleStoreResponse(
                        queryLeader(name, view, check), Result.Range.class, (revision, found) -> {
                            if (found.kvs().isEmpty()) {
                                call.fail(EtcdErrors.ELECTION_NO_LEADER);
                            } else {
                                call.send(response(revision, found.kvs().get(0)));
                            }
                        }));
    }

    private StoreResponse queryLeader(ByteString name, View view, Function<View, Optional<StoreError>> check) {
        RangeQuery query = new RangeQuery(
                KeyQueue.keyRange(name),
                0,
                1,
                new Sort(Sort.Target.CREATE, false),
                RevisionBounds.NONE,
                Projection.FULL);
        return KvService.readNewest(
                member,
                view,
                newest -> check.apply(newest)
                        .map(error -> new StoreResponse(newest.revision(), new Result.Refused(error)))
                        .orElseGet(() -> newest.range(query)));
    }

    private LeaderResponse response(long revision, MvccKeyValue leader) {
        return LeaderResponse.newBuilder()
                .setHeader(responseMapper.header(revision))
                .setKv(ResponseMapper.keyValue(leader))
                .build();
    }

    StreamingCall.RequestListener<LeaderRequest> observe(StreamingCall<LeaderResponse> stream) {
        return new ObserveCall(stream);
    }

    /** Sends one client every leader and every value it proclaims, at the client's pace. */
    private final class ObserveCall implements StreamingCall.RequestListener<LeaderRequest> {
        private final StreamingCall<LeaderResponse> stream;
        private ByteString name = ByteString.EMPTY;
        private Predicate<AuthState> mayRead = rules -> false;
        private @Nullable InternalWatch watch;
        private @Nullable Runnable pausedStep;

        ObserveCall(StreamingCall<LeaderResponse> stream) {
            this.stream = stream;
            stream.onClose(this::stopWatching);
        }

        @Override
        public void onMessage(LeaderRequest request) {
            name = request.getName();
            stream.authenticate(caller -> member.linearizableView((view, failure) -> {
                if (view != null) {
                    stream.onEventLoop(() -> start(caller, view));
                } else {
                    stream.closeAsync(EtcdErrors.of(failure == null ? RequestFailure.STOPPED : failure));
                }
            }));
        }

        private void start(Credentials caller, View view) {
            Optional<StoreError> error = caller.checkRead(view, KeyQueue.keyRange(name));
            mayRead = caller.login().mayRead(KeyQueue.keyRange(name));
            error.map(EtcdErrors::of).ifPresentOrElse(stream::close, () -> readLeader(view));
        }

        private Optional<StoreError> checkRead(View view) {
            return mayRead.test(view.authState()) ? Optional.empty() : Optional.of(StoreError.PERMISSION_DENIED);
        }

        private void readLeader(View view) {
            try {
                stream.runOn(readExecutor, () -> {
                    StoreResponse storeResponse = queryLeader(name, view, this::checkRead);
                    stream.onEventLoop(() -> onLeaderRead(storeResponse));
                });
            } catch (RejectedExecutionException e) {
                stream.close(EtcdErrors.TOO_MANY_REQUESTS);
            }
        }

        /** Watches the leader's key until it is deleted or, without a leader, the election until a candidate enters. */
        private void onLeaderRead(StoreResponse storeResponse) {
            if (stream.isClosed()) {
                return;
            }
            if (storeResponse.result() instanceof Result.Refused refused) {
                stream.close(EtcdErrors.of(refused.error()));
                return;
            }
            List<MvccKeyValue> found = ((Result.Range) storeResponse.result()).kvs();
            if (found.isEmpty()) {
                watch(
                        storeResponse.revision(),
                        KeyQueue.keyRange(name),
                        InternalWatch.PUTS,
                        (revision, events) -> restart());
                return;
            }
            MvccKeyValue leader = found.get(0);
            stream.send(response(storeResponse.revision(), leader));
            watch(storeResponse.revision(), KeyRange.single(leader.key()), InternalWatch.ALL, this::onEvents);
        }

        private void watch(
                long revision, KeyRange keys, WatchRequest.Options options, InternalWatch.WatchEventListener listener) {
            watch = InternalWatch.open(InternalWatch.after(revision, keys, options, mayRead), member, stream, listener);
        }

        private void onEvents(long revision, List<WatchedEvent> events) {
            for (WatchedEvent watched : events) {
                if (watched.event().isDelete()) {
                    restart();
                    return;
                }
                stream.send(response(revision, watched.event().kv()));
            }
            if (events.isEmpty()) {
                restart();
            } else if (watch != null) {
                runWhenReady(watch::acknowledge);
            }
        }

        private void restart() {
            stopWatching();
            runWhenReady(() -> readLeader(member.view()));
        }

        private void runWhenReady(Runnable step) {
            if (stream.isReady()) {
                step.run();
            } else {
                pausedStep = step;
            }
        }

        /** The client can receive more responses. */
        @Override
        public void onReady() {
            Runnable step = pausedStep;
            if (step != null) {
                pausedStep = null;
                runWhenReady(step);
            }
        }

        private void stopWatching() {
            if (watch != null) {
                watch.close();
                watch = null;
            }
        }
    }
}
