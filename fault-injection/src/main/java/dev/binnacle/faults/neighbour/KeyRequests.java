package dev.binnacle.faults.neighbour;

import com.google.protobuf.ByteString;
import dev.binnacle.etcd.api.Compare;
import dev.binnacle.etcd.api.DeleteRangeRequest;
import dev.binnacle.etcd.api.PutRequest;
import dev.binnacle.etcd.api.RangeRequest;
import dev.binnacle.etcd.api.RequestOp;
import dev.binnacle.etcd.api.TxnRequest;
import dev.binnacle.etcd.api.TxnResponse;
import dev.binnacle.etcd.api.WatchCreateRequest;

/** Requests for the keys of one client. They are in the part of the key space that every store of Kubernetes has. */
public record KeyRequests(String folder) {
    ByteString key(String name) {
        return ByteString.copyFromUtf8("/registry/" + folder + "/" + name);
    }

    ByteString end() {
        return ByteString.copyFromUtf8("/registry/" + folder + "0");
    }

    RangeRequest.Builder list() {
        return RangeRequest.newBuilder().setKey(key("")).setRangeEnd(end());
    }

    WatchCreateRequest.Builder watch() {
        return WatchCreateRequest.newBuilder().setKey(key("")).setRangeEnd(end());
    }

    static RequestOp put(ByteString key, ByteString value, long lease) {
        return RequestOp.newBuilder()
                .setRequestPut(
                        PutRequest.newBuilder().setKey(key).setValue(value).setLease(lease))
                .build();
    }

    static RequestOp delete(ByteString key) {
        return RequestOp.newBuilder()
                .setRequestDeleteRange(DeleteRangeRequest.newBuilder().setKey(key))
                .build();
    }

    /** The only kind of write that Kubernetes sends. */
    public static TxnRequest ifUnchanged(ByteString key, long revision, RequestOp change) {
        return TxnRequest.newBuilder()
                .addCompare(Compare.newBuilder()
                        .setKey(key)
                        .setTarget(Compare.CompareTarget.MOD)
                        .setModRevision(revision))
                .addSuccess(change)
                .addFailure(RequestOp.newBuilder()
                        .setRequestRange(RangeRequest.newBuilder().setKey(key)))
                .build();
    }

    /** The revision of the key after {@link #ifUnchanged}. */
    static long revisionAfter(TxnResponse response) {
        return response.getSucceeded()
                ? response.getHeader().getRevision()
                : response.getResponsesList().stream()
                        .flatMap(read -> read.getResponseRange().getKvsList().stream())
                        .mapToLong(record -> record.getModRevision())
                        .max()
                        .orElse(0);
    }
}
