package dev.binnacle.etcd.service;

import com.google.protobuf.ByteString;
import com.google.protobuf.UnsafeByteOperations;
import dev.binnacle.etcd.api.DeleteRangeResponse;
import dev.binnacle.etcd.api.Event;
import dev.binnacle.etcd.api.KeyValue;
import dev.binnacle.etcd.api.Member;
import dev.binnacle.etcd.api.PutResponse;
import dev.binnacle.etcd.api.RangeResponse;
import dev.binnacle.etcd.api.ResponseHeader;
import dev.binnacle.etcd.api.ResponseOp;
import dev.binnacle.etcd.api.TxnResponse;
import dev.binnacle.etcd.rpc.MemberApi;
import dev.binnacle.statemachine.members.ClusterMember;
import dev.binnacle.store.MvccKeyValue;
import dev.binnacle.store.Result;
import dev.binnacle.store.watch.WatchResponse.WatchedEvent;
import io.grpc.MethodDescriptor;

/**
 * Maps results of the store to response messages. Wraps byte arrays without copying, because the store never modifies
 * them.
 */
public final class ResponseMapper {
    private final MemberApi member;

    public ResponseMapper(MemberApi member) {
        this.member = member;
    }

    /** @param revision 0 to omit it, as in the Cluster service */
    public ResponseHeader header(long revision) {
        return ResponseHeader.newBuilder()
                .setClusterId(member.clusterId())
                .setMemberId(member.memberId())
                .setRevision(revision)
                .setRaftTerm(member.raftTerm())
                .build();
    }

    /** Each response of etcd's API has the header as its first field. */
    public <R> R onlyHeader(MethodDescriptor<?, R> method, long revision) {
        return method.parseResponse(PutResponse.newBuilder()
                .setHeader(header(revision))
                .build()
                .toByteString()
                .newInput());
    }

    public RangeResponse range(long revision, Result.Range result) {
        return range(header(revision), result);
    }

    public PutResponse put(long revision, Result.Put result) {
        return put(header(revision), result);
    }

    public DeleteRangeResponse deleteRange(long revision, Result.DeleteRange result) {
        return deleteRange(header(revision), result);
    }

    public TxnResponse txn(long revision, Result.Txn result) {
        return txn(header(revision), result);
    }

    private static RangeResponse range(ResponseHeader header, Result.Range result) {
        return rangeBuilder(result).setHeader(header).build();
    }

    /** A chunk of a range stream. */
    public static RangeResponse rangeWithoutHeader(Result.Range result) {
        return rangeBuilder(result).build();
    }

    private static RangeResponse.Builder rangeBuilder(Result.Range result) {
        RangeResponse.Builder response =
                RangeResponse.newBuilder().setMore(result.hasMore()).setCount(result.count());
        for (MvccKeyValue kv : result.kvs()) {
            response.addKvs(keyValue(kv));
        }
        return response;
    }

    private static PutResponse put(ResponseHeader header, Result.Put result) {
        PutResponse.Builder response = PutResponse.newBuilder().setHeader(header);
        if (result.previous() != null) {
            response.setPrevKv(keyValue(result.previous()));
        }
        return response.build();
    }

    private static DeleteRangeResponse deleteRange(ResponseHeader header, Result.DeleteRange result) {
        DeleteRangeResponse.Builder response =
                DeleteRangeResponse.newBuilder().setHeader(header).setDeleted(result.deletedCount());
        for (MvccKeyValue kv : result.previous()) {
            response.addPrevKvs(keyValue(kv));
        }
        return response.build();
    }

    private static TxnResponse txn(ResponseHeader header, Result.Txn result) {
        TxnResponse.Builder response =
                TxnResponse.newBuilder().setHeader(header).setSucceeded(result.succeeded());
        for (Result.ResponseOp step : result.responses()) {
            response.addResponses(responseOp(step));
        }
        return response.build();
    }

    /**
     * As in etcd, headers inside a transaction have only the revision, and the header of a nested transaction is
     * present but empty.
     */
    public static ResponseOp responseOp(Result.ResponseOp step) {
        ResponseOp.Builder op = ResponseOp.newBuilder();
        ResponseHeader header =
                ResponseHeader.newBuilder().setRevision(step.revision()).build();
        switch (step.result()) {
            case Result.Range range -> op.setResponseRange(range(header, range));
            case Result.Put put -> op.setResponsePut(put(header, put));
            case Result.DeleteRange deleteRange -> op.setResponseDeleteRange(deleteRange(header, deleteRange));
            case Result.Txn txn -> op.setResponseTxn(txn(ResponseHeader.getDefaultInstance(), txn));
            case Result.LeaseGrant _, Result.Alarms _, Result.Token _, Result.Done _, Result.Refused _ ->
                throw new IllegalArgumentException("not the result of an operation on keys: "
                        + step.result().getClass().getSimpleName());
        }
        return op.build();
    }

    public static KeyValue keyValue(MvccKeyValue kv) {
        return KeyValue.newBuilder()
                .setKey(bytes(kv.key()))
                .setCreateRevision(kv.createRevision())
                .setModRevision(kv.modRevision())
                .setVersion(kv.version())
                .setValue(bytes(kv.value()))
                .setLease(kv.lease())
                .build();
    }

    public static Event event(WatchedEvent watched) {
        Event.Builder event = Event.newBuilder()
                .setType(watched.event().isDelete() ? Event.EventType.DELETE : Event.EventType.PUT)
                .setKv(keyValue(watched.event().kv()));
        if (watched.previous() != null) {
            event.setPrevKv(keyValue(watched.previous()));
        }
        return event.build();
    }

    public static Member member(ClusterMember member) {
        return Member.newBuilder()
                .setID(member.memberId())
                .setName(member.name())
                .addAllPeerURLs(member.peerUrls())
                .addAllClientURLs(member.clientUrls())
                .setIsLearner(member.isLearner())
                .build();
    }

    public static ByteString bytes(byte[] bytes) {
        return bytes.length == 0 ? ByteString.EMPTY : UnsafeByteOperations.unsafeWrap(bytes);
    }
}
