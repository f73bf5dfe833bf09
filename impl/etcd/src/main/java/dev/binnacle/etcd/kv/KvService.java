package dev.binnacle.etcd.kv;

import dev.binnacle.etcd.api.CompactionRequest;
import dev.binnacle.etcd.api.CompactionResponse;
import dev.binnacle.etcd.api.DeleteRangeRequest;
import dev.binnacle.etcd.api.DeleteRangeResponse;
import dev.binnacle.etcd.api.KVGrpc;
import dev.binnacle.etcd.api.PutRequest;
import dev.binnacle.etcd.api.PutResponse;
import dev.binnacle.etcd.api.RangeRequest;
import dev.binnacle.etcd.api.RangeResponse;
import dev.binnacle.etcd.api.RequestOp;
import dev.binnacle.etcd.api.TxnRequest;
import dev.binnacle.etcd.api.TxnResponse;
import dev.binnacle.etcd.grpc.ServedMethod;
import dev.binnacle.etcd.parts.LargeResponses;
import dev.binnacle.etcd.rpc.EtcdErrors;
import dev.binnacle.etcd.rpc.InvalidRequestException;
import dev.binnacle.etcd.rpc.MemberApi;
import dev.binnacle.etcd.rpc.MethodFactory;
import dev.binnacle.etcd.rpc.UnaryCall;
import dev.binnacle.etcd.service.CommandRunner;
import dev.binnacle.etcd.service.ReadExecutor;
import dev.binnacle.etcd.service.RequestMapper;
import dev.binnacle.etcd.service.RequestMetrics;
import dev.binnacle.etcd.service.ResponseMapper;
import dev.binnacle.etcd.service.ResponseSizes;
import dev.binnacle.etcd.service.ServiceContext;
import dev.binnacle.statemachine.request.ResponseCallback;
import dev.binnacle.store.Result;
import dev.binnacle.store.StoreError;
import dev.binnacle.store.StoreResponse;
import dev.binnacle.store.command.Command;
import dev.binnacle.store.command.RangeQuery;
import dev.binnacle.store.command.TxnOp;
import dev.binnacle.store.mvcc.View;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;

/** etcd's KV service: reads use views, writes are replicated. */
public final class KvService {
    private final MemberApi member;
    private final RequestMapper requestMapper;
    private final ResponseMapper responseMapper;
    private final CommandRunner commandRunner;
    private final RequestMetrics metrics;
    private final ReadExecutor readExecutor;
    private final LargeResponses largeResponses;

    public KvService(ServiceContext context, ReadExecutor readExecutor, LargeResponses largeResponses) {
        this.member = context.member();
        this.requestMapper = context.requestMapper();
        this.responseMapper = context.responseMapper();
        this.commandRunner = context.commandRunner();
        this.metrics = context.requestMetrics();
        this.readExecutor = readExecutor;
        this.largeResponses = largeResponses;
    }

    public List<ServedMethod<?, ?>> definition(MethodFactory methods, RangeStreamHandler rangeStreamHandler) {
        return List.of(
                methods.unary(KVGrpc.getRangeMethod(), RangeRequest::getSerializable, this::range),
                methods.stream(KVGrpc.getRangeStreamMethod(), rangeStreamHandler::open),
                methods.unary(KVGrpc.getPutMethod(), this::put),
                methods.unary(KVGrpc.getDeleteRangeMethod(), this::deleteRange),
                methods.unary(KVGrpc.getTxnMethod(), this::txn),
                methods.unary(KVGrpc.getCompactMethod(), this::compact));
    }

    private void range(RangeRequest request, UnaryCall<RangeResponse> call) throws InvalidRequestException {
        long startNs = System.nanoTime();
        RangeQuery query = requestMapper.range(request);

        if (request.getSerializable()) {
            range(member.view(), query, startNs, call);
        } else {
            member.linearizableView(call.<View>onResult(view -> range(view, query, startNs, call)));
        }
    }

    private void range(View view, RangeQuery query, long startNs, UnaryCall<RangeResponse> call) {
        member.countRanges(1);
        readExecutor.run(
                query,
                call,
                limit -> metrics.range(
                        startNs,
                        () -> readNewest(
                                member,
                                view,
                                newest -> checkPermission(newest, call, query)
                                        .orElseGet(() -> limit.apply(newest).range(query)))),
                response -> call.handleStoreResponse(response, Result.Range.class, (revision, result) -> {
                    if (result.hasStoredKeys()) {
                        sendLargeRead(view, response, call, newer -> range(newer, query, startNs, call));
                    } else {
                        call.send(responseMapper.range(revision, result));
                    }
                }));
    }

    /**
     * A compaction removes records only after its view is published. So the result is intact if no compaction has
     * followed {@code view} by the time that its records are protected. Otherwise the read is repeated.
     */
    private void sendLargeRead(View view, StoreResponse response, UnaryCall<?> call, Consumer<View> repeat) {
        boolean isSent = largeResponses.trySend(
                call,
                responseMapper.header(response.revision()),
                response.result(),
                () -> member.view().compactRevision() == view.compactRevision());
        if (!isSent) {
            repeat.accept(member.view());
        }
    }

    /** The store delivers a result before it removes any record, so a large one is opened on its thread. */
    private <T extends Result> ResponseCallback<StoreResponse> onWritten(
            UnaryCall<?> call, Class<T> type, UnaryCall.StoreResultHandler<T> sendSmall) {
        ResponseCallback<StoreResponse> onSmall = call.onStoreResult(type, sendSmall);
        return (response, failure) -> {
            if (response == null || !response.result().hasStoredKeys()) {
                onSmall.accept(response, failure);
            } else if (call.tryCount(call.sizeOf(response.result()))) {
                largeResponses.trySend(call, responseMapper.header(response.revision()), response.result(), () -> true);
            } else {
                call.fail(EtcdErrors.RESPONSE_MEMORY_FULL);
            }
        };
    }

