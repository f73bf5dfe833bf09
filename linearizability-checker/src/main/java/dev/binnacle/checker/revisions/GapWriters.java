package dev.binnacle.checker.revisions;

import dev.binnacle.checker.etcd.EtcdRequest;
import dev.binnacle.checker.etcd.EtcdState;
import java.util.Arrays;
import java.util.stream.IntStream;

/**
 * The numbers that stand for the writers of revisions. An operation is its own number. The expiry of a lease is no
 * operation and has a negative one.
 */
final class GapWriters {
    private static final int FIRST_EXPIRY = -2; // -1 is RevisionClaims.NONE

    private final EtcdOperations operations;
    private final long[] leases; // those that puts name

    GapWriters(EtcdOperations operations) {
        this.operations = operations;
        this.leases = operations.leasesOfPuts().stream()
                .mapToLong(Long::longValue)
                .sorted()
                .toArray();
    }

    /** Returns the expiries of all leases that may have keys. */
    int[] expiries() {
        return IntStream.range(0, leases.length)
                .map(index -> FIRST_EXPIRY - index)
                .toArray();
    }

    /** Returns the lease that the writer ends, or 0 if it is a transaction. */
    long endedLease(int writer) {
        if (writer < 0) {
            return leases[FIRST_EXPIRY - writer];
        }
        return operations.request(writer) instanceof EtcdRequest.Revoke revoke ? revoke.lease() : 0;
    }

    /** Returns an empty key space that accepts every put. Whether a lease exists is a question of the order. */
    EtcdState emptyState() {
        EtcdState state = new EtcdState();
        Arrays.stream(leases).forEach(state::grant);
        return state;
    }

    /** Applies the writer, after which {@link EtcdState#changes} are its changes. */
    void apply(int writer, EtcdState state) {
        if (writer >= 0 && operations.request(writer) instanceof EtcdRequest.Txn txn) {
            state.transact(txn);
        } else {
            state.deleteKeysOf(endedLease(writer));
        }
    }
}
