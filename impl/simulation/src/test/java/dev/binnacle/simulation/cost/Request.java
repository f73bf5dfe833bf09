package dev.binnacle.simulation.cost;

import com.google.protobuf.ByteString;
import dev.binnacle.etcd.api.Compare;
import dev.binnacle.etcd.api.LeaseGrantRequest;
import dev.binnacle.etcd.api.LeaseKeepAliveRequest;
import dev.binnacle.etcd.api.PutRequest;
import dev.binnacle.etcd.api.RangeRequest;
import dev.binnacle.etcd.api.RequestOp;
import dev.binnacle.etcd.api.TxnRequest;
import dev.binnacle.etcd.api.WatchCreateRequest;
import dev.binnacle.etcd.api.WatchRequest;
import java.util.Locale;

/** The kinds of request whose cost is promised. */
enum Request {
    PUT,
    /** Kubernetes' compare-and-swap. */
    TRANSACTION,
    READ,
    RENEWAL,
    /** From a put at the leader until a watch at the member has its event. */
    WATCH_EVENT;

    static final ByteString KEY = ByteString.copyFromUtf8("key");
    static final ByteString WATCHED_KEY = ByteString.copyFromUtf8("watched");
    static final long LEASE_ID = 7;

    String label() {
        return name().toLowerCase(Locale.ROOT).replace('_', ' ');
    }

    static PutRequest put(ByteString key, ByteString value) {
        return PutRequest.newBuilder().setKey(key).setValue(value).build();
    }

    static TxnRequest transaction(ByteString value) {
        return TxnRequest.newBuilder()
                .addCompare(Compare.newBuilder()
                        .setKey(KEY)
                        .setTarget(Compare.CompareTarget.MOD)
                        .setResult(Compare.CompareResult.GREATER)
                        .setModRevision(0))
                .addSuccess(RequestOp.newBuilder().setRequestPut(put(KEY, value)))
                .addFailure(RequestOp.newBuilder().setRequestRange(read()))
                .build();
    }

    static RangeRequest read() {
        return RangeRequest.newBuilder().setKey(KEY).build();
    }

    static LeaseGrantRequest grant() {
        return LeaseGrantRequest.newBuilder().setID(LEASE_ID).setTTL(3_600).build();
    }

    static LeaseKeepAliveRequest renewal() {
        return LeaseKeepAliveRequest.newBuilder().setID(LEASE_ID).build();
    }

    static WatchRequest watch() {
        return WatchRequest.newBuilder()
                .setCreateRequest(
                        WatchCreateRequest.newBuilder().setKey(WATCHED_KEY).setPrevKv(true))
                .build();
    }
}