    private void put(PutRequest request, UnaryCall<PutResponse> call) throws InvalidRequestException {
        WriteAdmission.requireRoom(member, call, request);
        TxnOp.Put put = requestMapper.put(request);
        commandRunner.write(
                call,
                put,
                WriteAdmission.cost(request),
                request.getSerializedSize(),
                responseBytesOf(put, call),
                call.onStoreResult(
                        Result.Put.class, (revision, result) -> call.send(responseMapper.put(revision, result))));
    }

    private long responseBytesOf(TxnOp write, UnaryCall<?> call) {
        return ResponseSizes.ofWrite(write, member.view(), call.memory().reservation());
    }

    private void deleteRange(DeleteRangeRequest request, UnaryCall<DeleteRangeResponse> call)
            throws InvalidRequestException {
        TxnOp.DeleteRange deleteRange = requestMapper.deleteRange(request);
        commandRunner.write(
                call,
                deleteRange,
                0,
                request.getSerializedSize(),
                responseBytesOf(deleteRange, call),
                onWritten(
                        call,
                        Result.DeleteRange.class,
                        (revision, result) -> call.send(responseMapper.deleteRange(revision, result))));
    }

    private void txn(TxnRequest request, UnaryCall<TxnResponse> call) throws InvalidRequestException {
        long startNs = System.nanoTime();
        WriteAdmission.requireRoom(member, call, request);
        TxnOp.Txn txn = requestMapper.txn(request);
        if (!txn.isReadOnly()) {
            commandRunner.write(
                    call,
                    txn,
                    WriteAdmission.cost(request),
                    request.getSerializedSize(),
                    responseBytesOf(txn, call),
                    onWritten(
                            call,
                            Result.Txn.class,
                            (revision, result) -> call.send(responseMapper.txn(revision, result))));
            return;
        }

        if (isSerializable(request)) {
            readOnlyTxn(member.view(), txn, startNs, call);
        } else {
            member.linearizableView(call.<View>onResult(view -> readOnlyTxn(view, txn, startNs, call)));
        }
    }

    private void readOnlyTxn(View view, TxnOp.Txn txn, long startNs, UnaryCall<TxnResponse> call) {
        readExecutor.run(
                txn,
                call,
                limit -> metrics.readOnlyTxn(
                        startNs,
                        () -> readNewest(
                                member,
                                view,
                                newest -> checkPermission(newest, call, txn)
                                        .orElseGet(() -> limit.apply(newest).readOnlyTxn(txn)))),
                response -> call.handleStoreResponse(response, Result.Txn.class, (revision, result) -> {
                    member.countRanges(result.responses().size());
                    if (result.hasStoredKeys()) {
                        sendLargeRead(view, response, call, newer -> readOnlyTxn(newer, txn, startNs, call));
                    } else {
                        call.send(responseMapper.txn(revision, result));
                    }
                }));
    }

    /**
     * Keys and permissions come from the same view, so no caller sees a value written after it lost the permission to
     * read it.
     */
    private static Optional<StoreResponse> checkPermission(View view, UnaryCall<?> call, TxnOp operation) {
        return call.checkPermission(view, operation)
                .map(error -> new StoreResponse(view.revision(), new Result.Refused(error)));
    }

    /**
     * Reads from {@code view}, or from a newer view if a compaction has removed the revisions of {@code view} while the
     * read was queued. Requests for an explicit compacted revision fail in both.
     */
    public static StoreResponse readNewest(MemberApi member, View view, Function<View, StoreResponse> read) {
        View newest = view;
        StoreResponse storeResponse = read.apply(newest);
        while (storeResponse.result() instanceof Result.Refused refused
                && refused.error() == StoreError.COMPACTED
                && member.view().compactRevision() > newest.compactRevision()) {
            newest = member.view();
            storeResponse = read.apply(newest);
        }
        return storeResponse;
    }

    /**
     * Compares have no field for this, so they are serializable only beside ranges that all ask for it. etcd also
     * answers compares without any range from local state, against its documented guarantees.
     */
    private static boolean isSerializable(TxnRequest txn) {
        boolean hasOnlyCompares = txn.getCompareCount() > 0 && txn.getSuccessCount() + txn.getFailureCount() == 0;
        return !hasOnlyCompares && isSerializable(txn.getSuccessList()) && isSerializable(txn.getFailureList());
    }

    private static boolean isSerializable(List<RequestOp> ranges) {
        return ranges.stream().allMatch(op -> op.getRequestRange().getSerializable());
    }

    private void compact(CompactionRequest request, UnaryCall<CompactionResponse> call) {
        long revision = request.getRevision();
        commandRunner.run(
                call,
                call.withPrincipal(new Command.Compact(revision)),
                request.getSerializedSize(),
                call.onStoreResult(Result.Done.class, (storeRevision, result) -> {
                    if (request.getPhysical()) {
                        member.awaitCompaction(
                                revision, call.<Boolean>onResult(done -> sendCompacted(storeRevision, call)));
                    } else {
                        sendCompacted(storeRevision, call);
                    }
                }));
    }

    private void sendCompacted(long storeRevision, UnaryCall<CompactionResponse> call) {
        call.send(CompactionResponse.newBuilder()
                .setHeader(responseMapper.header(storeRevision))
                .build());
    }
}
