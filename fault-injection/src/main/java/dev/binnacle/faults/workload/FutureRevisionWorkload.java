package dev.binnacle.faults.workload;

import com.google.protobuf.ByteString;
import dev.binnacle.checker.etcd.EtcdRequest;
import dev.binnacle.etcd.api.PutRequest;
import dev.binnacle.etcd.api.RangeRequest;
import dev.binnacle.etcd.api.RequestOp;
import dev.binnacle.etcd.api.TxnRequest;
import dev.binnacle.faults.recording.RecordedClient;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Sends transactions that write and then read at a revision that does not exist, because it is in the future or was
 * compacted. Every member must reject them as a whole.
 */
final class FutureRevisionWorkload implements Workload {
    private static final String KEY = "future-range/0";

    private static final long FUTURE_REVISION = 1L << 40;

    private final AtomicLong values = new AtomicLong();
    private final AtomicLong compactedRevision = new AtomicLong();

    @Override
    public String name() {
        return "future-range";
    }

    @Override
    public void step(RecordedClient client) {
        if (compactedRevision.get() < 2) {
            compact(client);
            return;
        }
        long revision = client.random().nextBoolean() ? FUTURE_REVISION : compactedRevision.get() - 1;
        String value = "f" + values.incrementAndGet();
        ByteString key = ByteString.copyFromUtf8(KEY);
        TxnRequest request = TxnRequest.newBuilder()
                .addSuccess(RequestOp.newBuilder()
                        .setRequestPut(PutRequest.newBuilder().setKey(key).setValue(ByteString.copyFromUtf8(value))))
                .addSuccess(RequestOp.newBuilder()
                        .setRequestRange(RangeRequest.newBuilder().setKey(key).setRevision(revision)))
                .build();
        client.call(EtcdRequests.put(KEY, value), member -> member.call(request, RecordedClient.TIMEOUT_MS));
    }

    private void compact(RecordedClient client) {
        long revision = EtcdRequests.revision(client.call(EtcdRequests.put(KEY, "f" + values.incrementAndGet())));
        if (revision > 0 && client.call(new EtcdRequest.Compact(revision)).isOk()) {
            compactedRevision.accumulateAndGet(revision, Math::max);
        }
    }
}
