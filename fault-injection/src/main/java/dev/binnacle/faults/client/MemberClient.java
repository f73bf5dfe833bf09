package dev.binnacle.faults.client;

import dev.binnacle.checker.etcd.EtcdRequest;
import dev.binnacle.checker.etcd.EtcdResponse;
import dev.binnacle.cluster.EtcdClient;
import dev.binnacle.etcd.api.ClusterGrpc;
import dev.binnacle.etcd.api.CompactionRequest;
import dev.binnacle.etcd.api.CompactionResponse;
import dev.binnacle.etcd.api.LeaseGrantRequest;
import dev.binnacle.etcd.api.LeaseGrantResponse;
import dev.binnacle.etcd.api.LeaseGrpc;
import dev.binnacle.etcd.api.LeaseRevokeRequest;
import dev.binnacle.etcd.api.LeaseRevokeResponse;
import dev.binnacle.etcd.api.LockGrpc;
import dev.binnacle.etcd.api.ResponseHeader;
import dev.binnacle.etcd.api.TxnRequest;
import dev.binnacle.etcd.api.WatchGrpc;
import dev.binnacle.translation.ProtoReader;
import dev.binnacle.translation.ProtoWriter;
import io.grpc.CallOptions;
import io.grpc.ClientCall;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.grpc.netty.NettyChannelBuilder;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;

/**
 * A client that speaks the checker's model, and returns errors as outcomes. Thread-safe; a recorded client has a
 * connection of its own.
 */
public final class MemberClient extends EtcdClient {
    static final ProtoReader READER = new ProtoReader(StandardCharsets.UTF_8, PaddedValue::fromBytes);
    private static final ProtoWriter WRITER = new ProtoWriter(PaddedValue::toBytes);

    private final List<ClientCall<?, ?>> unreadCalls = new CopyOnWriteArrayList<>();

    public MemberClient(Endpoint endpoint) {
        this(connectionTo(endpoint.address(), null));
    }

    private MemberClient(NettyChannelBuilder connection) {
        super(connection);
    }

    /** A connection on which the member can send at most this many bytes that were not read. */
    static MemberClient withReceiveWindow(Endpoint endpoint, int windowBytes) {
        return new MemberClient(connectionTo(endpoint.address(), null).flowControlWindow(windowBytes));
    }

    /**
     * Sends a request and waits for the response or the deadline. Errors of the member and the network are returned,
     * not thrown.
     */
    public CallResult call(EtcdRequest request, long timeoutMs) {
        try {
            return send(request, timeoutMs);
        } catch (StatusRuntimeException e) {
            return errorResult(request, e.getStatus());
        }
    }

    private CallResult send(EtcdRequest request, long timeoutMs) {
        return switch (request) {
            case EtcdRequest.Range range -> {
                var response = kv(timeoutMs).range(WRITER.range(range));
                yield okResult(response.getHeader(), READER.response(response));
            }
            case EtcdRequest.Txn txn -> send(txn, timeoutMs);
            case EtcdRequest.Grant grant -> grant(grant.lease(), 1, timeoutMs);
            case EtcdRequest.Revoke(var lease) -> {
                LeaseRevokeResponse response = lease(timeoutMs)
                        .leaseRevoke(
                                LeaseRevokeRequest.newBuilder().setID(lease).build());
                yield okResult(response.getHeader());
            }
            case EtcdRequest.Compact(var at) -> {
                CompactionResponse response = kv(timeoutMs)
                        .compact(CompactionRequest.newBuilder().setRevision(at).build());
                yield okResult(response.getHeader());
            }
        };
    }

    /** A transaction with one operation and no condition is sent as a plain put or delete. */
    private CallResult send(EtcdRequest.Txn txn, long timeoutMs) {
        boolean isPlain = txn.compares().isEmpty()
                && txn.success().size() == 1
                && txn.failure().isEmpty();
        if (isPlain && txn.success().get(0) instanceof EtcdRequest.Put put) {
            var response = kv(timeoutMs).put(WRITER.put(put));
            return okResult(response.getHeader(), READER.response(response));
        }
        if (isPlain && txn.success().get(0) instanceof EtcdRequest.Delete delete) {
            var response = kv(timeoutMs).deleteRange(WRITER.delete(delete));
            return okResult(response.getHeader(), READER.response(response));
        }
        var response = kv(timeoutMs).txn(WRITER.txn(txn));
        return okResult(response.getHeader(), READER.response(response));
    }

