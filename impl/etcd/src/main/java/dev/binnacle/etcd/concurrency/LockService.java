package dev.binnacle.etcd.concurrency;

import com.google.protobuf.ByteString;
import dev.binnacle.etcd.api.DeleteRangeRequest;
import dev.binnacle.etcd.api.LockGrpc;
import dev.binnacle.etcd.api.LockRequest;
import dev.binnacle.etcd.api.LockResponse;
import dev.binnacle.etcd.api.UnlockRequest;
import dev.binnacle.etcd.api.UnlockResponse;
import dev.binnacle.etcd.grpc.ServedMethod;
import dev.binnacle.etcd.rpc.EtcdErrors;
import dev.binnacle.etcd.rpc.InvalidRequestException;
import dev.binnacle.etcd.rpc.MethodFactory;
import dev.binnacle.etcd.rpc.StreamingCall;
import dev.binnacle.etcd.rpc.UnaryCall;
import dev.binnacle.etcd.service.ResponseMapper;
import dev.binnacle.etcd.service.ServiceContext;
import dev.binnacle.store.Result;
import io.grpc.Status;
import java.util.List;

/** etcd's Lock service. The call with the oldest key under the lock's name holds the lock. */
public record LockService(ServiceContext context, KeyQueue keyQueue) {

    public List<ServedMethod<?, ?>> definition(MethodFactory methods) {
        return List.of(
                methods.stream(LockGrpc.getLockMethod(), call -> request -> lock(request, call)),
                methods.unary(LockGrpc.getUnlockMethod(), this::unlock));
    }

    private void lock(LockRequest request, StreamingCall<LockResponse> call) {
        KeyQueue.QueueRequest queueRequest = new KeyQueue.QueueRequest(
                request.getName(), request.getLease(), ByteString.EMPTY, EtcdErrors.LOCK_SESSION_EXPIRED);
        keyQueue.acquire(call, queueRequest, (revision, queuedKey) -> {
            call.send(LockResponse.newBuilder()
                    .setHeader(context.responseMapper().header(revision))
                    .setKey(ResponseMapper.bytes(queuedKey.key()))
                    .build());
            call.close(Status.OK);
        });
    }

    private void unlock(UnlockRequest request, UnaryCall<UnlockResponse> call) throws InvalidRequestException {
        DeleteRangeRequest deletion =
                DeleteRangeRequest.newBuilder().setKey(request.getKey()).build();
        context.commandRunner()
                .run(
                        call,
                        call.withPrincipal(context.requestMapper().deleteRange(deletion)),
                        deletion.getSerializedSize(),
                        call.onStoreResult(
                                Result.DeleteRange.class,
                                (revision, deleted) ->
                                        call.send(context.responseMapper().onlyHeader(call.method(), revision))));
    }
}
