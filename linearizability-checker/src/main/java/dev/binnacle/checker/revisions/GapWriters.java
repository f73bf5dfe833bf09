package dev.binnacle.checker.revisions;

import dev.binnacle.checker.etcd.EtcdRequest;
import dev.binnacle.checker.etcd.EtcdState;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.stream.IntStream;

/**
 * The numbers that stand for the writers of revisions. An operation is its own number. The expiry of a lease is no
 * operation and has a negative one.
 */
final class GapWriters {
    private static final int FIRST_EXPIRY = -2; // -1 is RevisionClaims.NONE

    private static final int SHOWN_MAX = 3;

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

    /** Adds to a finding about the state of a revision the writers that the replay has chosen for the latest gaps. */
    EtcdFinding withAssumptions(EtcdFinding finding, RevisionClaims claims, long revision) {
        List<String> lines = new ArrayList<>();
        for (long each = revision; each > claims.first() && lines.size() <= SHOWN_MAX; each--) {
            if (claims.claimedWriter(each) == RevisionClaims.NONE) {
                lines.add(
                        lines.size() == SHOWN_MAX
                                ? "  and others for earlier revisions"
                                : "  revision " + each + ": " + describe(claims.writer(each)));
            }
        }
        List<String> sentences = new ArrayList<>(finding.sentences());
        if (!lines.isEmpty()) {
            sentences.add("This assumes the following writers for revisions that no write claims. Every other choice"
                    + " contradicts some response too:");
        }
        sentences.addAll(lines);
        return new EtcdFinding(finding.verdict(), finding.name(), sentences, finding.operations());
    }

    private String describe(int writer) {
        return writer < 0 ? "the expiry of lease " + endedLease(writer) : operations.describe(writer);
    }

    /** Returns the initial key space, which accepts every put. Whether a lease exists is a question of the order. */
    EtcdState initialState() {
        EtcdState state = new EtcdState(operations.initial());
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
