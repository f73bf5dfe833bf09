package dev.binnacle.faults.bench;

import com.google.protobuf.ByteString;
import dev.binnacle.etcd.api.Compare;
import dev.binnacle.etcd.api.PutRequest;
import dev.binnacle.etcd.api.RangeRequest;
import dev.binnacle.etcd.api.RangeResponse;
import dev.binnacle.etcd.api.RequestOp;
import dev.binnacle.etcd.api.TxnRequest;
import dev.binnacle.faults.neighbour.KeyRequests;

/** Parts of the requests that experiments send. */
final class BenchRequests {
    private BenchRequests() {}

    static ByteString value(int sizeBytes) {
        return ByteString.copyFromUtf8("v".repeat(sizeBytes));
    }

    static RequestOp put(String key, ByteString value) {
        return RequestOp.newBuilder()
                .setRequestPut(PutRequest.newBuilder()
                        .setKey(ByteString.copyFromUtf8(key))
                        .setValue(value))
                .build();
    }

    static RangeRequest get(String key) {
        return RangeRequest.newBuilder().setKey(ByteString.copyFromUtf8(key)).build();
    }

    /** All keys that start with {@code folder} and a slash. */
    static RangeRequest.Builder getFolder(String folder) {
        return get(folder + "/").toBuilder().setRangeEnd(ByteString.copyFromUtf8(folder + "0"));
    }

    /** The condition that a key has not changed since it was read. */
    static Compare unchanged(String key, RangeResponse read) {
        return Compare.newBuilder()
                .setKey(ByteString.copyFromUtf8(key))
                .setTarget(Compare.CompareTarget.MOD)
                .setModRevision(read.getKvsCount() == 0 ? 0 : read.getKvs(0).getModRevision())
                .build();
    }

    /** Kubernetes' update of a key that has this revision; 0 creates the key. */
    static TxnRequest swap(String key, long revision, ByteString value) {
        return KeyRequests.ifUnchanged(ByteString.copyFromUtf8(key), revision, put(key, value));
    }
}
