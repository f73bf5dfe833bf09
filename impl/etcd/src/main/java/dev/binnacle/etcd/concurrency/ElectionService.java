package dev.binnacle.etcd.concurrency;

import com.google.protobuf.ByteString;
import dev.binnacle.etcd.api.CampaignRequest;
import dev.binnacle.etcd.api.CampaignResponse;
import dev.binnacle.etcd.api.ElectionGrpc;
import dev.binnacle.etcd.api.LeaderKey;
import dev.binnacle.etcd.api.LeaderRequest;
import dev.binnacle.etcd.api.LeaderResponse;
import dev.binnacle.etcd.api.ProclaimRequest;
import dev.binnacle.etcd.api.ProclaimResponse;
import dev.binnacle.etcd.api.ResignRequest;
import dev.binnacle.etcd.api.ResignResponse;
import dev.binnacle.etcd.grpc.ServedMethod;
import dev.binnacle.etcd.kv.WriteAdmission;
import dev.binnacle.etcd.rpc.EtcdErrors;
import dev.binnacle.etcd.rpc.InvalidRequestException;
import dev.binnacle.etcd.rpc.MethodFactory;
import dev.binnacle.etcd.rpc.StreamingCall;
import dev.binnacle.etcd.rpc.UnaryCall;
import dev.binnacle.etcd.service.RequestMapper;
import dev.binnacle.etcd.service.ResponseMapper;
import dev.binnacle.etcd.service.ServiceContext;
import dev.binnacle.store.KeyRange;
import dev.binnacle.store.Result;
import dev.binnacle.store.command.Compare;
import dev.binnacle.store.command.RequestValidator.RequestError;
import dev.binnacle.store.command.TxnOp;
import dev.binnacle.store.mvcc.View;
import io.grpc.Status;
import java.util.List;

/**
 * etcd's Election service. The oldest key under the election's name belongs to the leader; its value is what the leader
 * proclaims.
 */
public record ElectionService(ServiceContext context, KeyQueue keyQueue, ElectionObserver electionObserver) {
    private static final byte[] NO_VALUE = {};

    public List<ServedMethod<?, ?>> definition(MethodFactory methods) {
        return List.of(
                methods.stream(ElectionGrpc.getCampaignMethod(), call -> request -> campaign(request, call)),
                methods.unary(ElectionGrpc.getProclaimMethod(), this::proclaim),
                methods.unary(ElectionGrpc.getLeaderMethod(), this::leader),
                methods.stream(ElectionGrpc.getObserveMethod(), electionObserver::observe),
                methods.unary(ElectionGrpc.getResignMethod(), this::resign));
    }

    /** As in etcd, the header has the revision at which the candidate entered, not the one at which it was elected. */
    private void campaign(CampaignRequest request, StreamingCall<CampaignResponse> call) {
        KeyQueue.QueueRequest queueRequest = new KeyQueue.QueueRequest(
                request.getName(), request.getLease(), request.getValue(), EtcdErrors.ELECTION_NOT_LEADER);
        keyQueue.acquire(call, queueRequest, (revision, queuedKey) -> {
            call.send(CampaignResponse.newBuilder()
                    .setHeader(context.responseMapper().header(queuedKey.modRevision()))
                    .setLeader(LeaderKey.newBuilder()
                            .setName(request.getName())
                            .setKey(ResponseMapper.bytes(queuedKey.key()))
                            .setRev(queuedKey.createRevision())
                            .setLease(queuedKey.leaseId()))
                    .build());
            call.close(Status.OK);
        });
    }

    /** If the request has no lease, the key keeps its current one. */
    private void proclaim(ProclaimRequest request, UnaryCall<ProclaimResponse> call) throws InvalidRequestException {
        byte[] key = leaderKey(request.hasLeader(), request.getLeader());
        byte[] value = request.getValue().toByteArray();
        if (!context.member().space().hasRoomFor(WriteAdmission.putCost(key.length, value.length))) {
            throw new InvalidRequestException(EtcdErrors.NO_SPACE);
        }
        long leaseId = request.getLeader().getLease();
        TxnOp.Put put = new TxnOp.Put(key, value, leaseId, false, false, leaseId == 0);
        context.commandRunner()
                .run(
                        call,
                        call.withPrincipal(ifLeaderUnchanged(request.getLeader(), key, put)),
                        request.getSerializedSize(),
                        call.onStoreResult(Result.Txn.class, (revision, result) -> {
                            if (result.succeeded()) {
                                call.send(context.responseMapper().onlyHeader(call.method(), revision));
                            } else {
                                call.fail(EtcdErrors.ELECTION_NOT_LEADER);
                            }
                        }));
    }

    /** As in etcd, resigning succeeds if the caller no longer leads. */
    private void resign(ResignRequest request, UnaryCall<ResignResponse> call) throws InvalidRequestException {
        byte[] key = leaderKey(request.hasLeader(), request.getLeader());
        TxnOp deletion = new TxnOp.DeleteRange(KeyRange.single(key), false);
        context.commandRunner()
                .run(
                        call,
                        call.withPrincipal(ifLeaderUnchanged(request.getLeader(), key, deletion)),
                        request.getSerializedSize(),
                        call.onStoreResult(
                                Result.Txn.class,
                                (revision, result) ->
                                        call.send(context.responseMapper().onlyHeader(call.method(), revision))));
    }

    private static byte[] leaderKey(boolean hasLeader, LeaderKey leader) throws InvalidRequestException {
        if (!hasLeader) {
            throw new InvalidRequestException(EtcdErrors.LEADER_KEY_MISSING);
        }
        ByteString key = leader.getKey();
        if (key.isEmpty()) {
            throw RequestMapper.invalidRequest(RequestError.EMPTY_KEY);
        }
        return key.toByteArray();
    }

    /**
     * Runs {@code operation} only if the key still has the create revision of this leader: a later leader may use the
     * same key.
     */
    private static TxnOp.Txn ifLeaderUnchanged(LeaderKey leader, byte[] key, TxnOp operation) {
        Compare isUnchanged = new Compare(
                KeyRange.single(key), Compare.Target.CREATE, Compare.Relation.EQUAL, leader.getRev(), NO_VALUE);
        return new TxnOp.Txn(List.of(isUnchanged), List.of(operation), List.of());
    }

    private void leader(LeaderRequest request, UnaryCall<LeaderResponse> call) {
        context.member()
                .linearizableView(
                        call.<View>onResult(view -> electionObserver.sendLeader(request.getName(), view, call)));
    }
}
