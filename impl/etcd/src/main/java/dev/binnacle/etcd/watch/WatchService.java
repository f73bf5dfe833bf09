package dev.binnacle.etcd.watch;

import dev.binnacle.etcd.api.WatchGrpc;
import dev.binnacle.etcd.api.WatchRequest;
import dev.binnacle.etcd.api.WatchResponse;
import dev.binnacle.etcd.grpc.ServedMethod;
import dev.binnacle.etcd.memory.MemoryAccount;
import dev.binnacle.etcd.memory.Share;
import dev.binnacle.etcd.rpc.EtcdErrors;
import dev.binnacle.etcd.rpc.MemberApi;
import dev.binnacle.etcd.rpc.MemberApi.WatchStreamHandle;
import dev.binnacle.etcd.rpc.MethodFactory;
import dev.binnacle.etcd.rpc.StreamingCall;
import dev.binnacle.statemachine.request.RequestFailure;
import io.grpc.Status;
import java.util.List;
import java.util.function.Predicate;

/** etcd's Watch service. Each gRPC stream has a watch stream of the store and a queue for its responses. */
public final class WatchService {

    /** After so many requests, a stream lets the others use its event loop and the store. */
    static final int REQUESTS_PER_TURN = 64;

    private final MemberApi member;
    private final WatchSender sender;
    private final WatchMetrics metrics;
    private final MemoryAccount memory;
    private final UnusedStreams unusedStreams;

    public WatchService(
            MemberApi member,
            WatchSender sender,
            WatchMetrics metrics,
            MemoryAccount memory,
            int streamsPerConnectionMax) {
        this.member = member;
        this.sender = sender;
        this.metrics = metrics;
        this.memory = memory;
        this.unusedStreams = new UnusedStreams(memory.of(Share.WATCHES), streamsPerConnectionMax);
    }

    public List<ServedMethod<?, ?>> definition(MethodFactory methods) {
        return List.of(methods.stream(WatchGrpc.getWatchMethod(), this::open));
    }

    private StreamingCall.RequestListener<WatchRequest> open(StreamingCall<WatchResponse> stream) {
        if (member.isStoreOverloaded()) {
            return stream.refuse(EtcdErrors.of(RequestFailure.TOO_MANY_REQUESTS));
        }
        unusedStreams.beforeNewStream();
        OpenWatches watches =
                OpenWatches.tryOpen(memory.of(Share.WATCHES).newReservation(stream.connection()), metrics);
        if (watches == null) {
            return stream.refuse(EtcdErrors.TOO_MANY_WATCHES);
        }

        WatchResponseQueue responseQueue = new WatchResponseQueue(
                stream, sender, metrics, memory.of(Share.EVENTS), watches, member.queuedCountMax());
        WatchStreamHandle storeStream = member.openWatchStream(responseQueue);
        WatchRequestListener requestListener =
                new WatchRequestListener(member, stream, storeStream, responseQueue, watches);
        responseQueue.onSpace(requestListener::onSpace);
        responseQueue.onUnused(() -> unusedStreams.add(stream));
        stream.beforeStatus(status -> {
            if (status.getCode() == Status.Code.UNAVAILABLE) {
                responseQueue.sendLastProgress(needsLastProgress());
            }
        });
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

    /**
     * A client reopens the stream from the last revision that it has heard of, which a compaction may have passed.
     * etcd sends no progress unasked, and some programs expect an event in each response. So a watch that has not asked
     * for progress gets it only if the watch would otherwise be lost.
     */
    private Predicate<OpenWatch> needsLastProgress() {
        long compactRevision = member.view().compactRevision();
        return watch -> watch.wantsProgress || watch.resumeRevision < compactRevision;
    }
}
