package dev.binnacle.checker.revisions;

import dev.binnacle.checker.etcd.EtcdRequest.Range;
import dev.binnacle.checker.etcd.EtcdResponse;
import dev.binnacle.checker.etcd.Watch;
import dev.binnacle.checker.revisions.EtcdOperations.OperationKind;
import java.util.Arrays;
import java.util.Optional;

/**
 * The revisions that responses claim, and the limits that real time sets. A successful write claims its revision; a
 * revision that no response claims is a gap. A response with revision r shows that r existed at its return and, unless
 * the read was serializable, that r + 1 did not exist at its call.
 */
final class RevisionClaims {
    static final int NONE = -1;
    /** The revision of the empty store. */
    private static final int FIRST = 1;
    /** Revisions are array indexes; a higher one must be an error in the file. */
    private static final long REVISIONS_MAX = 1L << 27;

    private final EtcdOperations operations;

    /** The highest revision in any response. */
    private int last = FIRST;

    /** By revision: the operation that created it. */
    private int[] writer = new int[0];

    /** By revision: of the operations that were called before it existed, the one that was called last. */
    private int[] latestCall = new int[0];

    /** By revision: of the operations whose response has it, the one that returned first. */
    private int[] earliestReturn = new int[0];

    /** By revision: the time by which it existed. */
    private long[] deadlineNs = new long[0];

    RevisionClaims(EtcdOperations operations) {
        this.operations = operations;
    }

    /** Collects the claims. Returns the first contradiction. */
    Optional<EtcdFinding> collect() {
        for (int operation = 0; operation < operations.size(); operation++) {
            long revision = operations.revision(operation);
            if (revision == 0 || revision > REVISIONS_MAX || operations.stateRevision(operation) > revision) {
                Optional<EtcdFinding> finding = checkRevision(operation, revision);
                if (finding.isPresent()) {
                    return finding;
                }
            }
            last = (int) Math.max(last, revision);
        }
        for (int operation : operations.others()) {
            Watch watch = operations.watch(operation);
            last = watch == null ? last : (int) Math.max(last, Math.min(REVISIONS_MAX, watch.lastRevision()));
        }
        int size = last + 2; // a read of the last revision says something about the one after it
        writer = arrayOfNone(size);
        latestCall = arrayOfNone(size);
        earliestReturn = arrayOfNone(size);
        for (int operation = 0; operation < operations.size(); operation++) {
            if (operations.revision(operation) > 0) {
                Optional<EtcdFinding> duplicate = claim(operation, (int) operations.revision(operation));
                if (duplicate.isPresent()) {
                    return duplicate;
                }
            }
        }
        return checkRealTime();
    }

    /** Returns the finding for a response without a revision or with an impossible one. */
    private Optional<EtcdFinding> checkRevision(int operation, long revision) {
        if (revision > REVISIONS_MAX) {
            return Optional.of(EtcdFinding.undecided("revision " + revision + " exceeds the highest supported one"));
        }
        return switch (operations.kind(operation)) {
            case NO_RESPONSE, ERROR, OTHER -> Optional.empty();
            default ->
                Optional.of(
                        revision == 0
                                ? EtcdFinding.undecided("the response to " + operations.describe(operation)
                                        + " has no revision, which the check needs")
                                : EtcdFinding.violation(
                                        "READ_OF_FUTURE",
                                        operations.describe(operation)
                                                + " succeeded, but its response says that revision " + revision
                                                + " was the last.",
                                        operation));
        };
    }

    private static int[] arrayOfNone(int size) {
        int[] array = new int[size];
        Arrays.fill(array, NONE);
        return array;
    }

    private Optional<EtcdFinding> claim(int operation, int revision) {
        OperationKind kind = operations.kind(operation);
        recordReturn(revision, operation);
        if (kind == OperationKind.WRITE) {
            if (revision == FIRST) {
                return Optional.of(EtcdFinding.violation(
                        "REVISION_BACKWARDS",
                        operations.describe(operation) + " claims revision " + revision
                                + ", which exists before any write.",
                        operation));
            }
            if (writer[revision] != NONE) {
                return Optional.of(EtcdFinding.violation(
                        "DUPLICATE_REVISION",
                        operations.describe(writer[revision]) + " and " + operations.describe(operation)
                                + " both claim revision " + revision + ".",
                        writer[revision],
                        operation));
            }
            writer[revision] = operation;
            recordCall(revision, operation);
        } else if (kind == OperationKind.READ || kind == OperationKind.NO_OP_WRITE || kind == OperationKind.REVOKE) {
            // A revocation created this revision or, without keys, read it. In both cases the next revision was not
            // complete at its call.
            recordCall(revision + 1, operation);
        }
        return Optional.empty();
    }

    private void recordCall(int revision, int operation) {
        int known = latestCall[revision];
        if (known == NONE || operations.callNs(known) < operations.callNs(operation)) {
            latestCall[revision] = operation;
        }
    }

    private void recordReturn(int revision, int operation) {
        int known = earliestReturn[revision];
        if (known == NONE || operations.returnNs(known) > operations.returnNs(operation)) {
            earliestReturn[revision] = operation;
        }
    }

    private Optional<EtcdFinding> checkRealTime() {
        deadlineNs = new long[writer.length];
        deadlineNs[last + 1] = Long.MAX_VALUE;

        for (int revision = last; revision >= 1; revision--) {
            int earliest = earliestReturn[revision];
            long here = earliest == NONE ? Long.MAX_VALUE : operations.returnNs(earliest);
            deadlineNs[revision] = Math.min(here, deadlineNs[revision + 1]);
        }
        int latest = NONE;
        for (int revision = 2; revision <= last; revision++) {
            int here = latestCall[revision];
            if (here != NONE && (latest == NONE || operations.callNs(here) > operations.callNs(latest))) {
                latest = here;
            }
            int earliest = earliestReturn[revision];
            if (latest != NONE && earliest != NONE && operations.callNs(latest) > operations.returnNs(earliest)) {
                return Optional.of(realTimeViolation(latest, earliest, revision));
            }
        }
        return Optional.empty();
    }

    private EtcdFinding realTimeViolation(int later, int earlier, int revision) {
        EtcdResponse response = operations.response(later);
        long shown = response == null ? 0 : response.revision();
        boolean isRead = operations.request(later) instanceof Range;
        return EtcdFinding.violation(
                isRead ? "STALE_READ" : "REVISION_BACKWARDS",
                operations.describe(later) + (operations.kind(later) == OperationKind.WRITE ? " created" : " returned")
                        + " revision " + shown + ", but " + operations.describe(earlier) + " had returned revision "
                        + revision + " before that request was called.",
                earlier,
                later);
    }

    int last() {
        return last;
    }

    int writer(int revision) {
        return writer[revision];
    }

    /** Returns the write that claims the revision; {@link #NONE} at a gap, even if {@link #assign} has filled it. */
    int claimedWriter(int revision) {
        int known = writer[revision];
        return known >= 0 && operations.kind(known) == OperationKind.WRITE ? known : NONE;
    }

    /** Returns the earliest time at which a response showed this revision or a later one. */
    long deadlineNs(int revision) {
        return deadlineNs[revision];
    }

    /** Fills a gap, or empties it with {@link #NONE}. */
    void assign(int revision, int operation) {
        writer[revision] = operation;
    }
}