    /** Grants a lease with the given id. */
    public CallResult grant(long lease, long ttlSeconds, long timeoutMs) {
        try {
            LeaseGrantResponse response = lease(timeoutMs)
                    .leaseGrant(LeaseGrantRequest.newBuilder()
                            .setID(lease)
                            .setTTL(ttlSeconds)
                            .build());
            return okResult(response.getHeader(), READER.response(response, lease));
        } catch (StatusRuntimeException e) {
            return errorResult(new EtcdRequest.Grant(lease), e.getStatus());
        }
    }

    /**
     * Sends a transaction that {@link EtcdRequest} cannot express; the result contains no results of its operations.
     */
    public CallResult call(TxnRequest request, long timeoutMs) {
        try {
            return okResult(kv(timeoutMs).txn(request).getHeader());
        } catch (StatusRuntimeException e) {
            return CallResult.withoutResponse(
                    ErrorClassifier.classify(e.getStatus()), ErrorClassifier.describe(e.getStatus()));
        }
    }

    private static CallResult okResult(ResponseHeader header) {
        return okResult(header, READER.response(header));
    }

    private static CallResult okResult(ResponseHeader header, EtcdResponse response) {
        return CallResult.ok(response, header.getRaftTerm());
    }

    private static CallResult errorResult(EtcdRequest request, Status status) {
        String error = ErrorClassifier.describe(status);
        Optional<EtcdResponse> refusal = ProtoReader.refusal(status);
        if (refusal.isPresent()) {
            return new CallResult(CallResult.OutcomeKind.OK, refusal.get(), 0, error);
        }
        // A failed read has no effect.
        return CallResult.withoutResponse(
                request instanceof EtcdRequest.Range ? CallResult.OutcomeKind.FAIL : ErrorClassifier.classify(status),
                error);
    }

    /** For keep-alives, which use a stream. */
    public LeaseGrpc.LeaseStub leaseStreamStub(long timeoutMs) {
        return within(timeoutMs, LeaseGrpc.newStub(channel()));
    }

    /** For concurrent calls. */
    public ClusterGrpc.ClusterFutureStub clusterFutureStub(long timeoutMs) {
        return within(timeoutMs, ClusterGrpc.newFutureStub(channel()));
    }

    /** Without a deadline: a request for a lock waits until it gets the lock, or until {@link #close}. */
    public LockGrpc.LockFutureStub lockFutureStub() {
        return LockGrpc.newFutureStub(channel());
    }

    /** Without a deadline: a watch lasts until it is cancelled. */
    public WatchGrpc.WatchStub watchStub() {
        return WatchGrpc.newStub(channel());
    }

    /**
     * Starts a streaming call and reads none of its responses, as a suspended process. It lasts until {@link #close}.
     *
     * @return whether the member has begun to respond; false if the call ended before that
     */
    public <Q, R> CompletableFuture<Boolean> callWithoutReading(MethodDescriptor<Q, R> method, Q request) {
        CompletableFuture<Boolean> isAccepted = new CompletableFuture<>();
        ClientCall<Q, R> call = channel().newCall(method, CallOptions.DEFAULT);
        call.start(
                new ClientCall.Listener<R>() {
                    @Override
                    public void onHeaders(Metadata headers) {
                        isAccepted.complete(true);
                    }

                    @Override
                    public void onClose(Status status, Metadata trailers) {
                        isAccepted.complete(false);
                    }
                },
                new Metadata());
        call.sendMessage(request);
        if (method.getType().clientSendsOneMessage()) {
            call.halfClose();
        }
        unreadCalls.add(call);
        return isAccepted;
    }

    @Override
    public void close() {
        unreadCalls.forEach(call -> call.cancel("the client is closed", null)); // releases their buffers
        super.close();
    }
}
