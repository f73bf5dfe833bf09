package dev.binnacle.checker.revisions;

import dev.binnacle.checker.etcd.EtcdRequest;
import dev.binnacle.checker.etcd.EtcdRequest.Range;
import dev.binnacle.checker.etcd.EtcdResponse;
import dev.binnacle.checker.etcd.KeyValue;
import dev.binnacle.checker.etcd.Watch;
import dev.binnacle.checker.revisions.EtcdOperations.OperationKind;
import java.util.Arrays;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The revisions that responses claim, and the limits that real time sets. A successful write claims its revision; a
 * revision that no response claims is a gap. A response with revision r shows that r existed at its return and, unless
 * the read was serializable, that r + 1 did not exist at its call.
 */
final class RevisionClaims {
    static final int NONE = -1;

    /** Each revision after the initial one has a slot in arrays; more of them must be an error in the file. */
    private static final long REVISIONS_MAX = 1L << 27;

    /** Leaves room above the last revision, so that no sum overflows. */
    private static final long INITIAL_REVISION_MAX = Long.MAX_VALUE - 2 * REVISIONS_MAX;

    private final EtcdOperations operations;

    /** The revision of the initial state. */
    private final long first;

    private final long revisionMax;

    /** The highest revision in any response. */
    private long last;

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
        this.first = operations.initial().revision();
        this.last = first;
        this.revisionMax = Math.min(first, INITIAL_REVISION_MAX) + REVISIONS_MAX;
    }

    /** Collects the claims. Returns the first contradiction. */
    Optional<EtcdFinding> collect() {
        if (operations.initial().revision() > revisionMax) {
            return tooHigh(operations.initial().revision());
        }
        for (int operation = 0; operation < operations.size(); operation++) {
            long revision = operations.isUnplaced(operation) ? highestShown(operation) : operations.revision(operation);
            if (revision < first || revision > revisionMax || operations.stateRevision(operation) > revision) {
                Optional<EtcdFinding> finding = checkRevision(operation, revision);
                if (finding.isPresent()) {
                    return finding;
                }
            }
            last = Math.max(last, revision);
        }
        for (int operation : operations.others()) {
            Watch watch = operations.watch(operation);
            last = watch == null ? last : Math.max(last, Math.min(revisionMax, watch.lastRevision()));
        }
        int size = slot(last) + 2; // a read of the last revision says something about the one after it
        writer = arrayOfNone(size);
        latestCall = arrayOfNone(size);
        earliestReturn = arrayOfNone(size);
        for (int operation = 0; operation < operations.size(); operation++) {
            if (operations.revision(operation) > 0) {
                Optional<EtcdFinding> duplicate = claim(operation, operations.revision(operation));
                if (duplicate.isPresent()) {
                    return duplicate;
                }
            }
        }
        return checkRealTime();
    }

    private long highestShown(int operation) {
        return Objects.requireNonNull(operations.response(operation)).results().stream()
                .flatMap(result -> result.keyValues().stream())
                .mapToLong(KeyValue::mod)
                .reduce(Math.max(first, operations.stateRevision(operation)), Math::max);
    }

    private Optional<EtcdFinding> tooHigh(long revision) {
        return Optional.of(EtcdFinding.undecided("revision " + revision + " exceeds the highest supported one, "
                + revisionMax + ": a history may have " + REVISIONS_MAX + " revisions after its initial one. If the"
                + " store was not empty at the start, record its initial state"));
    }

    /** Whether a put of the request keeps the value or the lease of its key. */
    private static boolean needsKey(@Nullable EtcdRequest request) {
        return request instanceof EtcdRequest.Txn txn
                && Stream.concat(txn.success().stream(), txn.failure().stream())
                        .anyMatch(step -> step instanceof EtcdRequest.Put put && put.needsKey());
    }

    /** Returns the finding for a response without a revision or with an impossible one. */
    private Optional<EtcdFinding> checkRevision(int operation, long revision) {
        if (revision > revisionMax) {
            return tooHigh(revision);
        }
        if (operations.error(operation).startsWith(EtcdResponse.MALFORMED)) {
            return Optional.of(EtcdFinding.violation(
                    "MALFORMED_RESPONSE",
                    operations.describe(operation) + " got a " + operations.error(operation) + ".",
                    operation));
        }
        if (revision > 0 && revision < first) {
            return Optional.of(EtcdFinding.violation(
                    "REVISION_BACKWARDS",
                    operations.describe(operation) + " returned revision " + revision + ", but the store had revision "
                            + first + " at the start.",
                    operation));
        }
        if (operations.response(operation) == null && needsKey(operations.request(operation))) {
            return Optional.of(EtcdFinding.undecided(operations.describe(operation)
                    + " has no response, which the check needs for a put that keeps a value or a lease"));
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

    private Optional<EtcdFinding> claim(int operation, long revision) {
        OperationKind kind = operations.kind(operation);
        recordReturn(revision, operation);
        if (kind == OperationKind.WRITE) {
            if (revision == first) {
                return Optional.of(EtcdFinding.violation(
                        "REVISION_BACKWARDS",
                        operations.describe(operation) + " claims revision " + revision
                                + ", which exists before any write.",
                        operation));
            }
            if (writer[slot(revision)] != NONE) {
                return Optional.of(EtcdFinding.violation(
                        "DUPLICATE_REVISION",
                        operations.describe(writer[slot(revision)]) + " and " + operations.describe(operation)
                                + " both claim revision " + revision + ".",
                        writer[slot(revision)],
                        operation));
            }
            writer[slot(revision)] = operation;
            recordCall(revision, operation);
        } else if (kind == OperationKind.READ || kind == OperationKind.NO_OP_WRITE || kind == OperationKind.REVOKE) {
            // A revocation created this revision or, without keys, read it. In both cases
            // the next revision was not complete at its call.
            recordCall(revision + 1, operation);
        }
        return Optional.empty();
    }

    private void recordCall(long revision, int operation) {
        int known = latestCall[slot(revision)];
        if (known == NONE || operations.callNs(known) < operations.callNs(operation)) {
            latestCall[slot(revision)] = operation;
        }
    }

    private void recordReturn(long revision, int operation) {
        int known = earliestReturn[slot(revision)];
        if (known == NONE || operations.returnNs(known) > operations.returnNs(operation)) {
            earliestReturn[slot(revision)] = operation;
        }
    }

    private Optional<EtcdFinding> checkRealTime() {
        deadlineNs = new long[writer.length];
        deadlineNs[slot(last + 1)] = Long.MAX_VALUE;

        for (long revision = last; revision >= first; revision--) {
            int earliest = earliestReturn[slot(revision)];
            long here = earliest == NONE ? Long.MAX_VALUE : operations.returnNs(earliest);
            deadlineNs[slot(revision)] = Math.min(here, deadlineNs[slot(revision + 1)]);
        }
        int latest = NONE;
        for (long revision = first + 1; revision <= last; revision++) {
            int here = latestCall[slot(revision)];
            if (here != NONE && (latest == NONE || operations.callNs(here) > operations.callNs(latest))) {
                latest = here;
            }
            int earliest = earliestReturn[slot(revision)];
            if (latest != NONE && earliest != NONE && operations.callNs(latest) > operations.returnNs(earliest)) {
                return Optional.of(realTimeViolation(latest, earliest, revision));
            }
        }
        return Optional.empty();
    }

    private EtcdFinding realTimeViolation(int later, int earlier, long revision) {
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

    long first() {
        return first;
    }

    /** Returns the index of a revision in arrays: 1 for the initial one, and 0 for all before it. */
    int slot(long revision) {
        return revision < first ? 0 : (int) (revision - first + 1);
    }

    /** Whether the revision was created during the history. */
    boolean isNew(long revision) {
        return revision > first && revision <= last;
    }

    long last() {
        return last;
    }

    int writer(long revision) {
        return writer[slot(revision)];
    }

    /** Returns the write that claims the revision; {@link #NONE} at a gap, even if {@link #assign} has filled it. */
    int claimedWriter(long revision) {
        int known = writer[slot(revision)];
        return known >= 0 && operations.kind(known) == OperationKind.WRITE ? known : NONE;
    }

    /** Returns the earliest time at which a response showed this revision or a later one. */
    long deadlineNs(long revision) {
        return deadlineNs[slot(revision)];
    }

    /** Fills a gap, or empties it with {@link #NONE}. */
    void assign(long revision, int operation) {
        writer[slot(revision)] = operation;
    }
}
