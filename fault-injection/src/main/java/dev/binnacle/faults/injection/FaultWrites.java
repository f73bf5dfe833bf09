package dev.binnacle.faults.injection;

import dev.binnacle.checker.etcd.EtcdRequest;
import dev.binnacle.faults.client.CallResult;
import dev.binnacle.faults.client.MemberClient;
import dev.binnacle.faults.client.PaddedValue;
import dev.binnacle.faults.cluster.CampaignCluster;
import dev.binnacle.faults.recording.RecordedClient;
import dev.binnacle.harness.injection.FaultContext;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;

/** The writes with which faults fill the database, the log and the memory of members. */
final class FaultWrites {
    static final int LARGE_BYTES = 1_000_000;

    /** Longer than the time-out of a member, so that its own error is reported. */
    static final long TIMEOUT_MS = 10_000;

    private static final int KEY_COUNT = 3;
    private static final int FAILURES_MAX = 2;
    private static final String ABSENT_KEY = "pressure/absent";

    private FaultWrites() {}

    /**
     * Overwrites a few keys through {@code member}, recorded in the history. Returns the revision of the first write.
     */
    static long putValues(FaultContext<CampaignCluster> context, String member, int count, int sizeBytes)
            throws IOException {
        List<Long> revisions = new ArrayList<>();
        try (RecordedClient client = context.cluster().admin().newClientOf(member)) {
            for (int attempt = 0; revisions.size() < count; attempt++) {
                String value = PaddedValue.of("p" + client.client() + "-" + attempt, sizeBytes);
                EtcdRequest put = EtcdRequest.single(new EtcdRequest.Put("pressure/" + attempt % KEY_COUNT, value, 0));
                CallResult result = client.call(put, connection -> connection.call(put, TIMEOUT_MS));
                if (result.response() != null) {
                    revisions.add(result.response().revision());
                } else if (attempt - revisions.size() >= FAILURES_MAX) {
                    throw new IOException("a put of " + sizeBytes + " bytes through " + member + ": " + result.error());
                }
            }
        }
        return revisions.get(0);
    }

    /** Sends a transaction whose condition never holds. It passes through the log and need not be in the history. */
    static CallResult withoutEffect(MemberClient client, int sizeBytes) {
        EtcdRequest.Compare exists = new EtcdRequest.Compare(ABSENT_KEY, EtcdRequest.Target.CREATE, '=', 1, "");
        EtcdRequest.Put put = new EtcdRequest.Put(ABSENT_KEY, PaddedValue.of("never", sizeBytes), 0);
        return client.call(new EtcdRequest.Txn(List.of(exists), List.of(put), List.of()), TIMEOUT_MS);
    }
}
