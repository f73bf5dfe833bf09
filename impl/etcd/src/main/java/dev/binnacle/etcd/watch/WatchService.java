package dev.binnacle.etcd.watch;

import dev.binnacle.etcd.api.WatchCreateRequest;
import dev.binnacle.etcd.api.WatchCreateRequest.FilterType;
import dev.binnacle.etcd.api.WatchGrpc;
import dev.binnacle.etcd.api.WatchRequest;
import dev.binnacle.etcd.api.WatchResponse;
import dev.binnacle.etcd.memory.MemoryAccount;
import dev.binnacle.etcd.memory.Share;
import dev.binnacle.etcd.memory.UsualRequest;
import dev.binnacle.etcd.rpc.EtcdErrors;
import dev.binnacle.etcd.rpc.MemberApi;
import dev.binnacle.etcd.rpc.MemberApi.WatchStreamHandle;
import dev.binnacle.etcd.rpc.MethodFactory;
import dev.binnacle.etcd.rpc.StreamingCall;
import dev.binnacle.etcd.service.RequestMapper;
import dev.binnacle.etcd.token.Credentials;
import dev.binnacle.statemachine.request.RequestFailure;
import dev.binnacle.store.KeyRange;
import dev.binnacle.store.watch.WatchRequest.Cancel;
import dev.binnacle.store.watch.WatchRequest.Create;
import dev.binnacle.store.watch.WatchRequest.Options;
import dev.binnacle.store.watch.WatchRequest.Progress;
import dev.binnacle.store.watch.WatchRequest.RejectedCreate;
import io.grpc.ServerServiceDefinition;
import io.grpc.Status;
import org.jspecify.annotations.Nullable;

/** etcd's Watch service. Each gRPC stream has a watch stream of the store and a queue for its responses. */
public final class WatchService {
    /** What gRPC may hold for a new stream without a reservation, once there are many streams. */
    private static final int SCARCE_UNSENT_BYTES_MAX = 2 << 10;

    /** After so many requests, a stream lets the others use its event loop and the store. */
    static final int REQUESTS_PER_TURN = 64;

    private final MemberApi member;
    private final WatchSender sender;
    private final WatchMetrics metrics;
    private final MemoryAccount memory;

    public WatchService(MemberApi member, WatchSender sender, WatchMetrics metrics, MemoryAccount memory) {
        this.member = member;
        this.sender = sender;
        this.metrics = metrics;
        this.memory = memory;
    }

    public ServerServiceDefinition definition(MethodFactory methods) {
        return ServerServiceDefinition.builder(WatchGrpc.SERVICE_NAME)
                .addMethod(methods.stream(WatchGrpc.getWatchMethod(), this::open))
                .build();
    }

    private StreamingCall.RequestListener<WatchRequest> open(StreamingCall<WatchResponse> stream) {
        if (member.isStoreOverloaded()) {
            return stream.refuse(EtcdErrors.of(RequestFailure.TOO_MANY_REQUESTS));
        }
        OpenWatches watches =
                OpenWatches.tryOpen(memory.of(Share.WATCHES).newReservation(stream.connection()), metrics);
        if (watches == null) {
            return stream.refuse(EtcdErrors.TOO_MANY_WATCHES);
        }
        if (memory.of(Share.WATCHES).isScarce()) {
            stream.limitUnsentBytes(SCARCE_UNSENT_BYTES_MAX);
        }
        WatchResponseQueue responseQueue = new WatchResponseQueue(
                stream, sender, metrics, memory.of(Share.EVENTS), watches, member.queuedCountMax());
        WatchStreamHandle storeStream = member.openWatchStream(responseQueue);
        WatchRequestListener requestListener = new WatchRequestListener(stream, storeStream, responseQueue, watches);
        responseQueue.onSpace(requestListener::onSpace);
        metrics.streamOpened();
        stream.onClose(() -> {
            metrics.streamClosed();
            storeStream.close();
            responseQueue.close();
            watches.close();
        });
        stream.sendHeaders();
        return requestListener;
    }

