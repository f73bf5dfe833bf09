package dev.binnacle.faults.bench;

import com.google.protobuf.ByteString;
import dev.binnacle.etcd.api.KVGrpc;
import dev.binnacle.etcd.api.RangeResponse;
import io.grpc.Channel;
import io.grpc.StatusRuntimeException;
import java.io.IOException;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.TimeUnit;

/** Checks that the members form one store that keeps what it confirms. The speed of anything else means nothing. */
final class ReplicationCheck {
    private static final String KEY = "/registry/bench/check";
    private static final long CALL_TIMEOUT_S = 60;

    private ReplicationCheck() {}

    /**
     * Writes and overwrites a key through the first member, and reads each value on all members.
     *
     * @param usesPuts whether the benchmark also sends puts outside transactions
     * @throws IOException if a request fails, or a member returns another value
     */
    static void run(String system, List<? extends Channel> members, boolean usesPuts) throws IOException {
        Channel first = members.get(0);
        try {
            for (boolean isPut : List.of(false, false, usesPuts)) {
                RangeResponse before = stub(first).range(BenchRequests.get(KEY));
                long revision = before.getKvsCount() == 0 ? 0 : before.getKvs(0).getModRevision();
                ByteString value = ByteString.copyFromUtf8(UUID.randomUUID().toString());
                if (isPut) {
                    stub(first).put(BenchRequests.put(KEY, value).getRequestPut());
                } else {
                    stub(first).txn(BenchRequests.swap(KEY, revision, value));
                }
                requireValue(system, members, value);
            }
        } catch (StatusRuntimeException e) {
            throw new IOException(system + " is not a working cluster: a request failed with " + e.getMessage(), e);
        }
    }

    private static void requireValue(String system, List<? extends Channel> members, ByteString value)
            throws IOException {
        for (int index = 0; index < members.size(); index++) {
            RangeResponse read = stub(members.get(index)).range(BenchRequests.get(KEY));
            if (read.getKvsCount() != 1 || !read.getKvs(0).getValue().equals(value)) {
                throw new IOException(system + " is not a working cluster: member " + (index + 1)
                        + " does not return the value that was just written through member 1");
            }
        }
    }

    private static KVGrpc.KVBlockingStub stub(Channel member) {
        return KVGrpc.newBlockingStub(member).withWaitForReady().withDeadlineAfter(CALL_TIMEOUT_S, TimeUnit.SECONDS);
    }
}