    /** Handles the requests of one stream. */
    private final class WatchRequestListener implements StreamingCall.RequestListener<WatchRequest> {
        private final StreamingCall<WatchResponse> stream;
        private final WatchStreamHandle storeStream;
        private final WatchResponseQueue responseQueue;
        private final OpenWatches watches;
        private boolean isReadPaused;
        private long requestCount;

        WatchRequestListener(
                StreamingCall<WatchResponse> stream,
                WatchStreamHandle storeStream,
                WatchResponseQueue responseQueue,
                OpenWatches watches) {
            this.stream = stream;
            this.storeStream = storeStream;
            this.responseQueue = responseQueue;
            this.watches = watches;
        }

        @Override
        public void onMessage(WatchRequest request) {
            switch (request.getRequestUnionCase()) {
                case CREATE_REQUEST -> {
                    stream.authenticate((caller, error) -> {
                        create(request.getCreateRequest(), caller, error);
                        requestNext();
                    });
                    return;
                }
                case CANCEL_REQUEST ->
                    storeStream.request(new Cancel(request.getCancelRequest().getWatchId()));
                case PROGRESS_REQUEST -> storeStream.request(new Progress());
                case REQUESTUNION_NOT_SET -> {
                    // A request type of a newer client; as in etcd, it gets no response.
                }
            }
            requestNext();
        }

        /**
         * A rejected watch also goes to the store, which responds in the order of the requests. The stream stays open.
         */
        private void create(WatchCreateRequest request, Credentials caller, @Nullable Status error) {
            UsualRequest usual = stream.connection().usualWatch();
            if (usual.countRequest()) {
                usual.addSample(caller.login().user(), request.getKey());
            }
            if (!watches.tryRequest(
                    request.getFragment(),
                    request.getKey().size() + request.getRangeEnd().size())) {
                storeStream.request(new RejectedCreate(EtcdErrors.cancelReason(EtcdErrors.TOO_MANY_WATCHES)));
                return;
            }
            KeyRange keys = RequestMapper.keys(request.getKey(), request.getRangeEnd());
            KeyRange readKeys =
                    keys.key().length > 0 ? keys : new KeyRange(KeyRange.all().key(), keys.end());
            Status reason = error == null
                    ? caller.checkRead(member.view(), readKeys)
                            .map(EtcdErrors::of)
                            .orElse(null)
                    : error;
            Create create = new Create(
                    request.getWatchId(),
                    keys,
                    request.getStartRevision(),
                    options(request),
                    caller.login().mayRead(readKeys));
            storeStream.request(
                    reason == null || create.startRevision() < 0
                            ? create
                            : new RejectedCreate(EtcdErrors.cancelReason(reason)));
        }

        private void requestNext() {
            if (responseQueue.hasRefused()) {
                isReadPaused = true; // responses to further requests would not fit into the queue
            } else {
                readWhenStoreIsReady();
            }
        }

        private void readWhenStoreIsReady() {
            if (++requestCount % REQUESTS_PER_TURN == 0 || member.isStoreOverloaded()) {
                storeStream.whenReady(() -> stream.onEventLoop(stream::requestNext));
            } else {
                stream.requestNext();
            }
        }

        private void onSpace() {
            storeStream.onSinkReady();
            if (isReadPaused) {
                isReadPaused = false;
                readWhenStoreIsReady();
            }
        }

        private static Options options(WatchCreateRequest request) {
            return new Options(
                    request.getPrevKv(),
                    request.getProgressNotify(),
                    request.getFiltersList().contains(FilterType.NOPUT),
                    request.getFiltersList().contains(FilterType.NODELETE));
        }

        /** A half-closed stream keeps its watches. */
        @Override
        public void onHalfClose() {}

        @Override
        public void onReady() {
            responseQueue.drain();
        }

        @Override
        public void onEnd() {
            responseQueue.onEnd();
        }
    }
}
